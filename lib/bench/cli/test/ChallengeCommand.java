package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.UsageException;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code maelstrom challenge}: tests any script on a level. */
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

    /** The level that a valid run passes; empty if the options change its test. */
    private Optional<String> level = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (levelName == null) {
            new Levels(context()).print();
            return ExitCode.OK;
        }
        boolean isLevel = Catalogue.named(levelName).isPresent(); // a program echo may be one, too
        require(
                isLevel || !Files.isRegularFile(context().resolve(levelName)),
                "The level comes first: maelstrom challenge 3c " + ShellWords.join(List.of(levelName)));
        Challenge challenge = Catalogue.require(levelName);
        if (typed().all().size() == 1) {
            new Levels(context()).print(challenge);
            return ExitCode.OK;
        }
        TestOptions official = challenge.test().reset(TestOption.SEED);
        TestInput input = input(challenge, official);
        TestInvocation invocation = new TestInvocation(this, input);
        return invocation.reportingErrors(
                () -> level.orElseGet(invocation::name),
                () -> {
                    level = announce(challenge, change(official), input);
                    return invocation.test(test -> level.map(test::withLevel).orElse(test.graded()));
                });
    }

    /** What was typed, over the options and arguments that the level has for this program. */
    private TestInput input(Challenge challenge, TestOptions defaults) throws IOException {
        int operands = flags.bin == null ? 2 : 1;
        Arguments own = withoutOperands(typed().without("--bin"), operands);
        String bin =
                Optional.ofNullable(flags.bin != null ? flags.bin : file)
                        .orElseThrow(() ->
                                new UsageException(
                                        "The script comes right after the level: maelstrom challenge %s my_script.java %s"
                                                .formatted(challenge.level(), own.all().getFirst())));
        LevelHeader header = challenge.headerOf(context(), bin);
        Arguments official = challenge.optionsWith(header).with(challenge.requireOption());
        List<String> args =
                Stream.concat(
                                flags.args.stream().skip(operands),
                                own.all().contains("--") ? Stream.empty() : official.args().stream())
                        .toList();
        return new TestInput(flags, bin, own.after(official.all()).startingWith("--bin", bin), defaults, header, args);
    }

    /** Commands that repeat a run are printed as {@code test} or {@code why}, which have no LEVEL and FILE. */
    private Arguments withoutOperands(Arguments arguments, int count) {
        List<String> rest = new ArrayList<>(arguments.all());
        flags.args.stream()
                .limit(count)
                .forEach(operand ->
                        IntStream.range(0, rest.size())
                                .filter(at -> rest.get(at).equals(operand))
                                .filter(at -> at == 0 || !new Validation(spec, context()).takesValue(rest.get(at - 1)))
                                .findFirst()
                                .ifPresent(rest::remove));
        return new Arguments(rest);
    }

    /** Says what the test is, and returns the level if the test can pass it. */
    private Optional<String> announce(Challenge challenge, Optional<String> change, TestInput input) {
        PrintStream out = flags.search.isShard() ? context().err() : context().out();
        List<String> args = input.nodeArgs();
        Arguments options =
                challenge.optionsWith(
                        new LevelHeader(input.has(TestOption.INVARIANTS), input.has(TestOption.POWER_LOSS), args));
        out.println(
                "Level "
                        + challenge.level()
                        + change.map(
                                        " with changes: %s is not part of it, so this run does not count as passed."
                                                ::formatted)
                                .map(text ->
                                        args.isEmpty() ? text : text + " The nodes get: -- " + ShellWords.join(args))
                                .orElse(": maelstrom test " + ShellWords.join(options.all())));
        return change.isEmpty() ? Optional.of(challenge.level()) : Optional.empty();
    }

    /** The first option that makes the test differ from the level's. Seed, version and added requirements do not. */
    private Optional<String> change(TestOptions official) {
        TestOptions test = flags.test.over(official.withLatestSimVersion()).validated();
        if (!test.required().containsAll(official.required())) {
            return Optional.of("--require");
        }
        return flags.search
                .changeOfTest()
                .or(() ->
                        flags.test.given().stream()
                                .filter(option ->
                                        !Objects.equals(test.identity().get(option), official.identity().get(option)))
                                .findFirst()
                                .map(TestOption::toString));
    }
}
