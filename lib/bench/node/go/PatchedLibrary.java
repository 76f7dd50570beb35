package bench.node.go;

import module java.base;
import bench.program.go.GoCommand;

/**
 * Compiles the patched standard library of a Go toolchain, and remembers whether it compiles.
 *
 * <p>A patch may apply to a new version of Go, and still not compile. Finding that out takes seconds, so the last
 * result is kept in a marker file beside the toolchain's overlay.
 */
record PatchedLibrary(GoToolchain toolchain) {

    /**
     * Matches a source position such as {@code proc.go:12:}. It distinguishes a compiler error from other failures of
     * the go command, such as a bad flag or a full disk.
     */
    private static final Pattern COMPILER_ERROR = Pattern.compile("\\.go:\\d+:");

    /**
     * Compiles packages of the library into Go's build cache, and records whether they compile.
     *
     * @throws GoPatchException if the go command fails
     */
    void compile(List<String> packages) throws IOException {
        // Unlike the build of a program, this has no -buildmode=exe, with which Go ignores all packages but main.
        List<String> arguments = new ArrayList<>(List.of("build"));
        arguments.addAll(toolchain.libraryFlags());
        arguments.addAll(packages);
        GoCommand.Result result = toolchain.go().run(arguments);
        if (result.isSuccess()) {
            markReady();
            return;
        }

        if (COMPILER_ERROR.matcher(result.errors()).find()) {
            Files.writeString(failureMarker(), result.firstError());
            throw toolchain.patchDoesNotCompile(result.firstError());
        }
        throw new GoPatchException("go build failed: " + result.firstError());
    }

    /** Records that the library compiles. */
    void markReady() throws IOException {
        Files.writeString(readyMarker(), "");
        Files.deleteIfExists(failureMarker());
    }

    /** Whether an earlier build has recorded a result, good or bad. */
    boolean hasBeenTried() {
        return Files.exists(readyMarker()) || Files.exists(failureMarker());
    }

    /** Throws a {@link GoPatchException} with the compiler's error if the library failed to compile the last time. */
    void checkHasNotFailed() throws IOException {
        if (Files.exists(failureMarker())) {
            throw toolchain.patchDoesNotCompile(Files.readString(failureMarker()));
        }
    }

    /** Returns the file that exists once the library has compiled. */
    private Path readyMarker() {
        return toolchain.overlay().resolveSibling("ready");
    }

    /** Returns the file that has the compiler's error if the library failed to compile the last time. */
    private Path failureMarker() {
        return toolchain.overlay().resolveSibling("failure");
    }
}
