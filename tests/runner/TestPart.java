import module java.base;

/**
 * Decides which test classes must be compiled for the arguments of {@code AllTests.java}.
 *
 * <p>A slow class may name further libraries in {@code //DEPS} lines. It is then compiled only if its name, its group
 * or one of its tags is given, so that the short part downloads nothing that it does not use.
 *
 * @param names tags, {@code --all}, the arguments of {@link SlowGroup}s, classes, and methods as {@code Class#method}
 */
record TestPart(TestProject project, List<String> names) {

    static final String SLOW = "slow";
    static final String ALL = "--all";
    static final String VERBOSE = "--verbose";

    /** The system property that takes {@link #uncompiledMethods} to the tests' JVM. */
    static final String UNCOMPILED_PROPERTY = "tests.uncompiled";

    private static final Set<String> TAGS = Set.of(ALL, SLOW, "quick", "go");
    private static final Pattern SLOW_CLASS = Pattern.compile("(?m)^@Tag\\(\"slow\"\\)");
    private static final Pattern TEST_METHOD = Pattern.compile("(?m)^ +@(Parameterized|Repeated)?Test\\b");

    boolean hasSlowPart() {
        return hasAllSlowTests() || SlowGroup.arguments().stream().anyMatch(names::contains);
    }

    private boolean hasAllSlowTests() {
        return names.contains(SLOW) || names.contains(ALL);
    }

    /** The classes in the named groups of slow tests, each with the argument that names its group. */
    Map<String, String> groupsByClass() throws IOException {
        Map<String, String> groups = new HashMap<>();
        project.testClasses()
                .forEach((name, file) ->
                        SlowGroup.of(project, file)
                                .map(SlowGroup::argument)
                                .filter(names::contains)
                                .ifPresent(group -> groups.put(name, group)));
        return groups;
    }

    List<String> unknownClasses() throws IOException {
        Map<String, Path> classes = project.testClasses();
        return namedClasses().filter(name -> !classes.containsKey(name)).toList();
    }

    List<Path> sources() throws IOException {
        Map<String, Path> classes = project.testClasses();
        Set<Path> sources =
                new TreeSet<>(
                        Stream.concat(namedClasses(), groupsByClass().keySet().stream()).map(classes::get).toList());
        if (names.isEmpty() || names.stream().anyMatch(TAGS::contains)) {
            for (Path file : classes.values()) {
                if (hasAllSlowTests() || !isSlowWithLibraries(file) || hasNamedTag(file)) {
                    sources.add(file);
                }
            }
        }
        return List.copyOf(sources);
    }

    /** The number of test methods in the classes that are not among the {@link #sources}. */
    long uncompiledMethods() throws IOException {
        Set<Path> uncompiled = new HashSet<>(project.testClasses().values());
        sources().forEach(uncompiled::remove);
        long count = 0;
        for (Path file : uncompiled) {
            count += TEST_METHOD.matcher(Files.readString(file)).results().count();
        }
        return count;
    }

    private Stream<String> namedClasses() {
        return names.stream()
                .filter(name -> !TAGS.contains(name) && !SlowGroup.arguments().contains(name))
                .map(name -> name.replaceFirst("(?<=.)#.*", ""));
    }

    private boolean hasNamedTag(Path file) throws IOException {
        return names.stream().map("@Tag(\"%s\")"::formatted).anyMatch(Files.readString(file)::contains);
    }

    private static boolean isSlowWithLibraries(Path file) throws IOException {
        return !TestProject.directive("DEPS", file).isEmpty() && SLOW_CLASS.matcher(Files.readString(file)).find();
    }
}
