package bench.verify.steps;

import module java.base;
import bench.check.Status;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.finding.Code;
import bench.finding.Finding;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestState;
import bench.verify.TestState.StepResult;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.plan.TestPlan;
import bench.verify.plan.Transitions;

/**
 * The main loop of a test. It carries out the first step of a plan, lets {@link Transitions} choose the remaining steps
 * from the outcome, and repeats that until no step is left.
 */
public final class PlanRunner {

    private final TestPlan plan;
    private final Transitions transitions;
    private final TestRuns runs;
    private final RememberedRuns remembered;
    private final QuietCheck quiet;
    private final OfficialRun official;
    private final FailureSearch search;
    private final FailureExplainer explainer;

    /**
     * Prepares the steps of one test.
     *
     * @param parity decides whether a verdict on in-process runs counts
     * @param cores  how many runs of the search, or candidates of shrinking, may be in progress at the same time
     */
    public PlanRunner(Engines engines, TestPlan plan, TestListener listener, ParityGate parity, int cores) {
        this.plan = plan;
        this.transitions = new Transitions(plan, engines.live());
        this.runs = new TestRuns(engines, plan, listener, parity, cores);
        this.remembered = new RememberedRuns(runs);
        this.quiet = new QuietCheck(runs);
        this.search = new FailureSearch(runs, remembered);
        this.official = new OfficialRun(runs, remembered, search);
        this.explainer = new FailureExplainer(runs, remembered);
    }

    /**
     * Carries out the plan, and returns how the test has ended. The state has no verdict if the outcome
     * {@linkplain Outcome#needsRestart needs a restart}.
     */
    public StepResult run() throws IOException, InterruptedException {
        try (var _ = runs.beginTest()) {
            return carryOutSteps();
        }
    }

    private StepResult carryOutSteps() throws IOException, InterruptedException {
        runs.listener.on(new TestEvent.Built(plan));
        plan.omissions(Finding.Kind.FALLBACK).forEach(runs::reportFallbackWhenRelevant);
        runs.reportFallbacks(plan.steps().getFirst().engine(), plan.request());

        TestState state = TestState.initial(plan, runs.resultWithoutRun());
        List<Step> remaining = plan.steps();
        try {
            while (!remaining.isEmpty()) {
                Step step = remaining.getFirst();
                StepResult result = carryOut(step, state);
                if (result.outcome().needsRestart()) {
                    return result;
                }

                state = result.state();
                remaining = transitions.next(step, result.outcome(), remaining.subList(1, remaining.size()));

                if (plan.isPartOfSearch(step)) {
                    // A failing run has been through the parity gate already, but a pass has not.
                    if (hasPassedSearch(state, remaining) && !runs.parity.singleNodeMatchesProcess()) {
                        return state.endStep(Outcome.DIFFERS);
                    }
                    state = state.withEvidenceOfSearch();
                }
            }
        } finally {
            search.cancelEarlySearch();
            runs.awaitHtmlReports();
        }
        TestResult verdict = finalResult(state);
        if (verdict.isValid() && state.search().swarm().isPresent()) {
            state = state.with(state.search().replacingRemembered(remembered::confirmAfterSearch));
        }
        runs.storeVerdict(verdict);
        return state.with(verdict).endStep(Outcome.of(verdict));
    }

    /** Whether the search has ended, and no run so far has failed. */
    private boolean hasPassedSearch(TestState state, List<Step> remaining) {
        boolean hasEnded = remaining.stream().noneMatch(plan::isPartOfSearch);
        return hasEnded && state.search().failure().isEmpty() && state.result().isValid();
    }

    private StepResult carryOut(Step step, TestState state) throws IOException, InterruptedException {
        return switch (step.kind()) {
            case EARLY_QUIET_RUN -> quiet.runBeforeOtherRuns(step, state);
            case REMEMBERED_RUNS -> search.replayRemembered(state);
            case EARLY_RUNS -> search.makeEarlyRuns(state);
            case OFFICIAL_RUN -> official.run(step, state);
            case SEARCH -> search.makeRandomizedRuns(state);
            case RACE_CHECK -> search.checkRaces(state);
            case QUIET_RUN -> quiet.checkAfterOtherRuns(step, state);
            case COUNTEREXAMPLE -> explainer.explain(state);
            case ELECTION_CHECK -> new ElectionCheck(runs).run(state);
            case TRAFFIC_CHECK -> new TrafficCheck(runs).run(state);
            case REAL_TIME_RUN -> official.restartInRealTime(step, state);
        };
    }

    /**
     * Completes the result with the warnings of all runs, and with what the test has left unchecked. Its verdict
     * follows from these findings; see {@code TestDecision}.
     */
    private TestResult finalResult(TestState state) {
        state.search().swarm().ifPresent(runs.warnings::add);
        TestResult result = runs.warnings.complete(state.withEvidenceOfSearch().result());
        result = result.withFindings(BlindSpots.of(runs, state)).withFindings(noteOnUpstream(state));
        if (result.isValid()) {
            result = result.withFindings(BlindSpots.missingEvidence(plan.spec(), state.search()));
            result = result.withFindings(runs.warnings.judgeReach(state.search().swarm().isPresent()));
        }
        return runs.finish(result, state.search());
    }

    /** Says so if a plain test fails although its official run is valid. A level's statement says that it asks more. */
    private List<Finding> noteOnUpstream(TestState state) {
        boolean isOfficialRunValid =
                state.official().isPresent() && state.official().get().report().run().ending() == Status.VALID;
        boolean failsOnBench = state.result().ending().isFailure() && !state.result().ranOn(EngineKind.JEPSEN);
        boolean runsUpstream = !plan.spec().options().hasWorkloadFile();
        boolean needsNote = isOfficialRunValid && failsOnBench && runsUpstream && !plan.spec().isGraded();
        return needsNote ? List.of(Finding.of(Code.OFFICIAL_RUN_VALID)) : List.of();
    }
}
