import module java.base;
import module java.compiler;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import javax.tools.ToolProvider;

// Builds the bench from its sources. Java runs this file directly:
//
//     java lib/bench/BenchJar.java lib FOLDER LOCAL_MAVEN_REPOSITORY
//
// Afterwards, FOLDER contains:
//
//     bench.jar        the bench, with its resources
//     lib/*.jar        the libraries, which the manifest of bench.jar names
//     lib/helper.jar   the helper (lib/Maelstrom.java) by itself
//     classes/         the compiler's output, which the caller may delete
//
// JBang can build the bench, too, from the directives at the top of Bench.java, but needs three times as long.

/**
 * The heap that one compiler needs. Several compilers run in parallel, and each also reads the declarations in the
 * files of the others. On two cores, a build takes 12 s with two compilers, and 16 s with one.
 */
static final long HEAP_BYTES_PER_COMPILER = 300_000_000;

/** Keeps a small set of sources from being spread over compilers that would have little to do. */
static final int MIN_FILES_PER_COMPILER = 100;

/** Where a class file has its major version: after the magic number (4 bytes) and the minor version (2 bytes). */
static final int MAJOR_VERSION_OFFSET = 6;

void main(String[] args) throws IOException, InterruptedException, NoSuchAlgorithmException {
    Path lib = Path.of(args[0]).toRealPath(); // the compiler names files by their real paths
    Path folder = Path.of(args[1]);
    Path mavenRepository = Path.of(args[2]);
    List<Path> libraries = new BenchLibraries(lib, mavenRepository).jars(folder);

    Path classes = Files.createDirectories(folder.resolve("classes"));
    List<List<Path>> batches = splitIntoBatches(findSources(lib));
    boolean hasCompiled = batches.parallelStream().allMatch(batch -> compile(lib, batch, libraries, classes));
    if (!hasCompiled) {
        System.exit(1);
    }
    copyResources(lib.resolve("bench"), classes);

    Path libraryFolder = Files.createDirectories(folder.resolve("lib"));
    for (Path library : libraries) {
        copyLibrary(library, libraryFolder.resolve(library.getFileName()));
    }
    packBench(classes, libraries, folder.resolve("bench.jar"));
    packHelper(lib.resolve("Maelstrom.java"), classes, folder.resolve("lib/helper.jar"));
}

/** Returns the Java files of the bench, and the helper. */
List<Path> findSources(Path lib) throws IOException {
    try (Stream<Path> files = Files.walk(lib.resolve("bench"))) {
        Stream<Path> benchSources = files.filter(file -> file.toString().endsWith(".java"));
        return Stream.concat(benchSources, Stream.of(lib.resolve("Maelstrom.java"))).toList();
    }
}

/**
 * Splits the sources into one batch per core, or fewer if the heap is too small for that many compilers. Files of the
 * same package stay together, because they use the same declarations.
 */
List<List<Path>> splitIntoBatches(List<Path> sources) {
    Runtime runtime = Runtime.getRuntime();
    int compilers = Math.clamp(runtime.maxMemory() / HEAP_BYTES_PER_COMPILER, 1, runtime.availableProcessors());
    int batchSize = Math.max(MIN_FILES_PER_COMPILER, Math.ceilDiv(sources.size(), compilers));
    return sources.stream().sorted().gather(Gatherers.windowFixed(batchSize)).toList();
}

/** Compiles one batch of sources into {@code classes}. Returns false if the compiler has reported an error. */
boolean compile(Path lib, List<Path> sources, List<Path> libraries, Path classes) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
        files.setLocationFromPaths(StandardLocation.CLASS_PATH, libraries);
        files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
        files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of(lib, lib.resolve("bench")));
        JavaFileManager benchFiles = withSourcesOnlyIn(lib.resolve("bench"), files);

        // With -implicit:none, this compiler writes no classes for the files of other batches.
        List<String> options = List.of("-g", "-parameters", "-proc:none", "-nowarn", "-implicit:none");
        Iterable<? extends JavaFileObject> units = files.getJavaFileObjectsFromPaths(sources);
        // The nulls choose javac's defaults: errors go to stderr, and no classes get annotation processing.
        return compiler.getTask(null, benchFiles, null, options, null, units).call();
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

/**
 * Returns a file manager whose source path shows only the files below {@code bench}. The source path must include
 * {@code lib}, the root of the bench's packages. A user's file there, such as Process.java, would hide a JDK class.
 */
JavaFileManager withSourcesOnlyIn(Path bench, StandardJavaFileManager files) {
    return new ForwardingJavaFileManager<>(files) {
        @Override
        public Iterable<JavaFileObject> list(
                Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
                throws IOException {
            Iterable<JavaFileObject> listed = super.list(location, packageName, kinds, recurse);
            if (location != StandardLocation.SOURCE_PATH) {
                return listed;
            }
            return StreamSupport.stream(listed.spliterator(), false)
                    .filter(file -> files.asPath(file).startsWith(bench))
                    .toList();
        }
    };
}

/** Copies all files except Java sources and images, such as help texts, to the same path below {@code classes}. */
void copyResources(Path bench, Path classes) throws IOException {
    try (Stream<Path> files = Files.walk(bench)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
            if (file.toString().matches(".*\\.(java|png)")) {
                continue;
            }
            Path copy = classes.resolve("bench").resolve(bench.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
    }
}

/**
 * Copies a library, and upgrades class files that are older than Java 6 to the current format. The JVM leaves such
 * classes out of its start-up archive, and those of picocli are that old. {@code maelstrom test --help} takes 0.38 s of
 * CPU time with the upgrade, and 0.48 s without it.
 */
void copyLibrary(Path from, Path to) throws IOException {
    try (JarFile jar = new JarFile(from.toFile())) {
        List<JarEntry> entries = Collections.list(jar.entries());
        boolean hasOldClasses = entries.stream().anyMatch(entry -> isClass(entry) && isBeforeJava6(read(jar, entry)));
        if (!hasOldClasses) {
            Files.copy(from, to);
            return;
        }

        ClassFile writer = stackMapWriter(jar);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(to))) {
            for (JarEntry entry : entries) {
                byte[] bytes = read(jar, entry);
                out.putNextEntry(new JarEntry(entry.getName()));
                out.write(isClass(entry) && isBeforeJava6(bytes) ? upgrade(bytes, writer) : bytes);
            }
        }
    }
}

boolean isClass(JarEntry entry) {
    return entry.getName().endsWith(".class");
}

boolean isBeforeJava6(byte[] classFile) {
    return ByteBuffer.wrap(classFile).getShort(MAJOR_VERSION_OFFSET) < ClassFile.JAVA_6_VERSION;
}

/**
 * Returns a class file writer that generates the stack maps which the current format requires. For that it must know
 * the superclasses of the library's classes, so it looks them up in the jar, and then in the JDK.
 */
ClassFile stackMapWriter(JarFile jar) {
    ClassHierarchyResolver inJar = ClassHierarchyResolver.ofResourceParsing(type -> openClass(jar, type));
    ClassHierarchyResolver resolver = inJar.orElse(ClassHierarchyResolver.defaultResolver());
    return ClassFile.of(StackMapsOption.GENERATE_STACK_MAPS, ClassHierarchyResolverOption.of(resolver));
}

/** Returns the class file in the current format. */
byte[] upgrade(byte[] classFile, ClassFile writer) {
    // Copying each instruction makes the writer build the method again, this time with a stack map.
    ClassTransform rebuildMethods = ClassTransform.transformingMethodBodies((code, element) -> code.with(element));
    ClassTransform setVersion = ClassTransform.endHandler(type -> type.withVersion(ClassFile.latestMajorVersion(), 0));
    return writer.transformClass(writer.parse(classFile), rebuildMethods.andThen(setVersion));
}

/** Returns the contents of a class file in the jar, or null if the jar does not have this class. */
InputStream openClass(JarFile jar, ClassDesc type) {
    JarEntry entry = jar.getJarEntry(type.packageName().replace('.', '/') + "/" + type.displayName() + ".class");
    return entry == null ? null : new ByteArrayInputStream(read(jar, entry));
}

byte[] read(JarFile jar, JarEntry entry) {
    try (InputStream in = jar.getInputStream(entry)) {
        return in.readAllBytes();
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

/** Writes the executable jar with everything in {@code classes}. */
void packBench(Path classes, List<Path> libraries, Path jar) throws IOException {
    // In a manifest, a line that begins with a space continues the line above, so each library has two spaces.
    String classPath =
            libraries.stream().map(library -> "lib/" + library.getFileName()).collect(Collectors.joining("\n  "));
    // Without native access, Java prints a warning for scripts whose libraries have native code, such as SQLite.
    String manifest = "Main-Class: Bench\nEnable-Native-Access: ALL-UNNAMED\nClass-Path: " + classPath + "\n";
    Path manifestFile = Files.writeString(jar.resolveSibling("manifest.txt"), manifest);
    createJar(jar, List.of("--manifest", manifestFile.toString(), "-C", classes.toString(), "."));
    Files.delete(manifestFile);
}

/**
 * Writes a jar with only the helper's classes. All nodes share these, so they go into the nodes' start-up archive. The
 * jar also has the helper's source, from which the bench can tell whether a script needs to compile the helper again.
 */
void packHelper(Path source, Path classes, Path jar) throws IOException {
    Files.copy(source, classes.resolve("Maelstrom.source"));
    List<String> arguments = new ArrayList<>(List.of("--no-manifest"));
    try (DirectoryStream<Path> files = Files.newDirectoryStream(classes, "Maelstrom*")) {
        files.forEach(file -> arguments.addAll(List.of("-C", classes.toString(), file.getFileName().toString())));
    }
    createJar(jar, arguments);
}

/** Runs the JDK's {@code jar} tool, which prints its own errors. */
void createJar(Path jar, List<String> arguments) throws IOException {
    String[] command =
            Stream.concat(Stream.of("--create", "--file", jar.toString()), arguments.stream()).toArray(String[]::new);
    if (java.util.spi.ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, command) != 0) {
        throw new IOException("cannot write " + jar);
    }
}
