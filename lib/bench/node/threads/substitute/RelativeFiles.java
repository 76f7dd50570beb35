package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.ThreadedNode;

/**
 * Keeps a node's relative file names from being resolved against the bench's working directory. A JVM has only one
 * working directory, and cannot change it for a node.
 *
 * <p>Rewritten code passes each file through one of these methods before it gives the file to the JDK. A mere question,
 * such as whether the file exists, is answered for the node's own working directory. Any other use of a relative name
 * needs a real process. A file is a {@link Path}, a {@link File}, or a name as a string.
 */
public final class RelativeFiles {
    private static final Path BENCH_DIRECTORY = Path.of("").toAbsolutePath();

    private RelativeFiles() {}

    /** Returns a Path or a File, resolved against the node's working directory if that makes a difference. */
    public static Object inspect(Object file) {
        if (!wouldResolveWrongly(file)) {
            return file;
        }
        Path directory = ThreadedNode.current().process.workingDirectory;
        return file instanceof Path path ? directory.resolve(path) : new File(directory.toFile(), file.toString());
    }

    /** Returns the file unchanged, or aborts the simulation if the JDK would open another file than a process would. */
    public static Object use(Object file) {
        if (wouldResolveWrongly(file)) {
            String advice = adviceForLogFile();
            Hooks.unsupported("the relative file name \"" + file + "\"" + advice);
        }
        return file;
    }

    /** Returns advice if it is a logging library that opens the file, and otherwise "". */
    private static String adviceForLogFile() {
        Optional<String> configuration = ThreadedNode.current().stack.logConfiguration();
        if (configuration.isEmpty()) {
            return "";
        }
        return " for a log that %s configures (to run in-process, log to stderr)".formatted(configuration.get());
    }

    /** Whether a file is relative, and the node's working directory differs from the bench's. */
    private static boolean wouldResolveWrongly(Object file) {
        if (!isRelative(file)) {
            return false;
        }
        ThreadedNode node = ThreadedNode.current();
        return node != null && !node.process.workingDirectory.equals(BENCH_DIRECTORY);
    }

    private static boolean isRelative(Object file) {
        return switch (file) {
            case null -> false;
            case Path path -> !path.isAbsolute() && path.getFileSystem() == FileSystems.getDefault();
            default -> !new File(file.toString()).isAbsolute();
        };
    }
}
