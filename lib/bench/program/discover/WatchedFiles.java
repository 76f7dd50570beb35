package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.program.Program;
import bench.program.java.JavaCommand;
import bench.program.java.Sources;

/**
 * Finds the files that a program is made of, so that watch mode can rerun a test when one of them changes. This also
 * works for a command that names none of its files, such as {@code python3 -m node}.
 */
public final class WatchedFiles {

    /** Folders with build output, downloaded dependencies, or the results of runs. */
    private static final Set<String> SKIPPED_FOLDERS =
            Set.of(
                    "store",
                    "target",
                    "build",
                    "dist",
                    "out",
                    "bin",
                    "obj",
                    "deps",
                    "node_modules",
                    "vendor",
                    "venv",
                    "__pycache__",
                    "_build");

    /**
     * Matches the names of source files. Other files are left out, because a node may write them, for example to save
     * its state. Each run would then trigger the next.
     */
    private static final Pattern SOURCE_NAME =
            Pattern.compile(
                    ".*\\.(?:py|rb|pl|php|lua|jl|[cm]?[jt]sx?|exs?|erl|gleam|go|clj[cs]?|rs|java|kts?|scala|cs|fsx?"
                            + "|[ch]|cc|[ch]pp|hs|zig|swift|mli?|nim|cr|dart|lisp|scm|rkt|sh|toml)");

    // These limits bound the time of a search through a huge folder, such as a home folder.
    private static final int MAX_FILES = 500;
    private static final int MAX_DEPTH = 8;

    private WatchedFiles() {}

    /**
     * Returns the files that a program's command names, and those that they import or include. If the command names
     * only installed programs, or a Go package, the result has all source files in and below the working folder.
     */
    public static List<Path> of(Program program, Context context) {
        if (program instanceof Program.JavaFile) {
            return Sources.mentionedBy(program.file(), context);
        }
        Path workingFolder = context.absoluteFolder();
        List<Path> userFiles = namedUserFiles(program, context);
        boolean isGoPackage = program instanceof Program.GoPackage && Files.isDirectory(program.file());
        if (userFiles.isEmpty() || isGoPackage) {
            return Stream.concat(program.files().stream(), sourcesIn(workingFolder).stream()).distinct().toList();
        }
        return userFiles.stream().flatMap(file -> withImports(file, workingFolder)).distinct().toList();
    }

    /** Returns the files in a program's command and on its Java class path, except for installed programs. */
    private static List<Path> namedUserFiles(Program program, Context context) {
        List<Path> files = new ArrayList<>(program.files());
        JavaCommand.of(program, program.args(), context).ifPresent(java -> files.addAll(java.files()));
        return files.stream().filter(file -> !isInstalled(file, context)).toList();
    }

    /** Returns a file, followed by the files that it may import. */
    private static Stream<Path> withImports(Path file, Path workingFolder) {
        if (isGoFile(file) && isGoProject(workingFolder)) {
            // A file in a Go module or workspace may import the packages in all other folders.
            Stream<Path> otherPackages =
                    sourcesIn(workingFolder).stream()
                            .filter(other -> isGoFile(other) && !other.getParent().equals(file.getParent()));
            return Stream.concat(Stream.of(file), otherPackages);
        }
        return isSource(file) ? LocalImports.of(workingFolder.resolve(file), workingFolder).stream() : Stream.of(file);
    }

    private static boolean isGoFile(Path file) {
        return file.toString().endsWith(".go");
    }

    private static boolean isGoProject(Path folder) {
        return Files.exists(folder.resolve("go.mod")) || Files.exists(folder.resolve("go.work"));
    }

    static boolean isSource(Path file) {
        return Files.isRegularFile(file) && SOURCE_NAME.matcher(file.toString()).matches();
    }

    /** Whether a file lies in a folder of the PATH, as an interpreter does. */
    public static boolean isInstalled(Path file, Context context) {
        return Platform.pathEntries(context.environment()).anyMatch(entry -> Path.of(entry).equals(file.getParent()));
    }

    /** Returns up to {@link #MAX_FILES} source files in and below a folder. Symbolic links are left out. */
    public static List<Path> sourcesIn(Path folder) {
        List<Path> sources = new ArrayList<>();
        addSources(folder, 1, sources);
        return List.copyOf(sources);
    }

    private static void addSources(Path folder, int depth, List<Path> sources) {
        for (Path entry : FileTree.children(folder).sorted().toList()) {
            if (sources.size() == MAX_FILES) {
                return;
            }
            String name = entry.getFileName().toString();
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                boolean isSkipped = name.startsWith(".") || SKIPPED_FOLDERS.contains(name);
                if (depth < MAX_DEPTH && !isSkipped) {
                    addSources(entry, depth + 1, sources);
                }
            } else if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS) && SOURCE_NAME.matcher(name).matches()) {
                sources.add(entry);
            }
        }
    }
}
