package bench.launch;

import module java.base;
import module java.compiler;
import javax.tools.ToolProvider;

/**
 * Compiles the edited files of the bench against the jar of an earlier build, and replaces their classes in a copy.
 *
 * <p>That gives the same jar as a full build only if no other file would compile differently. So the new classes must
 * equal the old ones in all but the code of their methods. A constant is no code, because its users have a copy of it.
 *
 * @param earlier the folder of an intact build
 * @param edited  the Java files in which the sources differ from that build, relative to {@code lib}
 */
record IncrementalBuild(Path lib, Path earlier, List<String> edited) {

    /** The files directly in {@code bench} say how it is built, and the helper has a jar of its own. */
    private static final Pattern COMPILED_ALONE = Pattern.compile("bench/.+/\\w+\\.java");

    /** Empty if a file is new or gone, or if anything but a class of the bench has changed. */
    static Optional<IncrementalBuild> after(Path earlier, Path lib, SourceChecksums sources) throws IOException {
        return sources.editedSince(earlier)
                .filter(files -> !files.isEmpty() && files.stream().allMatch(COMPILED_ALONE.asMatchPredicate()))
                .map(files -> new IncrementalBuild(lib, earlier, files));
    }

    /** Fills the folder with a build. Returns false if a declaration has changed, so that a full build is needed. */
    boolean makeIn(Path work) throws IOException {
        Path classes = Files.createDirectory(work.resolve("classes"));
        compileTo(classes);
        try (FileSystem jar =
                FileSystems.newFileSystem(Files.copy(earlier.resolve("bench.jar"), work.resolve("bench.jar")))) {
            for (String source : edited) {
                if (!replaceClassesOf(source, classes, jar.getPath("/"))) {
                    return false;
                }
            }
        }
        Path libraries = Files.createDirectory(work.resolve("lib"));
        try (Stream<Path> files = Files.list(earlier.resolve("lib"))) {
            for (Path library : files.toList()) {
                Files.copy(library, libraries.resolve(library.getFileName()));
            }
        }
        return true;
    }

    private void compileTo(Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            List<String> options =
                    List.of(
                            "-g",
                            "-parameters",
                            "-proc:none",
                            "-nowarn", // as in BenchJar
                            "-cp",
                            earlier.resolve("bench.jar").toString(),
                            "-d",
                            classes.toString());
            List<Path> sources = edited.stream().map(lib::resolve).toList();
            if (!compiler.getTask(null, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) {
                throw new IOException("cannot build the bench");
            }
        }
    }

    private static boolean replaceClassesOf(String source, Path classes, Path jar) throws IOException {
        Map<Path, ClassModel> before = classesOf(jar.resolve(source));
        Map<Path, ClassModel> after = classesOf(classes.resolve(source));
        if (!declarations(before.values()).equals(declarations(after.values()))) {
            return false;
        }
        for (Path stale : before.keySet()) {
            Files.delete(stale);
        }
        for (Path fresh : after.keySet()) {
            Files.copy(fresh, jar.resolve(source).resolveSibling(fresh.getFileName().toString()));
        }
        return true;
    }

    /** @param source where the source file would lie among the class files */
    private static Map<Path, ClassModel> classesOf(Path source) throws IOException {
        Map<Path, ClassModel> classes = new HashMap<>();
        try (Stream<Path> files = Files.list(Files.createDirectories(source.getParent()))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                ClassModel type = ClassFile.of().parse(file);
                String name =
                        type.findAttribute(java.lang.classfile.Attributes.sourceFile())
                                .orElseThrow()
                                .sourceFile()
                                .stringValue();
                if (source.endsWith(name)) {
                    classes.put(file, type);
                }
            }
        }
        return classes;
    }

    /** The class files without what the bodies of methods put into them: code, lambdas, and local classes. */
    private static Set<ByteBuffer> declarations(Collection<ClassModel> classes) {
        ClassFile writer = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
        return classes.stream()
                .filter(type -> type.elementStream().noneMatch(EnclosingMethodAttribute.class::isInstance))
                .map(type -> ByteBuffer.wrap(writer.transformClass(type, withoutBodies(type))))
                .collect(Collectors.toSet());
    }

    private static ClassTransform withoutBodies(ClassModel type) {
        return (builder, element) -> {
            switch (element) {
                case MethodModel method when method.flags().has(AccessFlag.SYNTHETIC) -> {}
                case MethodModel method ->
                        builder.transformMethod(method, MethodTransform.dropping(CodeModel.class::isInstance));
                case NestMembersAttribute _ -> {}
                // It lists each nested class that the code uses. The class's own entry has its modifiers.
                case InnerClassesAttribute nested ->
                        builder.with(
                                InnerClassesAttribute.of(
                                        nested.classes().stream()
                                                .filter(each -> each.innerClass().equals(type.thisClass()))
                                                .toList()));
                default -> builder.with(element);
            }
        };
    }
}
