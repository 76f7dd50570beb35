package bench.search.shrink;

import module java.base;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.simulation.StartTimes;

/**
 * Cuts random short windows out of a long failing run, in the hope that one of them still fails. A window has the
 * operations, faults and delays of the few seconds around the failure's proof, moved to the start of a new run.
 *
 * <p>Delta debugging gets nowhere in a long run of a consensus protocol. If any one operation is removed, nodes draw
 * other timeouts, another node leads, and all later faults miss their moments. Most windows miss these moments, too,
 * but dozens of windows cost no more than one whole run.
 */
final class RunWindows {
    /** If one window in a hundred shows the bug, this many windows nearly always find it. */
    private static final int WINDOW_COUNT = 400;

    /** The choices for how many calls a window keeps before each call of the proof. */
    private static final List<Integer> CALLS_BEFORE_PROOF = List.of(6, 12, 24);

    /** The ratio of the calls that a window keeps before each call of the proof to those that it keeps after it. */
    private static final int BEFORE_TO_AFTER_RATIO = 3;

    private static final long SECOND_NANOS = 1_000_000_000;

    /** A window keeps the faults of up to this long before its first call, because they decide which node leads. */
    private static final long MAX_LEAD_IN_NANOS = 3 * SECOND_NANOS;

    /** After its last new fault or delay, a window pauses for an election. This is a few usual election timeouts. */
    private static final long ELECTION_PAUSE_NANOS = 2 * SECOND_NANOS;

    private final TestOptions scenario;
    private final Evidence evidence;
    private final DeliveryTimes deliveryTimes;

    private RunWindows(TestOptions scenario, Evidence evidence) {
        this.scenario = scenario;
        this.evidence = evidence;
        this.deliveryTimes =
                scenario.hasFixedLatency()
                        ? new DeliveryTimes(scenario.plan().causalFaults(), Map.of())
                        : evidence.timetable().get();
    }

    /**
     * Returns the windows to try, which are drawn lazily and are the same each time.
     *
     * @param scenario the failing run. Its message faults must identify messages by fingerprints, and not by numbers
     * @param evidence must have a proof
     */
    static Stream<TestOptions> of(TestOptions scenario, Evidence evidence) {
        RunWindows windows = new RunWindows(scenario, evidence);
        return LongStream.rangeClosed(1, WINDOW_COUNT).mapToObj(windows::draw);
    }

    private TestOptions draw(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        int callsBefore = CALLS_BEFORE_PROOF.get(random.nextInt(CALLS_BEFORE_PROOF.size()));
        long endNanos = random.nextBoolean() ? evidence.endNanos() : drawEarlierEnd(random);
        TestOptions nearProof =
                Reductions.keepingTo(deliveryTimes, scenario, call -> isInWindow(call, callsBefore, endNanos));

        long beginNanos = nearProof.plan().calls().getFirst().nanos() - random.nextLong(MAX_LEAD_IN_NANOS);
        Plan plan = Reductions.withFaultsDuring(nearProof, beginNanos, endNanos).plan();
        TestOptions window = nearProof.withPlan(movedToStart(plan, beginNanos, endNanos));

        // The run's own seed keeps the phases of the nodes' timers. Another seed may elect another first leader.
        boolean keepsSeed = random.nextBoolean();
        return keepsSeed ? window : window.withSeed(seed);
    }

    /** Whether a call is part of the proof, or is close to a call of the proof and no later than the window's end. */
    private boolean isInWindow(int call, int callsBefore, long endNanos) {
        if (evidence.proof().contains(call)) {
            return true;
        }
        int callsAfter = callsBefore / BEFORE_TO_AFTER_RATIO;
        SortedSet<Integer> nearbyProof = evidence.proof().subSet(call - callsAfter, call + callsBefore + 1);
        return nanosOf(call) <= endNanos && !nearbyProof.isEmpty();
    }

    /**
     * Moves a window's steps to just after the start of the nodes. Faults that began before the window begin with it,
     * and the steps after its end wait for an election.
     */
    private Plan movedToStart(Plan plan, long beginNanos, long endNanos) {
        // Steps move by whole seconds, which keeps their distance to the usual periodic timers.
        long secondsAfterStart = (beginNanos - StartTimes.lastNanos(scenario)) / SECOND_NANOS;
        long skippedNanos = Math.max(0, secondsAfterStart - 1) * SECOND_NANOS;
        return plan.retimed(nanos -> {
            long pauseNanos = nanos > endNanos ? ELECTION_PAUSE_NANOS : 0;
            return Math.max(nanos, beginNanos) - skippedNanos + pauseNanos;
        });
    }

    /**
     * Returns a moment soon after the second-to-last call of the proof. The damage may be done by then. The last call,
     * such as a read, finds it more surely if no further fault comes, and if the nodes have had time to elect a leader.
     */
    private long drawEarlierEnd(RandomGenerator random) {
        SortedSet<Integer> earlierCalls = evidence.proof().headSet(evidence.proof().last());
        if (earlierCalls.isEmpty()) {
            return evidence.endNanos();
        }
        return Math.min(evidence.endNanos(), nanosOf(earlierCalls.last()) + random.nextLong(SECOND_NANOS));
    }

    private long nanosOf(int call) {
        return scenario.plan().calls().get(call).nanos();
    }
}
