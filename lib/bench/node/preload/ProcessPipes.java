package bench.node.preload;

import module java.base;

/**
 * Finds out where the stdin and stdout of another process lead, from Linux's {@code /proc}. A shell script starts many
 * programs, and only one that has the bench's own pipe as its stdin can be the node.
 *
 * <p>{@code /proc/PID/fd/N} is a symbolic link. For a pipe, its target is a name such as {@code pipe:[4711]}, which has
 * the pipe's inode number and is the same at both ends. The link cannot be read if the process has exited, or if the
 * bench lacks the permission to inspect it.
 */
final class ProcessPipes {

    private static final Path BENCH_DESCRIPTORS = Path.of("/proc/self/fd");

    private static final int STDIN = 0;
    private static final int STDOUT = 1;

    private ProcessPipes() {}

    /** Returns the name of the process's stdin, such as {@code pipe:[4711]}, or an empty string if it is unknown. */
    static String stdinName(long pid) {
        return target(link(pid, STDIN));
    }

    /** Whether the process's stdin is known to be something other than a pipe from the bench. */
    static boolean readsFromElsewhere(long pid) {
        String stdin = stdinName(pid);
        if (stdin.isEmpty()) {
            return false;
        }
        boolean readsFromBench = isPipe(stdin) && isOpenInBench(stdin);
        return !readsFromBench;
    }

    /** Whether the process's stdout is a pipe that does not lead to the bench. */
    static boolean writesToAnotherProgram(long pid) {
        String stdout = target(link(pid, STDOUT));
        return isPipe(stdout) && !isOpenInBench(stdout);
    }

    /** Whether the pipe to the process's stdin is known to hold bytes. */
    static boolean hasUnreadInput(long pid) {
        try (InputStream pipe = new FileInputStream(link(pid, STDIN).toFile())) {
            return pipe.available() > 0;
        } catch (IOException e) {
            return false; // the process has exited, or cannot be inspected
        }
    }

    /**
     * Opens a pipe that the process has open. Unlike opening a named pipe, this never waits for the other end.
     *
     * @param inode identifies the expected pipe. If the process has reported its ID from another PID namespace, that ID
     *              names an unrelated process here
     * @throws IOException if the process has exited or cannot be inspected, or if the file is not the expected pipe
     */
    static FileChannel open(long pid, long descriptor, long inode, OpenOption mode) throws IOException {
        Path link = link(pid, descriptor);
        if (!target(link).equals("pipe:[" + inode + "]")) {
            throw new NoSuchFileException(link.toString());
        }
        return FileChannel.open(link, mode);
    }

    private static Path link(long pid, long descriptor) {
        return Path.of("/proc/" + pid + "/fd/" + descriptor);
    }

    private static boolean isPipe(String target) {
        return target.startsWith("pipe:");
    }

    /** Whether the bench's own process has either end of this pipe open. */
    private static boolean isOpenInBench(String pipe) {
        try (Stream<Path> links = Files.list(BENCH_DESCRIPTORS)) {
            return links.map(ProcessPipes::target).anyMatch(pipe::equals);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the target of a descriptor's link, or an empty string if that cannot be read. */
    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException e) {
            return ""; // the descriptor is closed, or the process has exited or cannot be inspected
        }
    }
}
