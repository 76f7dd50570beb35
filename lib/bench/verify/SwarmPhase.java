package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.term.WaitNotice;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.RunFlag;
import bench.engine.SimEngine;
import bench.report.finding.Finding;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandWriter;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.races.RaceResult;
import bench.search.swarm.IdEntropyEstimator;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.verify.FailureDisplay.Shown;
import bench.verify.TestEvent.Notice;
import bench.verify.TestSpec.Rule;

/**
 * Judges a node in the simulator: by its remembered failure, the official run, a {@link SwarmSearch}, and in Go a
 * {@link RaceCheck}. The first failure ends the test. The seed of the official run is the seed of the search.
 */
final class SwarmPhase {

    /** Stands for the official run if a failure came before it. */
    private static final Engine.Result NOT_RUN = new Engine.Result(Status.UNKNOWN);

    private final Context context;
    private final SimEngine engine;
    private final FailureDisplay display;
    private final TestSpec spec;
    private final TestListener listener;
    private final Optional<FailureMemory> memory;
    private Request request;
    private int cores;
    private int played;
    /** Whether a replay of the remembered failure had no verdict. */
    private boolean isUndecided;

    /** The randomized runs before the official run, or those after it. */
    private interface Part {
        SwarmResult play(int count, SimulationPool pool, SearchProgress progress) throws InterruptedException;
    }

    SwarmPhase(FailureDisplay display) {
        this.context = display.engines().context();
        this.engine = display.engines().sim();
        this.display = display;
        this.spec = display.spec();
        this.listener = display.listener();
        this.request = display.request();
        this.memory = spec.has(Rule.NO_MEMORY) ? Optional.empty()
                : Optional.of(FailureMemory.of(context, spec, request, listener));
        this.cores = context.processors();
    }

    /** The seed, and how many randomized runs have ended. */
    TestResult.Search summary() {
        return new TestResult.Search(request.options().seed(), played);
    }

    /**
     * Ends like the official run, or like the first failure.
     *
     * @param hasOfficialRun false if only upstream Maelstrom runs it
     */
    Engine.Result run(boolean hasOfficialRun) throws IOException, InterruptedException {
        Optional<FailureMemory.Failure> remembered = memory.isPresent() ? memory.get().recall() : Optional.empty();
        if (remembered.isEmpty()) {
            return search(hasOfficialRun, false);
        }
        Optional<TestOptions> run = remembered.get().run();
        Engine.Result result = run.isPresent() ? searchWithReplay(run.get(), hasOfficialRun)
                : search(hasOfficialRun, false);
        return result.ending() == Status.VALID ? settle(remembered.get().scenario(), result) : result;
    }

    /** The remembered run comes first, unless the seed of the search is given. It may serve as the official run. */
    private Engine.Result searchWithReplay(TestOptions run, boolean hasOfficialRun)
            throws IOException, InterruptedException {
        if (spec.has(Rule.SEARCH_FIRST)) {
            Engine.Result result = search(hasOfficialRun, false);
            return result.ending() == Status.VALID ? replay(run).orElse(result) : result;
        } else if (hasOfficialRun && isLikeOfficial(run)) {
            request = request.withSeed(run.seed());
            return search(true, true);
        }
        Optional<Engine.Result> failure = replay(run);
        return failure.isPresent() ? failure.get() : search(hasOfficialRun, false);
    }

    private boolean isLikeOfficial(TestOptions run) {
        return CommandWriter.withoutSeed(run, List.of())
                .equals(CommandWriter.withoutSeed(request.options(), List.of()));
    }

    /** Shows a remembered run if it still fails. */
    private Optional<Engine.Result> replay(TestOptions run) throws IOException {
        Optional<RecordedRun> failed = failing(run);
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        engine.printFallback(request, context.out());
        return show(failed.get(), this::reportStillFails, true).map(result -> result.after(NOT_RUN));
    }

    private void reportStillFails() {
        listener.on(new TestEvent.RememberedRunFails(memory.orElseThrow().commandFile()));
    }

    private Finding reportUndecided() {
        Finding warning = Finding.warning(Finding.Kind.SEARCH, "the replay of the remembered failure had no verdict");
        listener.on(new TestEvent.RememberedRunUndecided(warning, memory.orElseThrow().folder()));
        return warning;
    }

    private Optional<RecordedRun> failing(TestOptions test) {
        RecordedRun run = RecordedRun.of(test, engine.player(request));
        isUndecided |= hasNoVerdict(run.result());
        return Optional.of(run).filter(_ -> SwarmSearch.status(run.result(), request.options()).isFailure());
    }

    /** A short run, and above all a scenario, may give the checkers too little to judge once its bug is fixed. */
    private static boolean hasNoVerdict(RunResult played) {
        RunResult run = played.asVariant();
        return run.gaveUp()
                || run.reason().ending() == Status.UNKNOWN && !run.test().hasPlan() && !run.hasNothingToJudge();
    }

    /**
     * Forgets a failure, unless a replay had no verdict, or its scenario still fails. The latter is only a warning: a
     * scenario was shrunk to fit the old code, and may leave new code too little time.
     */
    private Engine.Result settle(Optional<TestOptions> scenario, Engine.Result valid) {
        FailureMemory kept = memory.orElseThrow();
        if (scenario.flatMap(this::failing).isPresent()) {
            Finding warning = Finding.warning(Finding.Kind.SEARCH, "the remembered scenario still fails");
            listener.on(new TestEvent.RememberedScenarioFails(warning, kept.scenarioFile()));
            return valid.with(List.of(warning));
        } else if (isUndecided) {
            return valid.with(List.of(reportUndecided()));
        }
        listener.on(Notice.REMEMBERED_FAILURE_FIXED);
        kept.forget();
        return valid;
    }

    /**
     * Plays the early randomized runs, the official run, and the other randomized runs.
     *
     * @param isRemembered whether the official run has failed before, so that nothing comes before it
     */
    private Engine.Result search(boolean hasOfficialRun, boolean isRemembered)
            throws IOException, InterruptedException {
        Optional<Engine.Result> verdict = attempt(hasOfficialRun, isRemembered);
        if (verdict.isPresent()) {
            return verdict.get();
        }
        listener.on(Notice.RESTARTING_SERIALLY);
        cores = 1;
        return attempt(hasOfficialRun, isRemembered).orElseThrow();
    }

    /** Empty if a run fails only in parallel with others. */
    private Optional<Engine.Result> attempt(boolean hasOfficialRun, boolean isRemembered)
            throws IOException, InterruptedException {
        TestOptions test = request.options();
        OptionalInt wanted = spec.randomizedRuns();
        SwarmSearch search = new SwarmSearch(test, RunsPerWorkload.of(test, engine.player(request)),
                CostModel.of(engine, request));
        int count = wanted.orElse(search.plan().size());
        boolean hasEarlyRuns = hasOfficialRun && !isRemembered && search.plan().earlyRuns() > 0;
        if (hasEarlyRuns || !hasOfficialRun) {
            engine.printFallback(request, context.out()); // otherwise the official run prints it
        }

        Part rest = wanted.isPresent() ? search::playUntil : (_, pool, progress) -> search.playPlan(pool, progress);
        if (hasEarlyRuns && play(search::playEarlyRuns, count).showsBug()) {
            return fail(play(rest, count), Optional.empty()).map(this::confirmAsProcess);
        }
        Optional<Engine.Result> official = hasOfficialRun ? Optional.of(runOfficial(isRemembered)) : Optional.empty();
        if (official.isPresent() && official.get().ending() != Status.VALID) {
            return official;
        }
        Optional<RaceCheck> raceCheck = RaceCheck.begin(display.engines(), request, spec.has(Rule.THOROUGH));
        SwarmResult others = play(rest, count);
        if (others.showsBug()) {
            return fail(others, official);
        }
        return raceCheck.isPresent() ? checkRaces(raceCheck.get(), others, official)
                : Optional.of(judge(others, Optional.empty(), official));
    }

    private Engine.Result runOfficial(boolean isRemembered) throws IOException, InterruptedException {
        Engine.Result result = ConclusiveRun.of(request.with(Set.of(RunFlag.PROVISIONAL)), engine, listener);
        boolean fails = result.ending().isFailure() && !result.gaveUp();
        if (fails && isRemembered) {
            reportStillFails();
        } else if (fails) {
            TestOptions failed = result.checked().orElseThrow().test();
            memory.ifPresent(kept -> kept.keep(failed, failed, spec.args()));
        } else if (isRemembered && result.ending() != Status.VALID) {
            reportUndecided();
        }
        return result;
    }

    /** The official run would have checked that a script in this JVM behaves as it does in a process. */
    private Engine.Result confirmAsProcess(Engine.Result failure) {
        Engine.Result result = engine.confirmAsProcess(request, failure);
        if (result.gaveUp()) {
            memory.ifPresent(FailureMemory::forget);
        }
        return result;
    }

    /** Each part has a pool of its own, whose threads give their cores back when it ends. */
    private SwarmResult play(Part part, int count) throws InterruptedException {
        listener.on(new TestEvent.SearchBegan(count));
        try (SimulationPool pool = new SimulationPool(cores, () -> engine.player(request));
                WaitNotice notice = WaitNotice.of(context.err(), "searching with randomized runs")) {
            SwarmResult result = part.play(count, pool, (done, failures) -> {
                notice.postpone();
                listener.on(new TestEvent.SearchAdvanced(done, failures));
            });
            listener.on(Notice.PROGRESS_ENDED);
            played = result.played();
            return result;
        }
    }

    /**
     * A data race fails the test if stalls at its lines cause a violation. That failure is not remembered, because an
     * edit moves the lines.
     */
    private Optional<Engine.Result> checkRaces(RaceCheck check, SwarmResult others, Optional<Engine.Result> official)
            throws IOException, InterruptedException {
        Optional<RaceResult> races = check.play(cores);
        Optional<RecordedRun> harm = races.isEmpty() || races.get().isFatal() ? Optional.empty()
                : check.provoke(races.get(), spec.randomizedRuns(), cores);
        if (harm.isEmpty()) {
            return Optional.of(judge(others, races, official));
        }
        Runnable headline = () -> {
            reportFailure("a run fails when goroutines stall at a data race", official);
            listener.on(new TestEvent.RacesChecked(races.get(), true));
        };
        return display.show(harm.get(), headline, cores == 1)
                .map(shown -> shown.result().after(official.orElse(NOT_RUN)));
    }

    /** The verdict if the randomized runs show no bug. A data race is a warning, unless it is on a map. */
    private Engine.Result judge(SwarmResult others, Optional<RaceResult> races, Optional<Engine.Result> official) {
        Optional<String> race = races.flatMap(found -> RaceCheck.summary(found, context));
        if (races.filter(RaceResult::isFatal).isPresent()) {
            reportFailure(race.orElseThrow(), official);
            listener.on(new TestEvent.RacesChecked(races.get(), false));
            Engine.Result before = official.orElse(NOT_RUN);
            return before.refuted(Finding.error(Finding.Kind.DATA_RACE, race.get())).after(before);
        }
        listener.on(new TestEvent.SearchPassed(summary(), others, evidence(others),
                others.suspect().map(suspect -> display.command(suspect.run().test())), official.isPresent()));
        races.ifPresent(found -> listener.on(new TestEvent.RacesChecked(found, false)));
        Engine.Result valid = official.orElseGet(() -> new Engine.Result(Status.VALID));
        return valid.with(Stream.concat(
                evidence(others).map(why -> Finding.warning(Finding.Kind.SEARCH, why)).stream(),
                race.map(where -> Finding.warning(Finding.Kind.DATA_RACE, where)).stream()).toList());
    }

    /** Shows the bug that the randomized runs show. Empty if it does not happen without other runs beside it. */
    private Optional<Engine.Result> fail(SwarmResult others, Optional<Engine.Result> official) throws IOException {
        Optional<String> evidence = evidence(others);
        Engine.Result before = official.orElse(NOT_RUN);
        Runnable headline = () -> reportFailure(evidence.orElseThrow(), official);
        if (others.failure().isEmpty()) {
            headline.run();
            return evidence.map(why -> before.refuted(Finding.error(Finding.Kind.SEARCH, why)).after(before));
        }
        return show(others.failure().get().run(), headline, cores == 1).map(shown -> shown.after(before));
    }

    private void reportFailure(String why, Optional<Engine.Result> official) {
        listener.on(new TestEvent.SearchFailed(summary(), why, official.isPresent()));
    }

    /** The evidence against the node, in a few words; empty if there is none. */
    private static Optional<String> evidence(SwarmResult result) {
        return result.failure().map(failure -> "randomized run " + failure.number() + " fails")
                .or(() -> result.suspect().map(suspect -> "randomized run %d fails (%s), which can be chance"
                        .formatted(suspect.number(), suspect.run().result().cause())))
                .or(() -> result.shortIds().map(IdEntropyEstimator::describe));
    }

    private Optional<Engine.Result> show(RecordedRun run, Runnable headline, boolean ranAlone) throws IOException {
        Optional<Shown> shown = display.show(run, headline, ranAlone);
        shown.ifPresent(small -> memory.ifPresent(kept -> kept.keep(run.test(), small.test(), spec.args())));
        return shown.map(Shown::result);
    }
}
