package bench.cli.watch;

import module java.base;
import bench.base.term.TerminalStream;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Lesson;
import bench.course.Progress;

/**
 * Lists the levels in {@code maelstrom watch}, and then reads the number of a level key by key. For example, 3 fits
 * several levels, so the menu asks for a letter, and b then chooses level 3b. No number is a prefix of another, so the
 * user never needs to press Enter.
 */
final class LevelMenu {

    private final TerminalStream out;
    private final Consumer<Challenge> onChosen;

    /** What has been typed so far, such as "" or "3". Absent while the menu is closed. */
    private Optional<String> typedSoFar = Optional.empty();

    LevelMenu(TerminalStream out, Consumer<Challenge> onChosen) {
        this.out = out;
        this.onChosen = onChosen;
    }

    /** Prints all levels, with an arrow at the current one and a mark at those that are passed. */
    static void print(TerminalStream out, Exercise current, Progress progress) {
        out.println("To go to a level, type its number, such as 3b.");
        for (Challenge challenge : Catalogue.levels()) {
            String level = challenge.level();
            Progress.Pass pass = progress.passed().get(level);

            String arrow = challenge.equals(current.challenge()) ? ">" : " ";
            String mark = pass == null ? " " : markOf(out, pass);
            String origin = challenge.isFlyIos() ? "" : out.dim(" (beyond fly.io)");
            String caveat = pass != null && pass.lacksSearch() ? " (passed without a search)" : "";
            out.printf("%s %s %-3s %s%s%s%n", arrow, mark, level, Lesson.of(level).title(), origin, caveat);
        }
    }

    /** Returns the sign of a pass for the menu, in a warning colour unless the pass is clean. */
    private static String markOf(TerminalStream out, Progress.Pass pass) {
        return pass.isClean() ? out.good(pass.sign()) : out.doubtful(pass.sign());
    }

    void open() {
        typedSoFar = Optional.of("");
    }

    void close() {
        typedSoFar = Optional.empty();
    }

    /**
     * Treats a key as the next character of a level's number, if the menu is open. A key that fits no level closes it.
     *
     * @return whether the key was part of a level's number
     */
    boolean handleKey(char key) {
        if (typedSoFar.isEmpty()) {
            return false;
        }
        String typed = typedSoFar.get() + Character.toLowerCase(key);
        List<Challenge> matches = Catalogue.levels().stream().filter(level -> level.level().startsWith(typed)).toList();

        if (matches.isEmpty()) {
            close();
            return false;
        }
        if (matches.size() == 1) {
            close();
            onChosen.accept(matches.getFirst());
        } else {
            typedSoFar = Optional.of(typed);
            String levels = matches.stream().map(Challenge::level).collect(Collectors.joining(", "));
            out.println("Now type the letter: " + levels);
        }
        return true;
    }
}
