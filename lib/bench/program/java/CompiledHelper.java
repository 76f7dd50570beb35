package bench.program.java;

import module java.base;
import bench.base.Context;

/**
 * The precompiled classes of the helper, {@code lib/Maelstrom.java}, which come with the bench.
 *
 * <p>The helper takes longer to compile than most scripts. So if a script includes exactly the bench's helper, its
 * build copies these classes, and compiles only the other files.
 *
 * @param source the script's copy of the helper, which then need not be compiled
 * @param jar    the bench's jar with the classes
 */
record CompiledHelper(Path source, Path jar) {

    /** The jar's entry with the source of its classes. If the name ended in .java, the compiler would pick it up. */
    private static final String SOURCE_ENTRY = "Maelstrom.source";

    /** The compiler options with which the jar was built. Other options may give other classes. */
    private static final List<String> COMPILER_OPTIONS = List.of("-g", "-parameters");

    /** Matches the declaration of a type whose name begins with "Maelstrom", as those of all helper classes do. */
    private static final Pattern HELPER_LIKE_TYPE = Pattern.compile("\\b(class|interface|record|enum)\\s+Maelstrom");

    /**
     * Returns the precompiled helper if a script can use it: compiling the script's copy of the helper, with these
     * libraries and options, would give the same classes. Otherwise returns empty.
     */
    static Optional<CompiledHelper> of(Context context, Sources sources, List<Path> classpath, List<String> options)
            throws IOException {
        Optional<Path> jar = context.installation().built("lib/helper.jar");
        if (jar.isEmpty() || !options.equals(COMPILER_OPTIONS) || !usesOnlyBundledLibraries(classpath, jar.get())) {
            return Optional.empty();
        }

        // If a second file may declare a class of the helper, the compiler has to see both files.
        List<Path> candidates = sources.files().stream().filter(file -> mayDeclareHelperClass(sources, file)).toList();
        if (candidates.size() != 1) {
            return Optional.empty();
        }

        Path source = candidates.getFirst();
        boolean hasSameText = Arrays.equals(readBundledSource(jar.get()), sources.content(source));
        boolean isIncludedHelper = source.endsWith("Maelstrom.java") && !source.equals(sources.script);
        return hasSameText && isIncludedHelper ? Optional.of(new CompiledHelper(source, jar.get())) : Optional.empty();
    }

    /** Whether a script has libraries, and all of them are the bench's own, which lie beside the helper's jar. */
    private static boolean usesOnlyBundledLibraries(List<Path> classpath, Path helperJar) {
        Path bundled = helperJar.getParent();
        return !classpath.isEmpty() && classpath.stream().allMatch(library -> library.startsWith(bundled));
    }

    private static boolean mayDeclareHelperClass(Sources sources, Path file) {
        return file.getFileName().toString().startsWith("Maelstrom")
                || HELPER_LIKE_TYPE.matcher(new String(sources.content(file), StandardCharsets.ISO_8859_1)).find();
    }

    private static byte[] readBundledSource(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.getInputStream(file.getEntry(SOURCE_ENTRY)).readAllBytes();
        }
    }

    void copyClassesTo(Path folder) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : Collections.list(file.entries())) {
                if (entry.getName().endsWith(".class")) {
                    Files.copy(file.getInputStream(entry), folder.resolve(entry.getName()));
                }
            }
        }
    }
}
