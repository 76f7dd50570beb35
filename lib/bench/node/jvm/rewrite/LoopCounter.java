package bench.node.jvm.rewrite;

/**
 * The hook through which rewritten code counts its loop iterations, so that the simulator can stop an endless loop. The
 * {@link Machine} is told only once per batch. {@code LoopCounterInserter} inserts the calls.
 */
public final class LoopCounter {

    /**
     * The number of iterations per report. It must be a power of two. It is large enough to hide the cost of a report,
     * and small enough to stop a slow loop soon.
     */
    private static final int BATCH_SIZE = 256;

    private LoopCounter() {}

    /**
     * Called by rewritten code before a backward jump. Returns the new count.
     *
     * @param line the source line at which the loop begins
     */
    public static int count(int count, int line) {
        boolean completesBatch = (count & (BATCH_SIZE - 1)) == BATCH_SIZE - 1;
        if (completesBatch) {
            Machine.current().countIterations(BATCH_SIZE, line);
        }
        return count + 1;
    }
}
