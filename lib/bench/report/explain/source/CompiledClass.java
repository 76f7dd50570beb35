package bench.report.explain.source;

import module java.base;

/**
 * A class file of the user's program. Its line numbers tell its real source file from another one with the same name.
 *
 * @param classpathEntry the jar or folder that contains the class
 */
record CompiledClass(Path classpathEntry, ClassModel model) {

    /** Matches a line that cannot be part of a method: a blank line, a line comment, an import or a package. */
    private static final Pattern LINE_WITHOUT_CODE = Pattern.compile("\\s*(//.*|(import|package) .*)?");

    /**
     * Returns the class on the classpath that is named after a Java file. It finds none for other languages, on
     * purpose: their compilers also record the lines of inlined code, so their line numbers prove nothing.
     */
    static Optional<CompiledClass> find(Path source, List<Path> classpath) {
        String className = source.toString().replaceFirst("\\.java$", "") + ".class";
        for (Path entry : classpath) {
            try (var jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry)) {
                Path classFile = jar == null ? entry.resolve(className) : jar.getPath(className);
                if (Files.exists(classFile)) {
                    return Optional.of(new CompiledClass(entry, ClassFile.of().parse(classFile)));
                }
            } catch (IOException | IllegalArgumentException | ProviderNotFoundException e) {
                // A build may be replacing this entry. Without a class, the name and the package still have to match.
            }
        }
        return Optional.empty();
    }

    /** Whether a text has code on each line that the methods of this class refer to, as its real source has. */
    boolean matchesSource(String text) {
        List<String> lines = text.lines().toList();
        return model.methods().stream()
                .filter(method -> !isSyntheticOrConstructor(method))
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .filter(LineNumber.class::isInstance)
                .map(element -> ((LineNumber) element).line())
                .filter(number -> number > 1) // compilers put the code that they generate on line 1
                .allMatch(number -> hasCode(lines, number));
    }

    private static boolean isSyntheticOrConstructor(MethodModel method) {
        return method.flags().has(AccessFlag.SYNTHETIC) || method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    private static boolean hasCode(List<String> lines, int number) {
        return number <= lines.size() && !LINE_WITHOUT_CODE.matcher(lines.get(number - 1)).matches();
    }
}
