package bench.node.go;

import module java.base;
import bench.base.Context;
import bench.node.go.GoParser.StalledSource;
import bench.program.BuildException;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoModules;

/**
 * Builds a Go program whose goroutines stall at the lines that {@code --stall-at} names. A stall is a short sleep that
 * lets other goroutines run, which can turn a data race into a wrong answer.
 *
 * <p>The rewritten files are passed to Go in an overlay, so the user's files stay as they are.
 */
public record StallingBuild(Context context, Cache cache, Program.GoPackage source) {

    /**
     * Returns how {@code --stall-at} names a source line, such as {@code main.go:42}. Empty if no stall can be inserted
     * there.
     */
    public Optional<String> stallLocationOf(Path file, int line) {
        // An overlay cannot replace a file in the module cache.
        boolean isRewritable =
                file.isAbsolute() && !GoModules.isInModuleCache(file.toString()) && Files.isReadable(file);
        if (!isRewritable || !canStall(file, line)) {
            return Optional.empty();
        }
        return Optional.of(programFolder().relativize(file) + ":" + line);
    }

    private boolean canStall(Path file, int line) {
        return insertStalls(file, Set.of(line)).filter(stalled -> stalled.lines().contains(line)).isPresent();
    }

    /**
     * Builds the program, and returns its executable.
     *
     * @param locations where to stall, each as {@code FILE:LINE} with a path relative to the program's folder
     * @throws BuildException if no statement begins at a location, or the program does not build with the stalls
     */
    public Path build(List<String> locations) {
        Map<Path, Set<Integer>> linesByFile = parseLocations(locations);
        Map<Path, String> newTexts = new TreeMap<>();
        linesByFile.forEach((file, lines) -> newTexts.put(file, textWithStalls(file, lines)));

        String variant = Cache.key(List.of(linesByFile));
        try {
            return PatchedGoBuild.onPath(context, cache).buildVariant(source, variant, newTexts);
        } catch (GoPatchException e) {
            throw new BuildException("--stall-at: " + e.getMessage());
        }
    }

    /** Groups the line numbers by file. */
    private Map<Path, Set<Integer>> parseLocations(List<String> locations) {
        Map<Path, Set<Integer>> linesByFile = new TreeMap<>();
        for (String location : locations) {
            int colon = location.lastIndexOf(':');
            Path file = programFolder().resolve(location.substring(0, colon)).normalize();
            int line = Integer.parseInt(location.substring(colon + 1));
            linesByFile.computeIfAbsent(file, _ -> new TreeSet<>()).add(line);
        }
        return linesByFile;
    }

    private Path programFolder() {
        return Files.isDirectory(source.file()) ? source.file() : source.file().getParent();
    }

    /** Returns the text of a file with its stalls, and checks that each of these lines has got one. */
    private String textWithStalls(Path file, Set<Integer> lines) {
        StalledSource stalled =
                insertStalls(file, lines)
                        .orElseThrow(() -> new BuildException("--stall-at: cannot read " + context.shown(file)));
        for (int line : lines) {
            if (!stalled.lines().contains(line)) {
                String location = programFolder().relativize(file) + ":" + line;
                throw new BuildException("--stall-at " + location + ": no statement begins on this line");
            }
        }
        return stalled.text();
    }

    private Optional<StalledSource> insertStalls(Path file, Set<Integer> lines) {
        try {
            return new GoParser(context, cache, source.folder()).insertStalls(file, lines);
        } catch (GoPatchException | IOException e) {
            throw new BuildException("--stall-at: " + e.getMessage());
        }
    }
}
