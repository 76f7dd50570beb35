package bench.node.threads.stall;

import module java.base;
import bench.node.threads.SplitMix;

/**
 * Selects stall sites that hold threads up when they are first used in a run, to find races in lazy initialization.
 *
 * <p>For example, two threads can both find {@code cache == null} only the first time that the code runs. As when a JVM
 * loads a class, the threads that come right after the first one are held up, too.
 */
final class FirstUseStalls {
    private final long seed;
    private final int odds;
    private final long windowNanos;

    /** For each selected site that has been used, when its first use was. */
    private final Map<Integer, Long> firstUseNanos = new HashMap<>();

    /**
     * @param odds one site in this many is selected
     * @param windowNanos for how long after its first use a selected site holds threads up
     */
    FirstUseStalls(long seed, int odds, long windowNanos) {
        this.seed = seed;
        this.odds = odds;
        this.windowNanos = windowNanos;
    }

    boolean isSelected(int site) {
        return SplitMix.mix(seed + site) % odds == 0;
    }

    void recordUse(int site, long nowNanos) {
        firstUseNanos.putIfAbsent(site, nowNanos);
    }

    /** Whether the first {@linkplain #recordUse recorded use} of a site is now, or was within the window. */
    boolean isFirstUseRecent(int site, long nowNanos) {
        return nowNanos - firstUseNanos.get(site) <= windowNanos;
    }
}
