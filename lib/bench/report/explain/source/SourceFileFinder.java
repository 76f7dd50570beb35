package bench.report.explain.source;

import module java.base;
import bench.finding.Frame;
import bench.program.go.GoModules;
import bench.program.java.HelperClasses;

/**
 * Finds the source file that a stack frame names, provided that it is one of the user's own files. Runtimes name files
 * in different ways: by an absolute path, by a path within the project, or on the JVM by package and file name.
 *
 * @param knownFiles the files that the command line names, or that a script includes
 * @param goModules  the user's Go modules; empty unless the program was given as Go source in a module
 */
record SourceFileFinder(
        List<Path> knownFiles, Path workingFolder, JvmSources jvmSources, Optional<GoModules> goModules) {

    /**
     * Matches the paths of runtimes, of installed packages, and of the Maelstrom libraries that people copy beside
     * their programs. Examples are {@code /usr/lib/python3.12/json/decoder.py} and {@code /home/me/maelstrom.py}.
     */
    private static final Pattern LIBRARY_PATH =
            Pattern.compile(
                    String.join(
                            "|",
                            "^/usr/(?:local/)?(?:lib|include|share)/",
                            "/lib/python\\d",
                            "/(?:site-packages|node_modules|vendor|pkg/mod|rustc|\\.rustup|\\.cargo)/",
                            "/maelstrom/demo/go/",
                            "/maelstrom\\.py$"));

    /** A file that every installation of Go has below its {@code src} folder. */
    private static final String GO_RUNTIME_FILE = "runtime/proc.go";

    /** Returns a finder for a program whose classpath and Go modules are not known. */
    static SourceFileFinder withoutClasspath(List<Path> knownFiles, Path workingFolder) {
        JvmSources jvmSources = new JvmSources(knownFiles, /* classpath= */ List.of(), /* searchPlaces= */ List.of());
        return new SourceFileFinder(knownFiles, workingFolder, jvmSources, /* goModules= */ Optional.empty());
    }

    /** Returns the user's file with this name from a frame, or empty if it is a library's, or cannot be found. */
    Optional<Path> findUserFile(String nameInFrame) {
        try {
            return find(Path.of(nameInFrame).normalize()).filter(file -> !isLibrary(file));
        } catch (InvalidPathException e) {
            return Optional.empty(); // a runtime may give generated code any name
        }
    }

    private Optional<Path> find(Path name) {
        if (name.isAbsolute()) {
            return Optional.of(name);
        }
        if (Frame.isJvmSource(name.toString())) {
            return jvmSources.find(name);
        }
        Optional<Path> known = knownFiles.stream().filter(file -> file.endsWith(name)).findFirst();
        return known.or(() -> findInProject(name));
    }

    /**
     * Returns the file whose path ends with this name, if there is just one in the nearest {@code src} folder around
     * the program, or else around the working folder.
     */
    private Optional<Path> findInProject(Path name) {
        Optional<Path> sourceFolder =
                Stream.concat(knownFiles.stream().limit(1), Stream.of(workingFolder))
                        .flatMap(place -> ProjectFolders.enclosingFolders(place).stream())
                        .map(folder -> folder.resolve("src"))
                        .filter(Files::isDirectory)
                        .findFirst();
        List<Path> files = sourceFolder.map(ProjectFolders::listFiles).orElse(List.of());
        List<Path> matches = files.stream().filter(file -> file.endsWith(name)).toList();
        return matches.size() == 1 ? Optional.of(matches.getFirst()) : Optional.empty();
    }

    private boolean isLibrary(Path file) {
        if (isInGoInstallation(file) || LIBRARY_PATH.matcher(file.toString()).find()) {
            return true;
        }
        if (HelperClasses.containsFile(file.toFile().getName())) {
            return true;
        }
        return goModules.isPresent() && !goModules.get().contains(file);
    }

    private static boolean isInGoInstallation(Path file) {
        for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
            if (folder.endsWith("src") && Files.exists(folder.resolve(GO_RUNTIME_FILE))) {
                return true;
            }
        }
        return false;
    }
}
