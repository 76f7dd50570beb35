package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.shell.Words;
import bench.base.term.StatusLine.ProgressBar;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.program.ShellWords;
import bench.report.console.Summary;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.search.swarm.SwarmResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;

/** Prints the events of a test to the console. */
public final class TestPrinter implements TestListener {

    private final Context context;
    private final TerminalStream out;
    private final String bin;
    private final Words why;
    private final CounterexamplePrinter counterexample;
    private Optional<ProgressBar> bar = Optional.empty();

    /** @param why the command that explains a run of this test, without a seed */
    public TestPrinter(Context context, String bin, Words why) {
        this.context = context;
        this.out = context.out();
        this.bin = bin;
        this.why = why;
        this.counterexample = new CounterexamplePrinter(context);
    }

    @Override
    public void on(TestEvent event) {
        switch (event) {
            case TestEvent.Notice notice -> print(notice);
            case TestEvent.SearchBegan e -> bar = Optional.of(new ProgressBar(out, e.runs(), "runs"));
            case TestEvent.SearchAdvanced e -> bar.orElseThrow().update(e.runs(), e.failures());
            case TestEvent.SearchFailed e -> failed(e);
            case TestEvent.SearchPassed e -> passed(e);
            case TestEvent.RacesChecked e when e.areHarmful() -> new RacePrinter(context).printHarmful(e.races());
            case TestEvent.RacesChecked e -> new RacePrinter(context).print(e.races());
            case TestEvent.RememberedRunFails e ->
                    out.println(out.bad("✗ The remembered run still fails: ") + context.shown(e.file()));
            case TestEvent.RememberedScenarioFails e -> {
                out.println(out.doubtful("! Passed the official run, but may have a bug: " + e.warning().label()));
                counterexample.stored(e.file(), bin);
            }
            case TestEvent.RememberedRunUndecided e -> out.printf("%s. It stays in %s%n",
                    out.doubtful("! Maybe not fixed: " + e.warning().label()), context.shown(e.folder()));
            case TestEvent.Shrinking e -> counterexample.trying(e.operations(), e.run());
            case TestEvent.Shrunk e -> counterexample.shrunk(e.result());
            case TestEvent.NotRepeated e -> counterexample.notRepeated(e.before(), e.now());
            case TestEvent.LimitExceeded e -> counterexample.metrics(e.run(), e.official());
            case TestEvent.Repeatable e -> counterexample.repeat(e.command(), e.wasShrunk(), e.mayBeSmaller());
            case TestEvent.ScenarioFound e -> counterexample.scenario(e);
            case TestEvent.SourceLocated e -> counterexample.source(e.findings().explanations());
            case TestEvent.ScenarioStored e -> counterexample.stored(e.file(), bin);
            case TestEvent.ReportWritten e -> out.println("Report      " + context.shown(e.file()));
            case TestEvent.Replayed e -> replayed(e.test(), e.cause());
            case TestEvent.DecisiveStepFound e -> WhyPrinter.print(out, e.answer(), e.steps());
            case TestEvent.Flooded e -> out.println("\n" + out.bad("✗ " + e.error().label())
                    + "\nThe rest of the run cannot make up for that. To run it to its end, add --engine live.");
            case TestEvent.Untested e -> out.println("\n" + e.error().label());
            case TestEvent.Note e -> out.println("Note        " + e.text());
            case TestEvent.Judged e -> out.println("\n" + Summary.lastWord(e.ending()));
            case TestEvent.Repeated e ->
                    out.printf("Runs        %d of %d ran, %d passed%n", e.ran(), e.wanted(), e.passed());
            case TestEvent.Finished e when e.result().isValid() -> new Summary(context).warning(e.result().findings());
            case TestEvent.Finished _ -> { }
            case TestEvent.Explainable e -> out.println("Find the step that caused it:  "
                    + ShellWords.join(why.with(List.of("--seed", Long.toString(e.seed()))).all()));
        }
    }

    private void print(TestEvent.Notice notice) {
        switch (notice) {
            case PROGRESS_ENDED -> {
                bar.ifPresentOrElse(ProgressBar::clear, counterexample::endProgress);
                bar = Optional.empty();
            }
            case RUN_INCONCLUSIVE -> out.println("\nThat run does not count, so here is another one.");
            case OVERLOAD_EXPLAINED -> out.println("\nThe same run without faults shows the cause.");
            case RESTARTING_IN_REAL_TIME -> out.println("\nThe simulator gave up. The test restarts in real time.\n");
            case RESTARTING_SERIALLY -> out.println("\nA run failed only in parallel with another one: do the nodes "
                    + "use a fixed file or port? The search restarts with one run at a time.\n");
            case FAILED_BEFORE_UPSTREAM -> out.println(out.doubtful(
                    "\n! Warning: the node fails in simulated runs. Upstream Maelstrom may still accept it.\n"));
            case PASSED_BEFORE_UPSTREAM -> out.println();
            case REMEMBERED_FAILURE_FIXED -> out.println(out.good("✓ The remembered failure is fixed"));
            case RACE_SUSPECTED -> counterexample.race();
            case ONLY_LIMITS_EXCEEDED -> out.println(CounterexamplePrinter.LIMITS);
        }
    }

    private void seed(TestResult.Search search) {
        out.println("Search      %s; --search-seed %d repeats it".formatted(
                Nouns.count(search.runs(), "randomized run"), search.seed()));
    }

    private void failed(TestEvent.SearchFailed event) {
        seed(event.search());
        out.println(out.bad((event.afterOfficialRun() ? "✗ Passed the official run, but not the search: "
                : "✗ Before the official run: ") + event.why()));
    }

    private void passed(TestEvent.SearchPassed event) {
        SwarmResult result = event.result();
        boolean afterOfficialRun = event.afterOfficialRun();
        seed(event.search());
        event.suspect().ifPresent(command -> counterexample.repeat(command, false, false));
        event.warning().ifPresentOrElse(
                why -> out.println(out.doubtful(
                        (afterOfficialRun ? "! Passed the official run, but may have a bug: " : "! ") + why)),
                () -> out.println(out.good(afterOfficialRun
                        ? "✓ Valid, also in " + Nouns.count(result.valid(), "randomized run")
                        : "✓ Valid in " + Nouns.count(result.valid(), "simulated run"))));
        if (result.unjudged() > result.givenUp()) {
            out.println("Note        %s had no verdict, because the history gave the checker too little to check"
                    .formatted(Nouns.count(result.unjudged() - result.givenUp(), "more run")));
        }
        if (result.givenUp() > 0) {
            out.println("Note        %s had no verdict, because the simulator gave up"
                    .formatted(Nouns.count(result.givenUp(), "more run")));
        }
    }

    private void replayed(TestOptions test, Reason cause) {
        if (cause.isValid()) {
            out.println("Seed " + test.seed() + " is valid: there is nothing to explain. "
                    + "--seeds 1..1000 looks for one that is not.");
            return;
        }
        out.println((test.hasPlan() ? "The scenario is " : "Seed " + test.seed() + " is ") + cause);
        if (cause.isOnlyLimits()) {
            out.println("No single step decides whether a run stays within its limits. "
                    + CounterexamplePrinter.LIMITS);
        }
    }
}
