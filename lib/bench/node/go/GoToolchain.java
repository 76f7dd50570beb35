package bench.node.go;

import module java.base;
import bench.base.io.Resource;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoCommand;
import bench.program.go.GoOverlay;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An installed Go toolchain with a patched standard library, and the arguments with which it builds a program.
 *
 * <p>The installation itself is never changed. The patched files are copies in the bench's cache, and a {@link
 * GoOverlay} puts them in place of the originals.
 *
 * <p>A patch may apply to a new version of Go, and still not compile. Finding that out takes seconds, so the last
 * result is kept in a marker file: {@code ready}, or {@code failure} with the compiler's error.
 */
final class GoToolchain {

    /** The two ways in which the standard library is patched and compiled. */
    enum Variant {
        /** Has virtual time. */
        ORDINARY(
                List.of("go_changes.txt"),
                Map.of("time_fake.go", "virtual_time.go", "virtual_trace.go", "virtual_trace.go"),
                List.of()),

        /** Also has Go's race detector, with changes that make the detector useful in virtual time. */
        RACE_DETECTOR(
                List.of("go_changes.txt", "race_changes.txt"),
                Map.of(
                        "time_fake.go", "virtual_time.go",
                        "virtual_trace.go", "virtual_trace.go",
                        "zz_race_hooks.go", "race_hooks.go"),
                List.of("-race"));

        private final String patch;
        private final SortedMap<String, String> runtimeFiles = new TreeMap<>();
        private final List<String> flags;

        /**
         * @param patches the resources with the changes to the library, in the order in which they are applied
         * @param runtimeFiles the whole files to put into Go's package {@code runtime}, each with its resource
         * @param flags what the variant adds to each {@code go build}
         */
        Variant(List<String> patches, Map<String, String> runtimeFiles, List<String> flags) {
            this.patch = patches.stream().map(Variant::read).collect(Collectors.joining("\n"));
            runtimeFiles.forEach((name, resource) -> this.runtimeFiles.put(name, read(resource)));
            this.flags = flags;
        }

        private static String read(String resource) {
            return Resource.text("bench/node/go/" + resource);
        }
    }

    /** Turns off version stamping. With it, Go runs Git in each build, and relinks the program after each commit. */
    static final String NO_VERSION_STAMP = "-buildvcs=false";

    /** The build tag that leaves the real clock out of Go's runtime. */
    private static final String BUILD_TAG = "faketime";

    /** {@code virtual_time.go} uses the built-in functions {@code min} and {@code max}, which came with Go 1.21. */
    private static final int OLDEST_MINOR_VERSION = 21;

    private static final Pattern VERSION = Pattern.compile("go1\\.(?<minor>\\d+)");

    /** The settings that identify a toolchain. Their values are part of the cache key of its patched library. */
    private static final List<String> SETTINGS =
            List.of("GOVERSION", "GOROOT", "GOOS", "GOARCH", "GOFLAGS", "GOCACHE", "GOMODCACHE", "GOEXPERIMENT");

    /** A template for {@code go list} that prints each file of a package, such as {@code sync/mutex.go}. */
    private static final String FILES_TEMPLATE = "{{range .GoFiles}}{{$.ImportPath}}/{{println .}}{{end}}";

    /** Matches a source position such as {@code proc.go:12:}, which tells a compiler error from a full disk. */
    private static final Pattern COMPILER_ERROR = Pattern.compile("\\.go:\\d+:");

    /** Matches a flag that must be merged, as {@code -tags=a,b}, or as {@code --tags} with a separate value. */
    private static final Pattern MERGED_FLAG =
            Pattern.compile("--?(?<name>tags|overlay)(?:=(?<value>.*))?", Pattern.DOTALL);

    /** The C compilers to try if the one that Go is configured for is not installed. */
    private static final List<String> FALLBACK_COMPILERS = List.of("cc", "gcc", "clang");

    private final Variant variant;
    private final GoCommand go;
    private final String version;
    private final boolean isLinux;
    private final String goFlags;
    private final Path library;
    private final Path folder;

    /**
     * Patches the toolchain that a command uses. This writes the patched files unless they are in the cache, but
     * compiles nothing.
     *
     * @throws GoPatchException if the patch does not support this toolchain, or the variant needs a missing compiler
     */
    GoToolchain(GoCommand installedGo, Cache cache, Variant variant) throws IOException {
        GoCommand command = installedGo.with("CGO_ENABLED", "0");
        String settingsJson = runForStdout(command, concat(List.of("env", "-json"), SETTINGS));
        JsonNode settings = JsonMapper.shared().readTree(settingsJson);
        String system = settings.path("GOOS").asString();
        this.variant = variant;
        this.version = settings.path("GOVERSION").asString();
        this.isLinux = system.equals("linux");
        this.goFlags = settings.path("GOFLAGS").asString();
        checkIsSupported(version, system);
        this.folder =
                cache.goFolder("library-" + Cache.key(List.of(variant.patch, variant.runtimeFiles, settingsJson)));

        Path goRoot = Path.of(settings.path("GOROOT").asString());
        boolean wasDownloadedByGo = goRoot.startsWith(settings.path("GOMODCACHE").asString());
        if (wasDownloadedByGo) {
            // Go refuses to overlay files below GOMODCACHE. It only compares paths, so a symbolic link avoids that.
            goRoot = createLinkIfMissing(folder.resolve("goroot"), goRoot);
            command = commandOfInstallation(goRoot, command);
        }
        if (variant == Variant.RACE_DETECTOR && isLinux) { // only there does the detector need cgo
            command = command.with("CGO_ENABLED", "1").with("CC", findCompiler(command));
        }
        this.go = command;
        this.library = goRoot.resolve("src");

        if (!Files.exists(overlayFile())) {
            GoOverlay.ofTexts(patchLibrary(), folder).writeTo(overlayFile());
        }
    }

    private static void checkIsSupported(String version, String system) {
        Matcher number = VERSION.matcher(version);
        boolean isNewEnough = number.find() && Integer.parseInt(number.group("minor")) >= OLDEST_MINOR_VERSION;
        if (!isNewEnough) {
            String message = "the patch needs Go 1.%d or newer, and this is %s. Update Go: https://go.dev/dl";
            throw new GoPatchException(message.formatted(OLDEST_MINOR_VERSION, version.isEmpty() ? "older" : version));
        }
        if (!PatchedGoBuild.SYSTEMS.contains(system)) {
            throw new GoPatchException("the patch supports Linux and macOS, and GOOS is " + system);
        }
    }

    private static Path createLinkIfMissing(Path link, Path target) throws IOException {
        return Files.isSymbolicLink(link) ? link : Files.createSymbolicLink(link, target);
    }

    /** Returns a command like the original that runs the Go in this folder, and never switches to another version. */
    private static GoCommand commandOfInstallation(Path goRoot, GoCommand original) {
        GoCommand go = new GoCommand(original.context(), goRoot.resolve("bin/go"), original.environment());
        return go.with("GOROOT", goRoot.toString()).with("GOTOOLCHAIN", "local");
    }

    /** Returns the command of the C compiler that Go is configured for, or else of any that is installed. */
    private static String findCompiler(GoCommand go) throws IOException {
        String configured = runForStdout(go, List.of("env", "CC")).strip();
        for (String command : concat(List.of(configured), FALLBACK_COMPILERS)) {
            String executable = command.split(" ")[0]; // CC may have arguments, as in "zig cc"
            if (go.context().onPath(executable).isPresent()) {
                return command;
            }
        }
        throw new GoPatchException(
                "Go's race detector needs a C compiler, and there is none on the PATH. Install gcc or clang");
    }

    /** Returns the command that runs this toolchain. It has cgo turned off, unless the race detector needs it. */
    GoCommand go() {
        return go;
    }

    /** Returns the version, such as {@code go1.26.3}. */
    String version() {
        return version;
    }

    /** Returns the folder with the source of the standard library, as stack traces name it. */
    Path library() {
        return library;
    }

    /** Returns the folder in the cache that has the patched files, and may hold other files of this toolchain. */
    Path folder() {
        return folder;
    }

    private Path overlayFile() {
        return folder.resolve("overlay.json");
    }

    // ---- patching the library ----

    /**
     * Returns the text of each file of the library that the variant changes or adds.
     *
     * <p>Go compiles the full path into a replaced file, but its cache ignores where the library is. So each text ends
     * with a comment that has this path. Otherwise, stacks would name the files of another installation of the same Go.
     */
    private Map<Path, String> patchLibrary() throws IOException {
        GoPatch patch = new GoPatch(variant.patch);
        Map<Path, String> sources = readSources(patch.packages());

        Map<Path, String> files = new TreeMap<>();
        variant.runtimeFiles.forEach((name, text) -> files.put(library.resolve("runtime", name), text));
        try {
            files.putAll(patch.apply(library, sources));
        } catch (GoPatchException e) {
            throw unsupportedVersionException("apply to", e.getMessage());
        }
        files.replaceAll((original, text) -> text + "\n// Replaces " + original.toUri() + "\n");
        return files;
    }

    /**
     * Returns the text of each file that Go compiles for these packages on this system. A package that this version of
     * Go lacks has no files.
     */
    private Map<Path, String> readSources(List<String> packages) throws IOException {
        List<String> arguments = concat(List.of("list", "-e", "-tags", BUILD_TAG, "-f", FILES_TEMPLATE), packages);
        Map<Path, String> sources = new HashMap<>();
        for (String name : runForLines(go, arguments)) {
            sources.put(library.resolve(name), Files.readString(library.resolve(name)));
        }
        return sources;
    }

    // ---- compiling the library ----

    /** Returns the arguments that compile packages as a program's build does, so that Go's cache serves that build. */
    List<String> libraryArguments(List<String> packages) {
        // Unlike the build of a program, this has no -buildmode=exe, with which Go ignores all packages but main.
        List<String> arguments =
                concat(compilerFlags(), List.of("-tags", BUILD_TAG, "-overlay", overlayFile().toString()));
        return concat(arguments, packages);
    }

    /**
     * Returns the variant's flags, and one that turns off DWARF debug information for the library, which then compiles
     * a tenth faster. That flag is left out if the user has compiler flags in {@code GOFLAGS}, which it would replace.
     */
    private List<String> compilerFlags() {
        if (goFlags.contains("-gcflags")) {
            return variant.flags;
        }
        return concat(variant.flags, List.of("-gcflags=std=-dwarf=false"));
    }

    /**
     * Compiles packages of the library into Go's build cache, and records whether they compile.
     *
     * @throws GoPatchException if the go command fails
     */
    void compileLibrary(List<String> packages) throws IOException {
        GoCommand.Result result = go.run(concat(List.of("build"), libraryArguments(packages)));
        if (result.isSuccess()) {
            markReady();
            return;
        }

        if (COMPILER_ERROR.matcher(result.errors()).find()) {
            Files.writeString(folder.resolve("failure"), result.firstError());
            throw unsupportedVersionException("compile with", result.firstError());
        }
        throw new GoPatchException("go build failed: " + result.firstError());
    }

    /** Records that the library compiles. */
    void markReady() throws IOException {
        Files.writeString(folder.resolve("ready"), "");
        Files.deleteIfExists(folder.resolve("failure"));
    }

    /** Whether an earlier build has recorded a result, good or bad. */
    boolean hasBeenTried() {
        return Files.exists(folder.resolve("ready")) || Files.exists(folder.resolve("failure"));
    }

    /** Throws a {@link GoPatchException} with the compiler's error if the library failed to compile the last time. */
    void checkHasNotFailed() throws IOException {
        if (Files.exists(folder.resolve("failure"))) {
            throw unsupportedVersionException("compile with", Files.readString(folder.resolve("failure")));
        }
    }

    private GoPatchException unsupportedVersionException(String verb, String detail) {
        return new GoPatchException(
                "the patch does not %s %s: %s. Update maelstrom, or use an older Go".formatted(verb, version, detail));
    }

    // ---- building a program ----

    /**
     * Returns the flags and targets with which {@code go build} builds a program with this library.
     *
     * <p>The patch needs the flags {@code -tags} and {@code -overlay}. The user may have set these too, in {@code
     * GOFLAGS} or for the program, and Go heeds only the last occurrence of each. So the user's values are merged in.
     *
     * @param newTexts the texts to compile in place of some of the program's files
     * @param buildFolder receives those texts, and the merged overlay
     */
    List<String> programArguments(Program.GoPackage source, Map<Path, String> newTexts, Path buildFolder)
            throws IOException {
        List<String> userFlags = concat(List.of(goFlags.strip().split("\\s+")), source.flags());
        Optional<String> userTags = lastValue("tags", userFlags);
        String tags = userTags.isPresent() ? userTags.get().replaceAll("\\s+", ",") + "," + BUILD_TAG : BUILD_TAG;

        GoOverlay overlay = GoOverlay.ofTexts(newTexts, buildFolder);
        Optional<String> userOverlay = lastValue("overlay", userFlags);
        if (userOverlay.isPresent()) {
            overlay = overlay.with(readUserOverlay(source.folder().resolve(userOverlay.get())));
        }
        Path mergedOverlay = overlay.with(GoOverlay.read(overlayFile())).writeTo(buildFolder.resolve("overlay.json"));

        List<String> arguments = new ArrayList<>(List.of(NO_VERSION_STAMP));
        arguments.addAll(compilerFlags());
        if (!goFlags.contains("-ldflags")) {
            // Links faster, without DWARF, which stacks do not need. The program's own flags follow, and override this.
            arguments.add("-ldflags=-w");
        }
        arguments.addAll(source.flags());
        arguments.addAll(List.of("-tags", tags, "-overlay", mergedOverlay.toString()));
        if (isLinux) {
            // Gives the program the same addresses in every run. The order of some maps depends on them.
            arguments.add("-buildmode=exe");
        }
        arguments.addAll(source.targets());
        return arguments;
    }

    private static GoOverlay readUserOverlay(Path file) {
        try {
            return GoOverlay.read(file);
        } catch (JacksonException e) {
            throw new GoPatchException("its overlay %s cannot be read: %s".formatted(file, e.getOriginalMessage()));
        }
    }

    /** Returns the value of the last occurrence of a flag; empty if there is none, or its value is missing or blank. */
    private static Optional<String> lastValue(String name, List<String> flags) {
        for (int i = flags.size() - 1; i >= 0; i--) {
            Matcher flag = MERGED_FLAG.matcher(flags.get(i));
            if (flag.matches() && flag.group("name").equals(name)) {
                String nextArgument = i + 1 < flags.size() ? flags.get(i + 1) : "";
                String value = Objects.requireNonNullElse(flag.group("value"), nextArgument);
                return value.isBlank() ? Optional.empty() : Optional.of(value);
            }
        }
        return Optional.empty();
    }

    // ---- running go ----

    /**
     * Runs a command and returns its stdout.
     *
     * @throws GoPatchException with the first error if the command fails
     */
    static String runForStdout(GoCommand go, List<String> arguments) throws IOException {
        GoCommand.Result result = go.run(arguments);
        if (!result.isSuccess()) {
            throw new GoPatchException("go %s failed: %s".formatted(arguments.getFirst(), result.firstError()));
        }
        return result.out();
    }

    /** Runs a command such as {@code go list}, and returns the lines of its stdout that are not blank. */
    static List<String> runForLines(GoCommand go, List<String> arguments) throws IOException {
        return runForStdout(go, arguments).lines().filter(line -> !line.isBlank()).toList();
    }

    static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
