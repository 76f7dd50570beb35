package bench.cli.watch;

import module java.base;
import bench.cli.print.Page;
import bench.cli.print.progress.TestUpdate;
import bench.course.Progress;
import bench.course.Solution;
import bench.verify.TestResult;

/**
 * Where a learner stands in {@code maelstrom watch}: the level, and what is known about the latest save. The {@link
 * CourseSession} changes this state, and its view only reads it. Both do so on the thread of the {@link WatchLoop}.
 */
final class CourseState {

    /** The reason why a test runs. */
    enum Trigger {
        /** The user has entered a level. Its statement should stay in view. */
        LEVEL_ENTERED,
        /** The user has saved the level's file. */
        FILE_SAVED,
        /** The user has pressed r, which asks for all details. */
        RERUN_KEY
    }

    /** What is known about the latest save. */
    enum Phase {
        /** The file is still the starter, so there is nothing to test. */
        NOT_STARTED,
        TESTING,
        PASSES,
        FAILS,
        /** The test has ended, but the program has neither passed nor failed. */
        NO_VERDICT,
        /** The test could not run, for example because the file does not compile. */
        UNTESTABLE
    }

    /** The current level and its file. */
    Exercise exercise;

    Progress progress;

    /** The reason for the latest test. */
    Trigger trigger;

    /** Whether the latest test is shown with all details, and not in brief. */
    boolean wantsDetails;

    /** Whether a test of the learner's file is running. A run of our solution does not count. */
    boolean isTesting;

    /** What the running test has found so far, and what it is doing. */
    String status = "";

    /** The notices of the latest test. */
    Page notices = Page.EMPTY;

    /** The failure that the running test has found already, if any. */
    Optional<Page> earlyFailure = Optional.empty();

    /** The latest test that has ended at this level. */
    Optional<FinishedTest> lastTest = Optional.empty();

    /** The result of the test before {@link #lastTest}, at this level. */
    Optional<TestResult> resultBefore = Optional.empty();

    /** Why the file could not be tested at all. If this is present, {@link #lastTest} is of an earlier version. */
    Optional<String> error = Optional.empty();

    /** The results of those of our solutions that have been measured. Tasks read this map on their own thread. */
    final Map<Solution, TestResult> referenceResults = new ConcurrentHashMap<>();

    void enterLevel(Exercise entered) {
        exercise = entered;
        lastTest = Optional.empty();
        error = Optional.empty();
        isTesting = false;
    }

    void beginTest(Trigger reason, boolean withDetails) {
        trigger = reason;
        wantsDetails = withDetails;
        isTesting = true;
        status = "building " + exercise.fileName();
        notices = Page.EMPTY;
        earlyFailure = Optional.empty();
    }

    void apply(TestUpdate update) {
        switch (update) {
            case TestUpdate.StatusText(String verdictSoFar, String activity) ->
                    status = verdictSoFar + (activity.isEmpty() ? "testing" : activity);
            case TestUpdate.Notice(Page page) -> notices = notices.then(page);
            case TestUpdate.FailureFound(Page page) -> earlyFailure = Optional.of(page);
            case TestUpdate.EarlyFailure(_, Page page) -> earlyFailure = Optional.of(page);
        }
    }

    void endTest(FinishedTest test) {
        resultBefore = lastResult();
        lastTest = Optional.of(test);
        error = Optional.empty();
        isTesting = false;
    }

    void endTestWithError(String text) {
        error = Optional.of(text);
        isTesting = false;
    }

    Phase phase() {
        if (isTesting) {
            return Phase.TESTING;
        }
        if (error.isPresent()) {
            return Phase.UNTESTABLE;
        }
        if (lastTest.isEmpty()) {
            return Phase.NOT_STARTED;
        }
        TestResult result = lastResult().orElseThrow();
        if (result.isValid()) {
            return Phase.PASSES;
        }
        return result.ending().isFailure() ? Phase.FAILS : Phase.NO_VERDICT;
    }

    Optional<TestResult> lastResult() {
        return lastTest.map(FinishedTest::result);
    }

    /** Returns a warning if the last result is of an earlier save, because the latest one could not be tested. */
    Optional<String> warningOnOutdatedResult() {
        if (error.isEmpty() || lastTest.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "This run is from an earlier save: " + exercise.fileName() + " could not be tested as it is now.");
    }

    /** Returns the learner's latest pass of the current level, which may be from an earlier session. */
    Optional<Progress.Pass> passOfLevel() {
        return Optional.ofNullable(progress.passed().get(exercise.level()));
    }

    /** Returns the bytes per operation of the last test, or 0 if the level does not count them. */
    double countedBytes() {
        return exercise.showsByteCost() ? lastResult().orElseThrow().bytesPerOperation() : 0;
    }
}
