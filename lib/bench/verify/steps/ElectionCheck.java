package bench.verify.steps;

import module java.base;

import bench.finding.Code;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.run.result.RunResult;
import bench.verify.ShownRun;
import bench.verify.TestResult;
import bench.verify.TestState;
import bench.verify.TestState.StepResult;
import bench.verify.plan.Outcome;
import bench.verify.steps.ElectionTrials.Failure;

/**
 * The step that tests the elections of a Raft that does not serve clients yet, so that its author gets feedback on the
 * part that is written. It shows the first of the {@link ElectionTrials} that fails, or else says what to write next.
 *
 * <p>The test has failed already, and keeps its status: this step only chooses what the user is shown. Its runs are the
 * same in every test, so none of them is saved as a failure.
 */
final class ElectionCheck {

    private final TestRuns runs;

    ElectionCheck(TestRuns runs) {
        this.runs = runs;
    }

    /** Tests the elections, and shows the result. */
    StepResult run(TestState state) throws IOException, InterruptedException {
        ElectionTrials.Result trials;
        try (var _ = runs.context.activities().begin("testing the elections alone")) {
            trials = ElectionTrials.run(runs);
        }

        TestResult result = showTrials(trials, state.result());
        return state.with(result).endStep(Outcome.FAILED);
    }

    /** Shows what the trials have found, and returns the result that replaces that of the unfinished Raft. */
    private TestResult showTrials(ElectionTrials.Result trials, TestResult unfinished)
            throws IOException, InterruptedException {
        if (trials.failure().isPresent()) {
            Optional<RunReport> failedElection = repeatAndExplain(trials.failure().get(), trials.checklist());
            if (failedElection.isPresent()) {
                return showFailedElection(failedElection.get().storeResults(), unfinished);
            }
        }
        RunReport original = unfinished.deciding().orElseThrow().report();
        return show(withNextStage(original, trials.checklist()), unfinished.deciding().get().origin(), unfinished);
    }

    private TestResult showFailedElection(RunReport report, TestResult unfinished) throws IOException {
        TestResult result = show(report, new ShownRun.Elections(unfinished.run().orElseThrow()), unfinished);
        Explanation leading = report.findings().ranked().getFirst();
        return result.shownInPlaceOf(unfinished.withLeadingFindings(new Explanations(List.of(leading))));
    }

    /** Stores a report, and returns it as a result with the metrics and the status that the test has had before. */
    private TestResult show(RunReport report, ShownRun.Origin origin, TestResult unfinished) throws IOException {
        runs.reporter.writeHtmlReport(report);
        return runs.resultOf(report, origin).withMetricsOf(unfinished).withEnding(unfinished.ending());
    }

    /**
     * Repeats a failing run in the store, and explains it with the checklist. Returns empty if the run was aborted
     * without a violation, and the repetition does not confirm that as the node's fault.
     */
    private Optional<RunReport> repeatAndExplain(Failure failure, ElectionChecklist checklist)
            throws IOException, InterruptedException {
        RunResult repeated = runs.simulate(failure.options());
        boolean isAbortedByNode = repeated.failure().isPresent() && !repeated.simulatorGaveUp();
        if (failure.violation().isEmpty() && !isAbortedByNode) {
            return Optional.empty();
        }

        RunResult judged = failure.violation().map(repeated::failedOnlyBy).orElse(repeated);
        RunReport report = runs.reporter.explainer.explainWithRemarks(judged, checklist.lines());
        return Optional.of(report.with(report.findings().without(Code.NEEDLESS_ELECTIONS))); // the checklist says so
    }

    /** Adds a finding that says which part of Raft to write next, with the checklist below its first line. */
    private static RunReport withNextStage(RunReport unfinished, ElectionChecklist checklist) {
        Explanations advice = Explanations.of(List.of(checklist.nextStage()));
        return unfinished.with(advice.mergedWith(unfinished.findings()));
    }
}
