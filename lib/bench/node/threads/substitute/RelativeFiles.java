package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.ThreadedNode;

/**
 * Keeps relative file names away from the bench's working folder, which a JVM cannot change for one node. A question
 * about such a file is answered for the folder of the node's process. Any other use needs that process.
 */
public final class RelativeFiles {
    private static final Path BENCH_FOLDER = Path.of("").toAbsolutePath();

    private RelativeFiles() {}

    /** The Path or File that this one means to the node's process. */
    public static Object inspect(Object file) {
        if (!isElsewhere(file)) {
            return file;
        }
        Path folder = ThreadedNode.current().process.folder;
        return file instanceof Path path ? folder.resolve(path) : new File(folder.toFile(), file.toString());
    }

    /** Returns this Path, File or name, or stops the node if it would reach another file than its process. */
    public static Object use(Object file) {
        if (isElsewhere(file)) {
            String log =
                    ThreadedNode.current()
                            .stack
                            .logConfiguration()
                            .map(" for a log that %s configures (to run in-process, log to stderr)"::formatted)
                            .orElse("");
            Hooks.unsupported("the relative file name \"" + file + "\"" + log);
        }
        return file;
    }

    private static boolean isElsewhere(Object file) {
        boolean isRelative =
                switch (file) {
                    case null -> false;
                    case Path path -> !path.isAbsolute() && path.getFileSystem() == FileSystems.getDefault();
                    default -> !new File(file.toString()).isAbsolute();
                };
        return isRelative
                && ThreadedNode.current() instanceof ThreadedNode node
                && !node.process.folder.equals(BENCH_FOLDER);
    }
}
