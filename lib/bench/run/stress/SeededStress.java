package bench.run.stress;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.net.nemesis.Fates.Delays;
import bench.net.nemesis.Fates.Dice;
import bench.net.nemesis.Fates.Latency;
import bench.net.nemesis.Faults;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.client.Stagger;
import bench.run.simulation.StartTimes;
import bench.workload.Checkers.Expectation;
import bench.workload.Workload;
import bench.workload.generator.FinalPhase;
import bench.workload.generator.Generator;
import bench.workload.generator.Requests;

/**
 * What {@code --stress} changes in a run. It asks nothing of a node that Maelstrom does not ask, but makes rare
 * interleavings common. Every choice follows from the run's seed.
 *
 * <p>A stressed run may have several <i>rounds</i>, each with client work, recovery and final operations. Some runs
 * have <i>single-use keys</i>: clients write each key only a few times, so that no later write hides a lost one.
 */
record SeededStress(TestOptions options) implements Stress {

    /** A short test gets as many rounds as fit into this time of client work. */
    private static final long TOTAL_WORK_SECONDS = 8;

    /** A longer test gets more time to recover; see {@link #recoveryNanos}. */
    private static final long LONGEST_OFFICIAL_TEST_SECONDS = 30;

    /** The probability that a single message is late, in a round that has late messages. */
    private static final double LATE_MESSAGE_PROBABILITY = 0.1;

    /** The probability that a link delays all its messages, in a round that has slow links. */
    private static final double SLOW_LINK_PROBABILITY = 0.25;

    /** Each round draws one of these, because a bug may need an order of messages that only one of them produces. */
    private static final List<Delays> DELAY_MIXES =
            List.of(
                    Delays.NONE,
                    new Delays(LATE_MESSAGE_PROBABILITY, 0),
                    new Delays(0, SLOW_LINK_PROBABILITY),
                    new Delays(LATE_MESSAGE_PROBABILITY, SLOW_LINK_PROBABILITY));

    /** The mean number of operations in a burst. */
    private static final int BURST_SIZE = 12;

    /**
     * The mean size of a burst if faults let the nodes serve only for moments. The longer pauses between larger bursts
     * would miss half of those moments.
     */
    private static final int SMALL_BURST_SIZE = 3;

    /** One run in this many has single-use keys. They are rare, because most bugs need nodes that share a key. */
    private static final int RUNS_PER_SINGLE_USE_RUN = 16;

    /** The workload's setup is delayed by a multiple of this. */
    private static final long SETUP_STEP_NANOS = 100_000_000;

    private static final int MAX_SETUP_STEPS = 3;

    /** True in half of the runs: stalls cost time, and separate events that would otherwise be simultaneous. */
    @Override
    public boolean stallsThreads() {
        return Dice.of(options.seed(), "stalls").nextBoolean();
    }

    /** True in half of the runs: some bugs need timers that fire together, and others need timers that do not. */
    @Override
    public boolean startsNodesTogether() {
        return Dice.of(options.seed(), "starts").nextBoolean();
    }

    /** Always true. Maelstrom's seq-kv may return such stale values, too, but rarely does. */
    @Override
    public boolean lagsSeqKv() {
        return true;
    }

    /** Sends the setup up to 300 ms after {@code init}, as when Maelstrom waits for a slow node. */
    @Override
    public void delaySetup(EventLoop loop) {
        long startNanos = StartTimes.lastNanos(options);
        long steps;
        if (options.hasPlan()) {
            // The first operation follows the setup at once, so the time of the plan's first step gives the delay.
            // That repeats a run exactly, and lets the shrinker remove the delay.
            steps = (options.plan().beginNanos().orElse(0) - startNanos) / SETUP_STEP_NANOS;
        } else {
            steps = new SplittableRandom(options.seed()).nextInt(MAX_SETUP_STEPS + 1);
        }
        loop.sleepUntil(startNanos + Math.clamp(steps, 0, MAX_SETUP_STEPS) * SETUP_STEP_NANOS);
    }

    /** True in few runs, so a search picks some seeds with single-use keys on purpose. */
    @Override
    public boolean hasSingleUseKeys() {
        return options.allowsSingleUseKeys()
                && Dice.of(options.seed(), "single use").nextInt(RUNS_PER_SINGLE_USE_RUN) == 0;
    }

    @Override
    public Generator.Factory generator(Requests requests) {
        if (hasSingleUseKeys()) {
            return requests.singleUseKeys().orElseThrow();
        }
        return options.get(TestOption.CHAOS) ? requests.chaos() : requests.shortRun();
    }

    @Override
    public Stagger stagger(RandomGenerator random, long meanPauseNanos) {
        boolean nodesServeOnlyBriefly = options.get(TestOption.CHAOS) && options.get(TestOption.AIM);
        return new Bursts(random, meanPauseNanos, nodesServeOnlyBriefly ? SMALL_BURST_SIZE : BURST_SIZE);
    }

    /**
     * Begins a burst early when a timer makes a node send, so that requests arrive while the node waits for the reply.
     * With single-use keys, the burst begins just before the timer fires. The timer then sends only the first of two
     * writes that the node gets in the same millisecond.
     */
    @Override
    public Journal watchNetwork(EventLoop loop, Journal journal, Runnable hurry) {
        Consumer<Event.Send> onTimerSend = hasSingleUseKeys() ? new TimerPredictor(loop, hurry) : _ -> hurry.run();
        return Journal.all(List.of(journal, new TimerSendDetector(onTimerSend)));
    }

    /** Always true, because on two nodes, half of Maelstrom's partitions separate nothing. */
    @Override
    public boolean redrawsEmptyPartitions() {
        return true;
    }

    /** Makes single messages or whole links late, so that messages on other links overtake them. */
    @Override
    public Delays messageDelays(RandomGenerator random) {
        Delays delays = DELAY_MIXES.get(random.nextInt(DELAY_MIXES.size()));
        if (options.settings().latency().distribution() == Latency.Distribution.CONSTANT) {
            return delays;
        }
        // No slow links: they keep their messages in order, which a random latency would otherwise reorder.
        return new Delays(delays.messages(), 0);
    }

    /**
     * Adds rounds to a short test whose verdict depends on final reads. That is cheaper than further runs, because
     * starting the nodes takes longer than simulating a second of their work.
     */
    @Override
    public int extraRounds(Workload workload) {
        if (!workload.checkers().expects().contains(Expectation.ROUNDS)) {
            return 0;
        }
        long rounds = TOTAL_WORK_SECONDS / options.timeLimitSeconds();
        return (int) Math.max(0, rounds - 1);
    }

    /** Returns 0.5 to 1.5 times the limit, so that a node with a timer of one second is not always done in time. */
    @Override
    public long extraRoundNanos(RandomGenerator random, long limitNanos) {
        return limitNanos / 2 + random.nextLong(limitNanos);
    }

    /**
     * Returns the test's time limit if the run is very long, because a node with exponential backoff may need that much
     * time after a very long partition. A replay keeps its own times, and nodes that are allowed to lag get their time
     * after the final reads.
     */
    @Override
    public long recoveryNanos() {
        boolean isVeryLong = options.timeLimitSeconds() > LONGEST_OFFICIAL_TEST_SECONDS;
        if (isVeryLong && !options.hasPlan() && !options.rules().toleratesLag()) {
            return TimeUnit.SECONDS.toNanos(options.timeLimitSeconds());
        }
        return Faults.RECOVERY_NANOS;
    }

    /** Reads last from the node that lacks the most values of a set, because the checker counts only the last read. */
    @Override
    public Supplier<Generator> finalGenerator(FinalPhase phase) {
        return phase.strict();
    }
}
