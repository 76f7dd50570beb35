package bench.node.go;

import module java.base;
import bench.finding.Frame;

/** Reads the stacks that a Go program prints when it gets SIGQUIT. */
public final class GoTraceback {

    /** The stack of a goroutine, up to the next empty line. The runtime's own stack is goroutine 0. */
    private static final Pattern RUNNING = Pattern.compile("(?m)^goroutine [1-9].*\\[running.*\n(?:.+\n)+");

    private static final Pattern FRAME =
            Pattern.compile("(?m)^(?!created by )(?<function>.+)\n\t(?<file>.+):" + "(?<line>\\d+)(?: |$)");
    private static final Pattern LIBRARY = Pattern.compile("(?m)^\t(.*/)runtime/\\w+\\.s:\\d+");
    private static final Pattern DEPENDENCY = Pattern.compile("/(pkg/mod|vendor)/");

    private GoTraceback() {}

    /** The frames of the running goroutine, innermost first, without those of Go's library and of other modules. */
    public static List<Frame> running(String traceback) {
        Optional<String> library = LIBRARY.matcher(traceback).results().map(file -> file.group(1)).findFirst();
        return RUNNING.matcher(traceback)
                .results()
                .limit(1)
                .flatMap(stack -> FRAME.matcher(stack.group()).results())
                .filter(frame -> isOwn(frame.group("function"), frame.group("file"), library))
                .map(frame -> new Frame(frame.group("file"), Integer.parseInt(frame.group("line"))))
                .toList();
    }

    /** @param library the folder {@code src} of Go; empty if the program was built with {@code -trimpath} */
    private static boolean isOwn(String function, String file, Optional<String> library) {
        return file.endsWith(".go")
                && (function.startsWith("main.")
                        || library.isPresent() && !file.startsWith(library.get()) && !DEPENDENCY.matcher(file).find());
    }
}
