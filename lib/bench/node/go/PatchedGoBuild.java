package bench.node.go;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoBuild;
import bench.program.go.GoCommand;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds programs in Go with a simulator's clock inside: see {@code virtual_time.go}. That needs no C compiler, and no
 * right that a container may lack.
 *
 * @param go          the command
 * @param environment more variables for it
 */
public record PatchedGoBuild(Context context, Cache cache, Path go, Map<String, String> environment) {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern FLAG = Pattern.compile("--?(tags|overlay)(?:=(.*))?", Pattern.DOTALL);

    /** Tells an error in the source from a failure of the go command, such as a bad flag or a full disk. */
    private static final Pattern COMPILER_ERROR = Pattern.compile("\\.go:\\d+:");

    /** Prints the packages with C in them. Those of Go's own library also come without it. */
    private static final String HAS_C = "{{if and .CgoFiles (not .Standard)}}{{.ImportPath}}{{end}}";

    /** Otherwise Go asks Git about the folder, which takes time, and links the program again after each commit. */
    private static final String WITHOUT_GIT = "-buildvcs=false";

    /** What nodes mostly include, directly or through others. */
    static final List<String> USUAL =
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

    /** Files beside the overlay: the patched library has compiled, or the error with which it last failed to. */
    private static final String READY = "ready";

    private static final String FAILURE = "failure";

    /** @throws GoPatchException if there is no Go */
    public static PatchedGoBuild onPath(Context context, Cache cache) {
        return new PatchedGoBuild(
                context,
                cache,
                context.onPath("go")
                        .orElseThrow(() ->
                                new GoPatchException("there is no go on the PATH. Install it: https://go.dev/dl")),
                Map.of());
    }

    /**
     * Builds a program with the patched runtime.
     *
     * @throws GoPatchException if it needs C, does not compile, or the patch does not support this Go
     */
    public Path build(Program.GoPackage source) {
        return cache.memo()
                .get(
                        List.of(source, environment),
                        Path.class,
                        () -> cache.exclusively(() -> build(source, new GoBuild(context, cache).patchedFile(source))));
    }

    /**
     * Builds a program into a file of the caller's choice, without the cache's lock.
     *
     * @param overlays further replacements of source files
     */
    public Path build(Program.GoPackage source, Path node, Path... overlays) throws IOException {
        return build(GoToolchain.patched(command(source.folder()), cache), source, node, overlays);
    }

    private Path build(GoToolchain toolchain, Program.GoPackage source, Path node, Path... overlays)
            throws IOException {
        BackgroundTask<GoCommand.Result> cgoPackages =
                BackgroundTask.start(() -> command(source.folder()).run(listing(source, HAS_C)));
        if (!Files.exists(marker(toolchain, READY)) && !Files.exists(marker(toolchain, FAILURE))) {
            context.activities()
                    .note("maelstrom: compiling Go's standard library for virtual time (once; it takes some seconds)");
        }
        List<String> command = new ArrayList<>(List.of("build", "-o", node.toString()));
        command.addAll(flags(source, toolchain, node.resolveSibling("overlay.json"), overlays));
        command.addAll(source.targets());
        GoCommand.Result result;
        try (var _ = context.activities().begin("building the program")) {
            result = toolchain.go().run(command);
        }
        refuseCgo(cgoPackages.await());
        if (!result.isSuccess()) {
            compileLibrary(toolchain, List.of("os")); // imports all patched packages, and fails if they are the cause
            throw new GoPatchException("the build with that runtime, and without cgo, fails: " + result.firstError());
        } else if (!Files.isExecutable(node)) {
            throw new GoPatchException("it has no package main");
        }
        markReady(toolchain);
        return node;
    }

    /**
     * Builds a program with other texts for some of its files. They are an overlay, so the source stays as it is.
     *
     * @param variant names the folder of this build, beside that of the ordinary one
     * @param reportsSyncs whether it is for {@code --power-loss}
     */
    Path buildRewritten(Program.GoPackage source, String variant, Map<Path, String> texts, boolean reportsSyncs) {
        return cache.exclusively(() -> {
            Path patched = new GoBuild(context, cache).patchedFile(source);
            Path work =
                    Files.createDirectories(
                            patched.getParent().resolveSibling(variant + (reportsSyncs ? "-syncs" : "")));
            Map<String, String> copies = new TreeMap<>();
            for (Map.Entry<Path, String> file : texts.entrySet()) {
                copies.put(
                        file.getKey().toString(),
                        Files.writeString(work.resolve(copies.size() + ".go"), file.getValue()).toString());
            }
            Path overlay =
                    Files.writeString(
                            work.resolve("copies.json"), JSON.writeValueAsString(Map.of(GoToolchain.REPLACE, copies)));
            GoToolchain usual = GoToolchain.patched(command(source.folder()), cache);
            return build(
                    reportsSyncs ? usual.reportingSyncs() : usual,
                    source,
                    work.resolve(patched.getFileName()),
                    overlay);
        });
    }

    /**
     * Builds a program for {@code --power-loss}. The patch sees the calls that pass through the package syscall. The
     * module x/sys makes those that cannot fail in its own assembly code, and one of them is a sync.
     *
     * @throws GoPatchException if the program has that function
     */
    public Path buildReportingSyncs(Program.GoPackage source) {
        Path program = buildRewritten(source, "clock", Map.of(), true);
        try {
            if (Files.readString(program, StandardCharsets.ISO_8859_1).contains("golang.org/x/sys/unix.Sync\0")) {
                throw new GoPatchException(
                        "the program calls unix.Sync, which bypasses Go's runtime. Call " + "syscall.Sync instead");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return program;
    }

    /**
     * Compiles Go's own library, so that the first program builds fast.
     *
     * @throws GoPatchException if the patch does not support this Go
     */
    public void prepare(Path folder) {
        cache.exclusively(() -> {
            compileLibrary(GoToolchain.patched(command(folder), cache), USUAL);
            return folder;
        });
    }

    /**
     * Checks, without compiling, that the patch supports the Go that this folder selects. Returns that Go's version.
     *
     * @throws GoPatchException if the patch does not apply, or did not compile in the last build
     */
    public String check(Path folder) {
        return cache.exclusively(() -> {
            GoToolchain toolchain = GoToolchain.patched(command(folder), cache);
            if (Files.exists(marker(toolchain, FAILURE))) {
                throw toolchain.unsupported("compile with", Files.readString(marker(toolchain, FAILURE)));
            }
            return toolchain.version();
        });
    }

    GoCommand command(Path folder) {
        return new GoCommand(context.in(folder), go, environment);
    }

    private static void compileLibrary(GoToolchain toolchain, List<String> packages) throws IOException {
        // Without -buildmode=exe, with which Go ignores all packages but main.
        List<String> command = new ArrayList<>(List.of("build"));
        command.addAll(toolchain.libraryFlags());
        command.addAll(packages);
        GoCommand.Result result = toolchain.go().run(command);
        if (result.isSuccess()) {
            markReady(toolchain);
        } else if (COMPILER_ERROR.matcher(result.errors()).find()) {
            Files.writeString(marker(toolchain, FAILURE), result.firstError());
            throw toolchain.unsupported("compile with", result.firstError());
        } else {
            throw new GoPatchException("go build failed: " + result.firstError());
        }
    }

    private static void markReady(GoToolchain toolchain) throws IOException {
        Files.writeString(marker(toolchain, READY), "");
        Files.deleteIfExists(marker(toolchain, FAILURE));
    }

    private static Path marker(GoToolchain toolchain, String name) {
        return toolchain.overlay().resolveSibling(name);
    }

    /** The arguments that print a template for each package of a program. */
    static List<String> listing(Program.GoPackage source, String template) {
        List<String> command = new ArrayList<>(List.of("list", WITHOUT_GIT, "-deps", "-f", template));
        command.addAll(source.flags());
        command.addAll(source.targets());
        return command;
    }

    /** Throws if a package of the program has C in it. If Go cannot list the packages, the build says why. */
    private static void refuseCgo(GoCommand.Result packages) {
        if (packages.isSuccess() && !packages.out().isBlank()) {
            throw new GoPatchException("it uses cgo, in " + String.join(", ", packages.out().strip().split("\\s+")));
        }
    }

    /** The user's flags and ours. Of some, Go heeds only the last. */
    static List<String> flags(Program.GoPackage source, GoToolchain toolchain, Path joined, Path... more)
            throws IOException {
        List<String> given = new ArrayList<>(List.of(toolchain.flags().strip().split("\\s+")));
        given.addAll(source.flags());
        Path overlay = toolchain.overlay();
        for (Path other :
                Stream.concat(last("overlay", given).map(source.folder()::resolve).stream(), Stream.of(more))
                        .toList()) {
            overlay = join(other, overlay, joined);
        }
        List<String> flags = new ArrayList<>(List.of(WITHOUT_GIT));
        flags.addAll(toolchain.compilerFlags());
        if (!toolchain.flags().contains("-ldflags")) {
            flags.add("-ldflags=-w"); // links faster, and stacks need no DWARF. The program's own flags follow
        }
        flags.addAll(source.flags());
        flags.addAll(
                ours(
                        toolchain,
                        last("tags", given).map(tags -> tags.replaceAll("\\s+", ",") + ",").orElse(""),
                        overlay));
        return flags;
    }

    private static List<String> ours(GoToolchain toolchain, String tags, Path overlay) {
        List<String> flags = new ArrayList<>(List.of("-tags", tags + GoToolchain.TAG, "-overlay", overlay.toString()));
        if (toolchain.system().equals("linux")) {
            flags.add("-buildmode=exe"); // its addresses are always the same, and some maps are ordered by them
        }
        return flags;
    }

    private static Optional<String> last(String name, List<String> flags) {
        String value = null;
        for (int i = 0; i < flags.size(); i++) {
            Matcher flag = FLAG.matcher(flags.get(i));
            if (flag.matches() && flag.group(1).equals(name)) {
                value = flag.group(2) != null ? flag.group(2) : i + 1 < flags.size() ? flags.get(i + 1) : null;
            }
        }
        return Optional.ofNullable(value).filter(text -> !text.isBlank());
    }

    private static Path join(Path users, Path ours, Path joined) throws IOException {
        try {
            ObjectNode all = (ObjectNode) JSON.readTree(Files.readString(users));
            all.withObject(GoToolchain.REPLACE)
                    .setAll((ObjectNode) JSON.readTree(Files.readString(ours)).get(GoToolchain.REPLACE));
            return Files.writeString(joined, all.toString());
        } catch (JacksonException | ClassCastException | NoSuchFileException e) {
            return users; // Go says what is wrong with it
        }
    }
}
