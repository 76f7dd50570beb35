package bench.program.discover;

import module java.base;
import bench.base.io.FileTree;

/** Lists the files of a repository. It skips folders that are unlikely to hold the user's own programs. */
final class ProjectWalker extends SimpleFileVisitor<Path> {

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

    private final Path top;
    private final List<Path> files = new ArrayList<>();

    private ProjectWalker(Path top) {
        this.top = top;
    }

    /** Returns the files in and below a folder, in no particular order. The given folder itself is never skipped. */
    static List<Path> filesBelow(Path top) throws IOException {
        return walk(top, MAX_DEPTH);
    }

    /** Returns the files and folders directly in a folder, in no particular order. */
    static List<Path> entriesOf(Path top) throws IOException {
        return walk(top, 1); // at the maximum depth, folders are visited as files
    }

    private static List<Path> walk(Path top, int maxDepth) throws IOException {
        ProjectWalker walker = new ProjectWalker(top);
        Files.walkFileTree(top, Set.of(), maxDepth, walker);
        return walker.files;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        boolean isSearched = folder.equals(top) || !isSkipped(folder);
        return isSearched ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (!FileTree.isFinderFile(file)) { // metadata that macOS leaves behind
            files.add(file);
        }
        return files.size() < MAX_FILES ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) {
        return FileVisitResult.CONTINUE;
    }

    private static boolean isSkipped(Path folder) {
        String name = folder.getFileName().toString();
        boolean isHidden = name.startsWith(".") && !name.equals(SWIFT_OUTPUT);
        return isHidden || SKIPPED_FOLDERS.contains(name) || isPartOfUpstream(folder) || isCargoBuildScripts(folder);
    }

    /** Whether a folder is a copy of upstream Maelstrom, or holds the demo nodes or the source code of such a copy. */
    private static boolean isPartOfUpstream(Path folder) {
        return ProgramFinder.isUpstreamMaelstrom(folder)
                || ProgramFinder.upstreamDemos(folder.getParent()).equals(Optional.of(folder))
                || Files.exists(folder.resolve("workload/echo.clj"));
    }

    /** Whether this is the folder in which Cargo keeps compiled build scripts, which are executables. */
    private static boolean isCargoBuildScripts(Path folder) {
        boolean isNamedBuild = folder.getFileName().toString().equals("build");
        Path parent = folder.getParent();
        return isNamedBuild && (parent.endsWith("debug") || parent.endsWith("release"));
    }
}
