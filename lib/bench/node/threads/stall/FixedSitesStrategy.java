package bench.node.threads.stall;

import module java.base;
import bench.node.threads.Fiber;
import bench.node.threads.SplitMix;
import bench.node.threads.StallStrategy;
import bench.node.threads.ThreadedNode;

/**
 * The stalls of {@code --sim-version 2}. The seed chooses sites for the whole run, and each thread stalls at each of
 * them once between two waits.
 */
final class FixedSitesStrategy implements StallStrategy {
    /** A run stalls at one site in this many. Few sites hit a narrow race hard, and many combine two. */
    private static final List<Integer> SPARSENESS = List.of(2, 3, 6);

    /** The longest stall of a run. Requests of a burst come about half a millisecond apart. */
    private static final List<Long> MAX_NANOS = List.of(1_000_000L, 3_000_000L, 8_000_000L);

    /** With the stall that exceeds it, a node is delayed by 40 ms at most. */
    private static final long BURST_NANOS = 30_000_000;

    /** Stalls at listed lines stand in for many others, so they and their burst are this much longer. */
    private static final int LISTED_SCALE = 4;

    /** While the thread that reads stdin stalls, requests cannot overlap. So it does that in one run of this many. */
    private static final int READER_SPARSENESS = 3;

    private final ThreadedNode node;
    private final List<String> lines;
    private final TimeShare share;
    private final long seed;
    private final int sparseness;
    private final long maxNanos;
    private final boolean stallsReader;

    /** @param lines if there are any, threads stall only there */
    FixedSitesStrategy(ThreadedNode node, List<String> lines) {
        int scale = lines.isEmpty() ? 1 : LISTED_SCALE;
        RandomGenerator random = new SplittableRandom(SplitMix.mix(node.seed()));
        this.node = node;
        this.lines = lines;
        this.share = new TimeShare(scale * BURST_NANOS);
        this.seed = random.nextLong();
        this.sparseness = SPARSENESS.get(random.nextInt(SPARSENESS.size()));
        this.maxNanos = scale * MAX_NANOS.get(random.nextInt(MAX_NANOS.size()));
        this.stallsReader = random.nextInt(READER_SPARSENESS) == 0;
    }

    @Override
    public long nanosBefore(Fiber fiber, int site) {
        boolean stalls =
                isChosen(site)
                        && share.allows(node.now(), 0)
                        && node.streams.hasSpoken()
                        && (stallsReader || !node.streams.isReader(fiber))
                        && fiber.progress.countPass(site) == 1
                        && (lines.isEmpty() || node.stack.line().filter(lines::contains).isPresent());
        return stalls ? 1 + SplitMix.mix(seed + site + node.now()) % maxNanos : 0;
    }

    /** A listed line has several sites, and a race may need one thread to stall at the last and another at none. */
    private boolean isChosen(int site) {
        return lines.isEmpty()
                ? SplitMix.mix(seed + site) % sparseness == 0
                : SplitMix.mix(seed + site - node.now()) % 2 == 0;
    }

    @Override
    public void begins(Fiber fiber, long nanos) {
        share.charge(node.now(), nanos);
    }
}
