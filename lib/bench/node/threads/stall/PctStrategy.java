package bench.node.threads.stall;

import module java.base;
import bench.history.Cause;
import bench.node.threads.Fiber;
import bench.node.threads.SplitMix;
import bench.node.threads.StallStrategy;
import bench.node.threads.ThreadProgress;
import bench.node.threads.ThreadedNode;

/**
 * Chooses where threads stall, by spreading a few stalls evenly over the work for each message or timer.
 *
 * <p>It is inspired by probabilistic concurrency testing (PCT; Burckhardt et al., ASPLOS 2010). PCT spreads a few
 * <em>change points</em> evenly over the k steps of an execution. At each change point, the running thread falls behind
 * the others. So the number of stalls does not grow with the program, and every step has a chance.
 *
 * <p>Here, a <em>step</em> is a pass of a stall site, an <em>execution</em> is what a thread does between two waits
 * (see {@link ThreadProgress}), and k is the length of the longest execution so far. A thread falls behind by stalling
 * for some virtual time, because the other thread of a race may still be waiting for its request. PCT lowers a priority
 * instead, so its guarantee does not hold here.
 *
 * <p>Each choice is a hash of the site and the time, so it mostly stays the same when shrinking removes other requests.
 * Each node draws one value from each list of constants.
 */
final class PctStrategy implements StallStrategy {
    /** The choices for the mean number of change points in the work for a message. */
    private static final List<Integer> MESSAGE_CHANGE_POINTS = List.of(2, 3, 4);

    /** The first estimate of k for a message. A handler that only parses and replies takes about this many steps. */
    private static final int MIN_MESSAGE_STEPS = 32;

    /** The mean number of change points in the work for a timer. */
    private static final int TIMER_CHANGE_POINTS = 1;

    /** The first estimate of k for a timer. */
    private static final int MIN_TIMER_STEPS = 1;

    /**
     * The first step after the release of a lock counts this many times. Many races lie between two critical sections,
     * where a thread may make only one step.
     */
    private static final double WEIGHT_AFTER_UNLOCK = 8;

    /**
     * The choices for n, where one site in n stalls at its first use. A race in lazy initialization has only that one
     * chance in a run.
     */
    private static final List<Integer> FIRST_USE_ODDS = List.of(2, 3, 16);

    /**
     * The choices for the maximum length of a short stall, which is the usual kind. The requests of a burst arrive
     * about half a millisecond apart.
     */
    private static final List<Long> SHORT_STALL_NANOS = List.of(1_000_000L, 2_000_000L, 3_000_000L);

    /**
     * The maximum length of a long stall. A timer and a request rarely come close together, so for a race between them,
     * one has to be held up until the other comes.
     */
    private static final long LONG_STALL_NANOS = 20_000_000;

    /** One in this many stalls for a message lasts until the node's next timer has run. */
    private static final int UNTIL_TIMER_ODDS = 3;

    /**
     * The choices for the length of an <em>epoch</em>, a period in which all executions that begin get the same change
     * points. Shrinking rarely moves a request as far as 4 ms, so the request usually keeps its stalls.
     *
     * <p>With an endless epoch, a node has the same change points for the whole run. That finds races that only lose a
     * reply, because such a race must repeat before it fails a run.
     */
    private static final List<Long> EPOCH_NANOS = List.of(4_000_000L, 4_000_000L, Long.MAX_VALUE);

    /**
     * The length of a stall at a site changes at this interval. So two threads that reach the site shortly after each
     * other stall for different times, and either may continue first.
     */
    private static final long LENGTH_INTERVAL_NANOS = 100_000;

    private final ThreadedNode node;
    private final long seed;
    private final int firstUseOdds;
    private final long shortStallNanos;
    private final long epochNanos;

    /** When each site that stalls at its first use was first used. */
    private final Map<Integer, Long> firstUseNanos = new HashMap<>();

    // Messages and timers have separate accounts, or else the timers would use up all the time for stalls.
    private final Account messages;
    private final Account timers = new Account(TIMER_CHANGE_POINTS, MIN_TIMER_STEPS);

    /** The statistics and the budget for one kind of execution. Each budget can delay the node by about 20 ms. */
    private static final class Account {
        private final int changePoints;
        private final StallBudget budget = new StallBudget(LONG_STALL_NANOS);

        /** The estimate of k: the most weighted steps in one execution so far. */
        private double maxSteps;

        private long stallCount;

        private Account(int changePoints, double minSteps) {
            this.changePoints = changePoints;
            this.maxSteps = minSteps;
        }
    }

    PctStrategy(ThreadedNode node) {
        RandomGenerator random = new SplittableRandom(SplitMix.mix(node.seed()));
        this.node = node;
        this.seed = random.nextLong();
        this.messages = new Account(draw(MESSAGE_CHANGE_POINTS, random), MIN_MESSAGE_STEPS);
        this.firstUseOdds = draw(FIRST_USE_ODDS, random);
        this.shortStallNanos = draw(SHORT_STALL_NANOS, random);
        this.epochNanos = draw(EPOCH_NANOS, random);
    }

    private static <T> T draw(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public long nanosBefore(Fiber fiber, int site) {
        Account account = accountOf(fiber);
        boolean isTimer = account == timers;
        if (isTimer && timers.stallCount >= node.streams.stdin.messagesRead()) {
            return 0; // timers get one stall per message, so that an idle node soon stops stalling
        }

        int pass = fiber.progress().countPass(site);
        double weight = countStep(fiber, pass, account);
        boolean stallsForFirstUse = pass == 1 && stallsAsFirstUse(site);
        if (!stallsForFirstUse && !isChangePoint(fiber, site, pass, weight, account)) {
            return 0;
        }
        if (!node.streams.hasSentMessage()) {
            return 0; // a stall is useless before the reply to init, because Maelstrom sends nothing else until then
        }

        long lengthHash = hash(site, node.now() / LENGTH_INTERVAL_NANOS);
        long nanos = isTimer ? nanosForTimer(lengthHash) : nanosForMessage(fiber, lengthHash);
        return account.budget.allows(node.now(), nanos) ? nanos : 0;
    }

    @Override
    public void begins(Fiber fiber, long nanos) {
        Account account = accountOf(fiber);
        account.budget.charge(node.now(), nanos);
        account.stallCount++;
    }

    private Account accountOf(Fiber fiber) {
        return fiber.cause() == Cause.TIMER ? timers : messages;
    }

    // ---- Where to stall ----

    /**
     * Adds a step to the thread's execution, updates the estimate of k, and returns the step's weight. The nth pass of
     * a site counts as 1/n of a step, or else a long loop would get all the change points.
     */
    private static double countStep(Fiber fiber, int pass, Account account) {
        ThreadProgress progress = fiber.progress();
        boolean followsUnlock = progress.takeJustUnlocked();
        double weight = (followsUnlock ? WEIGHT_AFTER_UNLOCK : 1) / pass;
        double steps = progress.addWeightedStep(weight);
        if (fiber.cause() != Cause.START) { // the start of the node is not the work for a message
            account.maxSteps = Math.max(account.maxSteps, steps);
        }
        return weight;
    }

    /** Whether a step is a change point. Its chance is proportional to its weight. */
    private boolean isChangePoint(Fiber fiber, int site, int pass, double weight, Account account) {
        double probability = account.changePoints * weight / account.maxSteps;
        long epoch = fiber.progress().beginNanos / epochNanos;
        long uniform = SplitMix.mix(hash(site, epoch) - pass); // between 0 and Long.MAX_VALUE
        return uniform < probability * Long.MAX_VALUE;
    }

    /**
     * Records a use of a site, and returns whether it stalls as a first use. Some sites do that, to find races in lazy
     * initialization. For example, two threads can both find {@code cache == null} only the first time that the code
     * runs. As when a JVM loads a class, the threads that come right after the first one are held up, too.
     */
    private boolean stallsAsFirstUse(int site) {
        boolean isSelected = SplitMix.mix(seed + site) % firstUseOdds == 0;
        if (!isSelected) {
            return false;
        }
        firstUseNanos.putIfAbsent(site, node.now());
        return node.now() - firstUseNanos.get(site) <= shortStallNanos;
    }

    private long hash(int site, long time) {
        return SplitMix.mix(SplitMix.mix(seed + site) + time);
    }

    // ---- For how long to stall ----

    /** Returns the length of a stall in a timer's work: between half and all of a long stall. */
    private static long nanosForTimer(long lengthHash) {
        return LONG_STALL_NANOS - lengthHash % (LONG_STALL_NANOS / 2);
    }

    /**
     * Returns the length of a stall in the work for a message, or 0 if a stall would be useless. Most stalls are short.
     * Some are extended until another thread, usually that of a timer, has had its turn.
     */
    private long nanosForMessage(Fiber fiber, long lengthHash) {
        // The remainder and the quotient of the hash serve as two independent random numbers.
        boolean wantsExtension = lengthHash % UNTIL_TIMER_ODDS == 0;
        long shortNanos = 1 + (lengthHash / UNTIL_TIMER_ODDS) % shortStallNanos;

        long nanosUntilOtherThread = Math.max(0, node.scheduler.nextTurnNanos() - node.now());
        // No request comes in while the reader of stdin stalls, so only an extended stall lets another thread run.
        if (node.streams.stdin.isLastReader(fiber)) {
            return canExtend(shortNanos, nanosUntilOtherThread) ? nanosUntilOtherThread + shortNanos : 0;
        }
        if (wantsExtension && canExtend(shortNanos, nanosUntilOtherThread)) {
            return nanosUntilOtherThread + shortNanos;
        }
        return shortNanos;
    }

    /** Whether the extended stall would be no longer than a long one, and no other thread is stalled already. */
    private boolean canExtend(long shortNanos, long extensionNanos) {
        return extensionNanos <= LONG_STALL_NANOS - shortNanos && !node.scheduler.hasStalledThread();
    }
}
