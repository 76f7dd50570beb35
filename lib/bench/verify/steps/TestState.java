package bench.verify.steps;

import module java.base;
import bench.engine.EngineKind;
import bench.report.RunReport;
import bench.verify.SearchResult;
import bench.verify.TestResult;
import bench.verify.plan.Outcome;

/**
 * What the steps of a test have found so far. Each step gets the state, and returns a changed copy.
 *
 * @param result   the verdict that the test would have if it ended now
 * @param search   what the search for failures has found
 * @param quietRun the run with one request at a time and no faults; empty until it has been made
 * @param official the run with the test's own options; empty until it has been made
 */
record TestState(TestResult result, SearchResult search, Optional<RunReport> quietRun, Optional<RunReport> official) {

    /** What a step returns: how it has ended, and the state for the next step. */
    record StepResult(Outcome outcome, TestState state) {}

    /** Returns the state before the first run. */
    static TestState initial(TestResult result, SearchResult search) {
        return new TestState(result, search, Optional.empty(), Optional.empty());
    }

    /** Returns the result of a step that ends in this state. */
    StepResult endStep(Outcome outcome) {
        return new StepResult(outcome, this);
    }

    TestState with(TestResult newResult) {
        return new TestState(newResult, search, quietRun, official);
    }

    TestState with(SearchResult newSearch) {
        return new TestState(result, newSearch, quietRun, official);
    }

    TestState withQuietRun(RunReport run) {
        return new TestState(result, search, Optional.of(run), official);
    }

    /** Sets the official run. A run of upstream Maelstrom shows no latency, so it does not replace an earlier run. */
    TestState withOfficialRun(TestResult run) {
        if (official.isPresent() && run.ranOn(EngineKind.JEPSEN)) {
            return this;
        }
        return new TestState(result, search, quietRun, run.runs().deciding());
    }
}
