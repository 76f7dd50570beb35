package bench.verify;

import module java.base;
import bench.check.Status;
import bench.engine.EngineKind;
import bench.report.RunReport;
import bench.verify.plan.Outcome;
import bench.verify.plan.TestPlan;

/**
 * What a test has found so far. Each step gets the state, and returns a changed copy. The last state is all that is
 * needed to print the test.
 *
 * @param result       the verdict that the test would have if it ended now, with the run that decides it
 * @param search       what the search for failures has found
 * @param quietRun     the run with one request at a time and no faults; empty until it has been made
 * @param official     the last run with the test's own options; empty until it has been made
 * @param officialRuns how many of the runs that {@code --test-count} asks for have been made, and have passed
 */
public record TestState(
        TestPlan plan,
        TestResult result,
        SearchResult search,
        Optional<RunReport> quietRun,
        Optional<ShownRun> official,
        RunCount officialRuns) {

    public record RunCount(int made, int passed) {}

    /** What a step returns: how it has ended, and the state for the next step. */
    public record StepResult(Outcome outcome, TestState state) {}

    /** Returns the state before the first run. */
    public static TestState initial(TestPlan plan, TestResult result) {
        return new TestState(plan, result, SearchResult.EMPTY, Optional.empty(), Optional.empty(), new RunCount(0, 0));
    }

    /** Whether all replies of a quiet run have matched the workload's model, and the run has no warnings. */
    public static boolean matchesModel(RunReport quietRun) {
        return quietRun.run().ending() == Status.VALID && quietRun.findings().problems().isEmpty();
    }

    /** Returns the result of a step that ends in this state. */
    public StepResult endStep(Outcome outcome) {
        return new StepResult(outcome, this);
    }

    public TestState with(TestResult newResult) {
        return new TestState(plan, newResult, search, quietRun, official, officialRuns);
    }

    public TestState with(SearchResult newSearch) {
        return new TestState(plan, result, newSearch, quietRun, official, officialRuns);
    }

    public TestState withQuietRun(RunReport run) {
        return new TestState(plan, result, search, Optional.of(run), official, officialRuns);
    }

    /**
     * Sets the last official run. A run of upstream Maelstrom shows no latency, so it does not replace an earlier run.
     *
     * @param number which of the runs of {@code --test-count} it is, from 1. All runs before it have passed
     */
    public TestState withOfficialRun(TestResult run, int number) {
        boolean keepsEarlierRun = official.isPresent() && run.ranOn(EngineKind.JEPSEN);
        RunCount count = new RunCount(number, run.isValid() ? number : number - 1);
        return new TestState(plan, result, search, quietRun, keepsEarlierRun ? official : run.deciding(), count);
    }

    /**
     * Adds the evidence of the search to the result, such as a data race. If the search has a failing run, nothing is
     * added, because that run replaces the result once it is explained.
     */
    public TestState withEvidenceOfSearch() {
        if (search.failure().isPresent()) {
            return this;
        }
        TestResult withEvidence = result.withFindings(search.problems());
        if (search.error().isEmpty() || result.deciding().isEmpty()) {
            return with(withEvidence);
        }
        ShownRun run = result.deciding().get();
        ShownRun.Origin origin = new ShownRun.Search(search.error().get());
        return with(withEvidence.decidedBy(new ShownRun(origin, run.engine(), run.report(), run.counterexample())));
    }
}
