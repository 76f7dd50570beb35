package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.term.Keys;
import bench.base.term.Screen;
import bench.cli.print.Page;
import bench.cli.print.PagePrinter.Medium;
import bench.cli.watch.CourseState.Phase;
import bench.cli.watch.CourseState.Trigger;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;

/**
 * The full-screen interface of {@code maelstrom watch}. It is redrawn from the {@link CourseState} after every event,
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

    private final Screen screen;
    private final WatchLoop loop;
    private final Context context;
    private final CourseState state;

    /** Receives everything that is printed to {@link #context}. It is shown until the next key or save. */
    private final ByteArrayOutputStream answers = new ByteArrayOutputStream();

    /** A page that is shown instead of that of the latest save, such as the level's statement. */
    private Optional<Screen.Page> chosenPage = Optional.empty();

    /** Whether a failure is shown with all details, and with its trace in full. */
    private boolean showsAllSteps;

    /** Whether the screen has yet to scroll to the top of the result, where a failure has its headline. */
    private boolean needsScrollToTop;

    /** Whether a key has been pressed since the test began, so that {@link #answers} has the answer to that key. */
    private boolean hasAnsweredKey;

    ScreenView(Context terminal, CourseState state, Keys keys, WatchLoop loop) {
        this.loop = loop;
        this.state = state;
        this.screen = new Screen(terminal.out(), keys);
        this.context = terminal.withStdoutAndStderr(terminal.out().redirectedTo(answers)).with(ActivityListener.NONE);
        loop.afterEachEvent(this::draw);
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public void onNotStarted() {
        showsAllSteps = false;
    }

    @Override
    public void onTestBegan() {
        if (state.trigger != Trigger.LEVEL_ENTERED) { // a new level's statement stays in view
            answers.reset();
            chosenPage = Optional.empty();
        }
        showsAllSteps = false;
        hasAnsweredKey = false;
    }

    @Override
    public void onTestEnded() {
        if (state.phase() != Phase.PASSES) {
            needsScrollToTop = chosenPage.isEmpty();
        } else if (state.trigger == Trigger.LEVEL_ENTERED && screen.isAtTop()) {
            // If a level passes as soon as it is entered, say so above its statement, unless the user has scrolled
            // down.
            // The page is made anew for each drawing, because the bytes of our solution are measured later.
            SavePage save = new SavePage(state, Medium.SCREEN);
            Screen.Page pass = out -> onScreen(Page.builder().add(save.current()).gap().build()).print(out);
            chosenPage = chosenPage.map(pass::then);
        }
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

    /** Redraws the whole screen, and updates what stays in the terminal if the user quits now. */
    private void draw() {
        String answerText = answers.toString(StandardCharsets.UTF_8).strip();
        Screen.Page answerPage = out -> out.println(answerText + "\n");
        screen.show(answerPage.then(chosenPage.orElseGet(() -> onScreen(latestSave()))));
        if (needsScrollToTop) {
            screen.scrollToTop();
            needsScrollToTop = false;
        }
        screen.setBars(topBar(), bottomBar(chosenPage.isPresent()));

        Page afterQuitting = new SavePage(state, Medium.CONSOLE).afterQuitting();
        screen.setFinalPage(Page.builder().add(afterQuitting).gap().line(exitLine()).build()::print);
    }

    private Page latestSave() {
        SavePage page = new SavePage(state, Medium.SCREEN);
        if (!showsAllSteps) {
            return page.current();
        }
        boolean hasFailed = state.phase() == Phase.FAILS || state.phase() == Phase.NO_VERDICT;
        return (hasFailed ? page.details() : page.current()).unabridged();
    }

    private static Screen.Page onScreen(Page page) {
        return out -> page.print(out, Medium.SCREEN);
    }

    @Override
    public void close() {
        screen.close();
    }

    // ---- the bars ----

    /** Returns the top bar. The count of passed levels is left out if the line would be too long. */
    private String topBar() {
        String status = describeState();
        if (loop.hasTask() && state.phase() != Phase.NOT_STARTED) {
            // After the first save, the only task besides a test of the user's file is a run of our solution.
            String otherTask = state.phase() == Phase.TESTING ? "" : "running our solution │ ";
            status = loop.secondsOfTask() + " s │ " + otherTask + status;
        }

        List<Challenge> course = state.exercise.challenge().isFlyIos() ? Catalogue.challenges() : Catalogue.levels();
        long passedCount = course.stream().map(Challenge::level).filter(state.progress.passed()::containsKey).count();
        String withCount =
                "Level %s │ %d/%d done │ %s".formatted(state.exercise.level(), passedCount, course.size(), status);
        return screen.fitsInBar(withCount) ? withCount : "Level %s │ %s".formatted(state.exercise.level(), status);
    }

    /**
     * Returns the bottom bar, with the few keys that are most useful in the current state.
     *
     * @param isResultHidden whether another page, such as the level's statement, covers the result of the last save
     */
    private String bottomBar(boolean isResultHidden) {
        return relevantKeys(isResultHidden) + "  q quit  ? keys";
    }

    private String relevantKeys(boolean isResultHidden) {
        if (state.phase() == Phase.PASSES) {
            return "n next  s solution  r details  " + (isResultHidden ? "w result" : "l levels");
        }
        String firstKey = isResultHidden ? "w result" : "o report";
        return firstKey + "  h hint  t task  " + lastKeyBeforePass(isResultHidden);
    }

    private String lastKeyBeforePass(boolean isResultHidden) {
        if (state.progress.hasSeenAllHints(state.exercise.lesson())) {
            return "s solution";
        }
        boolean showsFailure = state.phase() == Phase.FAILS && !isResultHidden;
        return showsFailure ? "r details" : "l levels";
    }

    /** Returns the last line that stays in the terminal if the user quits now. */
    private String exitLine() {
        String status =
                state.phase() == Phase.TESTING
                        ? "the last save has no verdict yet (" + state.status + ")"
                        : describeState();
        return "Level %s: %s".formatted(state.exercise.level(), status);
    }

    private String describeState() {
        String file = state.exercise.fileName();
        return switch (state.phase()) {
            case NOT_STARTED -> "not started: edit " + file + " and save";
            case TESTING -> state.status;
            case PASSES -> "✓ " + file + " passes";
            case FAILS -> "✗ " + file + " fails" + remarkOnFailure();
            case NO_VERDICT -> "? the test of " + file + " has no verdict";
            case UNTESTABLE -> "✗ " + file + " cannot be tested";
        };
    }

    /** Returns what the top bar adds after "fails", which may be nothing. */
    private String remarkOnFailure() {
        if (state.passOfLevel().isPresent()) {
            return " now; an earlier save passed";
        }
        return state.trigger == Trigger.LEVEL_ENTERED ? "; edit it and save" : "";
    }
}
