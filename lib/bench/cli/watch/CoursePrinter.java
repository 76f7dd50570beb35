package bench.cli.watch;

import module java.base;
import bench.base.term.TerminalStream;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Lesson;
import bench.course.Progress;

/** Prints the texts with which {@code maelstrom watch} guides a learner: statements, menus, and answers to keys. */
record CoursePrinter(TerminalStream out) {

    /** Prints the description of a level's task. */
    void printStatement(Exercise exercise) {
        out.println(Lesson.of(exercise.level()).shortStatement(out.columns()));
    }

    /** Answers a save of a file that is not tested at the current level. */
    void printFileOfOtherLevel(Exercise saved) {
        out.printf("%s belongs to level %s. To go there, press l and type %<s.%n", saved.fileName(), saved.level());
    }

    void printNoNextLevel() {
        out.println(SavePage.LAST_LEVEL);
    }

    /** Answers the key for the diff or for the full solution, at a level that has no such view. */
    void printNoSuchSolutionView() {
        out.println("That key shows nothing at this level. Press s for our solution.");
    }

    void printNextLevelLocked(Exercise exercise) {
        out.println("Pass level " + exercise.level() + " first. Press h for a hint, or l to choose another level.");
    }

    void printSolutionLocked(Exercise exercise) {
        out.println("Pass level " + exercise.level() + " first, or read all of its hints. Press h for the next one.");
    }

    void offerSolution() {
        out.println("There are no more hints. Press s for our solution.");
    }

    /** Answers the key for a hint while the file cannot be tested, for example because it does not compile. */
    void printFixErrorFirst(Exercise exercise) {
        String advice =
                exercise.fileName()
                        + " could not be tested. Fix the first error, and save: the others often follow from it. "
                        + "Press r to see it again, or t for the task.";
        int continuationIndent = 0;
        out.println(out.fitted(advice, continuationIndent));
    }

    void printResultOutdated(String fileName) {
        out.println("This run is from an earlier save: " + fileName + " could not be tested as it is now.");
    }

    /** Prints the list of all keys. */
    void printKeys() {
        out.print(
                """
                w        the result of the last save; if that is in view, all of its steps
                r        test again, and show all details
                h        the next hint
                t        the task of this level
                p        what your nodes have printed
                o        open the report in a browser
                l        the list of levels
                c        create the file of this level, if it is missing
                Space    the next page; on a full screen also ↑, ↓, Page Up and Page Down
                n        the next level, after a pass
                q        quit

                After a pass, or after the last hint:
                s        our solution, and its cost beside yours
                d        how our solution differs from that of the previous level
                f        the full solution, at 3e, 5c and 6c
                """);
    }

    /** Prints all levels, with an arrow at the current one and a mark at those that are passed. */
    void printLevelMenu(Exercise current, Progress progress) {
        out.println("To go to a level, type its number, such as 3b.");
        for (Challenge challenge : Catalogue.levels()) {
            String level = challenge.level();
            Progress.Pass pass = progress.passed().get(level);

            String arrow = challenge.equals(current.challenge()) ? ">" : " ";
            String mark = pass == null ? " " : markOf(pass);
            String origin = challenge.isFlyIos() ? "" : out.dim(" (beyond fly.io)");
            String caveat = pass != null && pass.lacksSearch() ? " (passed without a search)" : "";
            out.printf("%s %s %-3s %s%s%s%n", arrow, mark, level, Lesson.of(level).title(), origin, caveat);
        }
    }

    /** Returns the sign of a pass for the menu, in a warning colour unless the pass is clean. */
    private String markOf(Progress.Pass pass) {
        return pass.isClean() ? out.good(pass.sign()) : out.doubtful(pass.sign());
    }

    /** Lists the levels that remain after the user has typed a challenge's number in the menu, such as 3a to 3e. */
    void askForLetter(List<Challenge> levels) {
        out.println("Now type the letter: " + levels.stream().map(Challenge::level).collect(Collectors.joining(", ")));
    }
}
