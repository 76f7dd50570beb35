package bench.search.pool;

/**
 * Keeps the heap of a long-lived worker process near the size that one job needs.
 *
 * <p>The histories of earlier jobs are garbage in the old generation. Java's serial collector would rather grow that
 * generation by gigabytes than collect it, so this class asks for a full collection between jobs.
 */
public final class HeapTrimmer {

    private final Runtime runtime = Runtime.getRuntime();

    /** How much of the heap was in use after the last full collection, or at the start. */
    private long liveBytes = usedBytes();

    /**
     * Makes a full collection if half of the heap has filled since the last one. A collection is cheap between two
     * jobs. Half of the heap is more than the young generation, so short jobs rarely cause one.
     */
    public void collectIfGrown() {
        long grownBytes = usedBytes() - liveBytes;
        if (grownBytes > runtime.totalMemory() / 2) {
            runtime.gc();
            liveBytes = usedBytes();
        }
    }

    private long usedBytes() {
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
