package bench.program.go;

import module java.base;

/**
 * Finds out whether a Go binary can use files, sockets or other programs, without running the binary.
 *
 * <p>Go's linker keeps only the functions that a program can call, and every binary lists their names for its stack
 * traces. So a binary without the name {@code syscall.socket} does not open a socket through that function.
 */
public final class GoSideEffects {

    /**
     * The name prefixes of functions with side effects. {@code syscall.Open} is left out, because every program calls
     * it to read the time zone. Files that a program opens itself go through the package {@code os}.
     */
    private static final List<String> FUNCTION_PREFIXES =
            List.of(
                    "os.OpenFile",
                    "os.openFileNolog",
                    "os.OpenRoot",
                    "syscall.socket",
                    "syscall.forkExec",
                    "syscall.Exec",
                    "syscall.Flock",
                    "syscall.FcntlFlock",
                    "syscall.Mk",
                    "syscall.Link",
                    "syscall.Symlink",
                    "syscall.Rename",
                    "syscall.Unlink",
                    "golang.org/x/sys/");

    /** Every program has this function. If it is not found, the names are in a format that this class cannot read. */
    private static final String MAIN_FUNCTION = "\0main.main\0";

    private GoSideEffects() {}

    /**
     * Whether a binary may have side effects. In case of doubt, the answer is true.
     *
     * @param binary must have been built without cgo, because calls from C code are not detected
     */
    public static boolean mayOccurIn(Path binary) throws IOException {
        String bytes = Files.readString(binary, StandardCharsets.ISO_8859_1);
        boolean hasReadableNames = bytes.contains(MAIN_FUNCTION);
        return !hasReadableNames || FUNCTION_PREFIXES.stream().anyMatch(bytes::contains);
    }
}
