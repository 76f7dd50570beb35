package bench.node.external;

import module java.base;
import bench.base.os.CpuActivityProbe;

/** The programs that a node has started. They run in real time, so the simulation waits for them, within limits. */
final class ChildProcessWaiter {

    /** How long, all in all: while the node starts, when it may be compiled, and later. */
    private static final long START_PATIENCE_NANOS = 60_000_000_000L;

    private static final long PATIENCE_NANOS = 1_000_000_000;

    /** If they compute nothing whenever we look, so many times in a row, they wait for the node. */
    private static final int MAX_LOOKS = 50;

    private final long bornNanos = System.nanoTime();
    private final CpuActivityProbe looks = new CpuActivityProbe();
    private volatile boolean hasStarted;
    private volatile boolean isAwaited;
    private long waitedNanos;
    private int looksAtRest;

    /** The node has got a message, which may be for them. */
    void mayHaveWork() {
        looksAtRest = 0;
    }

    /** Waits a moment for them if they run, and may still do something. Returns whether it did. */
    boolean await(boolean areRunning, boolean isStarting, Supplier<ProcessHandle> program) throws InterruptedException {
        if (!isStarting && !hasStarted) {
            hasStarted = true;
            waitedNanos = 0;
        }
        if (!areRunning
                || looksAtRest >= MAX_LOOKS
                || waitedNanos >= (isStarting ? START_PATIENCE_NANOS : PATIENCE_NANOS)) {
            return false;
        }
        long before = System.nanoTime();
        isAwaited = true;
        Thread.sleep(1);
        looksAtRest = program.get().descendants().anyMatch(looks::computes) ? 0 : looksAtRest + 1;
        isAwaited = false;
        waitedNanos += System.nanoTime() - before; // to look can take much longer than to sleep
        return true;
    }

    /** Whether we wait for them now. The node then waits for us, which can take seconds on a busy machine. */
    boolean isAwaited() {
        return isAwaited;
    }

    /** Whether the node may still be compiled, as by {@code make run}. */
    boolean mayBeBuilding() {
        return !hasStarted && System.nanoTime() - bornNanos < START_PATIENCE_NANOS;
    }
}
