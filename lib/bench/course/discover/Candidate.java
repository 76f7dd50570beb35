package bench.course.discover;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.program.discover.FoundProgram;

/**
 * A program that may be somebody's solution for some levels of one workload. Several candidates can compete for the
 * same level, for example a script and an older attempt in a subfolder.
 *
 * @param levels   the levels that the program may be meant for, in the order of the course
 * @param evidence why the program is thought to be for these levels
 * @param namedBy  the file or folder whose name gives the workload; the program's file if a probe found the workload
 * @param depth    how many path elements the program's file is below the top of the repository; 1 if it is at the top
 */
record Candidate(
        FoundProgram program, String workload, List<Challenge> levels, Evidence evidence, Path namedBy, int depth) {

    /** What ties a program to its levels, from the most specific evidence to the least. */
    enum Evidence {
        /** A name singles out the levels, as in {@code 3b/main.py}. */
        LEVEL_IN_NAME,
        /** A name, or a {@code // test:} comment, gives only the workload, as in {@code broadcast.py}. */
        WORKLOAD_IN_NAME,
        /** The workload was found by starting the program, and no name gives a level. */
        PROBE
    }

    /**
     * Returns the program's programming language. It is empty for a binary, a start script or a manifest, because such
     * a file may stand for a source in any language.
     */
    Optional<String> language() {
        if (program.isGo()) {
            return Optional.of("Go");
        }
        return switch (extensionOf(program.source())) {
            case "go" -> Optional.of("Go");
            case "rs" -> Optional.of("Rust");
            case "py" -> Optional.of("Python");
            case "rb" -> Optional.of("Ruby");
            case "java", "jar" -> Optional.of("Java");
            case "js", "mjs", "cjs", "ts" -> Optional.of("JavaScript");
            default -> Optional.empty();
        };
    }

    private static String extensionOf(Path file) {
        String name = file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        return dot < 0 ? "" : name.substring(dot + 1);
    }

    /** Whether the two candidates have a level in common. */
    boolean competesWith(Candidate other) {
        return !Collections.disjoint(levels, other.levels);
    }
}
