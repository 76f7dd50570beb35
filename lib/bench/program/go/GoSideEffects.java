package bench.program.go;

import module java.base;

/**
 * Tells whether a Go binary can reach files, ports or other programs. Go's linker keeps only the functions that a
 * program can call, and every binary lists their names for its stack traces.
 */
public final class GoSideEffects {
    /**
     * How the names of such functions begin. {@code syscall.Open} is missing, because every program reads the time zone
     * with it. Files that a program opens itself go through the package {@code os}.
     */
    private static final List<String> FUNCTIONS =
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

    /** If this name is not found, the list has a format that this class cannot read. */
    private static final String MAIN = "\0main.main\0";

    private GoSideEffects() {}

    /** @param binary was built without cgo */
    public static boolean arePossible(Path binary) throws IOException {
        String bytes = Files.readString(binary, StandardCharsets.ISO_8859_1);
        return !bytes.contains(MAIN) || FUNCTIONS.stream().anyMatch(bytes::contains);
    }
}
