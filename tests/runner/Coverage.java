import module java.base;

/**
 * Measures with JaCoCo which lines of the bench the tests execute, for {@code AllTests.java --coverage}.
 *
 * <p>It covers the tests' JVM and those that {@code MaelstromCommand} starts, but none that {@code lib/bin/maelstrom}
 * starts. Scripts and the helper are left out, because the simulator rewrites their classes.
 */
final class Coverage {

    /** The system property with the JVM option that loads the agent, for child JVMs. */
    static final String AGENT_PROPERTY = "coverage.agent";

    private static final String JACOCO_VERSION = "0.8.16";

    private final TestProject project;
    private final Path folder;
    private final Path executions;
    private final Path agent;
    private final Path reporter;

    /** Fetches JaCoCo. */
    Coverage(TestProject project) throws IOException, InterruptedException {
        this.project = project;
        folder = project.home().resolve(".coverage");
        executions = folder.resolve("jacoco.exec");
        agent = project.libraries("org.jacoco:org.jacoco.agent:" + JACOCO_VERSION + ":runtime").getFirst();
        reporter = project.libraries("org.jacoco:org.jacoco.cli:" + JACOCO_VERSION + ":nodeps").getFirst();
    }

    /** Discards the last measurement, and returns the options for the JVM that runs the tests. */
    List<String> begin(Path benchJar) throws IOException, InterruptedException {
        try (Stream<Path> old = Files.walk(Files.createDirectories(folder))) {
            for (Path file : old.skip(1).toList().reversed()) {
                Files.delete(file);
            }
        }
        runJdkTool("jar", "--extract", "--file", benchJar, "--dir", "classes", "bench");
        String option = "-javaagent:" + agent + "=includes=bench.*,destfile=" + executions;
        return List.of(option, "-D" + AGENT_PROPERTY + "=" + option);
    }

    /** Writes the report, and prints its totals. */
    void report() throws IOException, InterruptedException {
        runJdkTool(
                "java",
                "-jar",
                reporter,
                "report",
                executions,
                "--quiet",
                "--name",
                "bench",
                "--classfiles",
                "classes",
                "--sourcefiles",
                project.home().resolve("lib"),
                "--html",
                ".",
                "--xml",
                "jacoco.xml",
                "--csv",
                "jacoco.csv");
        List<String> csv = Files.readAllLines(folder.resolve("jacoco.csv"));
        IO.println(
                "Coverage of the bench: %d %% of lines (%d), %d %% of branches. Report: %s"
                        .formatted(
                                percent(csv, "LINE"),
                                sum(csv, "LINE_COVERED"),
                                percent(csv, "BRANCH"),
                                folder.resolve("index.html").toUri()));
    }

    private static int percent(List<String> csv, String counter) {
        int covered = sum(csv, counter + "_COVERED");
        return 100 * covered / (covered + sum(csv, counter + "_MISSED"));
    }

    private static int sum(List<String> csv, String heading) {
        int column = List.of(csv.getFirst().split(",")).indexOf(heading);
        return csv.stream().skip(1).mapToInt(row -> Integer.parseInt(row.split(",")[column])).sum();
    }

    private void runJdkTool(String tool, Object... arguments) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(Stream.of(Path.of(System.getProperty("java.home"), "bin", tool)), Stream.of(arguments))
                        .map(Object::toString)
                        .toList();
        if (new ProcessBuilder(command).directory(folder.toFile()).inheritIO().start().waitFor() != 0) {
            throw new IOException("This command failed: " + String.join(" ", command));
        }
    }
}
