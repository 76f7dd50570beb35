package bench.course.discover;

import module java.base;
import bench.program.discover.FoundProgram;

/**
 * Recognizes program names, such as {@code main.py}, that mark an entry point but say nothing about its purpose. Such a
 * program is described by the name of its folder, as in {@code broadcast/main.py}.
 */
final class GenericNames {

    /** If a folder has several of these, the earliest in this list is taken to be the entry point. */
    private static final List<String> NAMES =
            List.of("main", "__main__", "index", "app", "program", "server", "start", "run", "solution", "node", "cli");

    private GenericNames() {}

    static boolean isGeneric(FoundProgram program) {
        return NAMES.contains(baseName(program));
    }

    /** Returns a lower number for a name that is more likely the entry point. Names that are not generic rank last. */
    static int rank(FoundProgram program) {
        int index = NAMES.indexOf(baseName(program));
        return index < 0 ? NAMES.size() : index;
    }

    /** Returns the program's name in lower case, without its extension. */
    private static String baseName(FoundProgram program) {
        return program.name().replaceFirst("\\.\\w+$", "").toLowerCase(Locale.ROOT);
    }
}
