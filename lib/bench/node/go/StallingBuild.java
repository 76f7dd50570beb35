package bench.node.go;

import module java.base;
import bench.base.Context;
import bench.program.BuildException;
import bench.program.Cache;
import bench.program.Program;

/** Builds a Go program for {@code --stall-at}. The rewritten files are an overlay, so the source stays as it is. */
public record StallingBuild(Context context, Cache cache, Program.GoPackage source) {

    /** How {@code --stall-at} names a line; empty if no stall can be put there. Go cannot overlay its dependencies. */
    public Optional<String> name(Path file, int line) {
        return file.isAbsolute()
                        && !file.toString().contains("/pkg/mod/")
                        && Files.isReadable(file)
                        && read(file).canStall(line)
                ? Optional.of(folder().relativize(file) + ":" + line)
                : Optional.empty();
    }

    /** @throws BuildException if a line is no statement, or the program does not build with the stalls */
    public Path build(List<String> lines, boolean reportsSyncs) {
        Map<Path, Set<Integer>> numbers = new TreeMap<>();
        for (String line : lines) {
            int colon = line.lastIndexOf(':');
            Path file = folder().resolve(line.substring(0, colon)).normalize();
            int number = Integer.parseInt(line.substring(colon + 1));
            if (!read(file).canStall(number)) {
                throw new BuildException("--stall-at " + line + ": no statement begins on this line");
            }
            numbers.computeIfAbsent(file, _ -> new HashSet<>()).add(number);
        }
        Map<Path, String> texts = new TreeMap<>();
        numbers.forEach((file, own) -> texts.put(file, read(file).withStalls(own)));
        try {
            return PatchedGoBuild.onPath(context, cache)
                    .buildRewritten(source, Cache.key(List.of(numbers)), texts, reportsSyncs);
        } catch (GoPatchException e) {
            throw new BuildException("--stall-at: " + e.getMessage());
        }
    }

    private Path folder() {
        return Files.isDirectory(source.file()) ? source.file() : source.file().getParent();
    }

    private StallRewriter read(Path file) {
        try {
            return new StallRewriter(Files.readString(file));
        } catch (IOException e) {
            throw new BuildException("--stall-at: cannot read " + context.shown(file));
        }
    }
}
