package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.course.Catalogue.Challenge;
import bench.course.grade.Grade;
import bench.program.ShellWords;
import bench.verify.TestResult;

/** Writes the commands with which a reader of the scorecard can run a graded test again. */
final class GradeCommands {

    private final Context context;
    private final Path repository;
    private final List<String> engineOption;

    /**
     * @param repository   the top folder of the graded repository
     * @param engineOption the user's {@code --engine} with its value, if any
     */
    GradeCommands(Context context, Path repository, List<String> engineOption) {
        this.context = context;
        this.repository = repository;
        this.engineOption = engineOption;
    }

    /** Returns the options with which {@code maelstrom test} runs a grade's program on the level's test. */
    String testOptions(Grade grade) throws IOException {
        Challenge level = grade.level();
        Arguments options = level.optionsWith(level.headerOf(grade.submission().file()));
        return ShellWords.join(options.startingWith("--bin", grade.submission().binRelativeTo(repository)).all());
    }

    /** Returns the shell command that runs a grade's test again, with the same seed if the test had a search. */
    String repeatCommand(Grade grade) throws IOException {
        List<String> challenge = grade.submission().challengeArguments(grade.testedLevel(), repository);
        Arguments command = new Arguments(challenge).with(engineOption).startingWith("maelstrom");
        Optional<TestResult.Search> search = grade.result().search();
        if (search.isPresent()) {
            command = command.with(List.of("--search-seed", Long.toString(search.get().seed())));
        }

        if (Files.isSameFile(repository, context.absoluteFolder())) {
            return ShellWords.join(command.all());
        }
        return ShellWords.join(List.of("cd", repository.toString())) + " && " + ShellWords.join(command.all());
    }
}
