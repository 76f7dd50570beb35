package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.term.Screen;
import bench.course.Progress;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/** How {@code maelstrom watch} shows a course: on a screen of its own, or by appending to its output. */
interface CourseView extends AutoCloseable {

    /** Why a test runs. */
    enum Trigger {
        /** A level has been entered. Its statement stays in view. */
        LEVEL,
        SAVE,
        /** The key r, which asks for all details. */
        KEY
    }

    /** Where short answers are printed, such as a hint. */
    Context context();

    WatchRunner runner();

    /** Says that a test begins, and returns what makes it on another thread. */
    Callable<TestResult> begin(Exercise exercise, Callable<TestSpec> spec, Trigger trigger);

    /** @param before the result of the previous version at this level */
    void end(TestResult result, Optional<TestResult> before);

    /** Says why the file could not be tested. */
    void showError(String text);

    /** Shows a text that may be longer than the window. */
    void show(Screen.Page page);

    void showAllSteps();

    /** Gets each key first. Returns whether that was all that the key does. */
    boolean takes(char key);

    /** Removes the answer to a key that was pressed during the test, if it is still in view. */
    default void dropAnswer() {}

    /** Removes all short answers, so that one that is printed again and again does not fill the screen. */
    default void clearAnswers() {}

    void setProgress(Progress progress);

    /** Reminds of the keys, unless they are always in view. */
    default void prompt() {}

    @Override
    void close();
}
