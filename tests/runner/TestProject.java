import module java.base;

/**
 * The sources, libraries and JVM options of the tests: what a build file would declare.
 *
 * @param home the repository's folder
 */
record TestProject(Path home) {

    /** Each core takes a gigabyte of heap, and with more, the longest class would decide the time anyway. */
    private static final int MAX_CORES = 8;

    /** The project that contains the working directory. */
    static TestProject find() {
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(folder -> Files.exists(folder.resolve("tests/AllTests.java")))
                .findFirst()
                .map(TestProject::new)
                .orElseThrow(() -> new IllegalStateException("Run this command inside the repository"));
    }

    /** The cores that the tests plan for. Some tests need two threads that run at once. */
    static int cores() {
        return Math.clamp(Runtime.getRuntime().availableProcessors(), 2, MAX_CORES);
    }

    /** How many test classes run at a time. Half of them mostly wait for processes. */
    static int parallelism() {
        return 2 * cores();
    }

    /** The options that results depend on. */
    static List<String> jvmOptions() throws IOException {
        return List.of(
                "-Djdk.virtualThreadScheduler.parallelism=" + cores(),
                "-Djdk.trackAllThreads=false",
                "-XX:-OmitStackTraceInFastThrow",
                // The root locale, as in the bench, whose commands run in this JVM.
                "-Duser.language=",
                "-Duser.script=",
                "-Duser.country=",
                // On macOS the temporary folder is behind a link, and commands print the real paths of files in it.
                "-Djava.io.tmpdir=" + Path.of(System.getProperty("java.io.tmpdir")).toRealPath());
    }

    /** The file of each test class, by the name of the class. */
    Map<String, Path> testClasses() throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("tests"))) {
            return files.filter(file -> file.toString().endsWith("Test.java"))
                    .collect(
                            Collectors.toMap(file -> file.getFileName().toString().replace(".java", ""), file -> file));
        }
    }

    /** Tests are in the unnamed package, so each folder with a test is a source root, and so is what they share. */
    List<Path> sourceRoots() throws IOException {
        return Stream.concat(
                        testClasses().values().stream().map(Path::getParent), Stream.of(home.resolve("tests/support")))
                .distinct()
                .sorted()
                .toList();
    }

    /** The words behind one of JBang's directives in a file, such as the artifacts of its {@code //DEPS} lines. */
    static List<String> directive(String name, Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .takeWhile(line -> line.startsWith("//"))
                .filter(line -> line.startsWith("//" + name + " "))
                .flatMap(line -> Stream.of(line.split(" +")).skip(1))
                .toList();
    }

    /** The jars that all tests have, and those of the {@code //DEPS} lines in these files. */
    List<Path> librariesOf(Collection<Path> files) throws IOException, InterruptedException {
        List<String> options = new ArrayList<>();
        for (Path file : files) {
            directive("DEPS", file).forEach(artifact -> options.add("--deps=" + artifact));
        }
        return libraries("tests/AllTests.java", options.stream().distinct().toArray(String[]::new));
    }

    /** The jars that a script depends on, or those of a Maven artifact. JBang downloads what is missing. */
    List<Path> libraries(String scriptOrArtifact, String... options) throws IOException, InterruptedException {
        List<String> command =
                Stream.of(
                                List.of(home.resolve("lib/bin/jbang").toString(), "info", "classpath", "--deps-only"),
                                List.of(options),
                                List.of(scriptOrArtifact))
                        .flatMap(List::stream)
                        .toList();
        Process jbang =
                new ProcessBuilder(command)
                        .directory(home.toFile())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        String classpath = jbang.inputReader().readAllAsString().strip();
        if (jbang.waitFor() != 0 || classpath.isEmpty()) {
            throw new IOException("JBang cannot fetch the libraries of " + scriptOrArtifact);
        }
        return Stream.of(classpath.split(File.pathSeparator)).map(Path::of).toList();
    }
}
