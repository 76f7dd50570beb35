package bench.launch;

import module java.base;

/**
 * The checksums of the files from which the bench is built. Each build stores them, so that the next build can tell
 * which files have been edited since.
 *
 * @param lines first a line that identifies the JDK, and then one for each file, with its CRC-32 and its path in
 *     {@code lib}, such as {@code 12345 bench/Bench.java}
 */
public record SourceChecksums(List<String> lines) {

    /** The file in a build's folder that stores the lines. */
    private static final String FILE_NAME = "sources";

    /** Computes the checksums of the helper and of all files in {@code lib/bench}. */
    public static SourceChecksums of(Path lib) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("JDK " + System.getProperty("java.home") + Runtime.version());
        try (Stream<Path> bench = Files.walk(lib.resolve("bench"), FileVisitOption.FOLLOW_LINKS)) {
            List<Path> files = Stream.concat(bench, Stream.of(lib.resolve("Maelstrom.java"))).sorted().toList();
            for (Path file : files) {
                if (Files.isRegularFile(file)) {
                    CRC32 checksum = new CRC32();
                    checksum.update(Files.readAllBytes(file));
                    lines.add(checksum.getValue() + " " + lib.relativize(file).toString().replace('\\', '/'));
                }
            }
        }
        return new SourceChecksums(lines);
    }

    void saveIn(Path build) throws IOException {
        Files.write(build.resolve(FILE_NAME), lines);
    }

    /**
     * Returns the paths of the files whose contents have changed since the build in this folder. Empty if the two
     * cannot be compared: that build has no checksums or had another JDK, or a file was added or removed.
     */
    Optional<List<String>> editedSince(Path build) throws IOException {
        Path stored = build.resolve(FILE_NAME);
        List<String> earlierLines = Files.exists(stored) ? Files.readAllLines(stored) : List.of();
        if (!names(earlierLines).equals(names(lines))) {
            return Optional.empty();
        }

        Set<String> earlier = Set.copyOf(earlierLines);
        List<String> changedLines = lines.stream().filter(line -> !earlier.contains(line)).toList();
        return Optional.of(names(changedLines));
    }

    /** Returns what follows the first space in each line: the path of a file, or the folder and version of the JDK. */
    private static List<String> names(List<String> lines) {
        return lines.stream().map(line -> line.substring(line.indexOf(' ') + 1)).toList();
    }
}
