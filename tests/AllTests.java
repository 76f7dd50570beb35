///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//DEPS com.tngtech.archunit:archunit:1.5.1
//DEPS org.pitest:pitest-entry:1.30.2
//DEPS org.seleniumhq.selenium:selenium-chrome-driver:4.38.0
//COMPILE_OPTIONS -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -XX:+UseSerialGC

import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

// Runs all tests, or only the named classes: lib/bin/jbang tests/AllTests.java VerdictsTest HelperTest
// The word quick stands for the tests of the helper, of the scripts, and of what people type and save:
//   lib/bin/jbang tests/AllTests.java quick
//
// This compiles the classes with what they use, against the bench that lib/bin/maelstrom has built. Then
// support/TestLauncher.java runs them.

static final Pattern BUILD = Pattern.compile("    bench\\.build = (.+)");

/** What runs the tests, and what scripts include, but not the bench. */
static final List<String> NEEDED =
        List.of("tests/support/TestLauncher.java", "lib/Replica.java", "lib/Rhythm.java");

/** A command plays so many runs after a valid one, on a quiet machine as on a busy one. A test may ask for more. */
static final String OTHER_RUNS = "5";

/** Enough to make the bench's start-up archive on an idle machine. On a busy one, the tests do without. */
static final int ARCHIVE_SECONDS = 60;

/** Each test brings new classes, so C2 would compile the same code again and again. This leaves it the hottest. */
static final List<String> THRIFTY_COMPILER = List.of("-XX:Tier4InvocationThreshold=100000",
        "-XX:Tier4MinInvocationThreshold=10000", "-XX:Tier4CompileThreshold=200000",
        "-XX:Tier4BackEdgeThreshold=400000", "-XX:MaxInlineLevel=5", "-XX:FreqInlineSize=100",
        "-XX:InlineSmallCode=800");

void main(String... names) throws Exception {
    Path home = home();
    Map<String, Path> all = testsIn(home.resolve("tests"));
    for (String name : names) {
        if (!all.containsKey(name) && !name.equals("quick")) {
            System.err.println("There is no test class " + name);
            System.exit(2);
        }
    }
    boolean onlyNamed = names.length > 0 && Stream.of(names).allMatch(all::containsKey);
    List<Path> folders = folders(all.values(), home);
    Set<Path> sources = new LinkedHashSet<>(NEEDED.stream().map(home::resolve).toList());
    sources.addAll(onlyNamed ? Stream.of(names).map(all::get).toList() : filesIn(folders));
    Optional<Path> bench = builtBench(home);
    if (bench.isEmpty()) {
        System.exit(1);
    }
    Path folder = Files.createTempDirectory("tests");
    Path jar = folder.resolve("tests.jar");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        jar.toFile().delete();
        folder.toFile().delete();
    }));
    String libraries = bench.get() + File.pathSeparator + System.getProperty("java.class.path");
    boolean compiled = compile(sources, folders, libraries, jar);
    if (compiled && names.length == 0) {
        awaitStartupArchive(bench.get().getParent());
    }
    System.exit(compiled ? run(jar + File.pathSeparator + libraries, names) : 1);
}

Path home() {
    Path home = Path.of("").toAbsolutePath();
    while (!Files.exists(home.resolve("tests/AllTests.java"))) {
        home = home.getParent();
    }
    return home;
}

/** The files of the test classes in a folder and below, by name. */
Map<String, Path> testsIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
        return files.filter(file -> file.toString().endsWith("Test.java")).collect(Collectors.toMap(
                file -> file.getFileName().toString().replace(".java", ""), file -> file));
    }
}

/** Where a test class finds others by their names. */
List<Path> folders(Collection<Path> tests, Path home) {
    return Stream.concat(Stream.of(home.resolve("tests/support")), tests.stream().map(Path::getParent)).distinct()
            .toList();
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

/** The jar of the bench; empty if it cannot be built. The command builds it if needed, and Java tells where it is. */
Optional<Path> builtBench(Path home) throws IOException {
    ProcessBuilder command = new ProcessBuilder(home.resolve("lib/bin/maelstrom").toString()).redirectErrorStream(true);
    command.environment().put("MAELSTROM_JAVA_OPTIONS", "-Duser.language=en -XshowSettings:properties --dry-run");
    try (BufferedReader output = command.start().inputReader()) {
        String line = output.readLine();
        while (line != null && !line.equals("Property settings:")) {
            System.err.println(line);
            line = output.readLine();
        }
        return output.readAllLines().stream().map(BUILD::matcher).filter(Matcher::matches)
                .map(found -> Path.of(found.group(1), "bench.jar")).findFirst();
    }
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
int run(String classpath, String... names) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=" + (names.length == 0 ? 4 : 1), "-Xms2g", "-Xmx2g",
            "-XX:MaxTenuringThreshold=1", "-XX:MetaspaceSize=512m",
            "-Djdk.virtualThreadScheduler.parallelism=2", "-Djdk.trackAllThreads=false",
            "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages", "-XX:+UseSerialGC",
            "-XX:-OmitStackTraceInFastThrow", "-Dslf4j.internal.verbosity=ERROR"));
    // On macOS the temporary folder is behind a link, and commands print the real paths of files in it.
    command.add("-Djava.io.tmpdir=" + Path.of(System.getProperty("java.io.tmpdir")).toRealPath());
    command.addAll(THRIFTY_COMPILER);
    command.addAll(List.of("-cp", classpath, "TestLauncher"));
    command.addAll(List.of(names));
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().put("MAELSTROM_OTHER_RUNS", OTHER_RUNS);
    builder.environment().put("MAELSTROM_RACES", "off"); // only RaceSearchTest pays for a race build
    builder.environment().put("CI", "true"); // searches have a fixed seed
    pythonFolder().ifPresent(folder -> builder.environment().put("PATH", folder + ":" + System.getenv("PATH")));
    Process tests = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(tests::destroy));
    return tests.waitFor();
}
