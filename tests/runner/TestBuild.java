import module java.base;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Tests or tools, compiled against the bench that {@code lib/bin/maelstrom} has built. It lasts until this JVM ends.
 *
 * @param bench     the folder of {@code bench.jar}
 * @param classpath the compiled files, then the bench, then the libraries
 */
record TestBuild(Path bench, String classpath) {

    /** What scripts include, but the bench does not contain. */
    private static final List<String> INCLUDED = List.of("lib/Replica.java", "lib/Rhythm.java");

    /**
     * Compiles files with their {@code //SOURCES}, and with the classes of the tests that they use. Empty if that
     * fails, which is explained on stderr.
     *
     * @param libraries the class path for files without {@code //DEPS} lines
     * @param trains    as for {@link BenchBuild#of}
     */
    static Optional<TestBuild> of(TestProject project, List<Path> files, String libraries, boolean trains)
            throws IOException, InterruptedException {
        Optional<Path> bench = BenchBuild.of(project.home(), trains);
        if (bench.isEmpty()) {
            return Optional.empty();
        }
        Set<Path> sources = new LinkedHashSet<>(INCLUDED.stream().map(project.home()::resolve).toList());
        Set<Path> folders = new LinkedHashSet<>(project.sourceRoots());
        boolean needsMore = false;
        for (Path file : files) {
            sources.add(file);
            TestProject.directive("SOURCES", file).forEach(name -> sources.add(file.resolveSibling(name).normalize()));
            folders.add(file.getParent());
            needsMore |= !TestProject.directive("DEPS", file).isEmpty();
        }
        String jars =
                bench.get().resolve("bench.jar")
                        + File.pathSeparator
                        + (needsMore ? joined(project.librariesOf(files)) : libraries);
        Path jar = temporaryJar();
        return compile(sources, folders, jars, jar)
                ? Optional.of(new TestBuild(bench.get(), jar + File.pathSeparator + jars))
                : Optional.empty();
    }

    private static String joined(List<Path> jars) {
        return jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static Path temporaryJar() throws IOException {
        Path folder = Files.createTempDirectory("tests");
        Path jar = folder.resolve("tests.jar");
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            jar.toFile().delete();
                            folder.toFile().delete();
                        }));
        return jar;
    }

    /** Compiles files, and the classes in these folders that they use, into a jar. */
    private static boolean compile(Set<Path> sources, Set<Path> folders, String libraries, Path jar)
            throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (FileSystem classes = FileSystems.newFileSystem(jar, Map.of("create", "true", "noCompression", "true"));
                StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, folders);
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes.getPath("/")));
            return compiler.getTask(
                            null,
                            files,
                            null,
                            List.of("-g", "-parameters", "-proc:none", "-nowarn", "-implicit:class", "-cp", libraries),
                            null,
                            files.getJavaFileObjectsFromPaths(sources))
                    .call();
        }
    }
}
