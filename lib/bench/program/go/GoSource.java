package bench.program.go;

import module java.base;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.program.Program.GoPackage;

/** Finds the source of a node in Go behind what is typed: a folder, a file, or {@code go run ./cmd/broadcast}. */
public final class GoSource {

    /** The flags of {@code go build} that have a value in the next word. */
    private static final Set<String> WITH_VALUE =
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

    private static final Pattern MAIN = Pattern.compile("(?m)^func\\s+main\\s*\\(");

    /** Go 1.21 to 1.24 added these packages. An older module of such a name now builds only as a list of files. */
    private static final Pattern SHADOWED_MODULE =
            Pattern.compile("(?m)^module\\s+(cmp|iter|maps|slices|structs|unique|weak)\\s*$");

    private static final int LONGEST_FILE = 1 << 20;

    private GoSource() {}

    /** The words after {@code go run}; empty if this is something that only Go itself understands. */
    public static Optional<GoPackage> run(List<String> words, Path folder) {
        int target = 0;
        while (target < words.size() && words.get(target).startsWith("-")) {
            target += WITH_VALUE.contains(words.get(target)) ? 2 : 1;
        }
        if (target >= words.size()) {
            return Optional.empty();
        }
        List<String> rest = words.subList(target, words.size());
        List<String> files = rest.stream().takeWhile(word -> word.endsWith(".go")).toList();
        List<String> targets = files.isEmpty() ? List.of(rest.getFirst()) : files;
        Path named = folder.resolve(targets.getFirst()).toAbsolutePath().normalize();
        return !Files.exists(named)
                ? Optional.empty()
                : Optional.of(
                        new GoPackage(
                                named,
                                rest.subList(targets.size(), rest.size()),
                                folder.toAbsolutePath().normalize(),
                                targets,
                                words.subList(0, target)));
    }

    /** The program in a folder, or behind one of its files; empty if there is none. */
    public static Optional<GoPackage> of(Path path, List<String> args) {
        Path file = path.toAbsolutePath().normalize();
        boolean isFolder = Files.isDirectory(file);
        Path folder = isFolder ? file : file.getParent();
        List<Path> mains = mainsIn(folder);
        if (mains.isEmpty() || !isFolder && !file.toString().endsWith(".go")) {
            return Optional.empty();
        }
        // A folder may have several small programs, one a file.
        boolean isAlone = !isFolder && mains.size() > 1;
        List<String> targets =
                isAlone
                        ? List.of(file.getFileName().toString())
                        : isInModule(folder) && !contains(folder.resolve("go.mod"), SHADOWED_MODULE)
                                ? List.of(".")
                                : GoPackage.filesIn(folder).stream()
                                        .map(each -> each.getFileName().toString())
                                        .toList();
        return Optional.of(new GoPackage(file, args, folder, targets, List.of()));
    }

    /** What names the program of this file alone: its folder, or the file if others there are programs, too. */
    public static Path alone(Path file) {
        return mainsIn(file.getParent()).size() > 1 ? file : file.getParent();
    }

    private static List<Path> mainsIn(Path folder) {
        return GoPackage.filesIn(folder).stream().filter(GoSource::hasMain).toList();
    }

    public static boolean hasMain(Path file) {
        return contains(file, MAIN);
    }

    private static boolean contains(Path file, Pattern pattern) {
        return pattern.matcher(LenientText.headOrEmpty(file, LONGEST_FILE)).find();
    }

    private static boolean isInModule(Path folder) {
        return FileTree.nearestWith("go.mod", folder).isPresent();
    }
}
