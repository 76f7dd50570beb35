package bench.verify;

import module java.base;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.Engines;
import bench.engine.SimEngine;
import bench.program.ShellWords;
import bench.report.finding.Finding;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.CommandWriter;
import bench.scenario.Scenario;
import bench.search.Deadline;
import bench.search.RecordedRun;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;
import bench.search.why.RaceDiagnosis;
import bench.verify.TestEvent.Notice;

/** Shrinks and shows a failing run. Its findings always come from the engine, as those of an official run do. */
record FailureDisplay(Engines engines, TestSpec spec, Request request, TestListener listener) {

    /** A counterexample with more operations is worth more time with {@code --shrink}. */
    private static final int FEW_OPERATIONS = 5;

    /** @param test the run as it was shown */
    record Shown(TestOptions test, Engine.Result result) {
    }

    /**
     * Shows a failure of a search, shrunk with a fixed amount of work. If the run fails only beside others, this shows
     * and returns nothing: correct nodes may use a fixed file or port.
     */
    Optional<Shown> show(RecordedRun run, Runnable headline, boolean ranAlone) throws IOException {
        SimEngine engine = engines.sim();
        CounterexampleSearch search = CounterexampleSearch.withWork(run, engine.player(request.withOptions(run.test())),
                this::shrinking, CostModel.of(engine, request));
        boolean isShrinkable = isWorthShrinking(run) && search.failsAgain();
        listener.on(Notice.PROGRESS_ENDED);
        if (!isShrinkable) {
            return showWhole(run, headline, ranAlone);
        }
        headline.run();
        Optional<ShrinkResult> shrunk = search.quickly();
        listener.on(shrunk.<TestEvent>map(TestEvent.Shrunk::new).orElse(Notice.PROGRESS_ENDED));
        TestOptions small = shrunk.map(ShrinkResult::after).orElse(run.test());
        boolean isCutShort = search.isOver()
                && shrunk.stream().allMatch(result -> result.shrinkableOperations() > FEW_OPERATIONS);
        Engine.Result shown = engine.show(request.withOptions(small), engines.context().out());
        return Optional.of(finish(run, small, shown, isCutShort));
    }

    /** The smallest scenario that can be found in this time, and that fails as this run does. */
    TestOptions smallest(RecordedRun large, Duration time) {
        ShrinkResult result = CounterexampleSearch
                .until(large, engines.sim().player(request), this::shrinking, Deadline.in(time)).thoroughly();
        listener.on(new TestEvent.Shrunk(result));
        return result.after();
    }

    private void shrinking(long operations, int run) {
        listener.on(new TestEvent.Shrinking(operations, run));
    }

    /** Shows a replayed run as a scenario, with its leading finding as title and its verdict as expectation. */
    Scenario showScenario(Engine.Result replayed, Reason expected) {
        RunResult run = replayed.checked().orElseThrow();
        String title = replayed.findings().explanations().stream().findFirst()
                .map(story -> String.join("\n", story.text())).orElse("");
        Scenario scenario = new Scenario(title, run.test(), spec.args(), run.reason().toString());
        listener.on(new TestEvent.ScenarioFound(scenario, expected, run.reason(), replayed.findings()));
        return scenario;
    }

    /** Says so if a shrunk run fails only when goroutines stall. */
    void checkForRace(RecordedRun run, TestOptions shrunk) {
        if (shrunk.stallAt().isEmpty() && !run.result().isRunaway()
                && RaceDiagnosis.isRace(engines.sim(), request.withOptions(shrunk))) {
            listener.on(Notice.RACE_SUSPECTED);
        }
    }

    /** A few operations exceed a limit on an average, too, and explain nothing. */
    private static boolean isWorthShrinking(RecordedRun run) {
        return !run.result().isRunaway()
                && (!run.result().cause().isOnlyLimits() || !run.test().limits().haveAverages());
    }

    /** A long run is replayed only once. Its output is held back until it is known whether it fails again. */
    private Optional<Shown> showWhole(RecordedRun run, Runnable headline, boolean ranAlone) throws IOException {
        ByteArrayOutputStream held = new ByteArrayOutputStream();
        Engine.Result shown = engines.sim().show(request.withOptions(run.test()), held);
        boolean failsAgain = shown.checked().filter(run.result()::failsLike).isPresent();
        if (!failsAgain && !ranAlone) {
            return Optional.empty();
        }
        headline.run();
        if (!failsAgain) {
            listener.on(new TestEvent.NotRepeated(run.result().cause().toString(), "different"));
        }
        held.writeTo(engines.context().out());
        return Optional.of(finish(run, run.test(), shown, failsAgain && isWorthShrinking(run)));
    }

    private Shown finish(RecordedRun run, TestOptions test, Engine.Result shown, boolean mayBeSmaller) {
        TestOptions.Limits official = request.options().limits();
        if (run.result().cause().isOnlyLimits() && !run.test().limits().equals(official)) {
            listener.on(new TestEvent.LimitExceeded(run.result(), official));
        }
        checkForRace(run, test);
        listener.on(new TestEvent.Repeatable(command(run.test()), test.hasPlan(), mayBeSmaller));
        return new Shown(test, shown.ending() != Status.VALID ? shown : shown.refuted(Finding.error(
                Finding.Kind.SEARCH, "A run was %s, but its replay is valid.".formatted(run.result().cause()))));
    }

    /** The command that repeats a randomized run. */
    String command(TestOptions test) {
        return "maelstrom "
                + ShellWords.join(CommandWriter.write(test, true, List.of("--bin", spec.bin()), spec.args()));
    }
}
