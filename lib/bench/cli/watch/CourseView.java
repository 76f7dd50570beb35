package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.term.Screen;
import bench.cli.print.progress.TestUpdate;
import bench.verify.TestResult;

/**
 * The user interface of {@code maelstrom watch}. {@link ScreenView} takes over the whole terminal, and
 * {@link AppendingView} prints ordinary lines. Both show the {@link SavePage} of one {@link CourseState}.
 *
 * <p>A view shows two kinds of text. A <i>page</i> may be longer than the window, like a level's statement or the trace
 * of a failure. An <i>answer</i> is a short reply to a key or a save, like a hint.
 */
interface CourseView extends AutoCloseable {

    /** Returns the context to which answers are printed. */
    Context context();

    /** Is called in place of a level's first test, if its file is still the starter. */
    void onNotStarted();

    /** Is called when the state says that a test begins. */
    void onTestBegan();

    /** Is called with each update of the running test, after the state has taken it in. */
    default void onUpdate(TestUpdate update) {}

    /** Is called when the state has the result of the test, or the reason why the file could not be tested. */
    void onTestEnded();

    /** Is called after a pass, when the state has the result of our solution, too. */
    default void onSolutionMeasured(TestResult ours) {}

    void show(Screen.Page page);

    /** Shows the last failure with every step of its trace. */
    void showAllSteps();

    /** Lets the view react to a key first, as for scrolling. Returns true if the session should ignore the key. */
    boolean handleKey(char key);

    /** Removes the answer to a key that was pressed during the test, if that answer is still in view. */
    default void clearAnswerToKey() {}

    /** Removes all answers, so that an answer that is printed again and again does not fill the screen. */
    void clearAnswers();

    /** Reminds the user of the keys, unless they are always in view. */
    default void prompt() {}

    @Override
    void close();
}
