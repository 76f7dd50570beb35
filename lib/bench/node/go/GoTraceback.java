package bench.node.go;

import module java.base;
import bench.finding.Frame;

/**
 * Finds the user's source lines in the traceback that a Go program prints when it gets SIGQUIT. The bench sends that
 * signal to a node that is stuck in a loop.
 *
 * <p>A traceback has a paragraph for each goroutine, in which each frame takes two lines:
 *
 * <pre>
 * goroutine 7 [running]:
 * main.spin(...)
 *     /home/ann/node/main.go:12 +0x1d
 * </pre>
 */
public final class GoTraceback {

    /** Matches the paragraph of a running goroutine, except for goroutine 0, which is the runtime's own stack. */
    private static final Pattern RUNNING_GOROUTINE = Pattern.compile("(?m)^goroutine [1-9].*\\[running.*\n(?:.+\n)+");

    /** Matches a frame. The entry "created by" looks like one, but is the statement that started the goroutine. */
    private static final Pattern FRAME =
            Pattern.compile("(?m)^(?!created by )(?<function>.+)\n\t(?<file>.+):(?<line>\\d+)(?: |$)");

    /** Matches a frame in the runtime's assembly code, whose path shows where Go's standard library is. */
    private static final Pattern RUNTIME_ASSEMBLY = Pattern.compile("(?m)^\t(?<library>.*/)runtime/\\w+\\.s:\\d+");

    /** Matches a folder with third-party modules: the module cache, or vendored copies. */
    private static final Pattern DEPENDENCY_FOLDER = Pattern.compile("/(pkg/mod|vendor)/");

    private GoTraceback() {}

    /**
     * Returns the frames of the running goroutine, innermost first, without those of Go's library and of other modules.
     * The list is empty if no goroutine is running.
     */
    public static List<Frame> runningFrames(String traceback) {
        Matcher goroutine = RUNNING_GOROUTINE.matcher(traceback);
        if (!goroutine.find()) {
            return List.of();
        }

        Optional<String> library = findLibrary(traceback);
        return FRAME.matcher(goroutine.group())
                .results()
                .filter(frame -> isUserCode(frame.group("function"), frame.group("file"), library))
                .map(frame -> new Frame(frame.group("file"), Integer.parseInt(frame.group("line"))))
                .toList();
    }

    /**
     * Returns the innermost frame that belongs neither to Go's library nor to another module.
     *
     * @param stack a stack that begins in Go's package {@code runtime}, and so shows where the library is
     */
    static Optional<Frame> innermostUserFrame(List<Frame> stack) {
        String runtimeFile = stack.getFirst().file();
        String library = runtimeFile.substring(0, runtimeFile.lastIndexOf("runtime/"));
        return stack.stream().filter(frame -> isUserFile(frame.file(), library)).findFirst();
    }

    /** Returns the folder {@code src} of Go; empty if the program was built with {@code -trimpath}. */
    private static Optional<String> findLibrary(String traceback) {
        Matcher frame = RUNTIME_ASSEMBLY.matcher(traceback);
        return frame.find() ? Optional.of(frame.group("library")) : Optional.empty();
    }

    private static boolean isUserCode(String function, String file, Optional<String> library) {
        if (!file.endsWith(".go")) {
            return false;
        }
        if (function.startsWith("main.")) {
            return true;
        }
        if (library.isEmpty()) {
            return false; // without full paths, the user's other packages look like any dependency
        }
        return isUserFile(file, library.get());
    }

    private static boolean isUserFile(String file, String library) {
        return !file.startsWith(library) && !DEPENDENCY_FOLDER.matcher(file).find();
    }
}
