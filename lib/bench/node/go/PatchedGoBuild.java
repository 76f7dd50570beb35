package bench.node.go;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoBuild;
import bench.program.go.GoCommand;

/**
 * Builds Go programs with a patched runtime, which takes its time from the simulator: see {@code virtual_time.go}.
 * Unlike a preloaded library, this needs no C compiler, and no permission that a container may lack.
 *
 * <p>Besides the ordinary build, a program can have variants in which some of its files have other texts: with probes
 * that report the executed lines, or with the stalls of a {@link StallingBuild}.
 */
public record PatchedGoBuild(GoCommand go, Cache cache) {

    /** The operating systems that the patch supports, by Go's names. */
    public static final Set<String> SYSTEMS = Set.of("linux", "darwin");

    /** A template for {@code go list} that prints the packages that need cgo. The standard library works without it. */
    private static final String CGO_PACKAGES_TEMPLATE = "{{if and .CgoFiles (not .Standard)}}{{.ImportPath}}{{end}}";

    /**
     * A template for {@code go list} that prints the paths of the user's files, one per line. These are the files of
     * the main package, which may have no module, and of all packages in a main module.
     */
    private static final String USER_FILES_TEMPLATE =
            "{{if or (not .DepOnly) (and .Module .Module.Main)}}"
                    + "{{range .GoFiles}}{{$.Dir}}/{{println .}}{{end}}{{end}}";

    // Names as they appear in the function table of an executable.
    private static final String SYNC_REPORT_SYMBOL = "syscall.virtualSync\0";
    private static final String UNIX_SYNC_SYMBOL = "golang.org/x/sys/unix.Sync\0";

    /** The packages that nodes commonly import, directly or through others. They are worth compiling in advance. */
    static final List<String> COMMON_PACKAGES =
            List.of(
                    "container/heap",
                    "crypto/sha256",
                    "encoding/json",
                    "flag",
                    "hash/fnv",
                    "log/slog",
                    "math/rand",
                    "net/http",
                    "os/exec",
                    "os/signal",
                    "slices",
                    "text/template");

    /**
     * Returns a builder that uses the {@code go} on the PATH.
     *
     * @throws GoPatchException if there is none
     */
    public static PatchedGoBuild onPath(Context context, Cache cache) {
        Optional<GoCommand> go = GoCommand.onPath(context);
        if (go.isEmpty()) {
            throw new GoPatchException("there is no go on the PATH. Install it: https://go.dev/dl");
        }
        return new PatchedGoBuild(go.get(), cache);
    }

    /**
     * Builds a program into the cache, and returns its executable.
     *
     * @throws GoPatchException if the program needs cgo or does not compile, or if the patch does not support this Go
     */
    public Path build(Program.GoPackage source) {
        List<?> inputs = List.of(source, go.environment());
        return cache.memo().get(inputs, Path.class, () -> buildVariant(source, "clock", Map.of()));
    }

    /**
     * Builds a program so that it reports each line of the user's code that it executes, for the trace of a failure.
     * Before each statement, the build inserts a probe, which is a call into the patched runtime.
     *
     * <p>The probes change the program's addresses and stack frames, so it may behave differently from the ordinary
     * build, and must never decide a verdict. If this build fails, or sends other messages than the ordinary one, a
     * trace shows only the stacks of sends and waits. If a node handles several messages at once, as after a pause,
     * those steps of the trace have only the lines that send.
     *
     * <p>The user's code is the program's module, or all modules of its {@code go.work}. Other modules get no probes,
     * even if they are vendored or replaced.
     *
     * @return the executable; empty if the parser that inserts the probes, or the program with them, does not build
     */
    public Optional<Path> buildWithProbes(Program.GoPackage source) throws IOException {
        try {
            GoCommand withoutCgo = go.in(source.folder()).with("CGO_ENABLED", "0");
            List<String> files = GoToolchain.runForLines(withoutCgo, listArguments(source, USER_FILES_TEMPLATE));
            GoParser parser = new GoParser(go.context(), cache, source.folder());
            Map<Path, String> probedTexts = parser.insertProbes(files.stream().map(Path::of).toList());
            return Optional.of(buildVariant(source, "clock-lines", probedTexts));
        } catch (GoPatchException e) {
            return Optional.empty();
        }
    }

    /** Builds a variant of a program into the cache, where each name has a folder. Returns the executable. */
    Path buildVariant(Program.GoPackage source, String name, Map<Path, String> newTexts) {
        return cache.exclusively(() -> build(source, newTexts, GoBuild.patchedBinaryPath(cache, source, name)));
    }

    /**
     * Builds a program into a file of the caller's choice, and returns that file. This does not take the cache's lock.
     *
     * @param newTexts the texts to compile in place of some of the program's files, which stay as they are
     */
    public Path build(Program.GoPackage source, Map<Path, String> newTexts, Path executable) throws IOException {
        GoToolchain toolchain = toolchainFor(source.folder());
        BackgroundTask<GoCommand.Result> cgoPackages =
                BackgroundTask.start(() -> go.in(source.folder()).run(listArguments(source, CGO_PACKAGES_TEMPLATE)));
        ActivityListener activities = go.context().activities();
        if (!toolchain.hasBeenTried()) {
            activities.note(
                    "maelstrom: compiling Go's standard library for virtual time (once; it takes some seconds)");
        }

        List<String> arguments = new ArrayList<>(List.of("build", "-o", executable.toString()));
        arguments.addAll(toolchain.programArguments(source, newTexts, executable.getParent()));
        GoCommand.Result result;
        try (var _ = activities.begin("building the program")) {
            result = toolchain.go().run(arguments);
        }

        checkHasNoCgo(cgoPackages.await());
        if (!result.isSuccess()) {
            // The package os imports all patched packages, so this throws if the patch is to blame for the failure.
            toolchain.compileLibrary(List.of("os"));
            throw new GoPatchException("the build with that runtime, and without cgo, fails: " + result.firstError());
        }
        if (!Files.isExecutable(executable)) {
            throw new GoPatchException("it has no package main");
        }
        toolchain.markReady();
        return executable;
    }

    /** Returns the arguments that print a template for each package of a program, including its dependencies. */
    private static List<String> listArguments(Program.GoPackage source, String template) {
        List<String> arguments =
                new ArrayList<>(List.of("list", GoToolchain.NO_VERSION_STAMP, "-deps", "-f", template));
        arguments.addAll(source.flags());
        arguments.addAll(source.targets());
        return arguments;
    }

    /** Throws if the listing names a package. A failed listing is ignored, because the build reports the same error. */
    private static void checkHasNoCgo(GoCommand.Result listing) {
        if (listing.isSuccess() && !listing.out().isBlank()) {
            String[] packages = listing.out().strip().split("\\s+");
            throw new GoPatchException("it uses cgo, in " + String.join(", ", packages));
        }
    }

    /**
     * Returns why a program that was built with the patched runtime does not report all its syncs, which {@code
     * --power-loss} needs. Empty if it does.
     *
     * <p>The patch sees only system calls that pass through the package {@code syscall}. The module {@code x/sys} makes
     * those that cannot fail in its own assembly code, and {@code unix.Sync} is one of them.
     */
    public static Optional<String> whySyncsAreUnseen(Path executable) {
        String bytes;
        try {
            bytes = Files.readString(executable, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!bytes.contains(SYNC_REPORT_SYMBOL)) { // the patch has left out the change "reporting syncs"
            return Optional.of("a Go program reports its syncs only on Linux, and only with a Go that maelstrom knows");
        }
        if (bytes.contains(UNIX_SYNC_SYMBOL)) {
            return Optional.of("the program calls unix.Sync, which bypasses Go's runtime. Call syscall.Sync instead");
        }
        return Optional.empty();
    }

    /**
     * Compiles the common packages of the patched library in advance, so that the first program builds fast.
     *
     * @throws GoPatchException if the patch does not support the Go that this folder selects
     */
    public void precompileLibrary(Path folder) {
        cache.exclusively(() -> {
            toolchainFor(folder).compileLibrary(COMMON_PACKAGES);
            return folder; // ignored, but the action must have a result
        });
    }

    /**
     * Checks, without compiling, that the patch supports the Go that this folder selects. Returns that Go's version.
     *
     * @throws GoPatchException if the patch does not apply, or did not compile in the last build
     */
    public String checkSupportedVersion(Path folder) {
        return cache.exclusively(() -> {
            GoToolchain toolchain = toolchainFor(folder);
            toolchain.checkHasNotFailed();
            return toolchain.version();
        });
    }

    /** Returns the ordinary patched toolchain for a folder, whose {@code go.mod} may select the version of Go. */
    GoToolchain toolchainFor(Path folder) throws IOException {
        return new GoToolchain(go.in(folder), cache, GoToolchain.Variant.ORDINARY);
    }
}
