package bench.program.java;

import module java.base;
import bench.base.io.FileTree;
import java.util.jar.Attributes;

/** Resolves a class path to jars and folders as the JVM does, and reads those entries. */
final class ClassPaths {

    private ClassPaths() {}

    /** Splits the value of {@code -cp} into its entries, and replaces a wildcard such as {@code lib/*} with jars. */
    static List<Path> expand(String classpath, Path workingFolder) {
        List<Path> entries = new ArrayList<>();
        for (String entry : classpath.split(File.pathSeparator, -1)) {
            boolean isWildcard = entry.matches("(.*/)?\\*");
            if (isWildcard) {
                String folder = entry.substring(0, entry.length() - "*".length());
                entries.addAll(jarsIn(workingFolder.resolve(folder)));
            } else {
                entries.add(workingFolder.resolve(entry));
            }
        }
        return entries;
    }

    /** Returns the value of {@code -cp} for these entries. */
    static String join(List<Path> entries) {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static List<Path> jarsIn(Path folder) {
        return FileTree.children(folder).sorted().filter(file -> file.toString().matches(".*\\.(jar|JAR)")).toList();
    }

    /**
     * Returns the entries that exist, without duplicates. Each jar is followed by the entries that the attribute
     * {@code Class-Path} of its manifest adds, recursively.
     */
    static List<Path> withDependencies(List<Path> entries) throws IOException {
        Set<Path> classpath = new LinkedHashSet<>();
        for (Path entry : entries) {
            addWithDependencies(entry.normalize(), classpath);
        }
        return List.copyOf(classpath);
    }

    private static void addWithDependencies(Path entry, Set<Path> classpath) throws IOException {
        if (!Files.exists(entry) || classpath.contains(entry)) {
            return;
        }
        classpath.add(entry);
        for (String url : dependencyUrls(entry)) {
            URI dependency = entry.toRealPath().toUri().resolve(url);
            if (dependency.getScheme().equals("file")) {
                addWithDependencies(Path.of(dependency), classpath);
            }
        }
    }

    /** Returns the URLs in a jar's {@code Class-Path}, which may be relative to the jar. A folder has none. */
    private static List<String> dependencyUrls(Path entry) throws IOException {
        if (!Files.isRegularFile(entry)) {
            return List.of();
        }
        String urls = manifest(entry).getValue(Attributes.Name.CLASS_PATH);
        return urls == null || urls.isBlank() ? List.of() : List.of(urls.strip().split("\\s+"));
    }

    /** Returns the main attributes of a jar's manifest, which are empty if the jar has no manifest. */
    static Attributes manifest(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            return manifest == null ? new Attributes() : manifest.getMainAttributes();
        }
    }

    /**
     * Returns the class files in and below a folder. Only subfolders that can be packages are searched, because with
     * {@code -cp .} the folder also holds {@code .git} and stored runs.
     */
    static List<Path> classFilesIn(Path folder) {
        Predicate<Path> hasNameOfPackage =
                subfolder -> Character.isJavaIdentifierStart(subfolder.getFileName().toString().charAt(0));
        return FileTree.filesBelow(folder, Integer.MAX_VALUE, hasNameOfPackage)
                .filter(file -> file.toString().endsWith(".class"))
                .toList();
    }
}
