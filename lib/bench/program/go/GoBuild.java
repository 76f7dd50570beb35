package bench.program.go;

import module java.base;
import bench.base.Context;
import bench.program.BuildException;
import bench.program.Cache;
import bench.program.NotSimulatableException;
import bench.program.Program.GoPackage;

/**
 * Builds a Go node from its source, into the cache.
 *
 * <p>Go normally links statically, so the simulator could not preload its library for virtual time. The build therefore
 * adds a file that imports "C", which turns on cgo and with it dynamic linking. The file is added through Go's
 * {@code -overlay} option, so the user's folder stays unchanged.
 */
public record GoBuild(Context context, Cache cache) {

    // The name under which the added file appears in the user's package, and its content.
    private static final String CGO_FILE_NAME = "zz_linked_dynamically.go";
    private static final String CGO_FILE_CONTENT = "package main\n\nimport \"C\"\n";

    /** How many lines of compiler output an error message shows. */
    private static final int MAX_ERROR_LINES = 10;

    /** Matches the file in {@code ./main.go:26:7: undefined: x}, which is relative to the folder of the build. */
    private static final Pattern FILE_OF_ERROR = Pattern.compile("^\\S+\\.go(?=:\\d)");

    /** Builds the program and returns its binary, which is linked dynamically if this machine can do that. */
    public Path build(GoPackage source) throws IOException {
        try {
            return buildDynamic(source);
        } catch (NotSimulatableException e) {
            // A run in real time needs no library. The simulator calls buildDynamic itself, and reports the reason.
            return buildWithDefaults(source);
        }
    }

    private Path buildWithDefaults(GoPackage source) throws IOException {
        GoCommand.Result result = runBuild(goCommand(source), source, source.targets());
        if (!result.isSuccess()) {
            throw new BuildException(compilerErrors(result, source));
        }
        return requireBinary(source);
    }

    /** Returns the first lines of a failed build's output, for the user. */
    private String compilerErrors(GoCommand.Result result, GoPackage source) {
        return result.errors()
                .lines()
                .filter(line -> !line.startsWith("go: downloading "))
                .limit(MAX_ERROR_LINES)
                .map(line -> withPathForUser(line, source))
                .collect(Collectors.joining("\n"));
    }

    /** Makes the path at the start of a compiler error valid in the user's working folder. */
    private String withPathForUser(String errorLine, GoPackage source) {
        Matcher file = FILE_OF_ERROR.matcher(errorLine);
        if (!file.lookingAt()) {
            return errorLine;
        }
        Path shown = context.shown(source.folder().resolve(file.group()).normalize());
        return shown + errorLine.substring(file.end());
    }

    /**
     * Builds the program so that a library can be preloaded into it, and returns its binary.
     *
     * @throws NotSimulatableException if that fails
     */
    public Path buildDynamic(GoPackage source) throws IOException {
        if (!System.getProperty("os.name").equals("Linux")) { // on macOS, cgo may open a dialog to install a compiler
            throw new NotSimulatableException("can load the library for virtual time only on Linux");
        }

        // In a package's folder, Go finds the added file by itself. A list of files must name it.
        Path firstTarget = Path.of(source.targets().getFirst());
        boolean targetsAreFiles = firstTarget.toString().endsWith(".go");
        Path cgoFile = targetsAreFiles ? firstTarget.resolveSibling(CGO_FILE_NAME) : firstTarget.resolve(CGO_FILE_NAME);

        List<String> arguments = new ArrayList<>(List.of("-overlay", writeOverlay(source, cgoFile).toString()));
        arguments.addAll(source.targets());
        if (targetsAreFiles) {
            arguments.add(cgoFile.toString());
        }

        GoCommand.Result result = runBuild(goCommand(source).with("CGO_ENABLED", "1"), source, arguments);
        if (!result.isSuccess()) {
            String reason = "must be built with cgo to load the library for virtual time, and that fails: ";
            throw new NotSimulatableException(reason + result.firstError());
        }
        return requireBinary(source);
    }

    /** Writes and returns an overlay that makes Go see the cgo file at this path, relative to the source folder. */
    private Path writeOverlay(GoPackage source, Path cgoFile) throws IOException {
        Path folder = outputFolder(source);
        Path apparentFile = source.folder().resolve(cgoFile).normalize();
        GoOverlay overlay = GoOverlay.ofTexts(Map.of(apparentFile, CGO_FILE_CONTENT), folder);
        return overlay.writeTo(folder.resolve("overlay.json"));
    }

    /**
     * Returns where to put a binary that is built with the bench's patched Go runtime, which has virtual time.
     *
     * @param variant distinguishes the builds of one program. Each has a folder of its own, which is pruned by itself
     */
    public static Path patchedBinaryPath(Cache cache, GoPackage source, String variant) throws IOException {
        return cache.goFolder(cacheKey(source) + "-" + variant).resolve(binaryName(source));
    }

    private GoCommand goCommand(GoPackage source) {
        Optional<GoCommand> go = GoCommand.onPath(context);
        if (go.isEmpty()) {
            String problem = "%s is a program in Go, and there is no go on the PATH to build it: https://go.dev/dl";
            throw new BuildException(problem.formatted(context.shown(source.file())));
        }
        return go.get().in(source.folder());
    }

    /**
     * Runs {@code go build}, which does nothing if the source has not changed.
     *
     * @param arguments what follows the user's flags: further flags, and then the targets
     */
    private GoCommand.Result runBuild(GoCommand go, GoPackage source, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("build", "-o", binary(source).toString()));
        command.addAll(source.flags());
        command.addAll(arguments);

        GoCommand.Result result = go.run(command);
        if (result.errors().contains("text file busy")) { // nodes of the last run are still executing the old binary
            Files.delete(binary(source));
            return go.run(command);
        }
        return result;
    }

    /** Returns the binary of a successful build. Building a library also succeeds, but gives no executable. */
    private Path requireBinary(GoPackage source) throws IOException {
        Path binary = binary(source);
        if (!Files.isExecutable(binary)) {
            throw new BuildException(context.shown(source.file()) + " is not a program: it has no package main");
        }
        return binary;
    }

    private Path binary(GoPackage source) throws IOException {
        return outputFolder(source).resolve(binaryName(source));
    }

    private static String binaryName(GoPackage source) {
        return source.file().getFileName().toString().replaceFirst("\\.go$", "");
    }

    private Path outputFolder(GoPackage source) throws IOException {
        return cache.goFolder(cacheKey(source));
    }

    private static String cacheKey(GoPackage source) {
        return Cache.key(List.of(source.folder(), source.targets(), source.flags()));
    }
}
