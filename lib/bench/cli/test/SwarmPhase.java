package bench.cli.test;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine.ProgressBar;
import bench.check.Status;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.SwarmPrinter;
import bench.cli.print.TestResult;
import bench.cli.test.FailureDisplay.Shown;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.Engines.SimEngine;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandWriter;
import bench.search.CostModel;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;

/**
 * Judges a node in the simulator: by its remembered failure, the official run, and a {@link SwarmSearch}. The first
 * failure ends the test. The seed of the official run is the seed of the search.
 */
final class SwarmPhase {

    /** If the official run of a process costs more, the first randomized runs come before it. */
    private static final double LONG_RUN_MILLIS = 3_000;

    private final Context context;
    private final SimEngine engine;
    private final FailureDisplay display;
    private final SwarmPrinter printer;
    private final OptionalInt wanted;
    private final Optional<FailureMemory> memory;
    private final boolean isSeedGiven;
    private Request request;
    private int cores;
    private int played;
    /** Whether a replay of the remembered failure had no verdict. */
    private boolean isUndecided;

    /**
     * @param wanted      how many randomized runs; empty for as many as the plan has
     * @param isSeedGiven whether somebody wants to repeat a search, which then comes before a remembered failure
     */
    SwarmPhase(FailureDisplay display, OptionalInt wanted, Optional<FailureMemory> memory, boolean isSeedGiven) {
        this.context = display.context();
        this.engine = display.engine();
        this.display = display;
        this.printer = new SwarmPrinter(context.out());
        this.wanted = wanted;
        this.memory = memory;
        this.isSeedGiven = isSeedGiven;
        this.request = display.request();
        this.cores = context.processors();
    }

    /** The seed, and how many randomized runs have ended. */
    TestResult.Search summary() {
        return new TestResult.Search(request.options().seed(), played);
    }

    /**
     * Ends like the official run, or like the first failure. A valid result has no last word yet.
     *
     * @param hasOfficialRun false if only upstream Maelstrom runs it
     */
    Engine.Result run(boolean hasOfficialRun) throws IOException, InterruptedException {
        List<TestOptions> remembered = memory.isPresent() ? memory.get().recall() : List.of();
        if (remembered.isEmpty()) {
            return search(hasOfficialRun, false);
        }
        TestOptions run = remembered.getFirst();
        boolean isOfficial = hasOfficialRun && !isSeedGiven && isLikeOfficial(run);
        if (isOfficial) {
            request = request.withSeed(run.seed());
        }
        Optional<Engine.Result> first = isOfficial || isSeedGiven ? Optional.empty() : replay(run);
        Engine.Result result = first.isPresent() ? first.get() : search(hasOfficialRun, isOfficial);
        if (isSeedGiven && result.ending() == Status.VALID) {
            result = replay(run).orElse(result);
        }
        return result.ending() == Status.VALID ? settle(remembered.getLast(), result) : result;
    }

    private boolean isLikeOfficial(TestOptions run) {
        return run.plan() == null && CommandWriter.write(run, false, List.of(), List.of())
                .equals(CommandWriter.write(request.options(), false, List.of(), List.of()));
    }

    /** Shows a remembered run if it still fails. */
    private Optional<Engine.Result> replay(TestOptions test) throws IOException {
        Optional<RecordedRun> failed = Optional.of(test).filter(run -> run.plan() == null).flatMap(this::failing);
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
        return Optional.of(run).filter(_ -> SwarmSearch.fails(run.result(), request.options()));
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
    private Engine.Result settle(TestOptions last, Engine.Result valid) {
        FailureMemory kept = memory.orElseThrow();
        if (last.plan() == null || failing(last).isEmpty()) {
            if (isUndecided) {
                return valid.withWarning(printer.noVerdict(context.shown(kept.stem().getParent())));
            }
            printer.fixed();
            kept.forget();
            return valid;
        }
        String warning = "the remembered scenario still fails";
        context.out().println(context.out().doubtful("!!! Maybe valid by luck: " + warning));
        new CounterexamplePrinter(context).stored(kept.scenarioFile(), display.bin());
        return valid.withWarning(warning);
    }

    private Engine.Result search(boolean hasOfficialRun, boolean isRemembered)
            throws IOException, InterruptedException {
        TestOptions test = request.options();
        CostModel costs = CostModel.of(engine, request);
        boolean isLong = costs != CostModel.IN_JVM && costs.millis(test) > LONG_RUN_MILLIS && !isRemembered;
        Optional<Engine.Result> official = Optional.empty();
        if (hasOfficialRun && !isLong) {
            official = Optional.of(runOfficial(isRemembered));
        } else {
            engine.printFallback(request, context.out());
        }
        if (official.filter(run -> run.ending() != Status.VALID).isPresent()) {
            return official.get();
        }
        SwarmResult others;
        try (SwarmSearch search = new SwarmSearch(test, new SimulationPool(cores, () -> engine.player(request)), costs,
                player -> RunsPerWorkload.of(test, player))) {
            int count = wanted.orElse(search.size());
            if (hasOfficialRun && isLong
                    && !play(search, Math.min(count, search.runsWithin(costs.millis(test) / 2)), count).showsBug()) {
                official = Optional.of(runOfficial(false));
                if (official.get().ending() != Status.VALID) {
                    return official.get();
                }
            }
            others = play(search, count, count);
        }
        Optional<Engine.Result> verdict = judge(others, official);
        if (verdict.isPresent()) {
            return verdict.get();
        }
        printer.beginsAgainAlone();
        cores = 1;
        return search(hasOfficialRun, isRemembered);
    }

    private Engine.Result runOfficial(boolean isRemembered) throws IOException {
        Engine.Result result = engine.run(request.goingOn());
        if (result.gaveUp() || result.ending() != Status.INVALID && result.ending() != Status.BROKEN) {
            if (isRemembered && result.ending() != Status.VALID) {
                printer.noVerdict(context.shown(memory.orElseThrow().stem().getParent()));
            }
            return result;
        } else if (isRemembered) {
            printStillFails();
        } else {
            memory.ifPresent(kept -> kept.keep(request.options(), request.options(), display.args()));
        }
        return result;
    }

    private SwarmResult play(SwarmSearch search, int until, int all) throws InterruptedException {
        ProgressBar bar = new ProgressBar(context.out(), all, "runs");
        SwarmResult result = search.playUntil(until, bar::update);
        bar.clear();
        played = result.played();
        return result;
    }

    /** Prints the verdict. Empty if the failure does not happen without other runs beside it. */
    private Optional<Engine.Result> judge(SwarmResult others, Optional<Engine.Result> official) throws IOException {
        Optional<String> evidence = SwarmPrinter.evidence(others);
        if (!others.showsBug()) {
            printer.seed(summary());
            others.suspect().ifPresent(suspect ->
                    new CounterexamplePrinter(context).repeat(display.command(suspect.run().test()), false, false));
            printer.passed(others, official.isPresent());
            Engine.Result valid = official.orElseGet(() -> new Engine.Result(Status.VALID));
            return Optional.of(evidence.map(valid::withWarning).orElse(valid));
        }
        Engine.Result before = official.orElseGet(() -> new Engine.Result(Status.UNKNOWN));
        Runnable headline = () -> {
            printer.seed(summary());
            printer.failed(evidence.orElseThrow(), official.isPresent());
        };
        if (others.failure().isEmpty()) {
            headline.run();
            printer.lastWord(Status.INVALID);
            return Optional.of(before.refuted(evidence.orElseThrow()).after(before));
        }
        return show(others.failure().get().run(), headline, cores == 1).map(shown -> shown.after(before));
    }

    private Optional<Engine.Result> show(RecordedRun run, Runnable headline, boolean ranAlone) throws IOException {
        Optional<Shown> shown = display.show(run, headline, ranAlone);
        shown.ifPresent(small -> memory.ifPresent(kept -> kept.keep(run.test(), small.test(), display.args())));
        return shown.map(Shown::result);
    }
}
