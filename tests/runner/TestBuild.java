import module java.base;
import bench.base.io.FileTree;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Tests or tools, compiled against the bench that {@code lib/bin/maelstrom} has built. The jars are kept in the {@link
 * TestCache}, and used again for as long as neither the bench nor a Java file of the tests changes.
 *
 * @param bench the folder of {@code bench.jar}
 * @param jars the compiled files, with one jar for each call of {@link #with}
 * @param libraries the jars that the compiled files depend on
 */
record TestBuild(TestProject project, TestCache cache, Path bench, List<Path> jars, List<Path> libraries) {

    /** What scripts include, but the bench does not contain. */
    private static final List<String> INCLUDED = List.of("lib/Replica.java", "lib/Rhythm.java");

    private static final String JAR = "tests.jar";
    private static final List<String> COMPILER_OPTIONS =
            List.of("-g", "-parameters", "-proc:none", "-nowarn", "-implicit:class");

    /**
     * Returns a build of only the bench, with the libraries of this JVM. Empty if the bench does not compile, which is
     * explained on stderr.
     */
    static Optional<TestBuild> ofBench(TestProject project, TestCache cache, BenchBuild.Effort effort) {
        List<Path> libraries =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of).toList();
        return BenchBuild.of(project.home(), cache, effort)
                .map(bench -> new TestBuild(project, cache, bench, List.of(), libraries));
    }

    /** Returns the compiled files, then the bench, then the libraries. */
    String classpath() {
        return joined(Stream.of(jars, List.of(bench.resolve("bench.jar")), libraries).flatMap(List::stream).toList());
    }

    /**
     * Adds files to this build, with their {@code //SOURCES} and {@code //DEPS}, and with the classes of the tests that
     * they use. Empty if they do not compile, which is explained on stderr.
     */
    Optional<TestBuild> with(List<Path> files) throws IOException, InterruptedException {
        if (files.isEmpty()) {
            return Optional.of(this);
        }
        Set<Path> sources = new LinkedHashSet<>();
        if (jars.isEmpty()) {
            INCLUDED.forEach(name -> sources.add(project.home().resolve(name)));
        }
        Set<Path> folders = new LinkedHashSet<>(project.sourceRoots());
        boolean needsMore = false;
        for (Path file : files) {
            sources.add(file);
            TestProject.directive("SOURCES", file).forEach(name -> sources.add(file.resolveSibling(name).normalize()));
            folders.add(file.getParent());
            needsMore |= !TestProject.directive("DEPS", file).isEmpty();
        }

        List<Path> more = needsMore ? project.librariesOf(files) : List.of();
        List<Path> newLibraries = Stream.concat(libraries.stream(), more.stream()).distinct().toList();
        String classpath = new TestBuild(project, cache, bench, jars, newLibraries).classpath();
        Path entry = cache.compiled(keyOf(sources, folders, classpath));
        if (Files.notExists(entry) && !compileInto(entry, sources, folders, classpath)) {
            return Optional.empty();
        }
        List<Path> newJars = Stream.concat(jars.stream(), Stream.of(entry.resolve(JAR))).toList();
        return Optional.of(new TestBuild(project, cache, bench, newJars, newLibraries));
    }

    static String joined(List<Path> paths) {
        return paths.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns a name for all that the compiler may read. The paths on the class path change with their contents. */
    private static String keyOf(Set<Path> sources, Set<Path> folders, String classpath) throws IOException {
        SortedSet<Path> inputs = new TreeSet<>(sources);
        for (Path folder : folders) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.java")) {
                files.forEach(inputs::add);
            }
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes((classpath + sources + inputs).getBytes(StandardCharsets.UTF_8));
        for (Path input : inputs) {
            Files.copy(input, all);
        }
        return UUID.nameUUIDFromBytes(all.toByteArray()).toString();
    }

    /** Creates an entry of the cache in one step, so that another run of the tests never finds half of it. */
    private static boolean compileInto(Path entry, Set<Path> sources, Set<Path> folders, String classpath)
            throws IOException {
        Path work = Files.createTempDirectory(entry.getParent(), "unfinished");
        try {
            if (!compile(sources, folders, classpath, work.resolve(JAR))) {
                return false;
            }
            Files.move(work, entry, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            if (Files.notExists(entry)) { // otherwise, another run has been faster
                throw e;
            }
        } finally {
            FileTree.delete(work);
        }
        return true;
    }

    /** Compiles files, and the classes in these folders that they use, into a jar. */
    private static boolean compile(Set<Path> sources, Set<Path> folders, String classpath, Path jar)
            throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> options = Stream.concat(COMPILER_OPTIONS.stream(), Stream.of("-cp", classpath)).toList();
        try (FileSystem classes = FileSystems.newFileSystem(jar, Map.of("create", "true", "noCompression", "true"));
                StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, folders);
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes.getPath("/")));
            return compiler.getTask(null, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
        }
    }
}
