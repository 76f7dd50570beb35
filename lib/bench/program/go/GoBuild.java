package bench.program.go;

import module java.base;
import bench.base.Context;
import bench.program.BuildException;
import bench.program.Cache;
import bench.program.NotSimulatableException;
import bench.program.Program;

/**
 * Builds a node from its source in Go. Go links statically, and nothing can be loaded into such a program. So one more
 * file is built with it, which needs C: then it is linked dynamically, and can live in virtual time.
 */
public record GoBuild(Context context, Cache cache) {

    private static final String ADDED = "zz_linked_dynamically.go";
    private static final String NEEDS_C = "package main\n\nimport \"C\"\n";
    private static final int LONGEST_COMPLAINT = 10;

    /** The file in {@code ./main.go:26:7: undefined: x}, relative to the folder where Go was started. */
    private static final Pattern PLACE = Pattern.compile("^\\S+\\.go(?=:\\d)");

    /** Builds the program: dynamically linked if this machine can do that, or else as Go does by default. */
    public Path build(Program.GoPackage source) throws IOException {
        try {
            return buildDynamic(source);
        } catch (NotSimulatableException e) {
            // Real time needs no library. The simulator calls buildDynamic, and reports the reason.
            GoCommand.Result result = go(command(source), source, List.of(), source.targets());
            if (!result.isSuccess()) {
                throw new BuildException(
                        result.errors()
                                .lines()
                                .filter(line -> !line.startsWith("go: downloading "))
                                .limit(LONGEST_COMPLAINT)
                                .map(line ->
                                        PLACE.matcher(line)
                                                .replaceFirst(place ->
                                                        Matcher.quoteReplacement(
                                                                context.shown(
                                                                                source.folder()
                                                                                        .resolve(place.group())
                                                                                        .normalize())
                                                                        .toString())))
                                .collect(Collectors.joining("\n")));
            }
            return built(source);
        }
    }

    /**
     * Builds the program so that a library can be preloaded into it.
     *
     * @throws NotSimulatableException if that fails
     */
    public Path buildDynamic(Program.GoPackage source) throws IOException {
        if (!System.getProperty("os.name").equals("Linux")) { // on macOS, cgo may open a dialog to install a compiler
            throw new NotSimulatableException("can load the library for virtual time only on Linux");
        }
        Path folder = folder(source);
        Path target = Path.of(source.targets().getFirst());
        boolean isFile = target.toString().endsWith(".go");
        Path added = isFile ? target.resolveSibling(ADDED) : target.resolve(ADDED);
        Path file = Files.writeString(folder.resolve("dynamic.go"), NEEDS_C);
        Path overlay =
                Files.writeString(
                        folder.resolve("overlay.json"),
                        "{\"Replace\":{%s:%s}}"
                                .formatted(quoted(source.folder().resolve(added).normalize()), quoted(file)));
        List<String> targets = new ArrayList<>(source.targets());
        if (isFile) {
            targets.add(added.toString());
        }
        GoCommand.Result result =
                go(command(source).with("CGO_ENABLED", "1"), source, List.of("-overlay", overlay.toString()), targets);
        if (!result.isSuccess()) {
            throw new NotSimulatableException(
                    "must be built with cgo to load the library for virtual time, and that fails: "
                            + result.firstError());
        }
        return built(source);
    }

    /** Where a build of the program with the patched runtime goes. */
    public Path patchedFile(Program.GoPackage source) throws IOException {
        return Files.createDirectories(folder(source).resolve("clock")).resolve(name(source));
    }

    private GoCommand command(Program.GoPackage source) {
        Path go =
                context.onPath("go")
                        .orElseThrow(() ->
                                new BuildException(
                                        context.shown(source.file())
                                                + " is a program in Go, and there is no go on the PATH to build it: "
                                                + "https://go.dev/dl"));
        return new GoCommand(context.in(source.folder()), go, Map.of());
    }

    private Path built(Program.GoPackage source) throws IOException {
        if (!Files.isExecutable(node(source))) {
            throw new BuildException(context.shown(source.file()) + " is not a program: it has no package main");
        }
        return node(source);
    }

    private Path node(Program.GoPackage source) throws IOException {
        return folder(source).resolve(name(source));
    }

    private Path folder(Program.GoPackage source) throws IOException {
        String key = Cache.key(List.of(source.folder(), source.targets(), source.flags()));
        return Files.createDirectories(cache.place("go", key));
    }

    private static String name(Program.GoPackage source) {
        return source.file().getFileName().toString().replaceFirst("\\.go$", "");
    }

    private static String quoted(Path path) {
        return "\"" + path.toString().replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    /** Runs {@code go build}, which does nothing if the source has not changed. */
    private GoCommand.Result go(GoCommand go, Program.GoPackage source, List<String> more, List<String> targets)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("build", "-o", node(source).toString()));
        command.addAll(source.flags());
        command.addAll(more);
        command.addAll(targets);
        GoCommand.Result result = go.run(command);
        if (result.errors().contains("text file busy")) { // nodes of the last run are still ending
            Files.delete(node(source));
            return go.run(command);
        }
        return result;
    }
}
