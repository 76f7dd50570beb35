package bench.launch;

import module java.base;

/**
 * What a build was made from.
 *
 * @param lines one for the JDK, and one for each file with its checksum and its path in {@code lib}
 */
record SourceChecksums(List<String> lines) {

    private static final String FILE = "sources";

    static SourceChecksums of(Path lib) throws IOException {
        List<String> lines = new ArrayList<>(List.of("JDK " + System.getProperty("java.home") + Runtime.version()));
        try (Stream<Path> bench = Files.walk(lib.resolve("bench"), FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : Stream.concat(bench, Stream.of(lib.resolve("Maelstrom.java"))).sorted().toList()) {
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
        Files.write(build.resolve(FILE), lines);
    }

    /** The files with other contents than in that build. Empty unless it had the same JDK and the same names. */
    Optional<List<String>> editedSince(Path build) throws IOException {
        List<String> earlier = Files.exists(build.resolve(FILE)) ? Files.readAllLines(build.resolve(FILE)) : List.of();
        if (!names(earlier).equals(names(lines))) {
            return Optional.empty();
        }
        return Optional.of(names(lines.stream().filter(Predicate.not(Set.copyOf(earlier)::contains)).toList()));
    }

    private static List<String> names(List<String> lines) {
        return lines.stream().map(line -> line.substring(line.indexOf(' ') + 1)).toList();
    }
}
