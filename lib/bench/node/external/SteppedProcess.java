package bench.node.external;

import module java.base;
import bench.base.os.Children;
import bench.finding.Frame;
import bench.node.LaunchSpec;
import bench.node.NodeContext;

/**
 * A node's process that runs in virtual time, by taking turns with the simulator.
 *
 * <p>The process runs until all its threads wait. It then ends its turn with a {@link Question}, which says when it
 * wants to wake up, and blocks. The simulator reads the question with {@link #listen}. At the requested time, or
 * earlier if a message arrives, the simulator starts the next turn with an {@link #answer}, which tells the process the
 * new time.
 */
public abstract class SteppedProcess {

    /**
     * What a process reports at the end of a turn, when all its threads wait.
     *
     * @param untilNanos         when its first thread wants to wake up, by the node's clock
     * @param unreadBytes        how much of its stdin it has not read yet
     * @param hasChildren        whether it has started other processes, which run in real time
     * @param areChildrenRunning whether those are still running
     * @param mayHaveStdout      whether there may be new output on stdout, from the process or from a child
     * @param mayHaveStderr      whether there may be new output on stderr
     * @param wroteStdoutItself  whether the process itself is known to have written to stdout in this turn
     */
    public record Question(
            long untilNanos,
            int unreadBytes,
            boolean hasChildren,
            boolean areChildrenRunning,
            boolean mayHaveStdout,
            boolean mayHaveStderr,
            boolean wroteStdoutItself) {

        /**
         * A placeholder until the process has asked its first question; compare it by identity. Nothing is known yet,
         * so it assumes that there are children, which a kill then looks for.
         */
        public static final Question UNASKED = new Question(0, 0, true, false, false, false, false);
    }

    protected final String nodeId;

    /** How far the node's wall clock is behind now, in nanoseconds. */
    protected final LongSupplier wallLag;

    /** The process that the bench has started, which may be a shell script. */
    protected final Process process;

    /** The node's messages that have not been passed to the process yet. The next {@link #answer} does that. */
    public final ByteQueue stdin = new ByteQueue();

    // What the node has printed.
    public final OutputPipe stdout;
    public final OutputPipe stderr;

    protected SteppedProcess(NodeContext context, Process process, OutputPipe stdout, OutputPipe stderr) {
        this.nodeId = context.id();
        this.wallLag = context.faults().wallClockLagNanos();
        this.process = process;
        this.stdout = stdout;
        this.stderr = stderr;
    }

    /** Makes Go's runtime run one goroutine at a time, and keeps it from interrupting that one at random moments. */
    protected static void disableGoPreemption(Map<String, String> environment) {
        environment.put("GOMAXPROCS", "1");
        environment.merge("GODEBUG", "asyncpreemptoff=1", (existing, added) -> existing + "," + added);
    }

    /**
     * Starts the next turn of the process, and returns without waiting for its end.
     *
     * @param nanos the current time by the node's clock
     * @param seed  the seed of the process's random numbers, which start again if it differs from the previous seed
     */
    public abstract void answer(long nanos, long seed);

    /** Blocks until the process ends its turn, and returns its question. Returns null if the process has exited. */
    public abstract Question listen() throws IOException, InterruptedException;

    /**
     * Checks that the node's stdin has not gone to a program that runs in real time, such as a statically linked one.
     *
     * @throws bench.node.SimulationAbortedException if there is such a program, and it is already waiting
     */
    public void checkForRealTimeReader() throws IOException {}

    /** Whether the program in virtual time writes its stdout to another program, as in {@code ./node | tee log}. */
    public boolean isInPipeline() {
        return false;
    }

    /**
     * Whether several threads read or write the node's messages. The simulator runs one thread at a time, and no race
     * detector watches them, so their data races would go unnoticed.
     */
    public boolean hasThreads() {
        return false;
    }

    /** Returns the exit status, once {@link #listen} has returned null. */
    int exitValue() {
        return process.exitValue();
    }

    /** Returns the process that runs in virtual time. It may be a child of the started process, such as a script. */
    public ProcessHandle program() {
        return process.toHandle();
    }

    /**
     * Returns how to start {@link #program} directly, without any script around it. Empty if the process has exited or
     * cannot be inspected, or if this kind of process is always started directly.
     */
    public Optional<LaunchSpec> directLaunch() {
        return Optional.empty();
    }

    /** Returns the programs, other than shells, that ran in the process of {@link #program} until they called exec. */
    public List<LaunchSpec> replacedPrograms() {
        return List.of();
    }

    /**
     * Describes what the node's start script is doing, for example "run.sh waits for make node". Empty if there is no
     * running start script, or if a message has been read.
     *
     * @param wasSentMessage whether the simulator has sent the node a message yet
     */
    public Optional<String> describeStartScript(boolean wasSentMessage) {
        return Optional.empty();
    }

    /**
     * Stops a process that is stuck in its turn, to find out where. Called by another thread, which must then kill it.
     *
     * @return the frames in the user's source, innermost first; empty if they are unknown
     */
    public List<Frame> interrupt() throws InterruptedException {
        return List.of();
    }

    /**
     * Kills the process and all that it has started.
     *
     * @param hasNoChildren whether the process is known to have no children, which saves the slow search for them
     */
    public void kill(boolean hasNoChildren) {
        if (hasNoChildren) {
            Children.killAlone(process);
        } else {
            Children.kill(process);
        }
    }
}
