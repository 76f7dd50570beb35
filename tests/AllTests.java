///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//COMPILE_OPTIONS -J-XX:TieredStopAtLevel=1
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//SOURCES runner/BenchBuild.java runner/Coverage.java runner/SlowGroup.java runner/TestBuild.java
//SOURCES runner/TestCache.java runner/TestPart.java runner/TestProject.java
//SOURCES ../lib/bench/base/io/FileTree.java

// Compiles the tests with what they use, against the bench that lib/bin/maelstrom has built. Then
// runner/TestLauncher.java runs them.

static final String USAGE = """
        Usage: lib/bin/jbang tests/AllTests.java [--verbose] [--coverage] [WHAT ...]

        Without WHAT, it runs the short tests, which need only a JDK. WHAT is one of:
          CLASS         a test class, such as VerdictsTest
          CLASS#METHOD  one of its methods
          quick         the tests of the helper, of the scripts, and of what people type and save
          go            the tests that need Go
          real          the tests that need real time, processes, a terminal or a browser
          slow          all tests that are tagged as slow
          slow:GROUP    those of one part of CI: %s
          --all         the short and the slow tests

          --verbose     prints a line for each test, instead of one for each class
          --coverage    reports which lines of the bench the tests have executed
          --slowest     runs nothing, but lists the slowest tests from the last run of each part of CI

        If no test ends for three minutes, it prints the stacks of those that are running.
        """;

static final String COVERAGE = "--coverage";
static final String SLOWEST = "--slowest";
static final int SLOWEST_COUNT = 20;
static final Set<String> OPTIONS = Set.of(COVERAGE, TestPart.VERBOSE);

/** Tests choose the options of their JVMs, and compare stderr, where a JVM announces these variables. */
static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

/** Enough to make the bench's start-up archive on an idle machine. On a busy one, the tests do without. */
static final int ARCHIVE_SECONDS = 60;

/** Each test brings new classes, so C2 would compile the same code again and again. This leaves it the hottest. */
static final List<String> THRIFTY_COMPILER = List.of("-XX:Tier4InvocationThreshold=30000",
        "-XX:Tier4MinInvocationThreshold=3000", "-XX:Tier4CompileThreshold=60000",
        "-XX:Tier4BackEdgeThreshold=120000", "-XX:MaxInlineLevel=5", "-XX:FreqInlineSize=100",
        "-XX:InlineSmallCode=800");

final TestProject project = TestProject.find();
final TestCache cache = TestCache.find(project.home());

void main(String... arguments) throws Exception {
    if (Stream.of(arguments).anyMatch(Set.of("--help", "-h")::contains)) {
        IO.print(USAGE.formatted(String.join(", ", SlowGroup.arguments()).replace("slow:", "")));
        return;
    }
    if (List.of(arguments).contains(SLOWEST)) {
        printSlowest();
        return;
    }
    List<String> names = Stream.of(arguments).filter(argument -> !OPTIONS.contains(argument)).toList();
    List<String> forLauncher = Stream.of(arguments).filter(argument -> !argument.equals(COVERAGE)).toList();
    TestPart part = new TestPart(project, names);
    for (String name : part.unknownClasses()) {
        System.err.println("There is no test class " + name);
        System.exit(2);
    }
    boolean isWholePart = names.isEmpty() || part.hasSlowPart();
    TestBuild build = orExit(TestBuild.ofBench(project, cache, part.buildEffort()));
    List<Path> sources = new ArrayList<>(part.sources());
    sources.add(project.home().resolve("tests/runner/TestLauncher.java"));
    build = orExit(build.with(sources));
    build = orExit(build.with(part.furtherSources()));
    if (part.hasSlowPart()) {
        awaitStartupArchive(build.bench());
    }
    List<String> options = new ArrayList<>(List.of("-cp", build.classpath(),
            "-D" + TestPart.JARS_PROPERTY + "=" + TestBuild.joined(build.jars()),
            "-D" + TestPart.TIMES_PROPERTY + "=" + cache.times().resolve(part.label()),
            "-D" + TestPart.UNCOMPILED_PROPERTY + "=" + part.uncompiledMethods()));
    // Some classes end before Java's slower compiler (C2) has saved the time that it takes. A part takes long enough.
    options.add("-XX:TieredStopAtLevel=" + (isWholePart ? 4 : 1));
    int status;
    if (List.of(arguments).contains(COVERAGE)) {
        Coverage coverage = new Coverage(project);
        options.addAll(coverage.begin(build.bench().resolve("bench.jar")));
        status = run(options, forLauncher);
        coverage.report();
    } else {
        status = run(options, forLauncher);
    }
    System.exit(status);
}

TestBuild orExit(Optional<TestBuild> build) {
    if (build.isEmpty()) {
        System.exit(1);
    }
    return build.get();
}

void printSlowest() throws IOException {
    List<String> lines = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Files.createDirectories(cache.times()))) {
        for (Path file : files) {
            if (!file.endsWith(TestPart.OTHER_LABEL)) {
                lines.addAll(Files.readAllLines(file));
            }
        }
    }
    if (lines.isEmpty()) {
        IO.println("There are no times yet. Run a whole part of the tests first.");
        return;
    }
    IO.println("The slowest tests. All times are in " + cache.times());
    lines.sort(Comparator.reverseOrder()); // each begins with its time, aligned to the right
    lines.stream().limit(SLOWEST_COUNT).forEach(IO::println);
}

/** The command makes its archive at low priority, and would not finish beside the tests, which start it very often. */
void awaitStartupArchive(Path build) throws InterruptedException {
    for (int seconds = 0; seconds < ARCHIVE_SECONDS && Files.exists(build.resolve("training")); seconds++) {
        Thread.sleep(1_000);
    }
}

/** Where pyenv keeps the Python that it selects. Its shim would take longer than most runs of a node. */
Optional<Path> pythonFolder() throws IOException {
    try (BufferedReader output = new ProcessBuilder("sh", "-c", "pyenv which python3").start().inputReader()) {
        return output.lines().filter(file -> file.contains("/versions/")).findFirst().map(Path::of)
                .map(Path::getParent);
    }
}

int run(List<String> moreOptions, List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xms2g",
            "-Xmx" + TestProject.cores() + "g", "-XX:MaxTenuringThreshold=1", "-XX:MetaspaceSize=512m",
            "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages", "-XX:+UseSerialGC",
            "--enable-native-access=ALL-UNNAMED", "-Dslf4j.internal.verbosity=ERROR"));
    command.addAll(TestProject.jvmOptions());
    command.addAll(moreOptions);
    command.addAll(THRIFTY_COMPILER);
    command.add("TestLauncher");
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    cache.applyTo(builder);
    for (String variable : JVM_VARIABLES) {
        if (builder.environment().remove(variable) != null) {
            System.err.println("The tests run without " + variable);
        }
    }
    pythonFolder().ifPresent(folder -> builder.environment().put("PATH", folder + ":" + System.getenv("PATH")));
    Process tests = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(tests::destroy));
    return tests.waitFor();
}
