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
 * The Go toolchain that a folder selects, with the patched files of its standard library in the cache.
 *
 * @param go      runs this toolchain without cgo
 * @param version such as {@code go1.26.3}
 * @param system  the operating system that it builds for
 * @param flags   the value of {@code GOFLAGS}
 * @param overlay the file for {@code go build -overlay}
 */
record GoToolchain(GoCommand go, String version, String system, String flags, Path overlay) {

    /** The build tag that leaves the real clock out of the runtime. */
    static final String TAG = "faketime";

    /** The key of the files in an overlay. */
    static final String REPLACE = "Replace";

    /** {@code virtual_time.go} uses the built-in functions {@code min} and {@code max}. */
    private static final int OLDEST_MINOR_VERSION = 21;

    private static final Pattern VERSION = Pattern.compile("go1\\.(\\d+)");
    private static final JsonMapper JSON = new JsonMapper();

    /**
     * Asks Go about itself, and patches its library unless that is in the cache. Compiles nothing.
     *
     * @throws GoPatchException if the patch does not support this toolchain
     */
    static GoToolchain patched(GoCommand command, Cache cache) throws IOException {
        GoCommand go = command.with("CGO_ENABLED", "0");
        String answer =
                output(
                        go,
                        List.of(
                                "env",
                                "-json",
                                "GOVERSION",
                                "GOROOT",
                                "GOOS",
                                "GOARCH",
                                "GOFLAGS",
                                "GOCACHE",
                                "GOMODCACHE",
                                "GOEXPERIMENT"));
        JsonNode settings = JSON.readTree(answer);
        String version = settings.path("GOVERSION").asString();
        String system = settings.path("GOOS").asString();
        Matcher minor = VERSION.matcher(version);
        if (!minor.find() || Integer.parseInt(minor.group(1)) < OLDEST_MINOR_VERSION) {
            throw new GoPatchException(
                    "the patch needs Go 1.%d or newer, and this is %s. Update Go: https://go.dev/dl"
                            .formatted(OLDEST_MINOR_VERSION, version.isEmpty() ? "older" : version));
        } else if (!GoOverlay.SYSTEMS.contains(system)) {
            throw new GoPatchException("the patch supports Linux and macOS, and GOOS is " + system);
        }
        Path folder =
                Files.createDirectories(cache.place("go", "library-" + Cache.key(List.of(GoOverlay.TEXTS, answer))));
        Path root = Path.of(settings.path("GOROOT").asString());
        if (root.startsWith(settings.path("GOMODCACHE").asString())) {
            // Go has downloaded this toolchain. It refuses to overlay files below GOMODCACHE, but only compares paths.
            root = link(folder.resolve("goroot"), root);
            go =
                    new GoCommand(go.context(), root.resolve("bin/go"), go.environment())
                            .with("GOROOT", root.toString())
                            .with("GOTOOLCHAIN", "local");
        }
        GoToolchain toolchain =
                new GoToolchain(
                        go, version, system, settings.path("GOFLAGS").asString(), folder.resolve("overlay.json"));
        if (!Files.exists(toolchain.overlay)) {
            Path library = root.resolve("src");
            toolchain.patchLibrary(
                    library, GoOverlay.virtualTime(), GoOverlay.clock(library), List.of(), JSON.createObjectNode());
        }
        return toolchain;
    }

    /**
     * This toolchain with {@code sync_changes.txt} on top of its patch.
     *
     * @throws GoPatchException if that patch does not support it
     */
    GoToolchain reportingSyncs() throws IOException {
        if (!system.equals("linux")) {
            throw new GoPatchException("a Go program reports its syncs only on Linux");
        }
        String changes = Resource.text("bench/node/go/sync_changes.txt");
        Path folder = Files.createDirectories(overlay.resolveSibling("syncs-" + Cache.key(List.of(changes))));
        GoToolchain reporting = new GoToolchain(go, version, system, flags, folder.resolve("overlay.json"));
        if (!Files.exists(reporting.overlay)) {
            reporting.patchOnTopOf(overlay, changes, Map.of(), List.of());
        }
        return reporting;
    }

    /** The folder with the source of the standard library, as stack traces name it. */
    Path library() throws IOException {
        return Path.of(output(go, List.of("env", "GOROOT")).strip(), "src");
    }

    /** Writes this toolchain's overlay: an earlier one with further changes and files. */
    void patchOnTopOf(Path earlier, String changes, Map<Path, String> added, List<String> buildFlags)
            throws IOException {
        ObjectNode replaced = (ObjectNode) JSON.readTree(Files.readString(earlier)).get(REPLACE);
        patchLibrary(
                library(),
                new GoOverlay(changes),
                added,
                Stream.concat(buildFlags.stream(), Stream.of("-overlay", earlier.toString())).toList(),
                replaced);
    }

    /** The flags that compile the library as the build of a program does, so that Go's cache serves that build. */
    List<String> libraryFlags() {
        return Stream.concat(compilerFlags().stream(), Stream.of("-tags", TAG, "-overlay", overlay.toString()))
                .toList();
    }

    /** The library compiles a tenth faster without DWARF. This flag would replace the user's in {@code GOFLAGS}. */
    List<String> compilerFlags() {
        return flags.contains("-gcflags") ? List.of() : List.of("-gcflags=std=-dwarf=false");
    }

    private static Path link(Path link, Path target) throws IOException {
        return Files.isSymbolicLink(link) ? link : Files.createSymbolicLink(link, target);
    }

    static String output(GoCommand go, List<String> arguments) throws IOException {
        GoCommand.Result result = go.run(arguments);
        if (!result.isSuccess()) {
            throw new GoPatchException("go %s failed: %s".formatted(arguments.getFirst(), result.firstError()));
        }
        return result.out();
    }

    /**
     * Applies a patch to the library, adds files to it, and writes the overlay.
     *
     * @param buildFlags decide which files Go compiles
     * @param earlier    the replacements of an overlay that this patch comes on top of
     */
    private void patchLibrary(
            Path library, GoOverlay patch, Map<Path, String> added, List<String> buildFlags, ObjectNode earlier)
            throws IOException {
        Map<Path, String> sources = sources(library, patch.packages(), buildFlags, earlier);
        Map<Path, String> files = new TreeMap<>(added);
        try {
            files.putAll(patch.apply(library, sources));
        } catch (GoPatchException e) {
            throw unsupported("apply to", e.getMessage());
        }
        writeOverlay(library, files, earlier);
    }

    /**
     * Writes patched files of the library, and an overlay with them and the earlier replacements.
     *
     * <p>Go compiles the full path into a replaced file, but its cache ignores where the library is. So each copy ends
     * with that path. Otherwise, stacks would name the files of another installation of the same Go.
     */
    private void writeOverlay(Path library, Map<Path, String> files, ObjectNode earlier) throws IOException {
        ObjectNode replace = earlier.deepCopy();
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Path copy = overlay.resolveSibling(library.relativize(file.getKey()).toString().replace('/', '_'));
            Files.writeString(copy, file.getValue() + "\n// Replaces " + file.getKey().toUri() + "\n");
            replace.put(file.getKey().toString(), copy.toString());
        }
        AtomicFile.write(overlay, JSON.createObjectNode().set(REPLACE, replace).toString());
    }

    /** The files of these packages that Go compiles for this system. Packages that it lacks have none. */
    private Map<Path, String> sources(Path library, List<String> packages, List<String> buildFlags, ObjectNode earlier)
            throws IOException {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "list",
                                "-e",
                                "-tags",
                                TAG,
                                "-f",
                                "{{range .GoFiles}}{{$.ImportPath}}/{{println .}}{{end}}"));
        arguments.addAll(buildFlags);
        arguments.addAll(packages);
        Map<Path, String> sources = new HashMap<>();
        for (String name : output(go, arguments).lines().filter(line -> !line.isBlank()).toList()) {
            String file = library.resolve(name).toString();
            sources.put(Path.of(file), Files.readString(Path.of(earlier.path(file).asString(file))));
        }
        return sources;
    }

    /** @param verb what the patch does not do, such as "apply to" */
    GoPatchException unsupported(String verb, String detail) {
        return new GoPatchException(
                "the patch does not %s %s: %s. Update maelstrom, or use an older Go".formatted(verb, version, detail));
    }
}
