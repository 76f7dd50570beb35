package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.base.term.Keys;
import bench.base.term.Screen;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.cli.print.FindingPrinter.Medium;
import bench.cli.print.FindingPrinter.Printed;
import bench.cli.watch.ScreenBars.State;
import bench.cli.watch.ScreenJob.FinishedTest;
import bench.course.Lesson;
import bench.course.Progress;
import bench.course.Solution;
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
 * o report  h hint  t task  r details  q quit        the bottom bar, with the keys that matter now
 * </pre>
 */
final class ScreenView implements CourseView {

    private static final Screen.Page BLANK_PAGE = _ -> {};
    private static final Screen.Page EMPTY_ROW = TerminalStream::println;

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
    private FinishedTest lastTest;

    /** The page about the last save: its result, or what is known while its test is running. */
    private Screen.Page latestSavePage = BLANK_PAGE;

    /** A page that is shown instead of {@link #latestSavePage}, such as the level's statement. */
    private Optional<Screen.Page> chosenPage = Optional.empty();

    /** The latest result, which stays in the terminal when the user quits. A new test does not clear it. */
    private Screen.Page exitPage = BLANK_PAGE;

    /** Whether a failure is shown with all details, and with its trace in full. */
    private boolean showsAllSteps;

    /** Whether the screen has yet to scroll to the top of the result, where a failure has its headline. */
    private boolean needsScrollToTop;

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
        if (newTrigger == Trigger.RERUN_KEY && (state == State.PASSES || state == State.FAILS)) {
            // The user has asked for details. Show those of the last test until the new test has ended.
            latestSavePage = detailsPage(lastTest);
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

    /** Takes in what the worker reports during a test. The {@link FinishedTest} comes last, before the result. */
    private void apply(WorkerMessage.Update update) {
        if (update instanceof ScreenJob.Status(String text)) {
            activity = text;
        } else if (update instanceof ScreenJob.OverLimit(String text)) {
            latestSavePage = out -> new FinishedTestPrinter(out, Medium.SCREEN).printText(text);
            exitPage = latestSavePage;
        } else if (update instanceof FinishedTest finished) {
            lastTest = finished;
        }
    }

    /** Returns a page with the findings and the whole output of a test. */
    private Screen.Page detailsPage(FinishedTest test) {
        return out -> {
            FinishedTestPrinter printer = new FinishedTestPrinter(out, Medium.SCREEN);
            if (showsAllSteps) {
                printer.printDetailsWithAllSteps(test);
            } else {
                printer.printDetails(test);
            }
        };
    }

    @Override
    public void endTest(TestResult result, Optional<TestResult> previous) {
        if (result.isValid()) {
            showPass(result, previous);
        } else {
            showFailure(result, previous);
        }
    }

    /** Shows a failure in brief, until the user asks for details or for all steps. */
    private void showFailure(TestResult result, Optional<TestResult> previous) {
        FinishedTest test = lastTest; // the pages may be printed again after the next test has ended
        boolean wantsDetails = trigger == Trigger.RERUN_KEY;
        Screen.Page details = detailsPage(test).then(out -> printChanges(out, previous, result));
        Screen.Page brief =
                out -> {
                    FinishedTestPrinter printer = new FinishedTestPrinter(out, Medium.SCREEN);
                    Printed failure = printer.printBriefFailure(test, result, previous);
                    printer.offerAllSteps(failure);
                };
        Screen.Page briefOrDetails =
                out -> {
                    // The choice is made at each redraw, because a key sets showsAllSteps after the test has ended.
                    Screen.Page page = wantsDetails || showsAllSteps ? details : brief;
                    page.print(out);
                };

        State outcome = result.ending().isFailure() ? State.FAILS : State.NO_VERDICT;
        showOutcome(outcome, briefOrDetails);
        needsScrollToTop = chosenPage.isEmpty();
        if (!wantsDetails) {
            // After the user has quit, the failure is read on a console, and no key can be offered.
            exitPage = out -> new FinishedTestPrinter(out, Medium.CONSOLE).printBriefFailure(test, result, previous);
        }
    }

    private void showPass(TestResult result, Optional<TestResult> previous) {
        Lesson lesson = exercise.lesson();
        double bytes = exercise.showsByteCost() ? result.bytesPerOperation() : 0;
        Screen.Page summary = passSummaryPage(lesson, result, previous, bytes);
        Exercise passed = exercise; // the page may be printed again after the level has changed
        Screen.Page summaryWithOffer = summary.then(out -> new CoursePrinter(out).offerNextLevel(passed));
        Screen.Page details = trigger == Trigger.RERUN_KEY ? EMPTY_ROW.then(detailsPage(lastTest)) : BLANK_PAGE;

        showOutcome(State.PASSES, summaryWithOffer.then(details));
        exitPage = summary.then(details); // after the user has quit, no key leads to the next level

        // If a level passes as soon as it is entered, say so above its statement, unless the user has scrolled down.
        if (trigger == Trigger.LEVEL_ENTERED && screen.isAtTop()) {
            chosenPage = chosenPage.map(summaryWithOffer.then(EMPTY_ROW)::then);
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
            printer.printRemark(lesson);
            printer.printWarnings(result.findings());
            printer.printCost(result.figures(), bytes, referenceBytes.get(solution));
            printer.printComparisonWithEarlierLevels(passed.level(), progress);
            printChanges(out, previous, result);
            printer.printBriefNotes(passed, result.findings());
            printer.printClosingQuestion(passed, lesson);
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
        boolean isResultInView = chosenPage.isEmpty();
        showsAllSteps = isResultInView; // otherwise the key first brings the result into view
        needsScrollToTop = true;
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
        if (needsScrollToTop) {
            screen.scrollToTop();
            needsScrollToTop = false;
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
