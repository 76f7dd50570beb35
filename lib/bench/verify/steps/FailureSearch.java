package bench.verify.steps;

import module java.base;
import bench.base.Lazy;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.finding.Code;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.search.swarm.SwarmSearch.Until;
import bench.verify.FailureMemory;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestState;
import bench.verify.TestState.StepResult;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.steps.RememberedRuns.Replay;

/**
 * The steps that look for a failure that the official run may miss: they replay saved failures, make the randomized
 * runs of a {@link SwarmSearch}, and for a Go program run the race detector.
 *
 * <p>A wrong answer matters more than an exceeded limit on messages or latency. So once a run has exceeded a limit,
 * these steps go on, and look only for wrong answers.
 *
 * <p>Two things shorten the wait for a failure. The <i>early runs</i> are a step that makes the first few randomized
 * runs before the official run. The {@link EarlySearch} makes further ones on idle cores during the official run.
 */
final class FailureSearch {

    private final TestRuns runs;
    private final RememberedRuns remembered;
    private final SimEngine engine;
    private final Request request;
    private final int cores;

    /** The randomized runs. All steps share this search, and each continues where the last one has stopped. */
    private final Supplier<SwarmSearch> swarm;

    /** Created on first use, which starts the build with the race detector. */
    private final Supplier<RaceCheck> raceCheck;

    /** Present if randomized runs were started beside the official run. */
    private Optional<EarlySearch> earlySearch = Optional.empty();

    /** Makes some of the randomized runs on a pool of threads. */
    private interface Batch {
        SwarmResult run(SimulationPool pool, SearchProgress progress) throws InterruptedException;
    }

    FailureSearch(TestRuns runs, RememberedRuns remembered) {
        this.runs = runs;
        this.remembered = remembered;
        this.engine = runs.engines.sim();
        this.request = runs.plan.request();
        this.cores = runs.cores;
        TestOptions options = request.options();
        this.swarm = new Lazy<>(() -> SwarmSearch.of(options, runs.player(options), runs.costs()));
        this.raceCheck = new Lazy<>(() -> new RaceCheck(runs, cores));
    }

    private SimulationPool newPool() {
        return runs.newPool(cores, request.options());
    }

    /**
     * Replays the saved failures in order, and ends with the first that still gives a wrong answer, or else with the
     * first that exceeds a limit.
     */
    StepResult replayRemembered(TestState state) {
        TestState next = state;
        List<Replay> overLimits = new ArrayList<>();
        for (FailureMemory.Entry entry : remembered.savedFailuresExceptOfficial()) {
            Replay replay = remembered.replay(entry);
            if (replay.failure().isEmpty()) {
                next = next.with(next.search().withSavedFailureFinding(replay.finding()));
            } else if (replay.failure().get().exceedsOnlyLimits()) {
                overLimits.add(replay);
            } else {
                return failBy(replay, next);
            }
        }

        // If the test has exceeded a limit already, a second would say nothing new.
        boolean showsLimit = !overLimits.isEmpty() && state.result().isValid();
        return showsLimit ? failBy(overLimits.getFirst(), next) : next.endStep(Outcome.PASSED);
    }

    /** Ends a step with a saved failure that still occurs. */
    StepResult failBy(Replay replay, TestState state) {
        RecordedRun failure = replay.failure().orElseThrow();
        if (!runs.parity.admits(failure.result())) {
            return state.endStep(Outcome.DIFFERS);
        }
        runs.reportFallbacks(engine, request.withOptions(failure.test()));
        SearchResult search = state.search().withSavedFailureFinding(replay.finding()).withFailure(failure);
        runs.listener.on(new TestEvent.FoundFailure(failure.result()));
        return state.with(search).endStep(Outcome.FOUND);
    }

    /**
     * Makes the first few randomized runs, which come before a long official run. Only a wrong answer counts here. An
     * exceeded limit is left to the official run, which comes next and measures it better.
     */
    StepResult makeEarlyRuns(TestState state) throws InterruptedException {
        // If a node loops at its very first request, each of these runs would only wait for that loop again.
        if (hasLoopedAtFirstRequest(state) || swarm.get().plan().earlyRunCount() == 0) {
            return state.endStep(Outcome.PASSED);
        }

        int count = runs.plan.spec().randomizedRuns().orElse(swarm.get().plan().size());
        SearchResult found = runBatch(state, (pool, progress) -> swarm.get().runBeforeOfficial(count, pool, progress));
        if (found.hasWrongAnswer()) {
            return endStepWith(state, found);
        }
        return state.with(state.search().withCounts(found.counts())).endStep(Outcome.PASSED);
    }

    private static boolean hasLoopedAtFirstRequest(TestState state) {
        if (state.quietRun().isEmpty()) {
            return false;
        }
        RunResult quietRun = state.quietRun().get().run();
        return quietRun.hasEndlessLoop() && quietRun.operations() == 1;
    }

    /**
     * Lets the randomized runs begin beside the official run, if that is safe for the program. They wait until the
     * official run's nodes have started, because a starting node needs {@code System.out} to itself.
     */
    void beginEarlySearch() {
        if (cores > 1 && EarlySearch.isSafeFor(request.host(), engine.context())) {
            SwarmSearch search = swarm.get();
            EarlySearch early = new EarlySearch(newPool());
            earlySearch = Optional.of(early);
            runs.onceNodesHaveStarted(() -> early.begin(search, runs.plan.spec().randomizedRuns()));
        }
    }

    /** Cancels the runs of the early search, unless a step has taken them over. */
    void cancelEarlySearch() {
        earlySearch.ifPresent(EarlySearch::close);
    }

    /** Makes the remaining randomized runs, up to the first failure that counts. */
    StepResult makeRandomizedRuns(TestState state) throws InterruptedException {
        if (runs.plan.hasStep(Step.Kind.RACE_CHECK)) {
            raceCheck.get(); // starts the build, which then goes on beside the runs
        }

        // If the test has failed by now and still searches, it has only exceeded a limit.
        boolean isOverLimits = !state.result().isValid();
        Until until = isOverLimits ? Until.WRONG_ANSWER : Until.FAILURE;
        OptionalInt count = runs.plan.spec().randomizedRuns();
        SearchResult found = runBatch(state, (pool, progress) -> swarm.get().runUntil(count, until, pool, progress));

        // A second exceeded limit would tell the user nothing new.
        boolean hasFoundNothingWorse = isOverLimits && !found.hasWrongAnswer();
        return endStepWith(state, hasFoundNothingWorse ? found.withoutFailure() : found);
    }

    /** Makes the runs with Go's race detector. */
    StepResult checkRaces(TestState state) throws IOException, InterruptedException {
        return endStepWith(state, raceCheck.get().runAndAddTo(state.search()));
    }

    /**
     * Runs a batch on the pool of the early search, or else on a new pool. Closes the pool afterwards, so that its
     * threads give their cores back.
     */
    private SearchResult runBatch(TestState state, Batch batch) throws InterruptedException {
        SearchProgress progress = (judgedRuns, _) -> runs.listener.on(new TestEvent.Searching(judgedRuns));
        progress.update(state.search().counts().judged(), /* failures= */ 0);
        try (SimulationPool pool = earlySearch.flatMap(EarlySearch::takePool).orElseGet(this::newPool)) {
            SwarmResult result = batch.run(pool, progress);
            runs.reportFallbacks(engine, request);
            return state.search().withSwarm(result);
        } finally {
            runs.listener.on(new TestEvent.Idle());
        }
    }

    /** Ends a step with what it has found. A failing run counts, and is saved, only if it also fails on its own. */
    private StepResult endStepWith(TestState state, SearchResult found) {
        if (found.failure().isEmpty()) {
            Outcome withoutBug = found.undecidedKinds().isEmpty() ? Outcome.PASSED : Outcome.UNDECIDED;
            return state.with(found).endStep(found.showsBug() ? Outcome.FAILED : withoutBug);
        }

        RecordedRun failure = found.failure().get();
        if (!runs.parity.admits(failure.result())) {
            return state.endStep(Outcome.DIFFERS);
        }
        if (cores > 1) {
            boolean failsAlone = failsAgainAlone(failure.result());
            if (!failsAlone) {
                runs.reportFinding(failure.failureFinding(Code.FAILS_BESIDE_OTHERS));
                return state.endStep(Outcome.DISTURBED);
            }
        }
        remembered.saveIfFailed(failure.result());
        runs.listener.on(new TestEvent.FoundFailure(failure.result()));
        return state.with(found).endStep(Outcome.FOUND);
    }

    /** Repeats a failing run while no other run is in progress, and returns whether it fails in the same way. */
    private boolean failsAgainAlone(RunResult run) {
        try (var _ = runs.context.activities().begin("repeating the failing run")) {
            RunResult repeated = runs.limitedPlayer(run.test()).play(run.test(), Journal.NOBODY);
            return run.failsLike(repeated);
        }
    }
}
