package bench.cli.test;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.SwarmPrinter;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.Engines.SimEngine;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;
import bench.search.Deadline;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.search.why.RaceDiagnosis;

/**
 * Follows the official run of a test with a {@link SwarmSearch}, and shows the smallest run that fails.
 *
 * @param args   the nodes' arguments, as they were typed
 * @param wanted how many randomized runs; empty if the time decides
 * @param cores  how many runs may go on at the same time
 */
record SwarmPhase(Context context, SimEngine engine, Request request, String bin, List<String> args,
                  OptionalInt wanted, int cores) {

    /** Shrinking ends this long after the test has begun, because the user is waiting for the explanation. */
    private static final Duration UNTIL_THE_EXPLANATION = Duration.ofSeconds(3);
    private static final Duration SHORTEST_SHRINKING = Duration.ofMillis(500);

    /** A counterexample with more operations is worth more time with {@code --shrink}. */
    private static final int FEW_OPERATIONS = 5;

    /** Simulates the official run and the others. The test ends like the official run, or like the smallest failure. */
    Engine.Result withOfficialRun() throws IOException, InterruptedException {
        Deadline explanation = Deadline.in(UNTIL_THE_EXPLANATION);
        SwarmPrinter printer = new SwarmPrinter(context.out(), "other run");
        Optional<Engine.Result> official;
        SwarmResult others;
        try (SwarmSearch search = search()) {
            official = engine.run(request.goingOn(), search);
            if (official.isPresent() && official.get().ending() != Status.VALID) {
                return official.get();
            }
            others = search.finish(printer);
        }
        printer.endProgress();
        if (!others.showsBug()) {
            printer.passed(others);
            printer.lastWord(Status.VALID);
            return printer.evidence(others).map(official.orElseThrow()::withWarning).orElseGet(official::orElseThrow);
        }
        Engine.Result before = official.orElseGet(() -> new Engine.Result(Status.UNKNOWN));
        if (others.failures().isEmpty()) {
            printer.failed(others, official.isPresent());
            printer.lastWord(Status.INVALID);
            return before.refuted(printer.evidence(others).orElseThrow()).after(before);
        }
        Optional<Engine.Result> shown = show(others, () -> printer.failed(others, official.isPresent()), explanation);
        return shown.isPresent() ? shown.get().after(before) : alone(printer).withOfficialRun();
    }

    /** Searches after a valid run of upstream Maelstrom, whose verdict stands. A failure becomes a warning. */
    Engine.Result afterUpstream(Engine.Result valid) throws IOException, InterruptedException {
        Deadline explanation = Deadline.in(UNTIL_THE_EXPLANATION);
        SwarmPrinter printer = new SwarmPrinter(context.out(), "simulated run");
        SwarmResult others;
        try (SwarmSearch search = search()) {
            others = search.finish(printer);
        }
        printer.endProgress();
        if (others.failures().isEmpty()) {
            printer.afterUpstream(others);
            return printer.evidence(others).map(valid::withWarning).orElse(valid);
        }
        return show(others, () -> printer.afterUpstream(others), explanation).isPresent()
                ? valid.withWarning("fails in simulated runs") : alone(printer).afterUpstream(valid);
    }

    private SwarmSearch search() {
        return new SwarmSearch(request.options(), new SimulationPool(cores, () -> engine.player(request)), wanted);
    }

    private SwarmPhase alone(SwarmPrinter printer) {
        printer.beginsAgainAlone();
        return new SwarmPhase(context, engine, request, bin, args, wanted, 1);
    }

    /**
     * Prints the headline and the smallest failure, shrunk as far as the time allows. If that run fails only beside
     * others, this prints nothing and returns nothing: correct nodes may use a fixed file or port.
     */
    private Optional<Engine.Result> show(SwarmResult others, Runnable headline, Deadline explanation)
            throws IOException {
        RecordedRun run = others.smallest().orElseThrow();
        Deadline end = explanation.orAfter(SHORTEST_SHRINKING);
        CounterexamplePrinter printer = new CounterexamplePrinter(context);
        CounterexampleSearch search = new CounterexampleSearch(run, engine.player(request), printer);
        boolean isShrinkable = isWorthShrinking(run) && search.failsAgain(end);
        printer.endProgress();
        if (!isShrinkable) {
            return showWhole(run, headline, printer);
        }
        headline.run();
        Optional<ShrinkResult> shrunk = search.quickly(end);
        shrunk.ifPresentOrElse(printer::shrunk, printer::endProgress);
        TestOptions small = shrunk.map(ShrinkResult::after).orElse(run.test());
        boolean isCutShort = end.isOver() && (small.plan() == null || small.plan().calls().size() > FEW_OPERATIONS);
        return Optional.of(finish(run, small, engine.show(request.withOptions(small), context.out()), isCutShort));
    }

    /** A few operations exceed a limit on an average, too, and explain nothing. */
    private static boolean isWorthShrinking(RecordedRun run) {
        return !run.result().cause().isOnlyLimits() || !run.test().limits().haveAverages();
    }

    /** A long run is replayed only once. Its output is held back until it is known whether it fails again. */
    private Optional<Engine.Result> showWhole(RecordedRun run, Runnable headline, CounterexamplePrinter printer)
            throws IOException {
        ByteArrayOutputStream held = new ByteArrayOutputStream();
        Engine.Result shown = engine.show(request.withOptions(run.test()), held);
        boolean failsAgain = shown.checked().filter(run.result()::failsLike).isPresent();
        if (!failsAgain && cores > 1) {
            return Optional.empty();
        }
        headline.run();
        if (!failsAgain) {
            printer.notRepeated(run.result().cause(), "different");
        }
        held.writeTo(context.out());
        return Optional.of(finish(run, run.test(), shown, failsAgain && isWorthShrinking(run)));
    }

    private Engine.Result finish(RecordedRun run, TestOptions shownTest, Engine.Result shown, boolean mayBeSmaller) {
        CounterexamplePrinter printer = new CounterexamplePrinter(context);
        if (RaceDiagnosis.isRace(engine, request.withOptions(shownTest))) {
            printer.race();
        }
        printer.repeat("maelstrom " + ShellWords.join(CommandWriter.write(run.test(), true, List.of("--bin", bin),
                args)),
                shownTest.plan() != null, mayBeSmaller);
        return shown.ending() != Status.VALID ? shown : shown.refuted("");
    }
}
