package bench.node.external;

import module java.base;
import bench.base.os.CpuActivityProbe;

/**
 * Holds up the simulation while the child processes of a node are working.
 *
 * <p>A node runs in virtual time, but its children run in real time. If the simulation went on at once, a node that
 * calls {@code date} might wait for minutes of virtual time. So the simulator waits in real time until the children
 * have ended or are idle. The total wait is limited, because a child may compute forever.
 */
final class ChildProcessWaiter {

    /** The limit on the total wait while the node starts. It is long, because {@code make run} may compile first. */
    private static final long MAX_STARTUP_WAIT_NANOS = 60_000_000_000L;

    /** The limit on the total wait after the node has read its first message. */
    private static final long MAX_LATER_WAIT_NANOS = 1_000_000_000;

    private static final long POLL_INTERVAL_MILLIS = 1;

    /** Children that are idle in this many consecutive polls are assumed to be waiting for the node. */
    private static final int MAX_IDLE_POLLS = 50;

    private final long createdNanos = System.nanoTime();
    private final CpuActivityProbe cpuProbe = new CpuActivityProbe();

    // These are volatile because the watchdog's thread, which looks for stuck nodes, reads them.
    private volatile boolean hasFinishedStartup;
    private volatile boolean isWaiting;

    /** The real time spent waiting in the current phase: during the startup, or since its end. */
    private long waitedNanos;

    /** How many consecutive polls have found no child using the processor. */
    private int idlePolls;

    /** Notes that the node was given a message, which may wake an idle child. So the children are waited for again. */
    void noteMessage() {
        idlePolls = 0;
    }

    /**
     * Waits for one poll interval, unless the children have ended, are idle, or have used up the time limit.
     *
     * @param areChildrenRunning whether the node reports that its children are still running
     * @param isStarting         whether the node has yet to read its first message
     * @param parent             supplies the node's process; it is called only if there is a wait
     * @return whether this call waited
     */
    boolean waitBriefly(boolean areChildrenRunning, boolean isStarting, Supplier<ProcessHandle> parent)
            throws InterruptedException {
        if (!isStarting && !hasFinishedStartup) {
            hasFinishedStartup = true;
            waitedNanos = 0;
        }

        long limitNanos = isStarting ? MAX_STARTUP_WAIT_NANOS : MAX_LATER_WAIT_NANOS;
        boolean areChildrenIdle = idlePolls >= MAX_IDLE_POLLS;
        if (!areChildrenRunning || areChildrenIdle || waitedNanos >= limitNanos) {
            return false;
        }

        long beginNanos = System.nanoTime();
        isWaiting = true;
        Thread.sleep(POLL_INTERVAL_MILLIS);
        boolean isAnyChildBusy = parent.get().descendants().anyMatch(cpuProbe::isComputing);
        idlePolls = isAnyChildBusy ? 0 : idlePolls + 1;
        isWaiting = false;
        waitedNanos += System.nanoTime() - beginNanos; // the poll can take much longer than the sleep
        return true;
    }

    /**
     * Whether the simulator is in {@link #waitBriefly} now. The node is then waiting for the simulator and is not
     * stuck, although a poll can take seconds on a busy machine.
     */
    boolean isWaiting() {
        return isWaiting;
    }

    /** Whether a child is computing while the node starts, as when {@code make run} compiles the program first. */
    boolean isCompilerAtWork(ProcessHandle parent) {
        boolean isStarting = !hasFinishedStartup && System.nanoTime() - createdNanos < MAX_STARTUP_WAIT_NANOS;
        return isStarting && parent.descendants().anyMatch(cpuProbe::isComputing);
    }
}
