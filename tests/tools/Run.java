///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//COMPILE_OPTIONS -J-XX:TieredStopAtLevel=1
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//SOURCES ../runner/BenchBuild.java ../runner/TestBuild.java ../runner/TestCache.java ../runner/TestProject.java
//SOURCES ../support/TestSwitch.java ../../lib/bench/base/io/FileTree.java

// Runs a tool of this folder that uses classes of the bench. It is compiled against the bench that lib/bin/maelstrom
// has built, and gets the libraries and JVM options of its own //DEPS and //RUNTIME_OPTIONS lines.
//
//     lib/bin/jbang tests/tools/Run.java TOOL [ARGUMENT ...]
//     lib/bin/jbang tests/tools/Run.java --compile FILE ...
//
// The second form only checks that files compile. A tool that begins like this file is a JBang script by itself.

final TestProject project = TestProject.find();
final TestCache cache = TestCache.find(project.home());

void main(String... args) throws IOException, InterruptedException {
    String first = args.length > 0 ? args[0] : "";
    List<String> arguments = Stream.of(args).skip(1).toList();
    if (first.equals("--compile")) {
        Optional<TestBuild> bench = buildBench();
        for (String file : arguments) { // each alone, so that none can use the libraries of another
            build(bench, List.of(Path.of(file).toAbsolutePath()));
        }
        return;
    }
    String name = first.replaceAll(".*/|\\.java$", "");
    SortedMap<String, Path> tools = tools();
    if (!tools.containsKey(name)) {
        System.err.println((name.isEmpty() ? "Name a tool" : "This runs no tool " + name) + ". It runs "
                + String.join(", ", tools.keySet()) + "; JBang runs the others by itself");
        System.exit(2);
    }
    Path file = tools.get(name);
    String classpath = build(buildBench(), List.of(file)).classpath();
    List<String> command = Stream.of(List.of(System.getProperty("java.home") + "/bin/java"),
            TestProject.directive("RUNTIME_OPTIONS", file), List.of("-cp", classpath, name),
            arguments).flatMap(List::stream).toList();
    ProcessBuilder java = new ProcessBuilder(new ArrayList<>(command)).inheritIO();
    cache.applyTo(java);
    TestSwitch.REWRITE.keepFromTests(java); // the tool writes its baseline, but tests must compare their results
    Process tool = java.start();
    Runtime.getRuntime().addShutdownHook(new Thread(tool::destroy));
    System.exit(tool.waitFor());
}

/** The programs in this folder that JBang cannot run, by their names. */
SortedMap<String, Path> tools() throws IOException {
    SortedMap<String, Path> tools = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(project.home().resolve("tests/tools"), "*.java")) {
        for (Path file : files) {
            String source = Files.readString(file);
            if (source.contains("\nvoid main(") && !source.startsWith("///usr/bin/env jbang")) {
                tools.put(file.getFileName().toString().replace(".java", ""), file);
            }
        }
    }
    return tools;
}

Optional<TestBuild> buildBench() {
    return TestBuild.ofBench(project, cache, BenchBuild.Effort.WITH_ARCHIVE);
}

/** Ends this program if the bench or the files do not compile. */
TestBuild build(Optional<TestBuild> bench, List<Path> files) throws IOException, InterruptedException {
    Optional<TestBuild> build = bench.isPresent() ? bench.get().with(files) : bench;
    if (build.isEmpty()) {
        System.exit(1);
    }
    return build.get();
}
