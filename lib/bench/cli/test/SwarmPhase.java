package bench.cli.test;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine.ProgressBar;
import bench.base.term.WaitNotice;
import bench.check.Status;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.RacePrinter;
import bench.cli.print.SwarmPrinter;
import bench.cli.test.FailureDisplay.Shown;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.SimEngine;
import bench.report.finding.Finding;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandWriter;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.races.RaceResult;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.verify.TestResult;

/**
 * Judges a node in the simulator: by its remembered failure, the official run, a {@link SwarmSearch}, and in Go a
 * {@link RaceCheck}. The first failure ends the test. The seed of the official run is the seed of the search.
 */
final class SwarmPhase {

    private final Context context;
    private final SimEngine engine;
    private final FailureDisplay display;
    private final SwarmPrinter printer;
    private final OptionalInt wanted;
    private final Optional<FailureMemory> memory;
    private final boolean isSeedGiven;
    private final boolean isThorough;
    private Request request;
    private int cores;
    private int played;
    /** Whether a replay of the remembered failure had no verdict. */
    private boolean isUndecided;

    /** The randomized runs before the official run, or those after it. */
    private interface Part {
        SwarmResult play(int count, SimulationPool pool, SearchProgress progress) throws InterruptedException;
    }

    /**
     * @param wanted      how many randomized runs; empty for as many as the plan has
     * @param isSeedGiven whether somebody wants to repeat a search, which then comes before a remembered failure
     * @param isThorough  whether to wait for a first race build, so that the verdict does not depend on the cache
     */
    SwarmPhase(FailureDisplay display, OptionalInt wanted, Optional<FailureMemory> memory, boolean isSeedGiven,
               boolean isThorough) {
        this.context = display.context();
        this.engine = display.engine();
        this.display = display;
        this.printer = new SwarmPrinter(context.out());
        this.wanted = wanted;
        this.memory = memory;
        this.isSeedGiven = isSeedGiven;
        this.isThorough = isThorough;
        this.request = display.request();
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
        if (isSeedGiven) {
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
        return show(failed.get(), this::printStillFails, true)
                .map(result -> result.after(new Engine.Result(Status.UNKNOWN)));
    }

    private void printStillFails() {
        printer.stillFails(context.shown(memory.orElseThrow().commandFile()));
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
                || run.reason().ending() == Status.UNKNOWN && run.test().plan() == null && !run.hasNothingToJudge();
    }

    /**
     * Forgets a failure, unless a replay had no verdict, or its scenario still fails. The latter is only a warning: a
     * scenario was shrunk to fit the old code, and may leave new code too little time.
     */
    private Engine.Result settle(Optional<TestOptions> scenario, Engine.Result valid) {
        FailureMemory kept = memory.orElseThrow();
        if (scenario.flatMap(this::failing).isPresent()) {
            Finding warning = printer.scenarioStillFails();
            new CounterexamplePrinter(context).stored(kept.scenarioFile(), display.bin());
            return valid.with(List.of(warning));
        } else if (isUndecided) {
            return valid.with(List.of(printer.noVerdict(context.shown(kept.folder()))));
        }
        printer.fixed();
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
        TestOptions test = request.options();
        SwarmSearch search = new SwarmSearch(test, RunsPerWorkload.of(test, engine.player(request)),
                CostModel.of(engine, request));
        int count = wanted.orElse(search.plan().size());
        boolean hasEarlyRuns = hasOfficialRun && !isRemembered && search.plan().earlyRuns() > 0;
        if (hasEarlyRuns || !hasOfficialRun) {
            engine.printFallback(request, context.out()); // otherwise the official run prints it
        }

        boolean failsEarly = hasEarlyRuns && play(search::playEarlyRuns, count).showsBug();
        Part rest = wanted.isPresent() ? search::playUntil : (_, pool, progress) -> search.playPlan(pool, progress);
        Optional<Engine.Result> official = hasOfficialRun && !failsEarly
                ? Optional.of(runOfficial(isRemembered)) : Optional.empty();
        if (official.isPresent() && official.get().ending() != Status.VALID) {
            return official.get();
        }
        Optional<RaceCheck> raceCheck = failsEarly ? Optional.empty() : RaceCheck.begin(engine, request, isThorough);
        SwarmResult others = play(rest, count);
        Optional<Engine.Result> verdict = others.showsBug() ? fail(others, official)
                : raceCheck.isPresent() ? checkRaces(raceCheck.get(), others, official)
                : Optional.of(judge(others, Optional.empty(), official));

        if (verdict.isEmpty()) {
            printer.beginsAgainAlone();
            cores = 1;
            return search(hasOfficialRun, isRemembered);
        }
        return failsEarly ? confirmAsProcess(verdict.get()) : verdict.get();
    }

    private Engine.Result runOfficial(boolean isRemembered) throws IOException, InterruptedException {
        Engine.Result result = ConclusiveRun.of(request.goingOn(), engine, context.out());
        boolean fails = result.ending().isFailure() && !result.gaveUp();
        if (fails && isRemembered) {
            printStillFails();
        } else if (fails) {
            TestOptions failed = result.checked().orElseThrow().test();
            memory.ifPresent(kept -> kept.keep(failed, failed, display.args()));
        } else if (isRemembered && result.ending() != Status.VALID) {
            printer.noVerdict(context.shown(memory.orElseThrow().folder()));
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
        ProgressBar bar = new ProgressBar(context.out(), count, "runs");
        try (SimulationPool pool = new SimulationPool(cores, () -> engine.player(request));
                WaitNotice notice = WaitNotice.of(context.err(), "searching with randomized runs")) {
            SwarmResult result = part.play(count, pool, (done, failures) -> {
                notice.postpone();
                bar.update(done, failures);
            });
            bar.clear();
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
                : check.provoke(races.get(), wanted, cores);
        if (harm.isEmpty()) {
            return Optional.of(judge(others, races, official));
        }
        Runnable headline = () -> {
            printer.seed(summary());
            printer.failed("a run fails when goroutines stall at a data race", official.isPresent());
            new RacePrinter(context).printHarmful(races.get());
        };
        return display.show(harm.get(), headline, cores == 1)
                .map(shown -> shown.result().after(official.orElseGet(() -> new Engine.Result(Status.UNKNOWN))));
    }

    /** Prints the verdict if the randomized runs show no bug. A data race is a warning, unless it is on a map. */
    private Engine.Result judge(SwarmResult others, Optional<RaceResult> races, Optional<Engine.Result> official) {
        RacePrinter racePrinter = new RacePrinter(context);
        Optional<String> race = races.flatMap(racePrinter::summary);
        printer.seed(summary());
        if (races.filter(RaceResult::isFatal).isPresent()) {
            printer.failed(race.orElseThrow(), official.isPresent());
            racePrinter.print(races.get());
            Engine.Result before = official.orElseGet(() -> new Engine.Result(Status.UNKNOWN));
            return before.refuted(Finding.error(Finding.Kind.DATA_RACE, race.get())).after(before);
        }
        others.suspect().ifPresent(suspect ->
                new CounterexamplePrinter(context).repeat(display.command(suspect.run().test()), false, false));
        printer.passed(others, official.isPresent());
        races.ifPresent(racePrinter::print);
        Engine.Result valid = official.orElseGet(() -> new Engine.Result(Status.VALID));
        return valid.with(Stream.concat(
                SwarmPrinter.evidence(others).map(why -> Finding.warning(Finding.Kind.SEARCH, why)).stream(),
                race.map(where -> Finding.warning(Finding.Kind.DATA_RACE, where)).stream()).toList());
    }

    /** Prints the bug that the randomized runs show. Empty if it does not happen without other runs beside it. */
    private Optional<Engine.Result> fail(SwarmResult others, Optional<Engine.Result> official) throws IOException {
        Optional<String> evidence = SwarmPrinter.evidence(others);
        Engine.Result before = official.orElseGet(() -> new Engine.Result(Status.UNKNOWN));
        Runnable headline = () -> {
            printer.seed(summary());
            printer.failed(evidence.orElseThrow(), official.isPresent());
        };
        if (others.failure().isEmpty()) {
            headline.run();
            return evidence.map(why -> before.refuted(Finding.error(Finding.Kind.SEARCH, why)).after(before));
        }
        return show(others.failure().get().run(), headline, cores == 1).map(shown -> shown.after(before));
    }

    private Optional<Engine.Result> show(RecordedRun run, Runnable headline, boolean ranAlone) throws IOException {
        Optional<Shown> shown = display.show(run, headline, ranAlone);
        shown.ifPresent(small -> memory.ifPresent(kept -> kept.keep(run.test(), small.test(), display.args())));
        return shown.map(Shown::result);
    }
}
