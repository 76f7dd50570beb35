package bench.search.pool;

/**
 * Keeps a worker's heap near the size that one job needs. The histories of earlier jobs are garbage in the old
 * generation, and Java's serial collector would rather grow that by gigabytes than collect it.
 */
public final class HeapTrimmer {

    private final Runtime runtime = Runtime.getRuntime();
    private long liveBytes = usedBytes();

    /**
     * Makes a full collection, which is cheap between two jobs, if half of the heap has filled since the last one. That
     * is more than the young generation, so short jobs rarely pay for it.
     */
    public void afterJob() {
        if (usedBytes() - liveBytes > runtime.totalMemory() / 2) {
            runtime.gc();
            liveBytes = usedBytes();
        }
    }

    private long usedBytes() {
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
