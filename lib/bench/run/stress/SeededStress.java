package bench.run.stress;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.net.nemesis.Fates.Delays;
import bench.net.nemesis.Fates.Dice;
import bench.net.nemesis.Fates.Latency;
import bench.net.nemesis.Faults;
import bench.rules.Rule;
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
 * interleavings common. Every choice follows from the test's seed.
 */
record SeededStress(TestOptions test) implements Stress {

    /** The work of all rounds together. */
    private static final long WORK_SECONDS = 8;

    /** No official test lasts longer. */
    private static final long LONG_SECONDS = 30;

    private static final List<Delays> DELAYS =
            List.of(Delays.NONE, new Delays(0.1, 0), new Delays(0, 0.25), new Delays(0.1, 0.25));

    /** The mean number of operations in a burst. */
    private static final int BURST = 12;

    /** Where nodes can serve only for moments, the pauses between larger bursts would miss half of those. */
    private static final int SMALL_BURST = 3;

    private static final int RUNS_PER_SINGLE_USE = 16;

    private static final long SETUP_STEP_NANOS = 100_000_000;
    private static final int MAX_SETUP_STEPS = 3;

    /** In half of the runs: stalls cost time, and separate events that would otherwise happen at the same moment. */
    @Override
    public boolean stallsThreads() {
        return Dice.of(test.seed(), "stalls").nextBoolean();
    }

    /** In half of the runs: some bugs need timers that fire together, and others timers that do not. */
    @Override
    public boolean startsNodesTogether() {
        return Dice.of(test.seed(), "starts").nextBoolean();
    }

    /** Maelstrom's seq-kv may do the same, but rarely. */
    @Override
    public boolean lagsSeqKv() {
        return true;
    }

    /**
     * Up to 300 ms after {@code init}, as when Maelstrom waits for a slow node. The first operation follows at once, so
     * a plan's first step gives the delay. That repeats a run exactly, and lets the shrinker remove the delay.
     */
    @Override
    public void scheduleSetup(EventLoop loop, Runnable setup) {
        long startNanos = StartTimes.lastNanos(test);
        long steps =
                !test.hasPlan()
                        ? new SplittableRandom(test.seed()).nextInt(MAX_SETUP_STEPS + 1)
                        : (test.plan().beginNanos() - startNanos) / SETUP_STEP_NANOS;
        loop.at(startNanos + Math.clamp(steps, 0, MAX_SETUP_STEPS) * SETUP_STEP_NANOS, setup);
    }

    /** In few runs, because most bugs need nodes that share a key. A search picks some such seeds on purpose. */
    @Override
    public boolean hasSingleUseKeys() {
        return test.allowsSingleUseKeys() && Dice.of(test.seed(), "single use").nextInt(RUNS_PER_SINGLE_USE) == 0;
    }

    @Override
    public Generator.Factory generator(Requests requests) {
        if (hasSingleUseKeys()) {
            return requests.singleUseKeys().orElseThrow();
        }
        return test.get(TestOption.CHAOS) ? requests.chaos() : requests.brief();
    }

    @Override
    public Stagger stagger(RandomGenerator random, long meanPauseNanos) {
        boolean hasBriefChances = test.get(TestOption.CHAOS) && test.get(TestOption.AIM);
        return new Bursts(random, meanPauseNanos, hasBriefChances ? SMALL_BURST : BURST);
    }

    /**
     * A burst begins early when a timer makes a node send, so requests arrive while the node waits for the reply. With
     * single-use keys it begins just before, so the timer sends the first of two writes in the same millisecond.
     */
    @Override
    public Journal watchNetwork(EventLoop loop, Journal journal, Runnable hurry) {
        Consumer<Event.Send> onTimer = hasSingleUseKeys() ? new TimerPredictor(loop, hurry) : _ -> hurry.run();
        return Journal.all(List.of(journal, new TimerSendDetector(onTimer)));
    }

    /** On two nodes, half of Maelstrom's partitions separate nothing. */
    @Override
    public boolean redrawsEmptyPartitions() {
        return true;
    }

    /**
     * Messages of other links overtake a late one. A bug may need an order that only one of these mixes produces. A
     * slow link keeps its messages in order, so there is none where a random latency would reorder them.
     */
    @Override
    public Delays messageDelays(RandomGenerator random) {
        Delays delays = DELAYS.get(random.nextInt(DELAYS.size()));
        return test.settings().latency().distribution() == Latency.Distribution.CONSTANT
                ? delays
                : new Delays(delays.messages(), 0);
    }

    /** Where final reads decide: starting the nodes takes longer than simulating a second of their work. */
    @Override
    public int extraRounds(Workload workload) {
        boolean hasRounds = workload.checkers().expects().contains(Expectation.ROUNDS);
        return hasRounds ? (int) Math.max(0, WORK_SECONDS / test.timeLimitSeconds() - 1) : 0;
    }

    /** Their lengths vary, so that a node with a timer of one second is not always done in time. */
    @Override
    public long extraRoundNanos(RandomGenerator random, long limitNanos) {
        return limitNanos / 2 + random.nextLong(limitNanos);
    }

    /** After a very long partition, a node with exponential backoff needs as long again. A replay keeps its times. */
    @Override
    public long recoveryNanos() {
        return !test.hasPlan() && !test.follows(Rule.TOLERATE_LAG) && test.timeLimitSeconds() > LONG_SECONDS
                ? TimeUnit.SECONDS.toNanos(test.timeLimitSeconds())
                : Faults.RECOVERY_NANOS;
    }

    /** The node that lacks the most values of a set is read last, because only the last read counts. */
    @Override
    public Supplier<Generator> finalGenerator(FinalPhase phase) {
        return phase.strict();
    }
}
