import module java.base;
import module java.compiler;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.util.jar.Attributes;
import javax.tools.ToolProvider;

// Makes the bench's jar in a folder, with the libraries beside it:
//
//     java lib/bench/BenchJar.java lib FOLDER LOCAL_MAVEN_REPOSITORY
//
// JBang can do it, too, as the head of Bench.java says, but needs three times as long.

/** What one compiler needs. Each also reads the declarations in the files of the others. */
static final long COMPILER_BYTES = 300_000_000;

static final int MIN_FILES_OF_COMPILER = 100;

void main(String[] args) throws IOException, InterruptedException, NoSuchAlgorithmException {
    Path lib = Path.of(args[0]).toRealPath(); // as the compiler names its files
    Path folder = Path.of(args[1]);
    List<Path> libraries = new BenchLibraries(lib, Path.of(args[2])).jars(folder);
    Path classes = Files.createDirectories(folder.resolve("classes"));
    if (!parts(sources(lib)).parallelStream().allMatch(part -> compile(lib, part, libraries, classes))) {
        System.exit(1);
    }
    copyFiles(lib.resolve("bench"), classes);
    Files.createDirectories(folder.resolve("lib"));
    for (Path library : libraries) {
        copyLibrary(library, folder.resolve("lib").resolve(library.getFileName()));
    }
    pack(classes, libraries, folder.resolve("bench.jar"));
    packHelper(lib.resolve("Maelstrom.java"), classes, folder.resolve("lib/helper.jar"));
}

/** The bench and the helper. */
List<Path> sources(Path lib) throws IOException {
    try (Stream<Path> bench = Files.walk(lib.resolve("bench"))) {
        return Stream.concat(
                        bench.filter(file -> file.toString().endsWith(".java")),
                        Stream.of(lib.resolve("Maelstrom.java")))
                .toList();
    }
}

/** One part for each core. Neighbours stay together, because they use the same declarations. */
List<List<Path>> parts(List<Path> sources) {
    Runtime machine = Runtime.getRuntime();
    int count = Math.clamp(machine.maxMemory() / COMPILER_BYTES, 1, machine.availableProcessors());
    int size = Math.max(MIN_FILES_OF_COMPILER, Math.ceilDiv(sources.size(), count));
    return sources.stream().sorted().gather(Gatherers.windowFixed(size)).toList();
}

boolean compile(Path lib, List<Path> sources, List<Path> libraries, Path classes) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
        files.setLocationFromPaths(StandardLocation.CLASS_PATH, libraries);
        files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
        files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of(lib, lib.resolve("bench")));
        List<String> options = List.of("-g", "-parameters", "-proc:none", "-nowarn", "-implicit:none");
        return compiler.getTask(
                        null,
                        withSourcesOnlyIn(lib.resolve("bench"), files),
                        null,
                        options,
                        null,
                        files.getJavaFileObjectsFromPaths(sources))
                .call();
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

/** The root of the bench's packages is lib. A user's file there, such as Process.java, would hide a class of Java. */
JavaFileManager withSourcesOnlyIn(Path bench, StandardJavaFileManager files) {
    return new ForwardingJavaFileManager<>(files) {
        @Override
        public Iterable<JavaFileObject> list(
                Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
                throws IOException {
            Iterable<JavaFileObject> all = super.list(location, packageName, kinds, recurse);
            if (location != StandardLocation.SOURCE_PATH) {
                return all;
            }
            return StreamSupport.stream(all.spliterator(), false)
                    .filter(file -> files.asPath(file).startsWith(bench))
                    .toList();
        }
    };
}

/** Puts pages and texts among the classes, each into the folder {@code bench} as it lies here. */
void copyFiles(Path bench, Path classes) throws IOException {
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
 * Copies a library. Classes older than Java 6 get the form of today: the JVM keeps no others in its start-up archive,
 * and those of picocli are that old. {@code maelstrom test --help} takes 0.69 s of CPU time, and 0.84 s without this.
 */
void copyLibrary(Path from, Path to) throws IOException {
    try (JarFile jar = new JarFile(from.toFile())) {
        List<JarEntry> entries = Collections.list(jar.entries());
        ClassFile modern =
                ClassFile.of(
                        StackMapsOption.GENERATE_STACK_MAPS,
                        ClassHierarchyResolverOption.of(
                                ClassHierarchyResolver.ofResourceParsing(name ->
                                                open(
                                                        jar,
                                                        name.packageName().replace('.', '/')
                                                                + "/"
                                                                + name.displayName()
                                                                + ".class"))
                                        .orElse(ClassHierarchyResolver.defaultResolver())));
        if (entries.stream().noneMatch(entry -> entry.getName().endsWith(".class") && isOld(read(jar, entry)))) {
            Files.copy(from, to);
            return;
        }
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(to))) {
            for (JarEntry entry : entries) {
                byte[] bytes = read(jar, entry);
                out.putNextEntry(new JarEntry(entry.getName()));
                out.write(entry.getName().endsWith(".class") && isOld(bytes) ? modernized(bytes, modern) : bytes);
            }
        }
    }
}

boolean isOld(byte[] type) {
    return ByteBuffer.wrap(type).getShort(6) < ClassFile.JAVA_6_VERSION; // after the magic number and the minor version
}

byte[] modernized(byte[] type, ClassFile modern) {
    ClassTransform methods = ClassTransform.transformingMethodBodies((code, element) -> code.with(element));
    return modern.transformClass(
            modern.parse(type),
            methods.andThen(ClassTransform.endHandler(each -> each.withVersion(ClassFile.latestMajorVersion(), 0))));
}

InputStream open(JarFile jar, String name) {
    JarEntry entry = jar.getJarEntry(name);
    return entry == null ? null : new ByteArrayInputStream(read(jar, entry));
}

byte[] read(JarFile jar, JarEntry entry) {
    try (InputStream in = jar.getInputStream(entry)) {
        return in.readAllBytes();
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

void pack(Path classes, List<Path> libraries, Path jar) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, "Bench");
    // Otherwise Java warns of scripts whose libraries have parts in C, such as SQLite's.
    manifest.getMainAttributes().put(new Attributes.Name("Enable-Native-Access"), "ALL-UNNAMED");
    manifest.getMainAttributes()
            .put(
                    Attributes.Name.CLASS_PATH,
                    libraries.stream().map(library -> "lib/" + library.getFileName()).collect(Collectors.joining(" ")));
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
            Stream<Path> files = Files.walk(classes)) {
        write(files, classes, out);
    }
}

/**
 * The helper's classes once more, by themselves: what nodes have in common is in the archive with which they start.
 * The source goes with them, so that the bench can tell which scripts need not compile it again.
 */
void packHelper(Path source, Path classes, Path jar) throws IOException {
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
            Stream<Path> files = Files.list(classes)) {
        write(files.filter(file -> file.getFileName().toString().matches("Maelstrom.*\\.class")), classes, out);
        out.putNextEntry(new JarEntry("Maelstrom.source"));
        Files.copy(source, out);
    }
}

void write(Stream<Path> files, Path classes, JarOutputStream out) throws IOException {
    for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        out.putNextEntry(new JarEntry(classes.relativize(file).toString().replace(File.separatorChar, '/')));
        Files.copy(file, out);
    }
}
