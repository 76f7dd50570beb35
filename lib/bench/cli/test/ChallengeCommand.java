package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.UsageException;
import bench.cli.Subcommand;
import bench.cli.course.Levels;
import bench.cli.options.Completions;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.program.ShellWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code maelstrom challenge}: tests any program on a level. It turns the level into the options of {@code maelstrom
 * test}, and adds the options that the user has typed.
 */
@Command(
        name = "challenge",
        sortOptions = false,
        customSynopsis = "maelstrom challenge [LEVEL [FILE [OPTIONS]]]",
        description = {
            "Tests a node on a level, more strictly than fly.io does.",
            "A level has a quiet run that checks each reply, fly.io's official test, and a search with random timing "
                    + "and faults. Without a file, it describes the level. Without a level, it lists all levels, and "
                    + "marks those passed in this folder."
        })
public final class ChallengeCommand extends Subcommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "LEVEL",
            completionCandidates = Completions.OfLevels.class,
            description = "A level such as 3d or broadcast-efficient-1.")
    private String levelName;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "A script or any executable.")
    private String file;

    @Mixin private TestFlags flags;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (levelName == null) {
            new Levels(context()).print();
            return ExitCode.OK;
        }
        Challenge challenge = findLevel();
        boolean hasOnlyLevel = typed().all().size() == 1;
        if (hasOnlyLevel) {
            new Levels(context()).print(challenge);
            return ExitCode.OK;
        }
        return new TestDispatcher(this, inputFor(challenge)).run();
    }

    /** Combines what the user has typed with the level's options, and with what the program's header comments add. */
    private TestInput inputFor(Challenge challenge) throws IOException {
        String bin = flags.bin != null ? flags.bin : file;
        if (bin == null) {
            String firstOption = typed().all().stream().filter(each -> each.startsWith("-")).findFirst().orElseThrow();
            String example = "maelstrom challenge " + challenge.level() + " my_script.java " + firstOption;
            throw new UsageException("The script comes right after the level: " + example);
        }

        // Picocli also puts the operands into ARGS. They are LEVEL, and FILE unless --bin names the program.
        int operandCount = flags.bin == null ? 2 : 1;
        List<String> nodeArgs = flags.args.subList(operandCount, flags.args.size());
        LevelAttempt attempt = LevelAttempt.of(challenge, challenge.headerOf(context(), bin), flags);
        return attempt.toInput(bin, typed(), nodeArgs);
    }

    private Challenge findLevel() {
        // A name such as echo can be both a level and a file. It then means the level.
        boolean isLevel = Catalogue.named(levelName).isPresent();
        boolean isMisplacedFile = !isLevel && Files.isRegularFile(context().resolve(levelName));
        require(
                !isMisplacedFile,
                "The level comes first: maelstrom challenge 3c " + ShellWords.join(List.of(levelName)));
        return Catalogue.require(levelName);
    }
}
