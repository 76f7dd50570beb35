package bench.program.java;

import module java.base;
import module java.compiler;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.program.BuildException;
import java.lang.classfile.Attributes;
import java.util.jar.Attributes.Name;
import javax.tools.ToolProvider;

/** Runs Java's compiler in this process, which takes a third of JBang's time. */
public final class Compiler {

    /** More errors do not fit on a screen. One missing semicolon makes the compiler print 17. */
    private static final int MOST_ERRORS = 4;
    private static final Pattern ERROR = Pattern.compile("(?m)^(?=\\S.*\\.java:\\d+: error: )");

    private Compiler() {
    }

    /** Compiles a script into a jar with a main class, or throws what the compiler prints. */
    public static void compile(Context context, Sources sources, List<Path> classpath, List<String> options, Path jar)
            throws IOException {
        Path classes = Files.createDirectory(jar.resolveSibling("classes"));
        compileClasses(context, sources, classpath, options, classes);
        pack(classes, sources.mainClass().isPresent() ? named(context, sources, classes) : mainClass(classes,
                context.shown(sources.script)),
                jar);
        FileTree.delete(classes);
    }

    static void compileClasses(Context context, Sources sources, List<Path> classpath, List<String> options,
                               Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new BuildException("Java " + Runtime.version().feature() + " in " + System.getProperty("java.home")
                    + " is a JRE, without a compiler: install the JDK. Java nodes need one");
        }
        StringWriter messages = new StringWriter();
        List<String> arguments = new ArrayList<>(options);
        if (sources.needsPreview()) {
            arguments.addAll(List.of("--enable-preview", "-source", Integer.toString(Runtime.version().feature())));
        }
        Optional<CompiledHelper> helper = CompiledHelper.of(context, sources, classpath, arguments);
        List<Path> libraries = new ArrayList<>(classpath);
        List<Path> uncompiled = new ArrayList<>(sources.files());
        helper.ifPresent(compiled -> {
            libraries.add(compiled.jar());
            uncompiled.remove(compiled.source());
        });
        arguments.addAll(List.of("-d", classes.toString(), "-classpath", join(libraries)));
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            var units = files.getJavaFileObjectsFromPaths(uncompiled.stream().map(context::shown)
                    .map(context::resolve).toList());
            if (!compiler.getTask(messages, files, null, arguments, null, units).call()) {
                throw new BuildException(messages.toString().stripTrailing());
            }
        }
        if (helper.isPresent()) {
            helper.get().copyClassesTo(classes);
        }
    }

    /** The first errors among the compiler's messages, and how many follow. */
    public static String firstErrors(String messages) {
        List<String> errors = ERROR.splitAsStream(messages).toList();
        return errors.size() <= MOST_ERRORS ? messages : String.join("", errors.subList(0, MOST_ERRORS))
                + "and %d more errors, which may come from these".formatted(errors.size() - MOST_ERRORS);
    }

    static String join(List<Path> classpath) {
        return classpath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** The class that the script names as its main class. */
    private static String named(Context context, Sources sources, Path classes) {
        String name = sources.mainClass().orElseThrow();
        if (Files.notExists(classes.resolve(name.replace('.', '/') + ".class"))) {
            throw new BuildException(context.shown(sources.script) + ": there is no class " + name
                    + ", which the line //MAIN names");
        }
        return name;
    }

    /** The class with a main method in the script's own file; of several, the one named like the file. */
    private static String mainClass(Path classes, Path script) throws IOException {
        String fileName = script.getFileName().toString();
        String likeTheFile = fileName.replaceFirst("\\.java$", "");
        try (Stream<Path> all = Files.walk(classes)) {
            List<String> mains = new ArrayList<>();
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                ClassModel model = ClassFile.of().parse(file);
                boolean fromScript = model.findAttribute(Attributes.sourceFile())
                        .filter(source -> source.sourceFile().equalsString(fileName)).isPresent();
                boolean hasMain = model.methods().stream().anyMatch(method -> method.methodName().equalsString("main"));
                if (fromScript && hasMain) {
                    mains.add(model.thisClass().asInternalName().replace('/', '.'));
                }
            }
            return mains.stream()
                    .min(Comparator.comparing((String name) -> !name.endsWith(likeTheFile)).thenComparing(name -> name))
                    .orElseThrow(() -> new BuildException(script + ": there is no main method"));
        }
    }

    private static void pack(Path classes, String mainClass, Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Name.MAIN_CLASS, mainClass);
        try (Stream<Path> all = Files.walk(classes);
             JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                out.putNextEntry(new ZipEntry(Platform.relative(classes, file)));
                Files.copy(file, out);
            }
        }
    }
}
