package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.program.Program;
import bench.program.java.JavaCommand;
import bench.program.java.Sources;

/** Finds the files that a program is made of, also for a command that names none of them: {@code python3 -m node}. */
public final class WatchedFiles {

    /** Folders with what tools have made or fetched, and with the results of runs. */
    private static final Set<String> LEFT_OUT =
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

    private static final Pattern SOURCE =
            Pattern.compile(
                    ".*\\.(?:py|rb|pl|php|lua|jl|[cm]?[jt]sx?|exs?|erl|gleam|go"
                            + "|clj[cs]?|rs|java|kts?|scala|cs|fsx?|[ch]|cc|[ch]pp|hs|zig|swift|mli?|nim|cr|dart|lisp|scm|rkt|sh"
                            + "|toml)");
    private static final int MAX_FILES = 500;
    private static final int DEEPEST = 8;

    private WatchedFiles() {}

    /**
     * The files that a program names, or a script includes. If it names none but what is installed, or a folder in Go,
     * also the sources under the folder where it is started.
     */
    public static List<Path> of(Program program, Context context) {
        if (program instanceof Program.JavaFile) {
            return Sources.mentionedBy(program.file(), context);
        }
        Stream<Path> classes =
                JavaCommand.of(program, program.args(), context).stream().flatMap(command -> command.files().stream());
        List<Path> own =
                Stream.concat(program.files().stream(), classes).filter(file -> !isInstalled(file, context)).toList();
        boolean isPackage = program instanceof Program.GoPackage && Files.isDirectory(program.file());
        if (own.isEmpty() || isPackage) {
            return Stream.concat(program.files().stream(), sourcesIn(context.absoluteFolder()).stream())
                    .distinct()
                    .toList();
        }
        return own.stream().flatMap(file -> withImports(file, context.absoluteFolder())).distinct().toList();
    }

    /** A file in a Go module or workspace may import the packages in all other folders. */
    private static Stream<Path> withImports(Path file, Path folder) {
        boolean isGoProject = Files.exists(folder.resolve("go.mod")) || Files.exists(folder.resolve("go.work"));
        if (file.toString().endsWith(".go") && isGoProject) {
            return Stream.concat(
                    Stream.of(file),
                    sourcesIn(folder).stream()
                            .filter(other ->
                                    other.toString().endsWith(".go") && !other.getParent().equals(file.getParent())));
        }
        return isSource(file) ? LocalImports.of(folder.resolve(file), folder).stream() : Stream.of(file);
    }

    static boolean isSource(Path file) {
        return Files.isRegularFile(file) && SOURCE.matcher(file.toString()).matches();
    }

    /** The source files in and below a folder. */
    public static List<Path> sourcesIn(Path folder) {
        return in(folder, DEEPEST).limit(MAX_FILES).toList();
    }

    /** Whether a file lies where the system looks for programs. */
    public static boolean isInstalled(Path file, Context context) {
        return Stream.of(context.environment().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(entry -> Path.of(entry).equals(file.getParent()));
    }

    /** What a node writes, such as its state, is no source: a run would never end. */
    private static Stream<Path> in(Path folder, int depth) {
        return FileTree.children(folder)
                .sorted()
                .flatMap(file -> {
                    String name = file.getFileName().toString();
                    if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                        return depth == 1 || name.startsWith(".") || LEFT_OUT.contains(name)
                                ? Stream.of()
                                : in(file, depth - 1);
                    }
                    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && SOURCE.matcher(name).matches()
                            ? Stream.of(file)
                            : Stream.of();
                });
    }
}
