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
    static final String REAL = "real";
    static final String ALL = "--all";
    static final String VERBOSE = "--verbose";

    /** The {@link #label} of every selection that is no part of CI. */
    static final String OTHER_LABEL = "other";

    /** The system property that takes {@link #uncompiledMethods} to the tests' JVM. */
    static final String UNCOMPILED_PROPERTY = "tests.uncompiled";

    /** The system property with the jars in which the tests' JVM looks for tests. */
    static final String JARS_PROPERTY = "tests.jars";

    /** The system property with the file that gets the time of each test. */
    static final String TIMES_PROPERTY = "tests.times";

    private static final Set<String> TAGS = Set.of(ALL, SLOW, REAL, "quick", "go");
    private static final Pattern SLOW_CLASS = Pattern.compile("(?m)^@Tag\\(\"slow\"\\)");
    private static final Pattern TEST_METHOD = Pattern.compile("(?m)^ +@(Parameterized|Repeated)?Test\\b");

    boolean hasSlowPart() {
        return hasAllSlowTests() || names.contains(REAL) || SlowGroup.arguments().stream().anyMatch(names::contains);
    }

    BenchBuild.Effort buildEffort() {
        if (hasSlowPart()) {
            return BenchBuild.Effort.FULL;
        }
        return names.isEmpty() ? BenchBuild.Effort.WITH_ARCHIVE : BenchBuild.Effort.LEAST;
    }

    private boolean hasAllSlowTests() {
        return names.contains(SLOW) || names.contains(ALL);
    }

    /** Whether the arguments name only single classes and methods, which are quicker to compile than all tests. */
    boolean namesOnlyClasses() {
        return !names.isEmpty() && namedClasses().count() == names.size();
    }

    /** Returns the name under which the times of this selection are kept. Each part of CI has one of its own. */
    String label() {
        if (names.isEmpty()) {
            return "short";
        }
        boolean isOneGroup = names.size() == 1 && SlowGroup.arguments().contains(names.getFirst());
        return isOneGroup ? names.getFirst().replace(':', '-') : OTHER_LABEL;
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

    /** Returns the test classes to compile first. All parts of CI have the same ones, and so share one jar. */
    List<Path> sources() throws IOException {
        Map<String, Path> classes = project.testClasses();
        if (namesOnlyClasses()) {
            return namedClasses().map(classes::get).distinct().sorted().toList();
        }
        List<Path> sources = new ArrayList<>();
        for (Path file : new TreeSet<>(classes.values())) {
            if (!isSlowWithLibraries(file)) {
                sources.add(file);
            }
        }
        return sources;
    }

    /** Returns the selected test classes that the {@link #sources} lack, because they need further libraries. */
    List<Path> furtherSources() throws IOException {
        Set<String> named =
                Stream.concat(namedClasses(), groupsByClass().keySet().stream()).collect(Collectors.toSet());
        Map<String, Path> others = new TreeMap<>(project.testClasses());
        others.values().removeAll(Set.copyOf(sources()));
        List<Path> further = new ArrayList<>();
        for (Map.Entry<String, Path> entry : others.entrySet()) {
            if (hasAllSlowTests() || named.contains(entry.getKey()) || hasNamedTag(entry.getValue())) {
                further.add(entry.getValue());
            }
        }
        return further;
    }

    /** The number of test methods in the classes that are not compiled. */
    long uncompiledMethods() throws IOException {
        Set<Path> uncompiled = new HashSet<>(project.testClasses().values());
        sources().forEach(uncompiled::remove);
        furtherSources().forEach(uncompiled::remove);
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
        return names.stream()
                .filter(TAGS::contains)
                .map("@Tag(\"%s\")"::formatted)
                .anyMatch(Files.readString(file)::contains);
    }

    private static boolean isSlowWithLibraries(Path file) throws IOException {
        return !TestProject.directive("DEPS", file).isEmpty() && SLOW_CLASS.matcher(Files.readString(file)).find();
    }
}
