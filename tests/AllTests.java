///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//DEPS com.tngtech.archunit:archunit:1.5.1
//DEPS org.pitest:pitest-entry:1.30.2
//DEPS org.seleniumhq.selenium:selenium-chrome-driver:4.38.0
//COMPILE_OPTIONS -J-XX:TieredStopAtLevel=1
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//SOURCES BenchBuild.java Coverage.java TestProject.java

import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

// Runs all tests, or only the named classes and methods:
//   lib/bin/jbang tests/AllTests.java VerdictsTest LinesTest#noLineOfCodeIsLongerThan120Characters
// With --coverage, it also reports which lines of the bench they have executed.
// The word quick stands for the tests of the helper, of the scripts, and of what people type and save:
//   lib/bin/jbang tests/AllTests.java quick
//
// This compiles the classes with what they use, against the bench that lib/bin/maelstrom has built. Then
// support/TestLauncher.java runs them.

static final String COVERAGE = "--coverage";

/** What runs the tests, and what scripts include, but not the bench. */
static final List<String> NEEDED =
        List.of("tests/support/TestLauncher.java", "lib/Replica.java", "lib/Rhythm.java");

/** Tests choose the options of their JVMs, and compare stderr, where a JVM announces these variables. */
static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

/** Enough to make the bench's start-up archive on an idle machine. On a busy one, the tests do without. */
static final int ARCHIVE_SECONDS = 60;

/** Each test brings new classes, so C2 would compile the same code again and again. This leaves it the hottest. */
static final List<String> THRIFTY_COMPILER = List.of("-XX:Tier4InvocationThreshold=100000",
        "-XX:Tier4MinInvocationThreshold=10000", "-XX:Tier4CompileThreshold=200000",
        "-XX:Tier4BackEdgeThreshold=400000", "-XX:MaxInlineLevel=5", "-XX:FreqInlineSize=100",
        "-XX:InlineSmallCode=800");

void main(String... arguments) throws Exception {
    List<String> names = Stream.of(arguments).filter(argument -> !argument.equals(COVERAGE)).toList();
    TestProject project = TestProject.find();
    Set<Path> sources = sources(project, names);
    Optional<Path> build = BenchBuild.of(project.home());
    if (build.isEmpty()) {
        System.exit(1);
    }
    Path bench = build.get().resolve("bench.jar");
    Path jar = temporaryJar();
    String libraries = bench + File.pathSeparator + System.getProperty("java.class.path");
    if (!compile(sources, project.sourceRoots(), libraries, jar)) {
        System.exit(1);
    }
    if (names.isEmpty()) {
        awaitStartupArchive(build.get());
    }
    String classpath = jar + File.pathSeparator + libraries;
    int status;
    if (List.of(arguments).contains(COVERAGE)) {
        Coverage coverage = new Coverage(project);
        status = run(classpath, coverage.begin(bench), names);
        coverage.report();
    } else {
        status = run(classpath, List.of(), names);
    }
    System.exit(status);
}

/** The files to compile for the named tests. Exits if a class does not exist. */
Set<Path> sources(TestProject project, List<String> names) throws IOException {
    Map<String, Path> all = project.testClasses();
    List<String> classes = names.stream().map(name -> name.replaceFirst("(?<=.)#.*", "")).toList();
    for (String name : classes) {
        if (!all.containsKey(name) && !name.equals("quick")) {
            System.err.println("There is no test class " + name);
            System.exit(2);
        }
    }
    boolean onlyNamed = !classes.isEmpty() && all.keySet().containsAll(classes);
    Set<Path> sources = new LinkedHashSet<>(NEEDED.stream().map(project.home()::resolve).toList());
    sources.addAll(onlyNamed ? classes.stream().map(all::get).toList() : filesIn(project.sourceRoots()));
    return sources;
}

Path temporaryJar() throws IOException {
    Path folder = Files.createTempDirectory("tests");
    Path jar = folder.resolve("tests.jar");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        jar.toFile().delete();
        folder.toFile().delete();
    }));
    return jar;
}

/** All of them, so that tools without a test compile, too. */
List<Path> filesIn(List<Path> folders) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path folder : folders) {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "*.java")) {
            all.forEach(files::add);
        }
    }
    return files;
}

/** The command makes its archive at low priority, and would not finish beside the tests, which start it very often. */
void awaitStartupArchive(Path build) throws InterruptedException {
    for (int seconds = 0; seconds < ARCHIVE_SECONDS && Files.isSymbolicLink(build.resolve("training")); seconds++) {
        Thread.sleep(1_000);
    }
}

/** Compiles files, and the classes in these folders that they use, into a jar. */
boolean compile(Set<Path> sources, List<Path> folders, String libraries, Path jar) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (FileSystem classes = FileSystems.newFileSystem(jar, Map.of("create", "true", "noCompression", "true"));
            StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
        files.setLocationFromPaths(StandardLocation.SOURCE_PATH, folders);
        files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes.getPath("/")));
        return compiler.getTask(null, files, null, List.of("-g", "-parameters", "-proc:none", "-nowarn",
                "-implicit:class", "-cp", libraries), null, files.getJavaFileObjectsFromPaths(sources)).call();
    }
}

/** Where pyenv keeps the Python that it selects. Its shim would take longer than most runs of a node. */
Optional<Path> pythonFolder() throws IOException {
    try (BufferedReader output = new ProcessBuilder("sh", "-c", "pyenv which python3").start().inputReader()) {
        return output.lines().filter(file -> file.contains("/versions/")).findFirst().map(Path::of)
                .map(Path::getParent);
    }
}

/** Some classes end before Java's slower compiler (C2) has saved the time that it takes. All tests take long enough. */
int run(String classpath, List<String> moreOptions, List<String> names) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=" + (names.isEmpty() ? 4 : 1), "-Xms2g", "-Xmx2g",
            "-XX:MaxTenuringThreshold=1", "-XX:MetaspaceSize=512m",
            "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages", "-XX:+UseSerialGC",
            "-Dslf4j.internal.verbosity=ERROR"));
    command.addAll(TestProject.jvmOptions());
    command.addAll(moreOptions);
    command.addAll(THRIFTY_COMPILER);
    command.addAll(List.of("-cp", classpath, "TestLauncher"));
    command.addAll(names);
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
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
