package bench.node.threads.stall;

import module java.base;
import bench.history.Cause;
import bench.node.threads.Fiber;
import bench.node.threads.SplitMix;
import bench.node.threads.StallStrategy;
import bench.node.threads.ThreadProgress;
import bench.node.threads.ThreadedNode;

/**
 * Chooses where threads stall. It is inspired by probabilistic concurrency testing (PCT; Burckhardt et al., ASPLOS
 * 2010), but injects delays in place of priorities, and so lacks PCT's guarantee. PCT spreads a few change points
 * evenly over the k steps of an execution. At each, the running thread falls behind the others. So the number of stalls
 * does not grow with the program, and each step has its chance.
 *
 * <p>Here, an execution is a thread's {@link ThreadProgress} between two waits, and k is the length of the longest so
 * far. The other thread of a race may still wait for its request, so a thread falls behind by stalling for some virtual
 * time. Each choice is a hash of the site and the time, and so mostly stays when shrinking removes other requests.
 */
final class PctStrategy implements StallStrategy {
    /** The mean number of change points in the work for a message. A run draws one. */
    private static final List<Integer> CHANGE_POINTS = List.of(2, 3, 4);

    /** The estimate of k before any work has ended. A handler that only parses and replies takes about this many. */
    private static final int MIN_STEPS = 32;

    /** Many races lie between two critical sections, where a thread may make only one step. */
    private static final double WEIGHT_AFTER_UNLOCK = 8;

    /** A race in lazy initialization has one chance in a run. So one site in this many stalls on its first use. */
    private static final List<Integer> FIRST_USE_SPARSENESS = List.of(2, 3, 16);

    /** The usual stalls of a run are up to this long. Requests of a burst come about half a millisecond apart. */
    private static final List<Long> SHORT_NANOS = List.of(1_000_000L, 2_000_000L, 3_000_000L);

    /** A timer and a request rarely come at the same time, so the stall in which one waits for the other is long. */
    private static final long LONG_NANOS = 20_000_000;

    /** Of the stalls for a message, one in this many lasts until the node's next timer has run. */
    private static final int TIMER_SPARSENESS = 3;

    /**
     * The points are drawn again after this time, and shrinking rarely moves a request as far. Some runs keep theirs,
     * because a race that only loses a reply must repeat before it fails a run.
     */
    private static final List<Long> EPOCH_NANOS = List.of(4_000_000L, 4_000_000L, Long.MAX_VALUE);

    /** Threads that come to a site this far apart stall for different times, so that either may go on first. */
    private static final long MOMENT_NANOS = 100_000;

    private final ThreadedNode node;
    private final long seed;
    private final int firstUseSparseness;
    private final long shortNanos;
    private final long epochNanos;
    private final Executions ofMessages;
    private final Executions ofTimers = new Executions(1, 1);
    private final Map<Integer, Long> firstUseNanos = new HashMap<>();

    /** Timers have an account of their own, or they would use up the time. Each delays a node by about 20 ms. */
    private static final class Executions {
        private final int changePoints;
        private final TimeShare share = new TimeShare(LONG_NANOS);
        private double maxSteps;
        private long stalls;

        private Executions(int changePoints, double minSteps) {
            this.changePoints = changePoints;
            this.maxSteps = minSteps;
        }
    }

    PctStrategy(ThreadedNode node) {
        RandomGenerator random = new SplittableRandom(SplitMix.mix(node.seed()));
        this.node = node;
        this.seed = random.nextLong();
        this.ofMessages = new Executions(draw(CHANGE_POINTS, random), MIN_STEPS);
        this.firstUseSparseness = draw(FIRST_USE_SPARSENESS, random);
        this.shortNanos = draw(SHORT_NANOS, random);
        this.epochNanos = draw(EPOCH_NANOS, random);
    }

    private static <T> T draw(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public long nanosBefore(Fiber fiber, int site) {
        Executions kind = kindOf(fiber);
        if (kind == ofTimers && kind.stalls >= node.streams.messagesRead()) {
            return 0; // the node is idle
        }
        // Maelstrom sends nothing else until all nodes have answered init.
        if (!isChangePoint(fiber, site, kind) || !node.streams.hasSpoken()) {
            return 0;
        }
        long chance = hash(site, node.now() / MOMENT_NANOS);
        long nanos = kind == ofTimers ? LONG_NANOS - chance % (LONG_NANOS / 2) : lengthForMessage(fiber, chance);
        return kind.share.allows(node.now(), nanos) ? nanos : 0;
    }

    /** The nth pass of a loop counts as 1/n of a step, or a long loop would get all change points. */
    private boolean isChangePoint(Fiber fiber, int site, Executions kind) {
        ThreadProgress progress = fiber.progress;
        int pass = progress.countPass(site);
        double weight = (progress.hasJustUnlocked ? WEIGHT_AFTER_UNLOCK : 1) / pass;
        progress.hasJustUnlocked = false;
        progress.steps += weight;
        if (fiber.cause != Cause.START) {
            kind.maxSteps = Math.max(kind.maxSteps, progress.steps);
        }
        double probability = kind.changePoints * weight / kind.maxSteps;
        return pass == 1 && stallsAtFirstUse(site)
                || SplitMix.mix(hash(site, progress.beginNanos / epochNanos) - pass) < probability * Long.MAX_VALUE;
    }

    /** As when a JVM loads a class, this also holds up the threads that come just after the first. */
    private boolean stallsAtFirstUse(int site) {
        return SplitMix.mix(seed + site) % firstUseSparseness == 0
                && node.now() - firstUseNanos.computeIfAbsent(site, _ -> node.now()) <= shortNanos;
    }

    /** No request comes in while the reader of stdin stalls, so that is useful only if another thread is due. */
    private long lengthForMessage(Fiber fiber, long chance) {
        long nanos = 1 + chance / TIMER_SPARSENESS % shortNanos;
        long untilOther = Math.max(0, node.scheduler.nextTurnNanos() - node.now());
        boolean isOtherDue = untilOther <= LONG_NANOS - nanos && !node.scheduler.hasStalled();
        if (node.streams.isReader(fiber)) {
            return isOtherDue ? untilOther + nanos : 0;
        }
        return isOtherDue && chance % TIMER_SPARSENESS == 0 ? untilOther + nanos : nanos;
    }

    private long hash(int site, long time) {
        return SplitMix.mix(SplitMix.mix(seed + site) + time);
    }

    private Executions kindOf(Fiber fiber) {
        return fiber.cause == Cause.TIMER ? ofTimers : ofMessages;
    }

    @Override
    public void begins(Fiber fiber, long nanos) {
        kindOf(fiber).share.charge(node.now(), nanos);
        kindOf(fiber).stalls++;
    }
}
