package bench.search.shrink;

import module java.base;
import bench.check.liveness.Coordination;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Shrinks a failing run whose bug depends on leader elections.
 *
 * <p>Nearly any change to a long run elects other leaders and hides such a bug, so removing one step at a time gets
 * nowhere. This class first looks for a short run that fails, and shrinks that. If there is none, it shrinks the
 * original run up to its violation.
 */
record ElectionBugShrinker(CounterexampleSearch search, ShrinkBudget budget) {
    /** This fraction of the budget may go into finding a short run that fails. The rest is kept for shrinking it. */
    private static final double SHORT_RUN_BUDGET_FRACTION = 0.7;

    /**
     * Whether a failure may depend on elections, and a short run could show it as well. Only a wrong answer or a failed
     * probe qualifies.
     */
    static boolean appliesTo(TestOptions scenario, RunResult run, CandidateCompleter completer) {
        if (scenario.newWorkload().coordination() != Coordination.CONSENSUS || scenario.availability() != null) {
            return false; // the nodes need not reach consensus, so they need no leader
        }
        if (scenario.plan().faults().isEmpty()) {
            return false; // nothing forces a change of the leader
        }
        if (run.failure().isPresent()) {
            return false; // a node has ended the run early, which is no wrong answer
        }
        if (completer.addsPostRecoveryRequests() || run.isStuck()) {
            return false; // other failures of liveness are judged at the end of the run
        }
        // A few seconds from the middle of the run cannot replace the whole run if the expected replies depend on
        // earlier requests, or if the bug may need a certain amount of data.
        return !scenario.hasOwnRequests() && !scenario.rules().shrinksSizes();
    }

    /**
     * Returns the shrunk scenario. Returns empty if the original run no longer fails when it is cut off after its
     * violation, as when a symptom of the bug comes only later.
     *
     * @param original the failing run, whose message faults name messages by their numbers. That repeats it exactly
     * @param fingerprinted the same run with fingerprints, which repeat it only roughly, but survive removed steps
     */
    Optional<TestOptions> shrink(TestOptions original, TestOptions fingerprinted, Evidence evidence) {
        List<TestOptions> slices = WitnessSlices.of(original, evidence).toList();
        if (slices.isEmpty()) {
            return Optional.empty();
        }
        TestOptions truncated = slices.getLast(); // the widest slice has every call up to the violation
        boolean stillFails = search.attempt(truncated).isPresent();
        if (!stillFails) {
            return Optional.empty();
        }
        search.adoptAsSmallest(truncated);
        return Optional.of(shrinkShortRun(fingerprinted, evidence));
    }

    /** Shrinks the first short run that fails, or the run up to its violation if the budget finds none. */
    private TestOptions shrinkShortRun(TestOptions scenario, Evidence evidence) {
        List<TestOptions> slices = WitnessSlices.of(scenario, evidence).toList();
        Stream<TestOptions> smallSlices =
                slices.stream().filter(slice -> slice.plan().calls().size() <= Shrinker.SMALL_SLICE);
        Iterator<TestOptions> shortRuns = Stream.concat(smallSlices, RunWindows.of(scenario, evidence)).iterator();

        Shrinker shrinker = search.newShrinker();
        while (shortRuns.hasNext() && hasBudgetForShortRuns()) {
            TestOptions shortRun = shortRuns.next();
            Optional<Failure> failure = search.attempt(shortRun);
            if (failure.isPresent()) {
                search.adoptAsSmallest(shortRun);
                return shrinker.shrink(shortRun, failure.get().evidence());
            }
        }
        return shrinker.shrink(slices.getLast(), evidence);
    }

    private boolean hasBudgetForShortRuns() {
        return !search.isBudgetUsedUp() && budget.spentFraction() < SHORT_RUN_BUDGET_FRACTION;
    }
}
