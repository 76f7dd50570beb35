package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.base.term.Pager;
import bench.base.term.Screen;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import bench.base.text.Printable;
import bench.cli.print.FindingPrinter;
import bench.cli.print.FindingPrinter.Medium;
import bench.cli.print.FindingPrinter.Printed;
import bench.cli.watch.ScreenJob.FinishedTest;
import bench.course.Lesson;
import bench.course.Progress;
import bench.engine.RunFlag;
import bench.finding.Finding;
import bench.search.pool.WorkerMessage;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * Shows {@code maelstrom watch} as ordinary output, in which each test appends its lines to the earlier ones. It is
 * used where a full screen is not possible: for a pipe, a dumb terminal, and {@code --log-stderr}.
 */
final class AppendingView implements CourseView {

    /** The rows left free below the first page of a statement or a solution, for a test's result and the prompt. */
    private static final int RESULT_AND_PROMPT_ROWS = 10;

    /** The rows that {@link #prompt} prints. */
    private static final int PROMPT_ROWS = 2;

    /** The indentation, in columns, of the continuation lines of a wrapped failure. */
    private static final int CONTINUATION_INDENT = 2;

    private static final String DETAILS_ADVICE = " (Press r for the details.)";

    private final Context context;
    private final TerminalStream out;
    private final CoursePrinter printer;
    private final WatchRunner runner;
    private final Pager pager;

    private Exercise exercise;
    private Progress progress;

    /** The reason for the latest test, which decides how much of it is printed. */
    private Trigger trigger;

    /**
     * Receives the output of the latest test, and holds null if that test prints for itself. Each test gets its own
     * reference, so that the thread of a cancelled test cannot overwrite the output of the next one.
     */
    private AtomicReference<FinishedTest> lastTest = new AtomicReference<>();

    /** The latest result at this level. */
    private Optional<TestResult> lastResult = Optional.empty();

    /** Whether the latest save could not be tested at all, for example because it does not compile. */
    private boolean isUntestable;

    AppendingView(Context context, CommandLauncher launcher) {
        this.context = context;
        this.out = context.out();
        this.printer = new CoursePrinter(out);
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
    public Callable<TestResult> beginTest(Exercise tested, Callable<TestSpec> spec, Trigger newTrigger) {
        exercise = tested;
        trigger = newTrigger;
        AtomicReference<FinishedTest> thisTest = new AtomicReference<>();
        lastTest = thisTest;

        if (trigger == Trigger.LEVEL_ENTERED) {
            isUntestable = false;
            lastResult = Optional.empty();
            out.println("Edit " + tested.fileName() + ". Each save tests it.");
            printer.printTestingNotice(tested.fileName());
            return () -> runner.runWithProgressOnly(spec.call());
        }

        pager.clear();
        return () -> {
            TestSpec test = spec.call();
            boolean printsLogs = test.flags().contains(RunFlag.LOG_STDERR); // a brief result has no logs
            if (newTrigger == Trigger.RERUN_KEY || printsLogs) {
                return runner.runWithDetails(test, tested.whyCommand());
            }
            printer.printTestingNotice(tested.fileName());
            ScreenJob job = new ScreenJob(test, new Tty.Size(out.rows(), out.columns()));
            return runner.run(job, update -> receive(update, thisTest));
        };
    }

    /** Keeps the output of a finished test for {@link #endTest}, and prints a notice about a limit at once. */
    private void receive(WorkerMessage.Update update, AtomicReference<FinishedTest> thisTest) {
        if (update instanceof FinishedTest finished) {
            thisTest.set(finished);
        } else if (update instanceof ScreenJob.LimitNotice(String text)) {
            out.println(text);
        }
    }

    @Override
    public void endTest(TestResult result, Optional<TestResult> previous) {
        lastResult = Optional.of(result);
        isUntestable = false;

        if (result.isValid()) {
            printPass(result, previous);
        } else if (hasPrintedDetails()) {
            previous.ifPresent(before -> ChangePrinter.printMetrics(out, before, result));
        } else {
            printFailure(result, previous);
        }
    }

    /** Whether the latest test has printed its own output, with its metrics, warnings and notes. */
    private boolean hasPrintedDetails() {
        boolean hasPrintedOnlyProgress = trigger == Trigger.LEVEL_ENTERED;
        boolean hasLeftPrintingToView = lastTest.get() != null;
        return !hasPrintedOnlyProgress && !hasLeftPrintingToView;
    }

    /** Prints a failure in brief. A level's first test gets only its headline, so that the statement stays in view. */
    private void printFailure(TestResult result, Optional<TestResult> previous) {
        if (trigger == Trigger.LEVEL_ENTERED) {
            result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);
            String headline = Printable.text(result.explanationLines().getFirst());
            out.println(out.fitted(headline + DETAILS_ADVICE, CONTINUATION_INDENT));
        } else {
            FinishedTestPrinter testPrinter = new FinishedTestPrinter(out, Medium.CONSOLE);
            Printed failure = testPrinter.printBriefFailure(lastTest.get(), result, previous);
            testPrinter.offerAllSteps(failure);
        }
        out.println(out.bad("✗ %s does not pass level %s yet.".formatted(exercise.fileName(), exercise.level())));
    }

    private void printPass(TestResult result, Optional<TestResult> previous) {
        Lesson lesson = exercise.lesson();
        PassPrinter passPrinter = new PassPrinter(out);
        passPrinter.printVerdict(exercise, result);
        passPrinter.printRemark(lesson);
        if (!hasPrintedDetails()) {
            double bytes = exercise.showsByteCost() ? result.bytesPerOperation() : 0;
            Double ourBytes = null; // only the full screen measures our solution
            passPrinter.printWarnings(result.findings());
            passPrinter.printCost(result.figures(), bytes, ourBytes);
            passPrinter.printComparisonWithEarlierLevels(exercise.level(), progress);
            passPrinter.printBriefNotes(exercise, result.findings());
        }
        previous.ifPresent(before -> ChangePrinter.printMetrics(out, before, result));
        passPrinter.printClosingQuestion(exercise, lesson);
        printer.offerNextLevel(exercise);
    }

    @Override
    public void showError(String text) {
        isUntestable = true;
        boolean showsOnlyFirstLine = out.isTerminal() && trigger == Trigger.LEVEL_ENTERED;
        String shown = showsOnlyFirstLine ? text.replaceFirst("(?s)\n.+", DETAILS_ADVICE) : text;
        out.println(out.bad(shown));
    }

    @Override
    public void show(Screen.Page page) {
        out.println();
        pager.show(page, RESULT_AND_PROMPT_ROWS);
    }

    @Override
    public void showAllSteps() {
        if (isUntestable && lastResult.isPresent()) {
            printer.printResultOutdated(exercise.fileName());
        }
        pager.show(pageOut -> new CoursePrinter(pageOut).printAllSteps(lastResult), PROMPT_ROWS);
    }

    @Override
    public boolean handleKey(char key) {
        if (key != ' ') {
            return false;
        }
        pager.printNextPage();
        return true;
    }

    @Override
    public void setProgress(Progress current) {
        progress = current;
    }

    @Override
    public void prompt() {
        out.printf("Level %s, watching %s.%s%n", exercise.level(), exercise.fileName(), remarkIfPassed());
        out.println("Keys: h hint, w all steps, t task, l levels, p logs, o report, r details, q quit");
    }

    /** Returns what the prompt adds once some save has passed the level, and "" before that. */
    private String remarkIfPassed() {
        if (!progress.passed().containsKey(exercise.level())) {
            return "";
        }
        boolean failsNow = isUntestable || (lastResult.isPresent() && !lastResult.get().isValid());
        return failsNow ? " This save fails; an earlier one passed." : " Passed: n next level, s our solution";
    }

    @Override
    public void close() {
        runner.close();
    }
}
