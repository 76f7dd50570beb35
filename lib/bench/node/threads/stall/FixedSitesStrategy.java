package bench.node.threads.stall;

import module java.base;
import bench.node.threads.Fiber;
import bench.node.threads.SplitMix;
import bench.node.threads.StallStrategy;
import bench.node.threads.ThreadedNode;

/**
 * Chooses where threads stall under {@code --sim-version 2}. The seed selects some of the program's stall sites for the
 * whole run. Between two waits, a thread stalls once at each selected site that it passes.
 *
 * <p>Later versions use {@link PctStrategy}. This class remains, with its constants, for the released seeds.
 */
final class FixedSitesStrategy implements StallStrategy {
    /**
     * The seed picks one of these numbers as n, and one site in n is then selected. Few sites hit a narrow race hard,
     * and many sites combine two races.
     */
    private static final List<Integer> SITE_ODDS = List.of(2, 3, 6);

    /** The choices for the length of the longest stall. The requests of a burst come about half a millisecond apart. */
    private static final List<Long> MAX_STALL_NANOS = List.of(1_000_000L, 3_000_000L, 8_000_000L);

    /** How long threads may stall without a break. The last stall may overrun this limit, to 40 ms at most. */
    private static final long BURST_NANOS = 30_000_000;

    /**
     * If stalls are restricted to listed lines, as by {@code --stall-at}, each stall has to stand in for many others.
     * So stalls and their bursts are then this many times as long.
     */
    private static final int LISTED_LINES_FACTOR = 4;

    /** The thread that reads stdin stalls for one seed in this many. While it stalls, requests cannot overlap. */
    private static final int READER_ODDS = 3;

    private final ThreadedNode node;
    private final List<String> listedLines;
    private final StallBudget budget;

    // Drawn from the node's seed, in this order.
    private final long seed;
    private final int siteOdds;
    private final long maxStallNanos;
    private final boolean stallsReader;

    /** @param listedLines the only source lines on which threads may stall, or empty for all lines */
    FixedSitesStrategy(ThreadedNode node, List<String> listedLines) {
        int factor = listedLines.isEmpty() ? 1 : LISTED_LINES_FACTOR;
        this.node = node;
        this.listedLines = listedLines;
        this.budget = new StallBudget(factor * BURST_NANOS);

        RandomGenerator random = new SplittableRandom(SplitMix.mix(node.seed()));
        this.seed = random.nextLong();
        this.siteOdds = SITE_ODDS.get(random.nextInt(SITE_ODDS.size()));
        this.maxStallNanos = factor * MAX_STALL_NANOS.get(random.nextInt(MAX_STALL_NANOS.size()));
        this.stallsReader = random.nextInt(READER_ODDS) == 0;
    }

    @Override
    public long nanosBefore(Fiber fiber, int site) {
        if (!isSelected(site) || !mayStallNow(fiber)) {
            return 0;
        }
        int pass = fiber.progress().countPass(site);
        if (pass != 1 || !isOnAllowedLine()) {
            return 0;
        }
        return 1 + SplitMix.mix(seed + site + node.now()) % maxStallNanos;
    }

    @Override
    public void begins(Fiber fiber, long nanos) {
        budget.charge(node.now(), nanos);
    }

    private boolean isSelected(int site) {
        if (listedLines.isEmpty()) {
            return SplitMix.mix(seed + site) % siteOdds == 0;
        }
        // A listed line has several sites, and a race may need one thread to stall at the last of them and another
        // thread at none. So the choice is a coin toss that changes with the time.
        return SplitMix.mix(seed + site - node.now()) % 2 == 0;
    }

    private boolean mayStallNow(Fiber fiber) {
        boolean hasBudgetLeft = budget.allows(node.now(), /* nanos= */ 0);
        boolean hasAnsweredInit = node.streams.hasSentMessage();
        boolean isExemptReader = !stallsReader && node.streams.stdin.isLastReader(fiber);
        return hasBudgetLeft && hasAnsweredInit && !isExemptReader;
    }

    /** Whether the running thread is on a line where it may stall. This may walk the stack, so it is checked last. */
    private boolean isOnAllowedLine() {
        if (listedLines.isEmpty()) {
            return true;
        }
        Optional<String> line = node.stack.currentLine();
        return line.isPresent() && listedLines.contains(line.get());
    }
}
