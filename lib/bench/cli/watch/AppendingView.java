package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.base.term.Pager;
import bench.base.term.Screen;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.cli.course.HintPrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.Summary;
import bench.course.Progress;
import bench.finding.Finding;
import bench.run.result.Figures;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/** Shows a course by appending to the output: for a pipe, a dumb terminal, and {@code --log-stderr}. */
final class AppendingView implements CourseView {

    /** For what follows the first page of a statement or a solution: the result of a test, and the keys. */
    private static final int RESERVED_ROWS = 10;

    private final Context context;
    private final TerminalStream out;
    private final WatchRunner runner;
    private final Pager pager;
    private Exercise exercise;
    private Progress progress;

    /** The first test of a level prints only its result, so that the statement stays in the window. */
    private boolean isBrief;

    private Optional<TestResult> last = Optional.empty();
    private boolean hasError;

    AppendingView(Context context, CommandLauncher launcher) {
        this.context = context;
        this.out = context.out();
        this.runner = new WatchRunner(context, launcher);
        this.pager = new Pager(out);
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public WatchRunner runner() {
        return runner;
    }

    @Override
    public Callable<TestResult> begin(Exercise tested, Callable<TestSpec> spec, Trigger trigger) {
        exercise = tested;
        isBrief = trigger == Trigger.LEVEL;
        hasError &= !isBrief;
        if (!isBrief) {
            pager.clear();
            return () -> runner.run(spec.call(), Optional.of(tested.whyCommand()), Optional.empty());
        }
        last = Optional.empty();
        out.println("Edit " + tested.fileName() + ". Each save tests it.");
        new CoursePrinter(out).testing(tested.fileName());
        return () -> runner.run(spec.call(), Optional.empty(), Optional.empty());
    }

    @Override
    public void end(TestResult result, Optional<TestResult> before) {
        last = Optional.of(result);
        hasError = false;
        if (isBrief) {
            printSummary(result);
        }
        before.ifPresent(earlier -> ChangePrinter.printMetrics(out, earlier, result));
        if (result.isValid()) {
            new CoursePrinter(out).passed(exercise, result);
            if (isBrief) {
                new CoursePrinter(out).warnings(result.findings());
                new CoursePrinter(out).earlierCosts(exercise.level(), progress);
                if (new CoursePrinter(out).raftNote(result.findings())) {
                    new Summary(context).unchecked(result.findings());
                }
            }
            new HintPrinter(context).pointToGuide(exercise.lesson());
            new CoursePrinter(out).next(exercise);
        }
    }

    private void printSummary(TestResult result) {
        result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);
        if (!result.isValid()) {
            out.println(out.fitted(Printable.text(result.story().getFirst()) + " (Press r for the details.)", 2));
            out.println(out.bad("✗ %s does not pass level %s yet.".formatted(exercise.fileName(), exercise.level())));
        } else if (result.figures().msgsPerOp() != null) {
            out.printf(
                    "%s server messages per operation. (Press r for the details.)%n",
                    Figures.digits(result.figures().msgsPerOp()));
        }
    }

    @Override
    public void showError(String text) {
        hasError = true;
        out.println(
                out.bad(
                        out.isTerminal() && isBrief
                                ? text.replaceFirst("(?s)\n.+", " (Press r for the details.)")
                                : text));
    }

    @Override
    public void show(Screen.Page page) {
        out.println();
        pager.show(page, RESERVED_ROWS);
    }

    @Override
    public void showAllSteps() {
        if (hasError && last.isPresent()) {
            new CoursePrinter(out).earlierVersion(exercise.fileName());
        }
        pager.show(page -> new CoursePrinter(page).allSteps(last), 2);
    }

    @Override
    public boolean takes(char key) {
        if (key == ' ') {
            pager.next();
        }
        return key == ' ';
    }

    @Override
    public void setProgress(Progress now) {
        progress = now;
    }

    @Override
    public void prompt() {
        boolean fails = hasError || last.filter(result -> !result.isValid()).isPresent();
        String standing =
                !progress.passed().containsKey(exercise.level())
                        ? ""
                        : fails ? " This save fails; an earlier one passed." : " Passed: n next level, s our solution";
        out.printf("Level %s, watching %s.%s%n", exercise.level(), exercise.fileName(), standing);
        out.println("Keys: h hint, w all steps, t task, l levels, p logs, o report, r rerun, q quit");
    }

    @Override
    public void close() {
        runner.close();
    }
}
