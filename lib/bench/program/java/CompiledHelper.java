package bench.program.java;

import module java.base;
import bench.base.Context;

/**
 * The helper's classes that were compiled with the bench. A script that includes the same helper gets a copy of them,
 * because the helper takes longer to compile than most scripts.
 *
 * @param source the script's file that these classes stand in for
 */
record CompiledHelper(Path source, Path jar) {

    /** The entry of the jar with the source of its classes. The compiler would pick up one that ends in .java. */
    private static final String SOURCE_ENTRY = "Maelstrom.source";

    /** Other options may give other classes. */
    private static final List<String> OPTIONS = List.of("-g", "-parameters");

    /** The helper's classes all begin with its name. If a script has such a class, the compiler has to see both. */
    private static final Pattern SIMILAR_CLASS = Pattern.compile("\\b(class|interface|record|enum)\\s+Maelstrom");

    /** Empty unless compiling the script's helper with these libraries and options would give the same classes. */
    static Optional<CompiledHelper> of(Context context, Sources sources, List<Path> classpath, List<String> options)
            throws IOException {
        Path jar = context.installation().built("lib/helper.jar").orElse(null);
        List<Path> similar = sources.files().stream().filter(file -> mayHaveHelperClass(sources, file)).toList();
        if (jar == null
                || similar.size() != 1
                || !options.equals(OPTIONS)
                || classpath.isEmpty()
                || !classpath.stream().allMatch(library -> library.startsWith(jar.getParent()))) {
            return Optional.empty();
        }
        Path source = similar.getFirst();
        try (JarFile file = new JarFile(jar.toFile())) {
            byte[] compiled = file.getInputStream(file.getEntry(SOURCE_ENTRY)).readAllBytes();
            boolean isSame = source.endsWith("Maelstrom.java") && Arrays.equals(compiled, sources.content(source));
            return isSame && !source.equals(sources.script)
                    ? Optional.of(new CompiledHelper(source, jar))
                    : Optional.empty();
        }
    }

    private static boolean mayHaveHelperClass(Sources sources, Path file) {
        return file.getFileName().toString().startsWith("Maelstrom")
                || SIMILAR_CLASS.matcher(new String(sources.content(file), StandardCharsets.ISO_8859_1)).find();
    }

    void copyClassesTo(Path folder) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : file.stream().filter(each -> each.getName().endsWith(".class")).toList()) {
                Files.copy(file.getInputStream(entry), folder.resolve(entry.getName()));
            }
        }
    }
}
