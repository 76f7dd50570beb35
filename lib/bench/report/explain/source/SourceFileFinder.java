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

    /** How many levels are searched for a {@code src} folder: enough to get from {@code target/debug/node} to it. */
    private static final int MAX_LEVELS_UP = 4;

    /** The search in a {@code src} folder stops after this many files, so that a huge folder does not hold it up. */
    private static final int MAX_PROJECT_FILES = 10_000;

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

    /** Returns the file in the project's {@code src} folder whose path ends with this name, if there is just one. */
    private Optional<Path> findInProject(Path name) {
        Optional<Path> sourceFolder = findSourceFolder();
        if (sourceFolder.isEmpty()) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.walk(sourceFolder.get())) {
            List<Path> matches = files.limit(MAX_PROJECT_FILES).filter(file -> file.endsWith(name)).toList();
            return matches.size() == 1 ? Optional.of(matches.getFirst()) : Optional.empty();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // the explanation still quotes the node's exception, only without its code
        }
    }

    /** Returns the nearest {@code src} folder around the program, or else around the working folder. */
    private Optional<Path> findSourceFolder() {
        Optional<Path> nearProgram = knownFiles.isEmpty() ? Optional.empty() : sourceFolderAbove(knownFiles.getFirst());
        return nearProgram.or(() -> sourceFolderAbove(workingFolder));
    }

    private static Optional<Path> sourceFolderAbove(Path start) {
        Path folder = start;
        for (int level = 0; level < MAX_LEVELS_UP && folder != null; level++) {
            if (Files.isDirectory(folder.resolve("src"))) {
                return Optional.of(folder.resolve("src"));
            }
            folder = folder.getParent();
        }
        return Optional.empty();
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
