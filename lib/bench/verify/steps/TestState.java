package bench.verify.steps;

import module java.base;
import bench.check.raft.checklist.ElectionGrader;
import bench.engine.EngineKind;
import bench.finding.Code;
import bench.finding.Finding;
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

    /** Returns the warnings on Raft that the result lacks, because they come from other runs than the deciding one. */
    List<Finding> raftWarningsOfOtherRuns() {
        List<Finding> warnings = new ArrayList<>();
        missingFromResult(Code.RAFT_HALF_READ).ifPresent(warnings::add);

        boolean reportsFailedElection =
                result.findings().errors().stream()
                        .anyMatch(error -> error.finding().code().equals(ElectionGrader.ANOMALY));
        if (!reportsFailedElection) { // that error would make a warning on elections redundant
            missingFromResult(Code.NEEDLESS_ELECTIONS).ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Returns the first finding with this code in any run, unless the result has such a finding already. */
    private Optional<Finding> missingFromResult(Code code) {
        boolean isInResult = result.findings().ranked().stream().anyMatch(known -> known.finding().is(code));
        if (isInResult) {
            return Optional.empty();
        }
        List<Finding> ofAllRuns = new ArrayList<>();
        official.ifPresent(report -> ofAllRuns.addAll(report.run().findings()));
        quietRun.ifPresent(report -> ofAllRuns.addAll(report.run().findings()));
        search.swarm().ifPresent(swarm -> ofAllRuns.addAll(swarm.raftFindings()));
        return ofAllRuns.stream().filter(finding -> finding.is(code)).findFirst();
    }
}
