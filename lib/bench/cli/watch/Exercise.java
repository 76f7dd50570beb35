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
import bench.engine.RunFlag;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.discover.WatchedFiles;
import bench.verify.TestSpec;

/** A level, and the name of the participant's file for it. The file may be missing. */
record Exercise(Context context, Challenge challenge, String fileName) {

    private static final List<String> EXTENSIONS = List.of(".java", ".go", ".py", ".js");

    /** A missing file is expected in the language of the other files. */
    static Exercise of(Context context, Challenge challenge) {
        String extension =
                extensions(context, challenge)
                        .findFirst()
                        .or(() -> anyExtension(context))
                        .orElse(EXTENSIONS.getFirst());
        return new Exercise(context, challenge, stem(challenge) + extension);
    }

    /** Whether {@code init} has made the working directory, or it has files for levels that are not our solutions. */
    static boolean isWorkshop(Context context) throws IOException {
        return WorkshopFolder.isMarked(context.absoluteFolder())
                || anyExtension(context).isPresent() && !Files.isSameFile(context.absoluteFolder(), context.home());
    }

    private static Optional<String> anyExtension(Context context) {
        return Catalogue.levels().stream().flatMap(each -> extensions(context, each)).findFirst();
    }

    private static Stream<String> extensions(Context context, Challenge challenge) {
        return EXTENSIONS.stream().filter(each -> Files.isRegularFile(context.resolve(stem(challenge) + each)));
    }

    private static String stem(Challenge challenge) {
        return challenge.isFlyIos() ? challenge.script().replace(".java", "") : challenge.workload().replace('-', '_');
    }

    String level() {
        return challenge.level();
    }

    Path file() {
        return context.absoluteFolder().resolve(fileName);
    }

    /** The lesson that the file's header selects at this moment. */
    Lesson lesson() {
        try {
            return Lesson.of(level(), challenge.headerOf(file()).checksRaft());
        } catch (IOException | BuildException | LenientText.Unreadable e) {
            return Lesson.of(level()); // its test reports the error
        }
    }

    Optional<Challenge> next() {
        return Catalogue.levels().stream().dropWhile(each -> !each.equals(challenge)).skip(1).findFirst();
    }

    /** Whether it is the first level with limits on cost, or a later one. */
    boolean countsBytes() {
        return Catalogue.levels().stream().dropWhile(each -> each.test().limits().none()).anyMatch(challenge::equals);
    }

    /** The levels whose files are no part of this level's program. */
    List<Exercise> withOtherFiles() {
        List<Path> own = ownFiles();
        return Catalogue.levels().stream()
                .map(each -> of(context, each))
                .filter(each -> !own.contains(each.file()) && !stem(each.challenge).equals(stem(challenge)))
                .toList();
    }

    List<Path> filesOfCourse() {
        return Stream.concat(ownFiles().stream(), withOtherFiles().stream().map(Exercise::file)).toList();
    }

    /** The file, and those that it includes. */
    private List<Path> ownFiles() {
        try {
            return WatchedFiles.of(BinParser.parse(fileName, context), context);
        } catch (BuildException e) {
            return List.of(file()); // it is missing or unusable, which its test reports
        }
    }

    /** The test that passes the level. */
    TestSpec spec(long seed, Set<RunFlag> flags) throws IOException {
        UsageException.require(
                Files.exists(file()),
                fileName + " is missing. Restore it in your editor, or press c to create a starter.");
        return challenge.benchSpec(context, fileName, seed).withFlags(flags);
    }

    /** The command that explains a run of the test, without the seed. */
    Arguments whyCommand() throws IOException {
        return challenge
                .optionsWith(challenge.headerOf(file()))
                .with(challenge.requireOption())
                .startingWith("maelstrom", "why", "--bin", fileName);
    }
}
