package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.shell.Arguments;
import bench.cli.Subcommand;
import bench.cli.course.Levels;
import bench.cli.options.Completions;
import bench.cli.options.Validation;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.LevelHeader;
import bench.program.ShellWords;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.verify.TestSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code maelstrom challenge}: tests any program on a level. It turns the level into the options of {@code maelstrom
 * test}, and adds the options that the user has typed. If those change the level's test, the test still runs, but does
 * not count as a pass of the level.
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

    /**
     * The level that the user passes if the test is valid. It is empty if the user's options change the level's test,
     * and also until {@link #runLevel} has checked those options.
     */
    private Optional<String> levelToPass = Optional.empty();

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

        TestOptions official = challenge.test().reset(TestOption.SEED);
        ChallengeArguments arguments = new ChallengeArguments(typed(), file, flags, new Validation(spec, context()));
        TestInput input = arguments.mergeWith(challenge, official);
        TestInvocation invocation = new TestInvocation(this, input);
        // The name is supplied lazily, because it depends on levelToPass, which runLevel sets later.
        Supplier<String> testName = () -> levelToPass.orElseGet(invocation::name);
        return invocation.reportingErrors(testName, () -> runLevel(challenge, official, input, invocation));
    }

    /** Decides whether the test can pass the level, says so, and runs the test. Returns the exit status. */
    private int runLevel(Challenge challenge, TestOptions official, TestInput input, TestInvocation invocation)
            throws IOException, InterruptedException {
        Optional<String> changingOption = optionThatChangesTest(official);
        announce(challenge, changingOption, input);
        if (changingOption.isEmpty()) {
            levelToPass = Optional.of(challenge.level());
        }
        return invocation.test(this::withGrading);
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

    /** Returns a test that is graded as strictly as a level, even if it cannot pass one. */
    private TestSpec withGrading(TestSpec test) {
        return levelToPass.isPresent() ? test.withLevel(levelToPass.get()).allowingEarlyStop() : test.graded();
    }

    /**
     * Returns the first option that makes the test differ from the level's test, if there is one. A seed, its label and
     * additional requirements make no difference.
     */
    private Optional<String> optionThatChangesTest(TestOptions official) {
        TestOptions actual = flags.test.over(official).validated();
        if (!actual.required().containsAll(official.required())) {
            return Optional.of("--require");
        }
        Optional<String> searchOption = flags.search.changeOfTest();
        if (searchOption.isPresent()) {
            return searchOption;
        }
        for (TestOption<?> option : flags.test.given()) {
            if (!Objects.equals(actual.identity().get(option), official.identity().get(option))) {
                return Optional.of(option.toString());
            }
        }
        return Optional.empty();
    }

    /** Prints the level with its {@code maelstrom test} command, or else why this test cannot pass the level. */
    private void announce(Challenge challenge, Optional<String> changingOption, TestInput input) {
        PrintStream out = flags.search.isShard() ? context().err() : context().out(); // a shard's stdout is JSON
        List<String> nodeArgs = input.nodeArgs();

        if (changingOption.isEmpty()) {
            boolean checksRaft = input.hasOption(TestOption.INVARIANTS);
            boolean losesPower = input.hasOption(TestOption.POWER_LOSS);
            Arguments options = challenge.optionsWith(new LevelHeader(checksRaft, losesPower, nodeArgs));
            out.println("Level " + challenge.level() + ": maelstrom test " + ShellWords.join(options.all()));
            return;
        }

        String warning = changingOption.get() + " is not part of it, so this run does not count as passed.";
        String argsNote = nodeArgs.isEmpty() ? "" : " The nodes get: -- " + ShellWords.join(nodeArgs);
        out.println("Level " + challenge.level() + " with changes: " + warning + argsNote);
    }
}
