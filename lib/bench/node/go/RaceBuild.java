package bench.node.go;

import static bench.node.go.GoToolchain.concat;

import module java.base;
import bench.base.Context;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoBuild;
import bench.program.go.GoCommand;

/**
 * Builds Go programs with both the patched runtime, which gives them virtual time, and Go's race detector.
 *
 * <p>The race detector needs a separate compilation of the standard library, which is slow. A caller can wait for it,
 * or have it done in the background for a later test. If a race build is not possible, each public method throws a
 * {@link GoPatchException} that says why, and what to do.
 */
public record RaceBuild(Context context, Cache cache) {

    /** The environment variable that turns race detection off if it is set to {@code off}. */
    public static final String SWITCH_VARIABLE = "MAELSTROM_RACES";

    /**
     * The library counts as compiled if at most this many of the needed packages are still to be compiled. A program
     * may import a few unusual packages, and compiling this many takes only a second or two.
     */
    private static final int MAX_UNCOMPILED_PACKAGES = 5;

    /** A template for {@code go list} that prints the packages of the standard library that Go has yet to compile. */
    private static final String UNCOMPILED_TEMPLATE = "{{if and .Standard .Stale}}{{.ImportPath}}{{end}}";

    /**
     * A program that was built with the race detector.
     *
     * @param file    the executable
     * @param library the folder with the source of Go's standard library, as the program's stack traces name it
     */
    public record Binary(Path file, Path library) {}

    /**
     * Builds a program. The first build also has to compile the standard library.
     *
     * @param waitsForLibrary if false, the library is compiled in the background, and this build fails until it is done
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
        GoToolchain toolchain = toolchainFor(source.folder());
        Path executable = GoBuild.patchedBinaryPath(cache, source, "clock-race");
        List<String> arguments = toolchain.programArguments(source, Map.of(), executable.getParent());
        if (!isLibraryCompiled(toolchain, arguments)) {
            compileLibrary(toolchain, arguments, waitsForLibrary);
        }
        cache.exclusively(() -> run(toolchain, concat(List.of("build", "-o", executable.toString()), arguments)));
        return new Binary(executable, toolchain.library());
    }

    /**
     * Fills Go's build cache with the packages that a program needs, by building it and discarding the executable.
     *
     * @throws GoPatchException whenever {@code waits} is false, because the library is not ready yet
     */
    private void compileLibrary(GoToolchain toolchain, List<String> programArguments, boolean waits)
            throws IOException {
        List<String> arguments = concat(List.of("build", "-o", "/dev/null"), programArguments);
        if (!waits) {
            Optional<String> earlierFailure = startInBackground(toolchain, arguments);
            if (earlierFailure.isPresent()) {
                throw buildFailed(earlierFailure.get());
            }
            throw new GoPatchException(
                    "Go's library is still being compiled for the race detector (once, in the background). "
                            + "Run the test again in a minute");
        }

        // Without a lock, concurrent go commands would each compile the library. The cache's lock would do, but would
        // also hold up all other builds.
        synchronized (RaceBuild.class) {
            run(toolchain, arguments);
        }
    }

    /** Starts a background build, unless one is running. Returns the error of the previous one, if that failed. */
    private Optional<String> startInBackground(GoToolchain toolchain, List<String> arguments) {
        BackgroundBuild build = backgroundBuild(toolchain);
        return cache.exclusively(() -> {
            Optional<String> earlierFailure = build.readLastError();
            build.start(toolchain.go(), arguments);
            return earlierFailure;
        });
    }

    /** Compiles the common packages of the standard library in advance, so that the first race search can use them. */
    public void precompileLibrary(Path folder) throws IOException {
        GoToolchain toolchain = toolchainFor(folder);
        run(toolchain, concat(List.of("build"), toolchain.libraryArguments(PatchedGoBuild.COMMON_PACKAGES)));
    }

    /** Checks, without compiling, that race builds are possible. Returns whether the library is compiled for them. */
    public boolean checkLibraryReady(Path folder) throws IOException {
        GoToolchain toolchain = toolchainFor(folder);
        if (isLibraryCompiled(toolchain, toolchain.libraryArguments(List.of("encoding/json")))) {
            return true;
        }

        Optional<String> failure = backgroundBuild(toolchain).readLastError();
        if (failure.isPresent()) {
            throw buildFailed(failure.get());
        }
        return false;
    }

    /** Returns the toolchain for race builds in a folder, whose {@code go.mod} may select the version of Go. */
    private GoToolchain toolchainFor(Path folder) {
        if ("off".equals(context.environment().get(SWITCH_VARIABLE))) {
            throw new GoPatchException(SWITCH_VARIABLE + " is off. Unset that variable to check them");
        }
        GoCommand go = PatchedGoBuild.onPath(context, cache).go().in(folder);
        return cache.exclusively(() -> new GoToolchain(go, cache, GoToolchain.Variant.RACE_DETECTOR));
    }

    /**
     * Whether Go's cache has nearly all standard packages that a build with these arguments needs. This asks Go each
     * time, because Go removes unused entries from its cache after some days.
     */
    private static boolean isLibraryCompiled(GoToolchain toolchain, List<String> buildArguments) throws IOException {
        List<String> arguments = concat(List.of("list", "-deps", "-f", UNCOMPILED_TEMPLATE), buildArguments);
        return GoToolchain.runForLines(toolchain.go(), arguments).size() <= MAX_UNCOMPILED_PACKAGES;
    }

    private static BackgroundBuild backgroundBuild(GoToolchain toolchain) {
        return new BackgroundBuild(toolchain.folder().resolve("background"));
    }

    private static GoCommand.Result run(GoToolchain toolchain, List<String> arguments) throws IOException {
        GoCommand.Result result = toolchain.go().run(arguments);
        if (!result.isSuccess()) {
            throw buildFailed(result.firstError());
        }
        return result;
    }

    private static GoPatchException buildFailed(String error) {
        return new GoPatchException(
                "the race build failed: %s\nCheck that go build -race works on this machine".formatted(error));
    }
}
