package bench.node.preload;

import module java.base;

/**
 * Finds out where the stdin and stdout of a process lead, from Linux's {@code /proc}. A shell script starts many
 * programs, and only one that has the bench's own pipe as its stdin can be the node.
 */
final class ProcessPipes {

    private static final Path OWN_FILES = Path.of("/proc/self/fd");

    private ProcessPipes() {}

    /** A name for what the process has as its stdin, such as {@code pipe:[4711]}; empty if that cannot be seen. */
    static String stdin(long pid) {
        return target(Path.of("/proc/" + pid + "/fd/0"));
    }

    /** Whether its stdin is known not to come from the bench. */
    static boolean readsFromElsewhere(long pid) {
        String stdin = stdin(pid);
        return !stdin.isEmpty() && !(isPipe(stdin) && isOpenHere(stdin));
    }

    /** Whether its stdout is a pipe to another program than the bench. */
    static boolean writesToAnotherProgram(long pid) {
        String stdout = target(Path.of("/proc/" + pid + "/fd/1"));
        return isPipe(stdout) && !isOpenHere(stdout);
    }

    /** Whether the pipe that is its stdin is known to hold bytes. */
    static boolean hasUnreadInput(long pid) {
        try (InputStream pipe = new FileInputStream("/proc/" + pid + "/fd/0")) {
            return pipe.available() > 0;
        } catch (IOException e) {
            return false; // it has ended, or may not be looked at
        }
    }

    /**
     * Opens a pipe that the process has open. Unlike opening a named pipe, this never waits for the other end.
     *
     * @throws IOException if the process has ended or may not be looked at, or if the file is not that pipe
     */
    static FileChannel open(long pid, long descriptor, long inode, OpenOption mode) throws IOException {
        Path link = Path.of("/proc/" + pid + "/fd/" + descriptor);
        if (!target(link).equals("pipe:[" + inode + "]")) { // in another PID namespace, the number is not ours
            throw new NoSuchFileException(link.toString());
        }
        return FileChannel.open(link, mode);
    }

    private static boolean isPipe(String target) {
        return target.startsWith("pipe:");
    }

    /** Both ends of a pipe have the same name. */
    private static boolean isOpenHere(String pipe) {
        try (Stream<Path> files = Files.list(OWN_FILES)) {
            return files.map(ProcessPipes::target).anyMatch(pipe::equals);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException e) {
            return ""; // it is closed, or the process has ended or may not be looked at
        }
    }
}
