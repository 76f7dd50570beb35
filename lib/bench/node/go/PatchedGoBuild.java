package bench.node.go;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoBuild;
import bench.program.go.GoCommand;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds Go programs with a patched runtime, which takes its time from the simulator: see {@code virtual_time.go}.
 * Unlike a preloaded library, this needs no C compiler, and no permission that a container may lack.
 *
 * @param go          the executable of the {@code go} command
 * @param environment additional environment variables for that command
 */
public record PatchedGoBuild(Context context, Cache cache, Path go, Map<String, String> environment) {

    private static final JsonMapper JSON = new JsonMapper();

    /** Names the folder of the build from the unchanged source. */
    private static final String ORDINARY_VARIANT = "clock";

    /** A template for {@code go list} that prints the packages that need cgo. The standard library works without it. */
    private static final String CGO_PACKAGES_TEMPLATE = "{{if and .CgoFiles (not .Standard)}}{{.ImportPath}}{{end}}";

    /** The name of {@code unix.Sync} as it appears in the function table of an executable. */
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
        Optional<Path> go = context.onPath("go");
        if (go.isEmpty()) {
            throw new GoPatchException("there is no go on the PATH. Install it: https://go.dev/dl");
        }
        return new PatchedGoBuild(context, cache, go.get(), Map.of());
    }

    /**
     * Builds a program into the cache, and returns its executable.
     *
     * @throws GoPatchException if the program needs cgo or does not compile, or if the patch does not support this Go
     */
    public Path build(Program.GoPackage source) {
        return cache.memo().get(List.of(source, environment), Path.class, () -> buildIntoCache(source));
    }

    private Path buildIntoCache(Program.GoPackage source) {
        return cache.exclusively(() -> build(source, cachedExecutable(source, ORDINARY_VARIANT)));
    }

    private Path cachedExecutable(Program.GoPackage source, String variant) throws IOException {
        return new GoBuild(context, cache).patchedBinaryPath(source, variant);
    }

    /**
     * Builds a program into a file of the caller's choice, and returns that file. This does not take the cache's lock.
     *
     * @param overlays further files for {@code go build -overlay}, which replace source files
     */
    public Path build(Program.GoPackage source, Path executable, Path... overlays) throws IOException {
        return build(toolchainFor(source.folder()), source, executable, overlays);
    }

    private Path build(GoToolchain toolchain, Program.GoPackage source, Path executable, Path... overlays)
            throws IOException {
        BackgroundTask<GoCommand.Result> cgoPackages = BackgroundTask.start(() -> listCgoPackages(source));
        PatchedLibrary library = new PatchedLibrary(toolchain);
        if (!library.hasBeenTried()) {
            context.activities()
                    .note("maelstrom: compiling Go's standard library for virtual time (once; it takes some seconds)");
        }

        Path mergedOverlay = executable.resolveSibling("overlay.json");
        List<String> arguments = new ArrayList<>(List.of("build", "-o", executable.toString()));
        arguments.addAll(GoArguments.buildFlags(source, toolchain, mergedOverlay, overlays));
        arguments.addAll(source.targets());
        GoCommand.Result result;
        try (var _ = context.activities().begin("building the program")) {
            result = toolchain.go().run(arguments);
        }

        checkHasNoCgo(cgoPackages.await());
        if (!result.isSuccess()) {
            // The package os imports all patched packages, so this throws if the patch is to blame for the failure.
            library.compile(List.of("os"));
            throw new GoPatchException("the build with that runtime, and without cgo, fails: " + result.firstError());
        }
        if (!Files.isExecutable(executable)) {
            throw new GoPatchException("it has no package main");
        }
        library.markReady();
        return executable;
    }

    private GoCommand.Result listCgoPackages(Program.GoPackage source) throws IOException {
        return commandIn(source.folder()).run(GoArguments.listPackages(source, CGO_PACKAGES_TEMPLATE));
    }

    /** Throws if the listing names a package. A failed listing is ignored, because the build reports the same error. */
    private static void checkHasNoCgo(GoCommand.Result listing) {
        if (listing.isSuccess() && !listing.out().isBlank()) {
            String[] packages = listing.out().strip().split("\\s+");
            throw new GoPatchException("it uses cgo, in " + String.join(", ", packages));
        }
    }

    /**
     * Builds a program in which some source files have new texts, and returns its executable. The texts are passed to
     * Go in an overlay, so the user's files stay as they are.
     *
     * @param variant      names the folder of this build, beside that of the ordinary one
     * @param newTexts     the text to compile in place of each of these files
     * @param reportsSyncs whether the program reports the files that it syncs, for {@code --power-loss}
     */
    Path buildRewritten(Program.GoPackage source, String variant, Map<Path, String> newTexts, boolean reportsSyncs) {
        String folderName = reportsSyncs ? variant + "-syncs" : variant;
        return cache.exclusively(() -> {
            Path executable = cachedExecutable(source, folderName);
            Path overlay = writeOverlay(executable.getParent(), newTexts);

            GoToolchain ordinaryToolchain = toolchainFor(source.folder());
            GoToolchain toolchain = reportsSyncs ? ordinaryToolchain.createSyncReportingVariant() : ordinaryToolchain;
            return build(toolchain, source, executable, overlay);
        });
    }

    /** Writes the texts into a folder as 0.go, 1.go and so on, and returns an overlay that maps their paths to them. */
    private static Path writeOverlay(Path folder, Map<Path, String> newTexts) throws IOException {
        Map<String, String> replacements = new TreeMap<>();
        for (Map.Entry<Path, String> file : newTexts.entrySet()) {
            Path copy = Files.writeString(folder.resolve(replacements.size() + ".go"), file.getValue());
            replacements.put(file.getKey().toString(), copy.toString());
        }
        String json = JSON.writeValueAsString(Map.of(GoToolchain.REPLACE_FIELD, replacements));
        return Files.writeString(folder.resolve("copies.json"), json);
    }

    /**
     * Builds a program that reports the files that it syncs, for {@code --power-loss}, and returns its executable.
     *
     * <p>The patch sees only system calls that pass through the package {@code syscall}. The module {@code x/sys} makes
     * those that cannot fail in its own assembly code, and {@code unix.Sync} is one of them.
     *
     * @throws GoPatchException if the program contains {@code unix.Sync}
     */
    public Path buildReportingSyncs(Program.GoPackage source) {
        Map<Path, String> noNewTexts = Map.of();
        boolean reportsSyncs = true;
        Path executable = buildRewritten(source, ORDINARY_VARIANT, noNewTexts, reportsSyncs);
        if (containsUnixSync(executable)) {
            throw new GoPatchException(
                    "the program calls unix.Sync, which bypasses Go's runtime. Call syscall.Sync instead");
        }
        return executable;
    }

    private static boolean containsUnixSync(Path executable) {
        try {
            return Files.readString(executable, StandardCharsets.ISO_8859_1).contains(UNIX_SYNC_SYMBOL);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Compiles the common packages of the patched library in advance, so that the first program builds fast.
     *
     * @throws GoPatchException if the patch does not support the Go that this folder selects
     */
    public void precompileLibrary(Path folder) {
        cache.exclusively(() -> {
            new PatchedLibrary(toolchainFor(folder)).compile(COMMON_PACKAGES);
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
            new PatchedLibrary(toolchain).checkHasNotFailed();
            return toolchain.version();
        });
    }

    /** Returns the {@code go} command in a folder, whose {@code go.mod} may select another toolchain. */
    GoCommand commandIn(Path folder) {
        return new GoCommand(context.in(folder), go, environment);
    }

    private GoToolchain toolchainFor(Path folder) throws IOException {
        return GoToolchain.createPatched(commandIn(folder), cache);
    }
}
