package bench.verify.steps;

import module java.base;
import bench.base.Lazy;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.finding.Code;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.verify.FailureMemory;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.TestSpec.Policy;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.steps.TestState.After;

/**
 * The steps that look for a failure that the official run may miss: in remembered runs, in a {@link SwarmSearch}, and
 * for a Go node with a {@link RaceCheck}. Once a run has exceeded a limit, they look only for wrong answers.
 */
final class FailureSearch {

    private final TestRuns runs;
    private final RememberedRuns remembered;
    private final SimEngine engine;
    private final Request request;
    private final int cores;

    /** Each step goes on where the last one has ended. */
    private final Supplier<SwarmSearch> swarm;

    private final Supplier<RaceCheck> races;
    private Optional<EarlySearch> earlySearch = Optional.empty();

    /** Plays some of the randomized runs. */
    private interface Part {
        SwarmResult play(SimulationPool pool, SearchProgress progress) throws InterruptedException;
    }

    FailureSearch(TestRuns runs, RememberedRuns remembered, int cores) {
        this.runs = runs;
        this.remembered = remembered;
        this.engine = runs.engines.sim();
        this.request = runs.test.request();
        this.cores = cores;
        this.swarm =
                new Lazy<>(
                        () -> SwarmSearch.of(request.options(), engine.player(request), CostModel.of(engine, request)));
        this.races = new Lazy<>(() -> new RaceCheck(runs, request, runs.test.spec().policy() != Policy.QUICK));
    }

    /** The first wrong answer ends the replays, and leads any exceeded limit. */
    After replayRemembered(TestState state) {
        SearchResult search = state.search();
        Optional<RememberedRuns.Replay> leading = Optional.empty();
        for (FailureMemory.Entry entry : remembered.others()) {
            RememberedRuns.Replay replay = remembered.replay(entry);
            if (replay.failure().isEmpty()) {
                search = search.withRemembered(Optional.of(replay.finding()));
            } else if (!replay.failure().get().result().cause().isOnlyLimits()) {
                leading = Optional.of(replay);
                break;
            } else if (leading.isEmpty() && state.result().isValid()) {
                leading = Optional.of(replay);
            }
        }
        if (leading.isEmpty()) {
            return state.with(search).after(Outcome.PASSED);
        }
        RecordedRun failure = leading.get().failure().orElseThrow();
        if (!runs.parity.admits(failure.result())) {
            return state.after(Outcome.DIFFERS);
        }
        runs.noticeFallbacks(engine, request.withOptions(failure.result().test()));
        return state.with(search.withRemembered(Optional.of(leading.get().finding())).withFailure(failure))
                .after(Outcome.FOUND);
    }

    /**
     * An exceeded limit waits for the official run, which comes next and measures it better. If the very first
     * request of the quiet run has looped, all these runs wait for it: they would only pay for that loop again.
     */
    After playEarlyRuns(TestState state) throws InterruptedException {
        boolean hasLooped =
                state.quietRun().filter(quiet -> quiet.run().hasLooped() && quiet.run().operations() == 1).isPresent();
        if (hasLooped || swarm.get().plan().earlyRuns() == 0) {
            return state.after(Outcome.PASSED);
        }
        int count = runs.test.spec().randomizedRuns().orElse(swarm.get().plan().size());
        SearchResult found = play(state, (pool, progress) -> swarm.get().playEarlyRuns(count, pool, progress));
        return found.hasWrongAnswer()
                ? conclude(state, found)
                : state.with(state.search().withCounts(found.counts())).after(Outcome.PASSED);
    }

    /** It waits for the official run's nodes, because a node that starts has {@code System.out} to itself. */
    void beginHeadStart() {
        if (cores > 1 && EarlySearch.suits(engine, request)) {
            SwarmSearch search = swarm.get();
            EarlySearch ahead = new EarlySearch(newPool());
            earlySearch = Optional.of(ahead);
            runs.onceStarted(() -> ahead.begin(search, runs.test.spec().randomizedRuns()));
        }
    }

    /** Cancels the runs that no step has taken over. */
    void cancelHeadStart() {
        earlySearch.ifPresent(EarlySearch::close);
    }

    After playAll(TestState state) throws InterruptedException {
        if (runs.test.has(Step.Kind.RACE_CHECK)) {
            races.get(); // its build goes on beside the runs
        }
        boolean isOverLimits = !state.result().isValid();
        SearchResult found =
                play(
                        state,
                        (pool, progress) ->
                                swarm.get()
                                        .play(
                                                runs.test.spec().randomizedRuns(),
                                                isOverLimits
                                                        ? SwarmSearch.Until.WRONG_ANSWER
                                                        : SwarmSearch.Until.FAILURE,
                                                pool,
                                                progress));
        return conclude(state, isOverLimits && !found.hasWrongAnswer() ? found.withoutFailure() : found);
    }

    After checkRaces(TestState state) throws IOException, InterruptedException {
        return conclude(state, races.get().addTo(state.search(), cores));
    }

    /** A failing run is explained later. Any other evidence becomes part of the verdict here. */
    After summarize(TestState state) {
        SearchResult search = state.search();
        boolean passes = search.failure().isEmpty() && state.result().isValid(); // a failing run has been admitted
        if (passes && !runs.parity.admitsPass()) {
            return state.after(Outcome.DIFFERS);
        }
        SearchResult reported = search.showsBug() || !state.result().isValid() ? search.withoutFixes() : search;
        runs.listener.on(new TestEvent.Searched(reported));
        TestResult withEvidence = state.result().and(reported.problems()).foundBy(reported);
        return (search.failure().isPresent() ? state : state.with(withEvidence)).after(Outcome.PASSED);
    }

    /** Each call closes its pool, also that of a head start, so that the threads give their cores back. */
    private SearchResult play(TestState state, Part part) throws InterruptedException {
        SearchProgress progress = (done, _) -> runs.listener.on(new TestEvent.Searching(done));
        progress.update(state.search().counts().judged(), 0);
        try (SimulationPool pool = earlySearch.flatMap(EarlySearch::takePool).orElseGet(this::newPool)) {
            SwarmResult played = part.play(pool, progress);
            runs.noticeFallbacks(engine, request);
            return state.search().withSwarm(played);
        } finally {
            runs.listener.on(new TestEvent.Idle());
        }
    }

    private SimulationPool newPool() {
        return new SimulationPool(cores, () -> engine.player(request));
    }

    /** A failing run counts, and is remembered, once it has failed alone. */
    private After conclude(TestState state, SearchResult found) {
        if (found.failure().isEmpty()) {
            return state.with(found).after(found.showsBug() ? Outcome.FAILED : Outcome.PASSED);
        }
        RunResult run = found.failure().map(RecordedRun::result).orElseThrow();
        if (!runs.parity.admits(run)) {
            return state.after(Outcome.DIFFERS);
        } else if (cores > 1 && !runs.failsAlone(run)) {
            runs.notice(found.failure().get().describeIn(Code.FAILS_BESIDE_OTHERS));
            return state.after(Outcome.DISTURBED);
        }
        remembered.keep(run);
        return state.with(found).after(Outcome.FOUND);
    }
}
