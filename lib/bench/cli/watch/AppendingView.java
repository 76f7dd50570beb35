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

    /**
     * Whether the current test prints only its result. This is true for a level's first test, so that the level's
     * statement stays in view.
     */
    private boolean isBrief;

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
    public Callable<TestResult> beginTest(Exercise tested, Callable<TestSpec> spec, Trigger trigger) {
        exercise = tested;
        isBrief = trigger == Trigger.LEVEL_ENTERED;
        if (!isBrief) {
            pager.clear();
            return () -> runner.runWithDetails(spec.call(), tested.whyCommand());
        }

        isUntestable = false;
        lastResult = Optional.empty();
        out.println("Edit " + tested.fileName() + ". Each save tests it.");
        printer.printTestingNotice(tested.fileName());
        return () -> runner.runWithProgressOnly(spec.call());
    }

    @Override
    public void endTest(TestResult result, Optional<TestResult> previous) {
        lastResult = Optional.of(result);
        isUntestable = false;

        if (isBrief) {
            printBriefResult(result);
        }
        previous.ifPresent(before -> ChangePrinter.printMetrics(out, before, result));
        if (result.isValid()) {
            printPass(result);
        }
    }

    private void printBriefResult(TestResult result) {
        result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);

        if (!result.isValid()) {
            String headline = Printable.text(result.explanationLines().getFirst());
            out.println(out.fitted(headline + DETAILS_ADVICE, CONTINUATION_INDENT));
            out.println(out.bad("✗ %s does not pass level %s yet.".formatted(exercise.fileName(), exercise.level())));
        } else if (result.figures().msgsPerOp() != null) {
            String messages = Figures.digits(result.figures().msgsPerOp());
            out.printf("%s server messages per operation.%s%n", messages, DETAILS_ADVICE);
        }
    }

    private void printPass(TestResult result) {
        PassPrinter passPrinter = new PassPrinter(out);
        passPrinter.printVerdict(exercise, result);
        if (isBrief) { // a test with details has printed its own warnings and notes
            passPrinter.printWarnings(result.findings());
            passPrinter.printComparisonWithEarlierLevels(exercise.level(), progress);
            passPrinter.printRaftNote(result.findings());
            if (PassPrinter.hasRaftNote(result.findings())) {
                new Summary(context).unchecked(result.findings());
            }
        }
        new HintPrinter(context).printGuidePath(exercise.lesson());
        printer.offerNextLevel(exercise);
    }

    @Override
    public void showError(String text) {
        isUntestable = true;
        boolean showsOnlyFirstLine = out.isTerminal() && isBrief;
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
        out.println("Keys: h hint, w all steps, t task, l levels, p logs, o report, r rerun, q quit");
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
