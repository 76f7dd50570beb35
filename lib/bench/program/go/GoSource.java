package bench.program.go;

import module java.base;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.program.Program.GoPackage;

/** Finds the Go program that the user has named with a folder, a file, or a command such as {@code go run ./echo}. */
public final class GoSource {

    /** The flags of {@code go build} whose value is the next argument. */
    private static final Set<String> FLAGS_WITH_VALUE =
            Set.of(
                    "-C",
                    "-p",
                    "-asmflags",
                    "-buildmode",
                    "-compiler",
                    "-gccgoflags",
                    "-gcflags",
                    "-installsuffix",
                    "-ldflags",
                    "-mod",
                    "-modfile",
                    "-overlay",
                    "-pgo",
                    "-pkgdir",
                    "-tags",
                    "-toolexec",
                    "-exec");

    private static final Pattern MAIN_FUNCTION = Pattern.compile("(?m)^func\\s+main\\s*\\(");

    /**
     * Matches the {@code go.mod} of a module that is named like a package which Go 1.21 to 1.24 added to the standard
     * library. Such a module no longer builds as a package, but still builds as a list of files.
     */
    private static final Pattern SHADOWED_MODULE =
            Pattern.compile("(?m)^module\\s+(cmp|iter|maps|slices|structs|unique|weak)\\s*$");

    /** How much of a file is searched. This bounds the time spent on a large generated file. */
    private static final int MAX_SEARCHED_BYTES = 1 << 20;

    private GoSource() {}

    /**
     * Parses the arguments of {@code go run}: build flags, then a package or some files, then the program's arguments.
     * Returns empty if they name nothing on disk, as with an import path, which only Go itself can resolve.
     */
    public static Optional<GoPackage> ofGoRun(List<String> arguments, Path workingFolder) {
        int flagCount = 0;
        while (flagCount < arguments.size() && arguments.get(flagCount).startsWith("-")) {
            flagCount += FLAGS_WITH_VALUE.contains(arguments.get(flagCount)) ? 2 : 1;
        }
        if (flagCount >= arguments.size()) {
            return Optional.empty();
        }
        List<String> flags = arguments.subList(0, flagCount);
        List<String> afterFlags = arguments.subList(flagCount, arguments.size());

        List<String> goFiles = afterFlags.stream().takeWhile(argument -> argument.endsWith(".go")).toList();
        List<String> targets = goFiles.isEmpty() ? List.of(afterFlags.getFirst()) : goFiles;
        List<String> programArgs = afterFlags.subList(targets.size(), afterFlags.size());

        Path firstTarget = workingFolder.resolve(targets.getFirst()).toAbsolutePath().normalize();
        if (!Files.exists(firstTarget)) {
            return Optional.empty();
        }
        Path folder = workingFolder.toAbsolutePath().normalize();
        return Optional.of(new GoPackage(firstTarget, programArgs, folder, targets, flags));
    }

    /** Returns the program in a folder, or the program that a Go file belongs to. Empty if there is none. */
    public static Optional<GoPackage> of(Path path, List<String> args) {
        Path file = path.toAbsolutePath().normalize();
        boolean isFolder = Files.isDirectory(file);
        Path folder = isFolder ? file : file.getParent();
        List<Path> mainFiles = mainFilesIn(folder);
        boolean isFolderOrGoFile = isFolder || file.toString().endsWith(".go");
        if (mainFiles.isEmpty() || !isFolderOrGoFile) {
            return Optional.empty();
        }

        // A folder may hold several small programs, with one file each.
        boolean isSingleFileProgram = !isFolder && mainFiles.size() > 1;
        List<String> targets = isSingleFileProgram ? List.of(file.getFileName().toString()) : targetsFor(folder);
        return Optional.of(new GoPackage(file, args, folder, targets, List.of()));
    }

    /** Returns the targets with which {@code go build} builds a whole folder. Outside a module, Go needs the files. */
    private static List<String> targetsFor(Path folder) {
        boolean isInModule = FileTree.nearestFolderContaining("go.mod", folder).isPresent();
        if (isInModule && !contains(folder.resolve("go.mod"), SHADOWED_MODULE)) {
            return List.of(".");
        }
        return GoPackage.filesIn(folder).stream().map(file -> file.getFileName().toString()).toList();
    }

    /** Returns the path that identifies a file's program: its folder, or the file if the folder has several mains. */
    public static Path programPath(Path file) {
        return mainFilesIn(file.getParent()).size() > 1 ? file : file.getParent();
    }

    private static List<Path> mainFilesIn(Path folder) {
        return GoPackage.filesIn(folder).stream().filter(GoSource::hasMain).toList();
    }

    /** Whether a file declares {@code func main}. False if the file cannot be read. */
    public static boolean hasMain(Path file) {
        return contains(file, MAIN_FUNCTION);
    }

    private static boolean contains(Path file, Pattern pattern) {
        return pattern.matcher(LenientText.readHeadOrEmpty(file, MAX_SEARCHED_BYTES)).find();
    }
}
