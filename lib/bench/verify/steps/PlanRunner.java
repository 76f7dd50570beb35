package bench.verify.steps;

import module java.base;
import bench.engine.Engines;
import bench.finding.Finding;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.plan.TestPlan;
import bench.verify.plan.Transitions;
import bench.verify.steps.TestState.After;

/** Carries out one step of a test after another, as {@link Transitions} chooses them. */
public final class PlanRunner {

    private final TestPlan plan;
    private final Transitions transitions;
    private final TestRuns runs;
    private final QuietCheck quiet;
    private final OfficialRun official;
    private final FailureSearch search;
    private final FailureExplainer explainer;

    public sealed interface Ending {}

    public record Finished(TestResult result) implements Ending {}

    /** The test must begin again with one run at a time. */
    public record Disturbed() implements Ending {}

    /** The test must begin again on processes. */
    public record Differs() implements Ending {}

    public PlanRunner(Engines engines, TestPlan plan, TestListener listener, ParityGate parity, int cores) {
        this.plan = plan;
        this.transitions = new Transitions(plan, engines.live());
        this.runs = new TestRuns(engines, plan, listener, parity);
        RememberedRuns remembered = new RememberedRuns(runs);
        this.quiet = new QuietCheck(runs);
        this.search = new FailureSearch(runs, remembered, cores);
        this.official = new OfficialRun(runs, remembered, search);
        this.explainer = new FailureExplainer(runs, remembered);
    }

    public Ending run() throws IOException, InterruptedException {
        runs.listener.on(new TestEvent.Built(plan));
        plan.omissions(Finding.Kind.FALLBACK).forEach(runs::noticeOnceStarted);
        runs.noticeFallbacks(plan.steps().getFirst().engine(), plan.request());
        TestState state =
                new TestState(runs.withoutRun(), SearchResult.empty(plan.seed()), Optional.empty(), Optional.empty());
        try {
            for (List<Step> steps = plan.steps(); !steps.isEmpty(); ) {
                After after = carryOut(steps.getFirst(), state);
                if (after.outcome() == Outcome.DISTURBED) {
                    return new Disturbed();
                } else if (after.outcome() == Outcome.DIFFERS) {
                    return new Differs();
                }
                state = after.state();
                steps = transitions.next(steps.getFirst(), after.outcome(), steps.subList(1, steps.size()));
            }
        } finally {
            search.cancelHeadStart();
            runs.awaitPages();
        }
        TestResult result =
                state.result().with(state.result().runs().endingWith(state)).and(state.raftWarningsOfOtherRuns());
        return new Finished(runs.finish(result.and(BlindSpots.of(runs, state)), state.search()));
    }

    private After carryOut(Step step, TestState state) throws IOException, InterruptedException {
        return switch (step.kind()) {
            case EARLY_QUIET_RUN -> quiet.beforeOtherRuns(step, state);
            case REMEMBERED_RUNS -> search.replayRemembered(state);
            case EARLY_RUNS -> search.playEarlyRuns(state);
            case OFFICIAL_RUN -> official.run(step, state);
            case SEARCH -> search.playAll(state);
            case RACE_CHECK -> search.checkRaces(state);
            case SUMMARY -> search.summarize(state);
            case QUIET_RUN -> quiet.afterOtherRuns(step, state);
            case COUNTEREXAMPLE -> explainer.explain(state);
            case ELECTION_CHECK -> new ElectionCheck(runs).run(state);
            case TRAFFIC_CHECK -> official.checkTraffic(state);
            case REAL_TIME_RUN -> official.restartInRealTime(step, state);
        };
    }
}
