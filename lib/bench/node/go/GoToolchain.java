package bench.node.go;

import module java.base;
import bench.base.io.AtomicFile;
import bench.base.io.Resource;
import bench.program.Cache;
import bench.program.go.GoCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * An installed Go toolchain, together with a patched version of its standard library.
 *
 * <p>The installation itself is never changed. The patched files are copies in the bench's cache. An overlay, which is
 * a JSON file for {@code go build -overlay}, maps each original path to its copy.
 *
 * @param go      runs this toolchain, with cgo turned off except in race builds
 * @param version such as {@code go1.26.3}
 * @param system  the operating system that it builds for, which is the value of {@code GOOS}
 * @param goFlags the value of {@code GOFLAGS}
 * @param overlay the overlay file. Its folder has the copies, and other files that belong to this toolchain
 */
record GoToolchain(GoCommand go, String version, String system, String goFlags, Path overlay) {

    /** The build tag that leaves the real clock out of Go's runtime. */
    static final String BUILD_TAG = "faketime";

    /** The field of an overlay file that maps paths to their replacements. */
    static final String REPLACE_FIELD = "Replace";

    /** {@code virtual_time.go} uses the built-in functions {@code min} and {@code max}, which came with Go 1.21. */
    private static final int OLDEST_MINOR_VERSION = 21;

    private static final Pattern VERSION = Pattern.compile("go1\\.(?<minor>\\d+)");

    /** The settings that identify a toolchain. Their values are part of the cache key of its patched library. */
    private static final List<String> SETTINGS =
            List.of("GOVERSION", "GOROOT", "GOOS", "GOARCH", "GOFLAGS", "GOCACHE", "GOMODCACHE", "GOEXPERIMENT");

    /** A template for {@code go list} that prints each file of a package, such as {@code sync/mutex.go}. */
    private static final String FILES_TEMPLATE = "{{range .GoFiles}}{{$.ImportPath}}/{{println .}}{{end}}";

    private static final JsonMapper JSON = new JsonMapper();

    /**
     * Returns the toolchain that a command uses, with the patch for virtual time. This writes the patched files unless
     * they are in the cache, but compiles nothing.
     *
     * @throws GoPatchException if the patch does not support this toolchain
     */
    static GoToolchain createPatched(GoCommand command, Cache cache) throws IOException {
        GoCommand go = command.with("CGO_ENABLED", "0");
        String settingsJson = runForStdout(go, GoArguments.concat(List.of("env", "-json"), SETTINGS));
        JsonNode settings = JSON.readTree(settingsJson);
        String version = settings.path("GOVERSION").asString();
        String system = settings.path("GOOS").asString();
        checkIsSupported(version, system);

        String key = Cache.key(List.of(GoOverlay.VIRTUAL_TIME_INPUTS, settingsJson));
        Path folder = cache.goFolder("library-" + key);

        Path goRoot = Path.of(settings.path("GOROOT").asString());
        boolean wasDownloadedByGo = goRoot.startsWith(settings.path("GOMODCACHE").asString());
        if (wasDownloadedByGo) {
            // Go refuses to overlay files below GOMODCACHE. It only compares paths, so a symbolic link avoids that.
            goRoot = createLinkIfMissing(folder.resolve("goroot"), goRoot);
            go = commandOfInstallation(goRoot, go);
        }

        String goFlags = settings.path("GOFLAGS").asString();
        GoToolchain toolchain = new GoToolchain(go, version, system, goFlags, folder.resolve("overlay.json"));
        if (!Files.exists(toolchain.overlay)) {
            toolchain.writeVirtualTimeOverlay(goRoot.resolve("src"));
        }
        return toolchain;
    }

    private static void checkIsSupported(String version, String system) {
        Matcher number = VERSION.matcher(version);
        boolean isNewEnough = number.find() && Integer.parseInt(number.group("minor")) >= OLDEST_MINOR_VERSION;
        if (!isNewEnough) {
            String message = "the patch needs Go 1.%d or newer, and this is %s. Update Go: https://go.dev/dl";
            throw new GoPatchException(message.formatted(OLDEST_MINOR_VERSION, version.isEmpty() ? "older" : version));
        }
        if (!GoOverlay.SYSTEMS.contains(system)) {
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

    /**
     * Returns a variant of this toolchain whose programs report the files that they sync, for {@code --power-loss}.
     *
     * @throws GoPatchException if the further patch, {@code sync_changes.txt}, does not support this toolchain
     */
    GoToolchain createSyncReportingVariant() throws IOException {
        if (!isLinux()) {
            throw new GoPatchException("a Go program reports its syncs only on Linux");
        }
        String patch = Resource.text("bench/node/go/sync_changes.txt");
        GoToolchain reporting = createVariant(go, "syncs-" + Cache.key(List.of(patch)));
        if (!Files.exists(reporting.overlay)) {
            reporting.writeOverlayOnTopOf(overlay, patch, Map.of(), List.of());
        }
        return reporting;
    }

    /** Returns a copy of this toolchain whose overlay is in a subfolder. The caller must write that overlay. */
    GoToolchain createVariant(GoCommand command, String folderName) throws IOException {
        Path folder = Files.createDirectories(overlay.resolveSibling(folderName));
        return new GoToolchain(command, version, system, goFlags, folder.resolve("overlay.json"));
    }

    boolean isLinux() {
        return system.equals("linux");
    }

    /** Returns the folder with the source of the standard library, as stack traces name it. */
    Path queryLibraryFolder() throws IOException {
        return Path.of(runForStdout(go, List.of("env", "GOROOT")).strip(), "src");
    }

    /** Returns the flags that compile the library as a program's build does, so that Go's cache serves that build. */
    List<String> libraryFlags() {
        return GoArguments.concat(compilerFlags(), List.of("-tags", BUILD_TAG, "-overlay", overlay.toString()));
    }

    /**
     * Returns the flag that turns off DWARF debug information for the library, which then compiles a tenth faster. The
     * list is empty if the user has compiler flags in {@code GOFLAGS}, because this flag would replace them.
     */
    List<String> compilerFlags() {
        return goFlags.contains("-gcflags") ? List.of() : List.of("-gcflags=std=-dwarf=false");
    }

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

    private void writeVirtualTimeOverlay(Path library) throws IOException {
        GoOverlay patch = GoOverlay.virtualTimePatch();
        ObjectNode noReplacements = JSON.createObjectNode();
        Map<Path, String> sources = readSources(library, patch.packages(), List.of(), noReplacements);

        Map<Path, String> files = new TreeMap<>(GoOverlay.virtualTimeFiles(library));
        files.putAll(apply(patch, library, sources));
        writeOverlay(library, files, noReplacements);
    }

    /**
     * Writes this toolchain's overlay, by applying a further patch to the library of another overlay.
     *
     * @param patchText  a patch in the format of {@code go_changes.txt}
     * @param addedFiles the text of whole files to add to the library, by their paths
     * @param buildFlags flags that affect which files Go compiles, such as {@code -race}
     */
    void writeOverlayOnTopOf(Path baseOverlay, String patchText, Map<Path, String> addedFiles, List<String> buildFlags)
            throws IOException {
        ObjectNode baseReplacements = (ObjectNode) JSON.readTree(Files.readString(baseOverlay)).get(REPLACE_FIELD);
        Path library = queryLibraryFolder();
        GoOverlay patch = new GoOverlay(patchText);
        List<String> listFlags = GoArguments.concat(buildFlags, List.of("-overlay", baseOverlay.toString()));
        Map<Path, String> sources = readSources(library, patch.packages(), listFlags, baseReplacements);

        Map<Path, String> files = new TreeMap<>(addedFiles);
        files.putAll(apply(patch, library, sources));
        writeOverlay(library, files, baseReplacements);
    }

    /**
     * Returns the text of each file that Go compiles for these packages on this system. A package that this version of
     * Go lacks has no files.
     *
     * @param replacements maps the paths of files that are already patched to their copies, which are read instead
     */
    private Map<Path, String> readSources(
            Path library, List<String> packages, List<String> buildFlags, ObjectNode replacements) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("list", "-e", "-tags", BUILD_TAG, "-f", FILES_TEMPLATE));
        arguments.addAll(buildFlags);
        arguments.addAll(packages);
        List<String> names = runForStdout(go, arguments).lines().filter(line -> !line.isBlank()).toList();

        Map<Path, String> sources = new HashMap<>();
        for (String name : names) {
            String original = library.resolve(name).toString();
            String copyOrOriginal = replacements.path(original).asString(original);
            sources.put(Path.of(original), Files.readString(Path.of(copyOrOriginal)));
        }
        return sources;
    }

    private Map<Path, String> apply(GoOverlay patch, Path library, Map<Path, String> sources) {
        try {
            return patch.apply(library, sources);
        } catch (GoPatchException e) {
            throw unsupportedVersionException("apply to", e.getMessage());
        }
    }

    /**
     * Writes a copy of each patched file, and an overlay that lists these copies in addition to earlier replacements.
     *
     * <p>Go compiles the full path into a replaced file, but its cache ignores where the library is. So each copy ends
     * with a comment that has this path. Otherwise, stacks would name the files of another installation of the same Go.
     */
    private void writeOverlay(Path library, Map<Path, String> files, ObjectNode baseReplacements) throws IOException {
        ObjectNode replacements = baseReplacements.deepCopy();
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Path original = file.getKey();
            Path copy = overlay.resolveSibling(library.relativize(original).toString().replace('/', '_'));
            Files.writeString(copy, file.getValue() + "\n// Replaces " + original.toUri() + "\n");
            replacements.put(original.toString(), copy.toString());
        }
        AtomicFile.write(overlay, JSON.createObjectNode().set(REPLACE_FIELD, replacements).toString());
    }

    /** Returns the exception for a patched library that this toolchain fails to compile. */
    GoPatchException patchDoesNotCompile(String compilerError) {
        return unsupportedVersionException("compile with", compilerError);
    }

    private GoPatchException unsupportedVersionException(String verb, String detail) {
        return new GoPatchException(
                "the patch does not %s %s: %s. Update maelstrom, or use an older Go".formatted(verb, version, detail));
    }
}
