package bench.cli.watch;

import module java.base;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;

/**
 * Reads the number of a level key by key, after {@code maelstrom watch} has listed the levels. For example, 3 fits
 * several levels, so the menu asks for a letter, and b then chooses level 3b. No number is a prefix of another, so the
 * user never needs to press Enter.
 */
final class LevelMenu {

    private final CoursePrinter printer;
    private final Consumer<Challenge> onChosen;

    /** What has been typed so far, such as "" or "3". Absent while the menu is closed. */
    private Optional<String> typedSoFar = Optional.empty();

    LevelMenu(CoursePrinter printer, Consumer<Challenge> onChosen) {
        this.printer = printer;
        this.onChosen = onChosen;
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
            printer.askForLetter(matches);
        }
        return true;
    }
}
