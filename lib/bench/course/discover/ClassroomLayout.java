package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.course.OwnTest;
import bench.program.BuildException;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder;

/** Tells the folder of a class, which has a folder for each person, from the folder of one person. */
public record ClassroomLayout(Context context) {

    /** What people call the folders within a project. Nobody has such a name. */
    private static final Set<String> OF_PROJECTS =
            Set.of(
                    "src",
                    "cmd",
                    "bin",
                    "exe",
                    "app",
                    "apps",
                    "packages",
                    "crates",
                    "services",
                    "internal",
                    "pkg",
                    "nodes",
                    "challenges",
                    "solutions",
                    "target",
                    "build",
                    "dist",
                    "out",
                    "zig-out",
                    "_build",
                    "golang",
                    "rust",
                    "python",
                    "java",
                    "kotlin",
                    "javascript",
                    "typescript");

    /** The folder of each person, by the name to show; none if these folders are not those of people. */
    public Map<String, Path> people(List<Path> folders, boolean isTable) throws IOException {
        boolean isOne = folders.size() == 1;
        boolean isOfMany = isOne && !isOnePersons(folders.getFirst()) && (isTable || !isOneClone(folders.getFirst()));
        if (isOne && !isOfMany && !isTable) {
            return Map.of();
        }
        List<Path> own = isOfMany ? foldersIn(folders.getFirst()) : folders;
        Function<Path, String> name = folder -> folder.toAbsolutePath().normalize().getFileName().toString();
        boolean areDistinct = own.stream().map(name).distinct().count() == own.size();
        Map<String, Path> people = new LinkedHashMap<>();
        own.forEach(folder -> people.put(areDistinct ? name.apply(folder) : folder.toString(), folder));
        return isOfMany && people.values().stream().noneMatch(folder -> hasPrograms(folder, true)) ? Map.of() : people;
    }

    /** Whether there is a project, a program, or a folder for a challenge. */
    private boolean isOnePersons(Path folder) throws IOException {
        if (ProgramFinder.isProject(folder)
                || hasPrograms(folder, false)
                || ProgramFinder.in(folder.toAbsolutePath().normalize(), false, context).stream()
                        .anyMatch(program ->
                                !Files.isDirectory(program.file()) && NodeRecognizer.isLikelyNode(program))) {
            return true;
        }
        for (Path part : foldersIn(folder)) {
            boolean isPart =
                    OF_PROJECTS.contains(part.getFileName().toString())
                            || OwnTest.workloadInName(context.home(), part).isPresent();
            if (isPart && hasPrograms(part, true)) {
                return true;
            }
        }
        return false;
    }

    /** Whether this is a Git repository that has all its programs in one folder, which is no repository itself. */
    private boolean isOneClone(Path folder) throws IOException {
        if (!Files.exists(folder.resolve(".git"))) {
            return false;
        }
        List<Path> parts = foldersIn(folder).stream().filter(part -> hasPrograms(part, true)).limit(2).toList();
        return parts.size() == 1 && !Files.exists(parts.getFirst().resolve(".git"));
    }

    /** The folders in this one that may be people's: not hidden ones, nor those that the bench itself makes. */
    private static List<Path> foldersIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isDirectory)
                    .filter(file -> !file.getFileName().toString().matches("\\..*|__MACOSX|store|lib"))
                    .filter(file -> !isInstalledMaelstrom(file))
                    .sorted()
                    .toList();
        }
    }

    /** A student may work inside a copy of upstream Maelstrom, but that folder then has the student's name. */
    private static boolean isInstalledMaelstrom(Path folder) {
        return folder.getFileName().toString().matches("(?i)maelstrom[-_v\\d.]*(main)?")
                && ProgramFinder.isUpstreamMaelstrom(folder);
    }

    /** Also those that cannot be read, because a table says why. */
    private boolean hasPrograms(Path folder, boolean isDeep) {
        try {
            return !Submission.in(context, folder, isDeep).isEmpty();
        } catch (IOException | BuildException | LenientText.Unreadable e) {
            return true;
        }
    }
}
