package bench.program.java;

import module java.base;
import module java.compiler;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.program.BuildException;
import java.lang.classfile.Attributes;
import java.util.spi.ToolProvider;

/**
 * Builds a JBang script with the JDK's compiler in this process, which takes a third of JBang's time.
 *
 * <p>The helper, {@code lib/Maelstrom.java}, takes longer to compile than most scripts. So the bench comes with a jar
 * of the helper's classes. If a script includes exactly that helper, only its other files are compiled.
 */
public final class Compiler {

    /** The options with which JBang compiles a script by default, and with which the helper's jar was built. */
    public static final List<String> DEFAULT_OPTIONS = List.of("-g", "-parameters");

    /** More errors do not fit on a screen. One missing semicolon makes the compiler print 17. */
    private static final int MAX_ERRORS = 4;

    private static final Pattern START_OF_ERROR = Pattern.compile("(?m)^(?=\\S.*\\.java:\\d+: error: )");

    /** The entry of the helper's jar with its source. If the name ended in .java, the compiler would pick it up. */
    private static final String HELPER_SOURCE_ENTRY = "Maelstrom.source";

    /** Matches the declaration of a type whose name begins with "Maelstrom", as those of all helper classes do. */
    private static final Pattern HELPER_LIKE_TYPE = Pattern.compile("\\b(class|interface|record|enum)\\s+Maelstrom");

    private final Context context;
    private final Sources sources;
    private final List<Path> libraries;
    private final List<String> options;

    public Compiler(Context context, Sources sources, List<Path> libraries, List<String> options) {
        this.context = context;
        this.sources = sources;
        this.libraries = libraries;
        this.options = new ArrayList<>(options);
        if (sources.needsPreview()) {
            this.options.addAll(List.of("--enable-preview", "-source", Integer.toString(Runtime.version().feature())));
        }
    }

    /**
     * Compiles the script into a jar with a main class.
     *
     * @throws BuildException with the compiler's messages, or if there is no main class
     */
    public void compileToJar(Path jar) throws IOException {
        Path classes = Files.createDirectory(jar.resolveSibling("classes"));
        compileToFolder(classes);
        String mainClass = sources.mainClass().isPresent() ? declaredMainClass(classes) : findMainClass(classes);

        String[] arguments = {"-c", "-f", jar.toString(), "--main-class", mainClass, "-C", classes.toString(), "."};
        StringWriter messages = new StringWriter();
        PrintWriter out = new PrintWriter(messages);
        int status = ToolProvider.findFirst("jar").orElseThrow(Compiler::noJdk).run(out, out, arguments);
        if (status != 0) {
            throw new IOException(messages.toString().lines().findFirst().orElse("cannot write " + jar));
        }
        FileTree.delete(classes);
    }

    /**
     * Writes the classes of the script and of the helper into an existing folder.
     *
     * @throws BuildException with the compiler's messages
     */
    void compileToFolder(Path classes) throws IOException {
        Optional<Path> helperJar = context.installation().built("lib/helper.jar");
        if (helperJar.isPresent() && includesHelperOf(helperJar.get())) {
            List<Path> otherFiles = sources.files().stream().filter(file -> !file.equals(sources.helper())).toList();
            runJavac(otherFiles, Stream.concat(libraries.stream(), helperJar.stream()).toList(), classes);
            copyClasses(helperJar.get(), classes);
        } else {
            runJavac(sources.files(), libraries, classes);
        }
    }

    private void runJavac(List<Path> files, List<Path> classpath, Path classes) throws IOException {
        JavaCompiler compiler = javax.tools.ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw noJdk();
        }
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("-d", classes.toString(), "-classpath", ClassPaths.join(classpath)));
        List<Path> shownFiles = files.stream().map(context::shown).map(context::resolve).toList(); // for the messages

        StringWriter messages = new StringWriter();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
            var units = manager.getJavaFileObjectsFromPaths(shownFiles);
            boolean hasCompiled = compiler.getTask(messages, manager, null, arguments, null, units).call();
            if (!hasCompiled) {
                throw new BuildException(messages.toString().stripTrailing());
            }
        }
    }

    private static BuildException noJdk() {
        String message = "Java %d in %s is a JRE, without a compiler: install the JDK. Java nodes need one";
        return new BuildException(message.formatted(Runtime.version().feature(), System.getProperty("java.home")));
    }

    /** Returns the first errors among the compiler's messages, and says how many follow. */
    public static String firstErrors(String messages) {
        List<String> errors = START_OF_ERROR.splitAsStream(messages).toList();
        if (errors.size() <= MAX_ERRORS) {
            return messages;
        }
        return String.join("", errors.subList(0, MAX_ERRORS))
                + "and %d more errors, which may come from these".formatted(errors.size() - MAX_ERRORS);
    }

    // ---- the precompiled helper ----

    /** Whether compiling the script's copy of the helper would give the classes in this jar. */
    private boolean includesHelperOf(Path helperJar) throws IOException {
        // The bench's own libraries lie beside the helper's jar.
        boolean hasOnlyBundledLibraries =
                !libraries.isEmpty() && libraries.stream().allMatch(jar -> jar.startsWith(helperJar.getParent()));
        if (!hasOnlyBundledLibraries || !options.equals(DEFAULT_OPTIONS)) {
            return false;
        }

        // If a second file may declare a class of the helper, the compiler has to see both files.
        Path helper = sources.helper();
        List<Path> candidates = sources.files().stream().filter(this::mayDeclareHelperClass).toList();
        if (helper.equals(sources.script) || !candidates.equals(List.of(helper))) {
            return false;
        }

        try (JarFile jar = new JarFile(helperJar.toFile())) {
            byte[] bundledSource = jar.getInputStream(jar.getEntry(HELPER_SOURCE_ENTRY)).readAllBytes();
            return Arrays.equals(bundledSource, sources.content(helper));
        }
    }

    private boolean mayDeclareHelperClass(Path file) {
        return file.getFileName().toString().startsWith("Maelstrom")
                || HELPER_LIKE_TYPE.matcher(new String(sources.content(file), StandardCharsets.ISO_8859_1)).find();
    }

    private static void copyClasses(Path jar, Path folder) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : Collections.list(file.entries())) {
                if (entry.getName().endsWith(".class")) {
                    Files.copy(file.getInputStream(entry), folder.resolve(entry.getName()));
                }
            }
        }
    }

    // ---- the main class ----

    /** Returns the class that the script's line {@code //MAIN} names. */
    private String declaredMainClass(Path classes) {
        String name = sources.mainClass().orElseThrow();
        if (Files.notExists(classes.resolve(name.replace('.', '/') + ".class"))) {
            String message = "%s: there is no class %s, which the line //MAIN names";
            throw new BuildException(message.formatted(context.shown(sources.script), name));
        }
        return name;
    }

    /** Returns the class with a main method in the script's own file. Of several, one named like the file wins. */
    private String findMainClass(Path classes) throws IOException {
        String fileName = sources.script.getFileName().toString();
        SortedSet<String> candidates = new TreeSet<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                ClassModel type = ClassFile.of().parse(file);
                if (hasMainMethod(type) && isCompiledFrom(fileName, type)) {
                    candidates.add(type.thisClass().asInternalName().replace('/', '.'));
                }
            }
        }
        if (candidates.isEmpty()) {
            throw new BuildException(context.shown(sources.script) + ": there is no main method");
        }
        String baseName = fileName.replaceFirst("\\.java$", "");
        return candidates.stream().filter(name -> name.endsWith(baseName)).findFirst().orElse(candidates.first());
    }

    private static boolean hasMainMethod(ClassModel type) {
        return type.methods().stream().anyMatch(method -> method.methodName().equalsString("main"));
    }

    private static boolean isCompiledFrom(String fileName, ClassModel type) {
        Optional<SourceFileAttribute> source = type.findAttribute(Attributes.sourceFile());
        return source.isPresent() && source.get().sourceFile().equalsString(fileName);
    }
}
