package bench.node.go;

import module java.base;
import bench.base.Context;
import bench.base.io.Resource;
import bench.base.os.Platform;
import bench.program.BuildException;
import bench.program.Cache;
import bench.program.go.GoCommand;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the user's Go files with {@code go/parser}, by running {@code parse_source.go}. The toolchain that builds the
 * user's program builds that one too, once, so both accept the same syntax.
 *
 * @param folder selects the toolchain
 */
public record GoParser(Context context, Cache cache, Path folder) {

    private static final String SOURCE = Resource.text("bench/node/go/parse_source.go");

    /**
     * The text of each file with probes, which report the executed lines to the patched runtime.
     *
     * @throws GoPatchException if the parser cannot be built
     */
    Map<Path, String> withProbes(List<Path> files) throws IOException {
        return run("probes", files, new TypeReference<>() {});
    }

    /** The outlines of each file's lines, in order. A file that could not be parsed has none. */
    public Map<Path, List<LineOutline>> outlines(List<Path> files) {
        try {
            return files.isEmpty() ? Map.of() : run("outlines", files, new TypeReference<>() {});
        } catch (GoPatchException | BuildException | IOException e) {
            return Map.of(); // the listing then has plain excerpts
        }
    }

    /**
     * Builds the parser, unless it is in the cache. It cannot use the patched library, which needs a simulator.
     *
     * @throws GoPatchException if that fails
     */
    public Path build() {
        return cache.exclusively(() -> {
            GoToolchain toolchain = GoToolchain.patched(PatchedGoBuild.onPath(context, cache).command(folder), cache);
            Path program = toolchain.overlay().resolveSibling("parser-" + Cache.key(List.of(SOURCE)));
            if (Files.exists(program)) {
                return program;
            }
            Path source = Files.writeString(program.resolveSibling("parse_source.go"), SOURCE);
            Path unfinished = program.resolveSibling("parser-unfinished");
            Files.deleteIfExists(unfinished);
            try (var _ = context.activities().begin("building a parser for Go's source (once)")) {
                GoToolchain.output(toolchain.go(), List.of("build", "-o", unfinished.toString(), source.toString()));
            }
            return Platform.move(unfinished, program);
        });
    }

    private <T> Map<Path, T> run(String command, List<Path> files, TypeReference<Map<String, T>> type)
            throws IOException {
        List<String> arguments = Stream.concat(Stream.of(command), files.stream().map(Path::toString)).toList();
        String json = GoToolchain.output(new GoCommand(context, build(), Map.of()), arguments);
        Map<Path, T> results = new TreeMap<>();
        JsonMapper.shared().readValue(json, type).forEach((file, result) -> results.put(Path.of(file), result));
        return results;
    }
}
