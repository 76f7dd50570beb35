package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.LenientText;
import bench.base.shell.Arguments;
import bench.cli.course.WorkshopFolder;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Lesson;
import bench.course.Starter;
import bench.course.WorkloadPage;
import bench.engine.RunFlag;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.discover.WatchedFiles;
import bench.verify.TestSpec;

/**
 * A level of the course, together with the file in which the learner solves it. Several levels can share a file: 3a to
 * 3e all use {@code broadcast.java}.
 *
 * @param fileName the file's name in the working directory. The file may not exist yet
 */
record Exercise(Context context, Challenge challenge, String fileName) {

    /** The supported languages. If a level has files in several of them, the earliest in this list is used. */
    private static final List<String> EXTENSIONS = List.of(".java", ".go", ".py", ".js");

    /**
     * Returns the exercise for a level. If the level's file does not exist yet, its name gets the extension of another
     * level's file, or {@code .java} if there is no such file.
     */
    static Exercise of(Context context, Challenge challenge) {
        String extension =
                extensionOfExistingFile(context, challenge)
                        .or(() -> extensionOfAnyLevel(context))
                        .orElse(EXTENSIONS.getFirst());
        return new Exercise(context, challenge, challenge.baseName() + extension);
    }

    /**
     * Whether the working directory is a learner's folder: {@code maelstrom init} has made it, or it has the file of
     * some level. This project's own root has such files too, but there they are our solutions, so they do not count.
     */
    static boolean isInWorkshopFolder(Context context) throws IOException {
        Path folder = context.absoluteFolder();
        if (WorkshopFolder.isMarked(folder)) {
            return true;
        }
        boolean hasFileOfLevel = extensionOfAnyLevel(context).isPresent();
        return hasFileOfLevel && !Files.isSameFile(folder, context.home());
    }

    /** Returns the extension of the earliest level's file that exists in the working directory. */
    private static Optional<String> extensionOfAnyLevel(Context context) {
        return Catalogue.levels().stream()
                .flatMap(level -> extensionOfExistingFile(context, level).stream())
                .findFirst();
    }

    private static Optional<String> extensionOfExistingFile(Context context, Challenge challenge) {
        return EXTENSIONS.stream()
                .filter(extension -> Files.isRegularFile(context.resolve(challenge.baseName() + extension)))
                .findFirst();
    }

    /** Returns the level's number, such as {@code 3b}. */
    String level() {
        return challenge.level();
    }

    Path file() {
        return context.absoluteFolder().resolve(fileName);
    }

    /** Whether the file is still the level's starter, in which a test could only find a TODO. */
    boolean isUntouched() {
        try {
            return Starter.isUntouched(file(), WorkloadPage.of(challenge.workload()).orElseThrow());
        } catch (IOException | LenientText.Unreadable e) {
            return false; // the file's test reports the error
        }
    }

    /** Returns the level's lesson: the one for Raft if a comment in the file currently asks for Raft's checks. */
    Lesson lesson() {
        try {
            return Lesson.of(level(), challenge.headerOf(file()).checksRaft());
        } catch (IOException | BuildException | LenientText.Unreadable e) {
            return Lesson.of(level()); // the file's test reports the error
        }
    }

    /**
     * Whether to show how many bytes the nodes exchange. That is done at the first level that has a limit on messages
     * or latency, and at all later levels.
     */
    boolean showsByteCost() {
        return Catalogue.levels().stream().dropWhile(level -> level.test().limits().none()).anyMatch(challenge::equals);
    }

    /** Returns the exercises of the levels whose files are not part of this level's program. */
    List<Exercise> exercisesWithOtherFiles() {
        List<Path> programFiles = programFiles();
        return Catalogue.levels().stream()
                .map(level -> Exercise.of(context, level))
                .filter(other -> !programFiles.contains(other.file()))
                .filter(other -> !other.challenge.baseName().equals(challenge.baseName()))
                .toList();
    }

    /**
     * Returns the files of this level's program, and the files of the other levels. Those are watched so that a learner
     * who saves the wrong file can be told which level it belongs to.
     */
    List<Path> filesToWatch() {
        return Stream.concat(programFiles().stream(), exercisesWithOtherFiles().stream().map(Exercise::file)).toList();
    }

    /** Returns this level's file, and the files that it includes. */
    private List<Path> programFiles() {
        try {
            return WatchedFiles.of(BinParser.parse(fileName, context), context);
        } catch (BuildException e) {
            return List.of(file()); // the file is missing or unusable, which its test reports
        }
    }

    /**
     * Returns the test that the file must pass to complete the level.
     *
     * @throws UsageException if the file is missing
     */
    TestSpec buildSpec(long seed, Set<RunFlag> flags) throws IOException {
        String ifMissing = fileName + " is missing. Restore it in your editor, or press c to create a starter.";
        UsageException.require(Files.exists(file()), ifMissing);
        return challenge.benchSpec(context, fileName, seed).withFlags(flags).allowingEarlyStop();
    }

    /** Returns the {@code maelstrom why} command that explains a run of this test, without the run's seed. */
    Arguments whyCommand() throws IOException {
        Arguments options = challenge.optionsWith(challenge.headerOf(file())).with(challenge.requireOption());
        return options.startingWith("maelstrom", "why", "--bin", fileName);
    }
}
