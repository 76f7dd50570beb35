import module java.base;

/** Finds the compiled bench. {@code lib/bin/maelstrom} builds it if its sources have changed. */
final class BenchBuild {

    private static final Pattern PROPERTY = Pattern.compile("    bench\\.build = (.+)");

    /** Which kind of build pays off. */
    enum Effort {
        /** For a few tests. A new build gets no start-up archive, which pays off only if many commands follow. */
        LEAST,
        WITH_ARCHIVE,
        /** For the slow tests. One of them makes a package, which would replace an incremental build under the rest. */
        FULL
    }

    private BenchBuild() {}

    /** The folder with {@code bench.jar}. Empty if the build fails, which is explained on stderr. */
    static Optional<Path> of(Path home, TestCache cache, Effort effort) {
        boolean trains = effort != Effort.LEAST;
        ProcessBuilder command = new ProcessBuilder(home.resolve("lib/bin/maelstrom").toString(), "--help");
        cache.applyTo(command);
        if (effort == Effort.FULL) {
            command.environment().put("MAELSTROM_FULL_BUILD", "1");
        }
        command.environment()
                .put(
                        "MAELSTROM_JAVA_OPTIONS",
                        "-Duser.language=en -XshowSettings:properties -Dbench.skip-training=" + !trains);
        try (BufferedReader output = command.redirectErrorStream(true).start().inputReader()) {
            output.lines().takeWhile(line -> !line.equals("Property settings:")).forEach(System.err::println);
            return output.readAllLines().stream()
                    .map(PROPERTY::matcher)
                    .filter(Matcher::matches)
                    .map(found -> Path.of(found.group(1)))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
