package bench.node.go;

import static bench.node.go.GoToolchain.output;

import module java.base;
import bench.base.Context;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoBuild;
import bench.program.go.GoCommand;

/**
 * Builds Go programs with the patched runtime and Go's race detector. Each method throws a {@link GoPatchException}
 * that says why that is not possible, and what to do.
 */
public record RaceBuild(Context context, Cache cache) {

    /** Set to {@code off}, this variable turns race detection off. */
    public static final String SWITCH = "MAELSTROM_RACES";

    /** A program may import a few packages that nobody has compiled yet. This many take a second or two. */
    private static final int MAX_UNCOMPILED_PACKAGES = 5;

    private static final String UNCOMPILED = "{{if and .Standard .Stale}}{{.ImportPath}}{{end}}";

    /** @param library the folder with the source of Go's standard library */
    public record Binary(Path file, Path library) {}

    /**
     * Builds a program. The first build also has to compile the standard library.
     *
     * @param waitsForLibrary if false, the library is compiled in the background, and this build fails until it is
     */
    public Binary build(Program.GoPackage source, boolean waitsForLibrary) {
        return cache.memo()
                .get(
                        List.of(source),
                        Binary.class,
                        () -> {
                            try {
                                return compile(source, waitsForLibrary);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
    }

    private Binary compile(Program.GoPackage source, boolean waitsForLibrary) throws IOException {
        GoToolchain toolchain = toolchain(source.folder());
        Path patched = new GoBuild(context, cache).patchedFile(source);
        Path file =
                Files.createDirectories(patched.getParent().resolveSibling("clock-race"))
                        .resolve(patched.getFileName());
        List<String> arguments = new ArrayList<>(List.of("-race"));
        arguments.addAll(
                cache.exclusively(() -> PatchedGoBuild.flags(source, toolchain, file.resolveSibling("overlay.json"))));
        arguments.addAll(source.targets());

        if (!isLibraryCompiled(toolchain, arguments)) {
            List<String> fillsCache = join(List.of("build", "-o", "/dev/null"), arguments);
            if (!waitsForLibrary) {
                throw compileInBackground(toolchain, fillsCache);
            }
            // Go commands that overlap each compile the library. The cache's lock would also hold up other builds.
            synchronized (RaceBuild.class) {
                run(toolchain, fillsCache);
            }
        }
        cache.exclusively(() -> run(toolchain, join(List.of("build", "-o", file.toString()), arguments)));
        return new Binary(file, toolchain.library());
    }

    /** Compiles the standard library for race builds, so that the first search can use it. */
    public void prepare(Path folder) throws IOException {
        GoToolchain toolchain = toolchain(folder);
        run(toolchain, join(List.of("build"), libraryArguments(toolchain, PatchedGoBuild.USUAL)));
    }

    /** Checks, without compiling, that race builds are possible. Returns whether the library is compiled for them. */
    public boolean check(Path folder) throws IOException {
        GoToolchain toolchain = toolchain(folder);
        if (isLibraryCompiled(toolchain, libraryArguments(toolchain, List.of("encoding/json")))) {
            return true;
        }
        Optional<String> failure = background(toolchain).failure();
        if (failure.isPresent()) {
            throw failed(failure.get());
        }
        return false;
    }

    private GoToolchain toolchain(Path folder) {
        if ("off".equals(context.environment().get(SWITCH))) {
            throw new GoPatchException(SWITCH + " is off. Unset that variable to check them");
        }
        GoCommand go = new GoCommand(context.in(folder), PatchedGoBuild.onPath(context, cache).go(), Map.of());
        return cache.exclusively(() -> RaceToolchain.of(GoToolchain.patched(go, cache)));
    }

    private static List<String> libraryArguments(GoToolchain toolchain, List<String> packages) {
        return join(join(List.of("-race"), toolchain.libraryFlags()), packages);
    }

    /** Asks Go each time, because it removes unused entries from its cache after some days. */
    private static boolean isLibraryCompiled(GoToolchain toolchain, List<String> arguments) throws IOException {
        return output(toolchain.go(), join(List.of("list", "-deps", "-f", UNCOMPILED), arguments))
                        .lines()
                        .filter(line -> !line.isBlank())
                        .count()
                <= MAX_UNCOMPILED_PACKAGES;
    }

    /** Returns the reason why there is no build now. An attempt that has failed is reported, and repeated. */
    private GoPatchException compileInBackground(GoToolchain toolchain, List<String> arguments) {
        BackgroundBuild build = background(toolchain);
        return cache.exclusively(() -> {
            Optional<String> failure = build.failure();
            build.start(toolchain.go(), arguments);
            return failure.map(RaceBuild::failed)
                    .orElseGet(() ->
                            new GoPatchException(
                                    "Go's library is still being compiled for the race detector (once, in the background). "
                                            + "Run the test again in a minute"));
        });
    }

    private static BackgroundBuild background(GoToolchain toolchain) {
        return new BackgroundBuild(toolchain.overlay().resolveSibling("background"));
    }

    private static GoCommand.Result run(GoToolchain toolchain, List<String> arguments) throws IOException {
        GoCommand.Result result = toolchain.go().run(arguments);
        if (!result.isSuccess()) {
            throw failed(result.firstError());
        }
        return result;
    }

    private static GoPatchException failed(String error) {
        return new GoPatchException(
                "the race build failed: %s\nCheck that go build -race works on this machine".formatted(error));
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
