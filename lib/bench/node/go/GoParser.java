package bench.node.go;

import module java.base;
import bench.base.Context;
import bench.base.io.Resource;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.program.BuildException;
import bench.program.Cache;
import bench.program.go.GoCommand;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Analyzes and edits the user's Go files with Go's own parser, by building and running {@code parse_source.go}. That
 * small program is built once, by the same toolchain as the user's program, so both accept the same syntax.
 *
 * @param folder the folder of the user's program, whose {@code go.mod} may select the toolchain
 */
public record GoParser(Context context, Cache cache, Path folder) {

    private static final String PARSER_SOURCE = Resource.text("bench/node/go/parse_source.go");

    /**
     * The text of a file with stalls.
     *
     * @param lines the lines that have got a stall. A line on which no statement begins gets none
     */
    public record StalledSource(String text, Set<Integer> lines) {}

    /**
     * Returns the text of each file with a probe before each statement. A probe is a call that reports its line to the
     * patched runtime. A file that cannot be parsed is left out.
     *
     * @throws GoPatchException if the parser cannot be built
     */
    Map<Path, String> insertProbes(List<Path> files) throws IOException {
        return run(List.of("probes"), files, new TypeReference<>() {});
    }

    /**
     * Returns the text of a file with a stall on each of these lines, counted from 1. A stall is a call into the
     * patched runtime, which sleeps briefly. Empty if the file cannot be read or parsed.
     *
     * @throws GoPatchException if the parser cannot be built
     */
    public Optional<StalledSource> insertStalls(Path file, Set<Integer> lines) throws IOException {
        String numbers = lines.stream().map(String::valueOf).collect(Collectors.joining(","));
        Map<Path, StalledSource> results =
                run(List.of("-lines=" + numbers, "stalls"), List.of(file), new TypeReference<>() {});
        return Optional.ofNullable(results.get(file));
    }

    /**
     * Returns for each file the outlines of its lines, in order. A file that cannot be parsed is left out, and the
     * result is empty if the parser cannot be built or run.
     */
    public Map<Path, List<LineOutline>> parseOutlines(List<Path> files) {
        if (files.isEmpty()) {
            return Map.of();
        }
        try {
            return run(List.of("outlines"), files, new TypeReference<>() {});
        } catch (GoPatchException | BuildException | IOException e) {
            return Map.of(); // a code listing then shows plain excerpts
        }
    }

    /**
     * Returns the parser's executable, and builds it unless it is in the cache.
     *
     * @throws GoPatchException if the build fails
     */
    public Path build() {
        return cache.exclusively(this::buildIfMissing);
    }

    private Path buildIfMissing() throws IOException {
        GoToolchain toolchain = PatchedGoBuild.onPath(context, cache).toolchainFor(folder);
        Path parser = toolchain.folder().resolve("parser-" + Cache.key(List.of(PARSER_SOURCE)));
        if (Files.exists(parser)) {
            return parser;
        }

        Path source = Files.writeString(parser.resolveSibling("parse_source.go"), PARSER_SOURCE);
        Path unfinished = parser.resolveSibling("parser-unfinished");
        Files.deleteIfExists(unfinished);
        try (var _ = context.activities().begin("building a parser for Go's source (once)")) {
            // Without the toolchain's overlay, because a program with the patched runtime needs a simulator.
            GoToolchain.runForStdout(toolchain.go(), List.of("build", "-o", unfinished.toString(), source.toString()));
        }
        return Platform.move(unfinished, parser);
    }

    /** Runs a subcommand of the parser, which prints a JSON object with one result per file name. */
    private <T> Map<Path, T> run(List<String> subcommand, List<Path> files, TypeReference<Map<String, T>> outputType)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(build().toString()));
        command.addAll(subcommand);
        files.forEach(file -> command.add(file.toString()));
        Children.Output output = Children.capture(context.process(command));
        if (!output.isSuccess()) {
            throw new GoPatchException("the parser for Go's source failed: " + GoCommand.firstErrorIn(output.err()));
        }

        Map<String, T> resultsByName = JsonMapper.shared().readValue(output.out(), outputType);
        Map<Path, T> results = new TreeMap<>();
        resultsByName.forEach((name, result) -> results.put(Path.of(name), result));
        return results;
    }
}
