package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.course.OwnTest;
import bench.program.BuildException;
import bench.program.discover.FoundProgram;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder;

/**
 * Decides whether the folders given to {@code maelstrom scorecard} hold one person's repository or the work of a whole
 * class. A class is either several folders, or one folder with a subfolder for each student.
 */
public record ClassroomLayout(Context context) {

    /** Usual names of the folders inside a project. A folder with such a name is not a student's. */
    private static final Set<String> PROJECT_FOLDER_NAMES =
            Set.of(
                    // Sources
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
                    // Build output
                    "target",
                    "build",
                    "dist",
                    "out",
                    "zig-out",
                    "_build",
                    // One folder for each language
                    "golang",
                    "rust",
                    "python",
                    "java",
                    "kotlin",
                    "javascript",
                    "typescript");

    /** Matches hidden folders, the metadata folder of macOS archives, and the folders that the bench itself makes. */
    private static final Pattern IGNORED_FOLDER = Pattern.compile("\\..*|__MACOSX|store|lib");

    /** Matches the name of an unpacked download of Maelstrom, such as {@code maelstrom-0.2.4}. */
    private static final Pattern MAELSTROM_DOWNLOAD = Pattern.compile("(?i)maelstrom[-_v\\d.]*(main)?");

    /** For the {@code isDeep} parameters of the searches for programs. */
    private static final boolean WITH_SUBFOLDERS = true;

    private static final boolean WITHOUT_SUBFOLDERS = false;

    /**
     * Returns each student's folder, by the name to show for the student. The map is empty if the folders are not those
     * of a class.
     *
     * @param wantsTable whether the user has asked for a table of students. One person's folder is then treated as a
     *     class of one
     */
    public Map<String, Path> people(List<Path> folders, boolean wantsTable) throws IOException {
        if (folders.size() != 1) {
            return byDisplayName(folders);
        }

        Path folder = folders.getFirst();
        if (belongsToOnePerson(folder)) {
            return wantsTable ? byDisplayName(folders) : Map.of();
        }
        if (!wantsTable && isRepositoryWithOneProgramFolder(folder)) {
            return Map.of();
        }

        Map<String, Path> students = byDisplayName(subfolders(folder));
        boolean hasAnyProgram = students.values().stream().anyMatch(student -> hasPrograms(student, WITH_SUBFOLDERS));
        return hasAnyProgram ? students : Map.of();
    }

    /** Maps the folders by their names, or by their whole paths if two of them have the same name. */
    private static Map<String, Path> byDisplayName(List<Path> folders) {
        boolean areNamesUnique = folders.stream().map(ClassroomLayout::nameOf).distinct().count() == folders.size();
        Map<String, Path> byName = new LinkedHashMap<>();
        for (Path folder : folders) {
            byName.put(areNamesUnique ? nameOf(folder) : folder.toString(), folder);
        }
        return byName;
    }

    private static String nameOf(Path folder) {
        return folder.toAbsolutePath().normalize().getFileName().toString();
    }

    /**
     * Whether a folder looks like one person's: it directly contains a build file or a program, it has programs in a
     * subfolder with a name such as {@code src}, or its subfolders are named after the challenges.
     */
    private boolean belongsToOnePerson(Path folder) throws IOException {
        if (ProgramFinder.isProject(folder) || hasPrograms(folder, WITHOUT_SUBFOLDERS) || hasNodeFile(folder)) {
            return true;
        }
        for (Path subfolder : subfolders(folder)) {
            if (PROJECT_FOLDER_NAMES.contains(nameOf(subfolder)) && hasPrograms(subfolder, WITH_SUBFOLDERS)) {
                return true;
            }
        }
        return hasFoldersOfChallenges(folder);
    }

    /** Whether a file directly in this folder looks like a Maelstrom node, whatever its name. */
    private boolean hasNodeFile(Path folder) throws IOException {
        List<FoundProgram> programs =
                ProgramFinder.findInRepository(folder.toAbsolutePath().normalize(), WITHOUT_SUBFOLDERS, context);
        return programs.stream()
                .filter(program -> !Files.isDirectory(program.file()))
                .anyMatch(NodeRecognizer::isLikelyNode);
    }

    /**
     * Whether at least half of the subfolders with programs are named after a challenge, as {@code broadcast} is. One
     * such name among many others is no evidence, because a student may be called Kafka.
     */
    private boolean hasFoldersOfChallenges(Path folder) throws IOException {
        List<Path> challenges = new ArrayList<>();
        List<Path> others = new ArrayList<>();
        for (Path subfolder : subfolders(folder)) {
            if (OwnTest.workloadInWords(context.home(), subfolder).isPresent()) {
                challenges.add(subfolder);
            } else {
                others.add(subfolder);
            }
        }
        long challengeCount = countWithPrograms(challenges);
        return challengeCount > 0 && challengeCount >= countWithPrograms(others);
    }

    private long countWithPrograms(List<Path> folders) {
        return folders.stream().filter(folder -> hasPrograms(folder, WITH_SUBFOLDERS)).count();
    }

    /** Whether this is a Git repository with all its programs in one subfolder, which is not a repository itself. */
    private boolean isRepositoryWithOneProgramFolder(Path folder) throws IOException {
        if (!isGitRepository(folder)) {
            return false;
        }
        List<Path> withPrograms =
                subfolders(folder).stream()
                        .filter(subfolder -> hasPrograms(subfolder, WITH_SUBFOLDERS))
                        .limit(2) // a second one settles the question
                        .toList();
        return withPrograms.size() == 1 && !isGitRepository(withPrograms.getFirst());
    }

    private static boolean isGitRepository(Path folder) {
        return Files.exists(folder.resolve(".git"));
    }

    /** Returns the subfolders that may contain somebody's work, sorted by name. */
    private static List<Path> subfolders(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.filter(Files::isDirectory)
                    .filter(child -> !IGNORED_FOLDER.matcher(child.getFileName().toString()).matches())
                    .filter(child -> !isInstalledMaelstrom(child))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Whether a folder is an installation of upstream Maelstrom. The name is checked as well as the content, because a
     * student may work inside a copy of Maelstrom, and that folder then has the student's name.
     */
    private static boolean isInstalledMaelstrom(Path folder) {
        return MAELSTROM_DOWNLOAD.matcher(folder.getFileName().toString()).matches()
                && ProgramFinder.isUpstreamMaelstrom(folder);
    }

    /** Whether a folder has a program whose path or comments name a workload. */
    private boolean hasPrograms(Path folder, boolean isDeep) {
        try {
            return !Submission.findByNames(context, folder, isDeep).isEmpty();
        } catch (IOException | BuildException | LenientText.Unreadable e) {
            return true; // so that the table of grades can say why the programs cannot be read
        }
    }
}
