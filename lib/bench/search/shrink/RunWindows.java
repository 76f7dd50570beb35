package bench.search.shrink;

import module java.base;
import bench.run.TestOptions;
import bench.run.simulation.StartTimes;

/**
 * Draws short runs that have the faults, delays and operations of the seconds around a proof, right after their start.
 *
 * <p>Delta debugging gets nowhere in a long run of a consensus protocol. Without any one operation, nodes draw other
 * timeouts, another one leads, and all later faults miss their moments. Most excerpts miss them, too, but dozens of
 * them cost no more than one whole run.
 */
final class RunWindows {
    /** These nearly always find what one excerpt in a hundred shows. */
    private static final int COUNT = 400;

    /** How many operations stay before each one of the proof. A third as many stay behind it. */
    private static final List<Integer> NEIGHBOURS = List.of(6, 12, 24);

    /** The faults of up to this long before the first operation stay. They decide which node leads. */
    private static final long MAX_LEAD_IN_NANOS = 3_000_000_000L;

    /** Steps move by whole seconds, which keeps their distance to the usual periodic timers. */
    private static final long SECOND_NANOS = 1_000_000_000;

    /** After its last new fault or delay, an excerpt pauses for this long, which is a few usual timeouts. */
    private static final long ELECTION_NANOS = 2 * SECOND_NANOS;

    private final TestOptions scenario;
    private final Evidence evidence;
    private final DeliveryTimes deliveryTimes;

    private RunWindows(TestOptions scenario, Evidence evidence) {
        this.scenario = scenario;
        this.evidence = evidence;
        this.deliveryTimes =
                scenario.hasFixedLatency()
                        ? new DeliveryTimes(scenario.plan().causalMishaps(), Map.of())
                        : evidence.timetable().get();
    }

    /** The mishaps of the scenario must be known by their causes, and the evidence must have a proof. */
    static Stream<TestOptions> of(TestOptions scenario, Evidence evidence) {
        return LongStream.rangeClosed(1, COUNT).mapToObj(new RunWindows(scenario, evidence)::draw);
    }

    /** The run's own seed keeps the phases of the nodes' timers, and another one elects another first leader. */
    private TestOptions draw(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        int count = NEIGHBOURS.get(random.nextInt(NEIGHBOURS.size()));
        long endNanos = random.nextBoolean() ? evidence.endNanos() : drawEarlierEnd(random);
        TestOptions near =
                Reductions.keepingTo(
                        deliveryTimes,
                        scenario,
                        call ->
                                evidence.proof().contains(call)
                                        || nanosOf(call) <= endNanos
                                                && !evidence.proof()
                                                        .subSet(call - count / 3, call + count + 1)
                                                        .isEmpty());
        long beginNanos = near.plan().calls().getFirst().nanos() - random.nextLong(MAX_LEAD_IN_NANOS);
        long idleNanos = Math.max(0, (beginNanos - StartTimes.lastNanos(scenario)) / SECOND_NANOS - 1) * SECOND_NANOS;
        TestOptions excerpt =
                near.withPlan(
                        Reductions.during(near, beginNanos, endNanos)
                                .plan()
                                .retimed(nanos ->
                                        Math.max(nanos, beginNanos)
                                                - idleNanos
                                                + (nanos > endNanos ? ELECTION_NANOS : 0)));
        return random.nextBoolean() ? excerpt : excerpt.withSeed(seed);
    }

    /**
     * A moment soon after the proof's last operation but one. The damage may be done by then, and a read finds it more
     * surely if no further fault comes, and if nodes have had the time to elect a leader.
     */
    private long drawEarlierEnd(RandomGenerator random) {
        SortedSet<Integer> earlier = evidence.proof().headSet(evidence.proof().last());
        return earlier.isEmpty()
                ? evidence.endNanos()
                : Math.min(evidence.endNanos(), nanosOf(earlier.last()) + random.nextLong(SECOND_NANOS));
    }

    private long nanosOf(int call) {
        return scenario.plan().calls().get(call).nanos();
    }
}
