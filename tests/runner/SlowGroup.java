import module java.base;

/**
 * A group of the slow tests, which CI runs as a part of its own. Each names folders and files below {@code tests}, and
 * a test class belongs to the first group that contains it.
 */
enum SlowGroup {
    /** The slow tests that break most often. */
    GATE(
            "bench/LayersTest.java",
            "bench/DeterminismRulesTest.java",
            "bench/cli/ExpectedOutputTest.java",
            "bench/RecordedRunsTest.java"),
    /** Commands, and how the bench is installed and started. */
    COMMANDS("bench/cli", "bench/course", "bench/verify"),
    /** How programs in each language are built and run. */
    PROGRAMS("bench/engine", "bench/node", "bench/program"),
    /** The solutions, the helper, the guide, and the rest of the bench. */
    CORE("baselines", "bench", "differential", "guide", "lib", "mutants", "runner", "scripts");

    private final List<String> paths;

    SlowGroup(String... paths) {
        this.paths = List.of(paths);
    }

    static Optional<SlowGroup> of(TestProject project, Path testClass) {
        Path file = project.home().resolve("tests").relativize(testClass);
        return Stream.of(values()).filter(group -> group.paths.stream().anyMatch(file::startsWith)).findFirst();
    }

    static List<String> arguments() {
        return Stream.of(values()).map(SlowGroup::argument).toList();
    }

    /** The argument of {@code AllTests.java} that selects this group, such as {@code slow:gate}. */
    String argument() {
        return "slow:" + name().toLowerCase(Locale.ROOT);
    }
}
