package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.term.Screen;
import bench.course.Progress;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * The user interface of {@code maelstrom watch}. {@link ScreenView} takes over the whole terminal, and
 * {@link AppendingView} prints ordinary lines.
 *
 * <p>A view shows two kinds of text. A <i>page</i> may be longer than the window, like a level's statement or the trace
 * of a failure. An <i>answer</i> is a short reply to a key or a save, like a hint.
 */
interface CourseView extends AutoCloseable {

    /** The reason why a test runs. */
    enum Trigger {
        /** The user has entered a level. Its statement should stay in view. */
        LEVEL_ENTERED,
        /** The user has saved the level's file. */
        FILE_SAVED,
        /** The user has pressed r, which asks for all details. */
        RERUN_KEY
    }

    /** Returns the context to which answers are printed. */
    Context context();

    WatchRunner runner();

    /**
     * Shows that a test begins, and returns the task that runs the test. The caller runs the task on another thread.
     *
     * @param spec is called by the task, so that an error such as a missing file is reported as the test's error
     */
    Callable<TestResult> beginTest(Exercise exercise, Callable<TestSpec> spec, Trigger trigger);

    /**
     * Shows the result of the test.
     *
     * @param previous the result of the test before it; empty if there was none at this level
     */
    void endTest(TestResult result, Optional<TestResult> previous);

    /** Shows why the file could not be tested. This is called instead of {@link #endTest}. */
    void showError(String text);

    void show(Screen.Page page);

    /** Shows the last failure with every step of its trace. */
    void showAllSteps();

    /** Lets the view react to a key first, as for scrolling. Returns true if the session should ignore the key. */
    boolean handleKey(char key);

    /** Removes the answer to a key that was pressed during the test, if that answer is still in view. */
    default void clearAnswerToKey() {}

    /** Removes all answers, so that an answer that is printed again and again does not fill the screen. */
    default void clearAnswers() {}

    void setProgress(Progress progress);

    /** Reminds the user of the keys, unless they are always in view. */
    default void prompt() {}

    @Override
    void close();
}
