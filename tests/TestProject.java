import module java.base;

/**
 * The sources, libraries and JVM options of the tests: what a build file would declare.
 *
 * @param home the repository's folder
 */
record TestProject(Path home) {

    /** The project that contains the working directory. */
    static TestProject find() {
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(folder -> Files.exists(folder.resolve("tests/AllTests.java"))).findFirst().map(TestProject::new)
                .orElseThrow(() -> new IllegalStateException("Run this command inside the repository"));
    }

    /** The options that results depend on. */
    static List<String> jvmOptions() throws IOException {
        return List.of("-Djdk.virtualThreadScheduler.parallelism=2", "-Djdk.trackAllThreads=false",
                "-XX:-OmitStackTraceInFastThrow",
                // The root locale, as in the bench, whose commands run in this JVM.
                "-Duser.language=", "-Duser.script=", "-Duser.country=",
                // On macOS the temporary folder is behind a link, and commands print the real paths of files in it.
                "-Djava.io.tmpdir=" + Path.of(System.getProperty("java.io.tmpdir")).toRealPath());
    }

    /** The file of each test class, by the name of the class. */
    Map<String, Path> testClasses() throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("tests"))) {
            return files.filter(file -> file.toString().endsWith("Test.java")).collect(Collectors.toMap(
                    file -> file.getFileName().toString().replace(".java", ""), file -> file));
        }
    }

    /** Tests are in the unnamed package, so each folder with a test is a source root. */
    List<Path> sourceRoots() throws IOException {
        return testClasses().values().stream().map(Path::getParent).distinct().sorted().toList();
    }

    /** The jars that a script depends on, or those of a Maven artifact. JBang downloads what is missing. */
    List<Path> libraries(String scriptOrArtifact) throws IOException, InterruptedException {
        Process jbang = new ProcessBuilder(home.resolve("lib/bin/jbang").toString(), "info", "classpath", "--deps-only",
                scriptOrArtifact).directory(home.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String classpath = jbang.inputReader().readAllAsString().strip();
        if (jbang.waitFor() != 0 || classpath.isEmpty()) {
            throw new IOException("JBang cannot fetch the libraries of " + scriptOrArtifact);
        }
        return Stream.of(classpath.split(File.pathSeparator)).map(Path::of).toList();
    }
}
