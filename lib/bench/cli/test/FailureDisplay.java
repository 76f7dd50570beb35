package bench.cli.test;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.cli.print.CounterexamplePrinter;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.SimEngine;
import bench.program.ShellWords;
import bench.report.finding.Finding;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;
import bench.search.RecordedRun;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;
import bench.search.why.RaceDiagnosis;

/**
 * Shows a run that failed in a search: shrunk with a fixed amount of work, explained, and with its command.
 *
 * @param args the nodes' arguments, as they were typed
 */
record FailureDisplay(Context context, SimEngine engine, Request request, String bin, List<String> args) {

    /** A counterexample with more operations is worth more time with {@code --shrink}. */
    private static final int FEW_OPERATIONS = 5;

    /** @param test the run as it was shown */
    record Shown(TestOptions test, Engine.Result result) {
    }

    /**
     * Prints the headline and the failure. If the run fails only beside others, this prints nothing and returns
     * nothing: correct nodes may use a fixed file or port.
     */
    Optional<Shown> show(RecordedRun run, Runnable headline, boolean ranAlone) throws IOException {
        CounterexamplePrinter printer = new CounterexamplePrinter(context);
        CounterexampleSearch search = CounterexampleSearch.withWork(run, engine.player(request.withOptions(run.test())),
                printer, CostModel.of(engine, request));
        boolean isShrinkable = isWorthShrinking(run) && search.failsAgain();
        printer.endProgress();
        if (!isShrinkable) {
            return showWhole(run, headline, ranAlone);
        }
        headline.run();
        Optional<ShrinkResult> shrunk = search.quickly();
        shrunk.ifPresentOrElse(printer::shrunk, printer::endProgress);
        TestOptions small = shrunk.map(ShrinkResult::after).orElse(run.test());
        boolean isCutShort = search.isOver()
                && shrunk.stream().allMatch(result -> result.shrinkableOperations() > FEW_OPERATIONS);
        return Optional.of(finish(run, small, engine.show(request.withOptions(small), context.out()), isCutShort));
    }

    /** A few operations exceed a limit on an average, too, and explain nothing. */
    private static boolean isWorthShrinking(RecordedRun run) {
        return !run.result().isRunaway()
                && (!run.result().cause().isOnlyLimits() || !run.test().limits().haveAverages());
    }

    /** A long run is replayed only once. Its output is held back until it is known whether it fails again. */
    private Optional<Shown> showWhole(RecordedRun run, Runnable headline, boolean ranAlone) throws IOException {
        ByteArrayOutputStream held = new ByteArrayOutputStream();
        Engine.Result shown = engine.show(request.withOptions(run.test()), held);
        boolean failsAgain = shown.checked().filter(run.result()::failsLike).isPresent();
        if (!failsAgain && !ranAlone) {
            return Optional.empty();
        }
        headline.run();
        if (!failsAgain) {
            new CounterexamplePrinter(context).notRepeated(run.result().cause(), "different");
        }
        held.writeTo(context.out());
        return Optional.of(finish(run, run.test(), shown, failsAgain && isWorthShrinking(run)));
    }

    private Shown finish(RecordedRun run, TestOptions test, Engine.Result shown, boolean mayBeSmaller) {
        CounterexamplePrinter printer = new CounterexamplePrinter(context);
        TestOptions.Limits official = request.options().limits();
        if (run.result().cause().isOnlyLimits() && !run.test().limits().equals(official)) {
            printer.metrics(run.result(), official);
        }
        if (test.stallAt().isEmpty() && !run.result().isRunaway()
                && RaceDiagnosis.isRace(engine, request.withOptions(test))) {
            printer.race();
        }
        printer.repeat(command(run.test()), test.plan() != null, mayBeSmaller);
        return new Shown(test, shown.ending() != Status.VALID ? shown : shown.refuted(Finding.error(
                Finding.Kind.SEARCH, "A run was %s, but its replay is valid.".formatted(run.result().cause()))));
    }

    /** The command that repeats a randomized run. */
    String command(TestOptions test) {
        return "maelstrom " + ShellWords.join(CommandWriter.write(test, true, List.of("--bin", bin), args));
    }
}
