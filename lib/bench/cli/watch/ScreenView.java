package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.base.term.Keys;
import bench.base.term.Screen;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.cli.course.HintPrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.Summary;
import bench.cli.watch.ScreenBars.State;
import bench.cli.watch.ScreenJob.Account;
import bench.course.Lesson;
import bench.course.Progress;
import bench.course.Solution;
import bench.finding.Finding;
import bench.report.explain.trace.print.LastScreen;
import bench.search.pool.WorkerMessage;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * The full-screen interface of {@code maelstrom watch}. It is redrawn from the fields of this class after every event,
 * and has these parts:
 *
 * <pre>
 * Level 3b │ 3/14 done │ ✗ broadcast.java fails      the top bar, with the state of the last save
 * …                                                  short answers to the last key, such as a hint
 * …                                                  one page: the last save's result, or a page that the user chose
 * o report  h hint  t task  l levels  q quit         the bottom bar, with the keys that matter now
 * </pre>
 */
final class ScreenView implements CourseView {

    private static final Screen.Page BLANK_PAGE = _ -> {};

    private final Screen screen;
    private final WatchLoop loop;
    private final Context context;
    private final WatchRunner runner;

    /** The bytes per operation of this project's solutions. A solution is absent until it has been measured. */
    private final Map<Solution, Double> referenceBytes = new ConcurrentHashMap<>();

    /** Receives everything that is printed to {@link #context}. It is shown until the next key or save. */
    private final ByteArrayOutputStream answers = new ByteArrayOutputStream();

    private Exercise exercise;
    private Progress progress;

    /** The reason for the latest test. */
    private Trigger trigger;

    private State state = State.TESTING;

    /** What the running test is doing, for the top bar. */
    private String activity = "";

    /** The findings and the output of the latest finished test; null until there is one. */
    private Account lastTestOutput;

    /** The page about the last save: its result, or what is known while its test is running. */
    private Screen.Page latestSavePage = BLANK_PAGE;

    /** A page that is shown instead of {@link #latestSavePage}, such as the level's statement. */
    private Optional<Screen.Page> chosenPage = Optional.empty();

    /** The latest result, which stays in the terminal when the user quits. A new test does not clear it. */
    private Screen.Page exitPage = BLANK_PAGE;

    /** Whether a failure's trace is shown in full, and not abridged. */
    private boolean showsAllSteps;

    /** Whether the screen has yet to scroll to the failing step of the trace. */
    private boolean needsScrollToFailure;

    /** Whether a key has been pressed since the test began, so that {@link #answers} has the answer to that key. */
    private boolean hasAnsweredKey;

    ScreenView(Context terminal, CommandLauncher launcher, Keys keys, WatchLoop loop) {
        this.loop = loop;
        this.screen = new Screen(terminal.out(), keys);
        this.context = terminal.withStdoutAndStderr(terminal.out().redirectedTo(answers)).with(ActivityListener.NONE);
        this.runner = new WatchRunner(context, launcher);
        loop.afterEachEvent(this::draw);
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
        if (newTrigger != Trigger.LEVEL_ENTERED) { // a new level's statement stays in view
            answers.reset();
            chosenPage = Optional.empty();
        }
        if (newTrigger == Trigger.RERUN_KEY && state == State.PASSES) {
            // The user has asked for details. Show those of the last pass until the new test has ended.
            latestSavePage = detailsPage(lastTestOutput);
        } else {
            latestSavePage = out -> new CoursePrinter(out).printTestingNotice(tested.fileName());
        }

        exercise = tested;
        trigger = newTrigger;
        state = State.TESTING;
        activity = "building " + tested.fileName();
        showsAllSteps = false;
        hasAnsweredKey = false;
        return () -> runner.run(new ScreenJob(spec.call(), screen.size()), this::applyOnLoopThread);
    }

    private void applyOnLoopThread(WorkerMessage.Update update) {
        loop.report(() -> apply(update));
    }

    /** Takes in what the worker reports during a test. Its last update is the {@link Account}, before the result. */
    private void apply(WorkerMessage.Update update) {
        if (update instanceof ScreenJob.Status(String text)) {
            activity = text;
        } else if (update instanceof ScreenJob.OverLimit(String text)) {
            latestSavePage = out -> printHighlightingFailures(text, out);
            exitPage = latestSavePage;
        } else if (update instanceof Account finished) {
            lastTestOutput = finished;
        }
    }

    /** Returns a page with the findings and the whole output of a test. */
    private Screen.Page detailsPage(Account test) {
        return out -> {
            FindingPrinter printer = new FindingPrinter(out, FindingPrinter.Medium.SCREEN);
            if (showsAllSteps) {
                printer.printWithFullTrace(test.findings());
            } else {
                printer.print(test.findings());
            }
            printHighlightingFailures(test.text(), out);
        };
    }

    private static void printHighlightingFailures(String text, TerminalStream out) {
        text.lines().forEach(line -> out.println(line.startsWith("✗") ? out.bad(line) : line));
    }

    @Override
    public void endTest(TestResult result, Optional<TestResult> previous) {
        needsScrollToFailure = !result.isValid();
        if (result.isValid()) {
            showPass(result, previous);
        } else {
            State outcome = result.ending().isFailure() ? State.FAILS : State.NO_VERDICT;
            showOutcome(outcome, detailsPage(lastTestOutput).then(out -> printChanges(out, previous, result)));
        }
    }

    private void showPass(TestResult result, Optional<TestResult> previous) {
        Lesson lesson = exercise.lesson();
        double bytes = exercise.showsByteCost() ? lastTestOutput.bytesPerOperation() : 0;
        Screen.Page summary = passSummaryPage(lesson, result, previous, bytes);

        boolean wantsDetails = trigger == Trigger.RERUN_KEY;
        showOutcome(State.PASSES, wantsDetails ? summary.then(detailsPage(lastTestOutput)) : summary);

        // If a level passes as soon as it is entered, say so above its statement, unless the user has scrolled down.
        if (trigger == Trigger.LEVEL_ENTERED && screen.isAtTop()) {
            chosenPage = chosenPage.map(summary::then);
        }

        // The summary compares the bytes with those of our solution as soon as these have been measured.
        Solution solution = lesson.solution();
        if (bytes > 0 && !referenceBytes.containsKey(solution)) {
            loop.submit(
                    () -> runner.measureSolution(solution),
                    ours -> referenceBytes.put(solution, ours.bytesPerOperation()));
        }
    }

    /** @param bytes the bytes per operation of the user's program; 0 if the level does not count them */
    private Screen.Page passSummaryPage(Lesson lesson, TestResult result, Optional<TestResult> previous, double bytes) {
        Exercise passed = exercise; // the page may be printed again after the level has changed
        Solution solution = lesson.solution();
        return out -> {
            PassPrinter printer = new PassPrinter(out);
            printer.printVerdict(passed, result);
            printer.printWarnings(result.findings());
            printer.printCost(result.figures(), bytes, referenceBytes.get(solution));
            printer.printComparisonWithEarlierLevels(passed.level(), progress);
            printChanges(out, previous, result);

            printer.printRaftNote(result.findings());
            new Summary(context.withStdout(out)).unchecked(result.findings());
            result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);

            new HintPrinter(context.withStdout(out)).printGuidePath(lesson);
            new CoursePrinter(out).offerNextLevel(passed);
            out.println();
        };
    }

    private static void printChanges(TerminalStream out, Optional<TestResult> previous, TestResult result) {
        previous.ifPresent(before -> ChangePrinter.printMetrics(out, before, result));
    }

    @Override
    public void showError(String text) {
        showOutcome(State.UNTESTABLE, out -> out.println(Printable.lines(text)));
    }

    private void showOutcome(State outcome, Screen.Page page) {
        state = outcome;
        latestSavePage = page;
        exitPage = page;
    }

    @Override
    public void show(Screen.Page page) {
        chosenPage = Optional.of(page);
    }

    @Override
    public void showAllSteps() {
        showsAllSteps = true;
        needsScrollToFailure = true;
        chosenPage = Optional.empty();
    }

    @Override
    public boolean handleKey(char key) {
        boolean isScrollKey = screen.scroll(key);
        if (isScrollKey) {
            return true;
        }

        answers.reset();
        hasAnsweredKey = true;
        if (key == Keys.ESCAPE) {
            chosenPage = Optional.empty();
        }
        return false;
    }

    @Override
    public void clearAnswerToKey() {
        if (hasAnsweredKey) {
            answers.reset();
        }
    }

    @Override
    public void clearAnswers() {
        answers.reset();
        hasAnsweredKey = false;
    }

    @Override
    public void setProgress(Progress current) {
        progress = current;
    }

    /** Redraws the whole screen, and updates what stays in the terminal if the user quits now. */
    private void draw() {
        String answerText = answers.toString(StandardCharsets.UTF_8).strip();
        Screen.Page answerPage = out -> out.println(answerText + "\n");
        screen.show(answerPage.then(chosenPage.orElse(latestSavePage)));
        if (needsScrollToFailure && chosenPage.isEmpty()) {
            screen.scrollTo(LastScreen::initialTopRow);
            needsScrollToFailure = false;
        }

        ScreenBars bars = new ScreenBars(exercise, progress, state, trigger, activity);
        screen.setBars(bars.topBar(loop, screen), bars.bottomBar(chosenPage.isPresent()));

        String exitLine = bars.exitLine();
        screen.setFinalPage(exitPage.then(out -> out.println("\n" + exitLine)));
    }

    @Override
    public void close() {
        try (runner) { // closes the runner even if closing the screen fails
            screen.close();
        }
    }
}
