package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.program.FileHead;
import bench.program.go.GoSource;

/**
 * Finds the programs in a user's repository, wherever their language keeps them: {@code echo.py}, {@code echo/main.js},
 * {@code cmd/echo/main.go}, {@code target/debug/echo}, {@code build/libs/echo.jar}.
 *
 * <p>It builds and starts nothing, and does not judge whether a program is a Maelstrom node.
 */
public final class ProgramFinder {

    /** Matches the names of the files that build tools expect at the top of a project. */
    private static final Pattern PROJECT_FILE =
            Pattern.compile(
                    "Cargo\\.toml|go\\.(mod|work)|package\\.json|deno\\.jsonc?|pyproject\\.toml|setup\\.py"
                            + "|pom\\.xml|(build|settings)\\.gradle(\\.kts)?|build\\.sbt|project\\.clj|deps\\.edn"
                            + "|mix\\.exs|rebar\\.config|gleam\\.toml|Gemfile|composer\\.json|stack\\.yaml"
                            + "|dune-project|CMakeLists\\.txt|meson\\.build|build\\.zig|Package\\.swift"
                            + "|pubspec\\.yaml|shard\\.yml|Project\\.toml"
                            + "|.*\\.(csproj|fsproj|sln|slnx|cabal|nimble|rockspec|opam)");

    /** Folders with parts of programs, dependencies, intermediate build files, tests, tools, or results of runs. */
    private static final Set<String> SKIPPED_FOLDERS =
            Set.of(
                    "store",
                    "lib",
                    "node_modules",
                    "vendor",
                    "venv",
                    "env",
                    "deps",
                    "site-packages",
                    "__pycache__",
                    "__MACOSX",
                    "incremental",
                    "CMakeFiles",
                    "obj",
                    "test",
                    "tests",
                    "spec",
                    "doc",
                    "docs",
                    "examples",
                    "benches",
                    "scripts",
                    "tools");

    /** The only hidden folder that is searched, because Swift builds its programs there. */
    private static final String SWIFT_OUTPUT = ".build";

    // These limits bound the time of a walk through a huge folder, such as a home folder.
    private static final int MAX_DEPTH = 12;
    private static final int MAX_FILES = 20_000;

    private ProgramFinder() {}

    /** Whether a folder is the top of one project, as opposed to a folder with the submissions of many students. */
    public static boolean isProject(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.anyMatch(file -> PROJECT_FILE.matcher(file.getFileName().toString()).matches());
        }
    }

    /**
     * Returns the entries of a folder that look like programs, sorted by name: executables, Java files, Go files and
     * packages, and files with a shebang line, even if they lack the executable bit.
     */
    public static List<Path> allIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !FileTree.isFinderFile(file))
                    .filter(file -> GoSource.of(file, List.of()).isPresent() || isScriptOrExecutable(file))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isScriptOrExecutable(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        return file.toString().endsWith(".java") || Files.isExecutable(file) || FileHead.of(file).hasShebang();
    }

    /**
     * Returns the programs in a repository.
     *
     * @param top    the repository's top folder
     * @param isDeep whether to search subfolders, too
     */
    public static List<FoundProgram> findInRepository(Path top, boolean isDeep, Context context) throws IOException {
        List<Path> files = isDeep ? filesBelow(top) : FileTree.children(top).toList();
        return find(top, top, files, context);
    }

    /** Returns the programs in and below one folder of a repository, even if a search usually skips that folder. */
    public static List<FoundProgram> findInSubfolder(Path top, Path folder, Context context) throws IOException {
        return find(top, folder, filesBelow(folder), context);
    }

    /**
     * Returns the programs among a folder's files, sorted by path, and then those that manifests declare.
     *
     * @param top    the repository's top folder, up to which Python's environments and modules are looked for
     * @param folder the folder in which the search began
     * @param files  the files that the search has found
     */
    private static List<FoundProgram> find(Path top, Path folder, List<Path> files, Context context)
            throws IOException {
        ProgramClassifier classifier = new ProgramClassifier(folder, context);
        Map<Path, FoundProgram> programsByFile = new TreeMap<>();
        for (Path entry : allIn(folder)) { // this includes Go packages, which are folders
            classifier.classify(entry).ifPresent(program -> programsByFile.put(program.file(), program));
        }

        List<FoundProgram> declared = new ArrayList<>();
        for (Path file : files) {
            classifier.classify(file).ifPresent(program -> programsByFile.putIfAbsent(program.file(), program));
            declared.addAll(ManifestEntryPoints.of(file));
        }

        return Stream.concat(programsByFile.values().stream(), declared.stream())
                .map(program -> PythonEnvironment.applyTo(program, top, context))
                .toList();
    }

    /** Returns the files in and below a folder that may belong to a project. A folder's files precede deeper ones. */
    public static List<Path> projectFiles(Path top) throws IOException {
        return filesBelow(top).stream()
                .sorted(Comparator.comparing(Path::getParent).thenComparing(Path::getFileName))
                .toList();
    }

    /** Returns the files in and below a folder, except in subfolders that are unlikely to hold the user's programs. */
    private static List<Path> filesBelow(Path top) {
        return FileTree.filesBelow(top, MAX_DEPTH, folder -> !isSkipped(folder)).limit(MAX_FILES).toList();
    }

    private static boolean isSkipped(Path folder) {
        String name = folder.getFileName().toString();
        boolean isHidden = name.startsWith(".") && !name.equals(SWIFT_OUTPUT);
        return isHidden || SKIPPED_FOLDERS.contains(name) || isPartOfUpstream(folder) || isCargoBuildScripts(folder);
    }

    /** Whether a folder is a copy of upstream Maelstrom, or holds the demo nodes or the source code of such a copy. */
    private static boolean isPartOfUpstream(Path folder) {
        return isUpstreamMaelstrom(folder)
                || upstreamDemos(folder.getParent()).equals(Optional.of(folder))
                || Files.exists(folder.resolve("workload/echo.clj"));
    }

    /** Whether this is the folder in which Cargo keeps compiled build scripts, which are executables. */
    private static boolean isCargoBuildScripts(Path folder) {
        boolean isNamedBuild = folder.getFileName().toString().equals("build");
        Path parent = folder.getParent();
        return isNamedBuild && (parent.endsWith("debug") || parent.endsWith("release"));
    }

    /**
     * Returns the folder with the demo nodes, if this is a copy of upstream Maelstrom. Some people write their own
     * nodes inside such a copy, and the demos must not be taken for theirs.
     */
    public static Optional<Path> upstreamDemos(Path top) {
        Path demos = top.resolve("demo");
        return Files.isDirectory(demos) && isUpstreamMaelstrom(top) ? Optional.of(demos) : Optional.empty();
    }

    /**
     * Whether a folder is a copy of upstream Maelstrom. A copy has the demo nodes, but often no jar. The jar alone
     * proves nothing, because Gradle also writes a {@code lib/maelstrom.jar} for a module named maelstrom.
     */
    public static boolean isUpstreamMaelstrom(Path folder) {
        if (Files.exists(folder.resolve("demo/ruby/echo.rb"))) {
            return true;
        }
        return Files.exists(folder.resolve("lib/maelstrom.jar")) && Files.exists(folder.resolve("maelstrom"));
    }
}
