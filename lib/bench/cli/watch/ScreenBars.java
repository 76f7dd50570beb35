package bench.cli.watch;

import module java.base;
import bench.base.term.Screen;
import bench.cli.watch.CourseView.Trigger;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Progress;

/**
 * The texts of the two status bars of {@code maelstrom watch}, at one moment.
 *
 * @param exercise the current level and its file
 * @param trigger  the reason for the latest test
 * @param activity what the running test is doing
 */
record ScreenBars(Exercise exercise, Progress progress, State state, Trigger trigger, String activity) {

    /** The state of the last save. */
    enum State {
        TESTING,
        PASSES,
        FAILS,
        /** The test has ended, but the program has neither passed nor failed. */
        NO_VERDICT,
        /** The test could not run, for example because the file does not compile. */
        UNTESTABLE
    }

    /** Returns the top bar. The count of passed levels is left out if the line would be too long. */
    String topBar(WatchLoop loop, Screen screen) {
        String status = describeState();
        if (loop.hasTask()) {
            // The only task besides a test of the user's file is a run of our solution.
            String otherTask = state == State.TESTING ? "" : "running our solution │ ";
            status = loop.secondsOfTask() + " s │ " + otherTask + status;
        }

        List<Challenge> course = exercise.challenge().isFlyIos() ? Catalogue.challenges() : Catalogue.levels();
        long passedCount = course.stream().map(Challenge::level).filter(progress.passed()::containsKey).count();
        String withCount = "Level %s │ %d/%d done │ %s".formatted(exercise.level(), passedCount, course.size(), status);
        return screen.fitsInBar(withCount) ? withCount : "Level %s │ %s".formatted(exercise.level(), status);
    }

    /**
     * Returns the bottom bar, with the few keys that are most useful in the current state.
     *
     * @param isResultHidden whether another page, such as the level's statement, covers the result of the last save
     */
    String bottomBar(boolean isResultHidden) {
        return relevantKeys(isResultHidden) + "  q quit  ? keys";
    }

    private String relevantKeys(boolean isResultHidden) {
        if (state == State.PASSES) {
            return "n next  s solution  r details  " + (isResultHidden ? "w result" : "l levels");
        }
        String firstKey = isResultHidden ? "w result" : "o report";
        return firstKey + "  h hint  t task  " + lastKeyBeforePass(isResultHidden);
    }

    private String lastKeyBeforePass(boolean isResultHidden) {
        if (progress.hasSeenAllHints(exercise.lesson())) {
            return "s solution";
        }
        boolean showsFailure = state == State.FAILS && !isResultHidden;
        return showsFailure ? "r details" : "l levels";
    }

    /** Returns the last line that stays in the terminal if the user quits now. */
    String exitLine() {
        String status =
                state == State.TESTING ? "the last save has no verdict yet (" + activity + ")" : describeState();
        return "Level %s: %s".formatted(exercise.level(), status);
    }

    private String describeState() {
        String file = exercise.fileName();
        return switch (state) {
            case TESTING -> activity;
            case PASSES -> "✓ " + file + " passes";
            case FAILS -> "✗ " + file + " fails" + remarkOnFailure();
            case NO_VERDICT -> "? the test of " + file + " has no verdict";
            case UNTESTABLE -> "✗ " + file + " cannot be tested";
        };
    }

    /** Returns what the top bar adds after "fails", which may be nothing. */
    private String remarkOnFailure() {
        if (progress.passed().containsKey(exercise.level())) {
            return " now; an earlier save passed";
        }
        return trigger == Trigger.LEVEL_ENTERED ? "; edit it and save" : "";
    }
}
