package bench.cli.test;

import static bench.cli.options.TestArguments.OURS;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.cli.options.Completions;
import bench.cli.options.HuntOptions;
import bench.cli.options.IgnoredOptions;
import bench.cli.options.OutputOptions;
import bench.cli.options.ParseErrors;
import bench.cli.options.TestArguments;
import bench.scenario.SeedText;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The options that {@code test}, {@code challenge} and {@code why} share, as picocli has parsed them. Only picocli sets
 * the fields. An option without a default value is null if it was not given.
 *
 * <p>Options can also come from a file: from the command at the top of a scenario, or from a {@code // test:} line in a
 * program. {@link #parse} reads them into a second instance. {@link #fillMissingFrom} then copies those that the user
 * has not typed.
 */
final class TestFlags {

    @Option(
            names = "--bin",
            paramLabel = "FILE",
            description = "The node: a script or any executable.%nFor example: broadcast.java, 'jbang broadcast.java'.")
    String bin;

    @Mixin TestArguments test;

    @Option(
            names = "--test-count",
            paramLabel = "NUMBER",
            defaultValue = "1",
            description = "How many times to run the test. Default: ${DEFAULT-VALUE}.")
    int testCount;

    @Mixin OutputOptions output;

    @Option(
            names = "--watch",
            description =
                    OURS
                            + "Runs the test again on every save.%nFiles that the script "
                            + "includes count, too. It uses sim or live, unless --engine is given.")
    boolean watch;

    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            completionCandidates = Completions.OfEngines.class,
            description =
                    OURS
                            + "What runs the nodes: sim, live or jepsen.%nThese are a deterministic simulator, "
                            + "processes in real time, and upstream Maelstrom.")
    String engine;

    @Mixin HuntOptions search;

    @Mixin IgnoredOptions ignored;

    @Parameters(index = "0..*", paramLabel = "ARGS", description = "Arguments after -- are passed to every node.")
    List<String> args = new ArrayList<>();

    @Spec private CommandSpec spec;

    /**
     * Returns a parser that sets these fields. The last of repeated options wins, and {@code @file} is not expanded.
     */
    CommandLine parser() {
        return new CommandLine(this).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false);
    }

    /**
     * Parses arguments that come from a file.
     *
     * @param source where the arguments come from, for error messages
     */
    static TestFlags parse(String source, List<String> arguments, Context context) {
        TestFlags flags = new TestFlags();
        try {
            CommandLine parser = flags.parser().registerConverter(Path.class, context::resolve);
            parser.parseArgs(SeedText.expand(arguments).toArray(String[]::new));
        } catch (ParameterException e) {
            throw new UsageException(source + ": " + ParseErrors.explain(e, "test"));
        } catch (UsageException e) {
            throw new UsageException(source + ": " + e.getMessage());
        }
        return flags;
    }

    /** Whether an option without a default has a value, which {@link #fillMissingFrom} may have copied. */
    boolean has(String flag) {
        Object value = spec.findOption(flag).getValue();
        return value != null && !value.equals(false) && !value.equals("");
    }

    /** Returns the long names of the options in the arguments that were parsed. A switch that is off is left out. */
    List<String> parsedNames() {
        return spec.options().stream()
                .filter(option -> !option.originalStringValues().isEmpty())
                .map(OptionSpec::longestName)
                .filter(this::has)
                .toList();
    }

    /**
     * Copies the options that a file has and that the user has not typed. The options in {@link #test} are left out,
     * because {@link TestArguments#over} merges their values.
     */
    void fillMissingFrom(TestFlags fromFile) {
        for (OptionSpec fileOption : fromFile.spec.commandLine().getParseResult().matchedOptions()) {
            OptionSpec option = spec.findOption(fileOption.longestName());
            boolean isTyped = !option.originalStringValues().isEmpty();
            if (!isTyped && !test.declares(option)) {
                option.setValue(fileOption.getValue());
            }
        }
    }

    /**
     * Returns the value of {@code --bin}, or refuses the command if that option is missing.
     *
     * @param command   the name of the subcommand, for the error message
     * @param complaint the error message, unless an argument looks like a script that only lacks its {@code --bin}
     */
    String requireBin(String command, String complaint, Context context) {
        if (bin != null) {
            return bin;
        }
        for (String argument : args) {
            boolean looksLikeScript = Files.isRegularFile(context.resolve(argument)) && !argument.endsWith(".scenario");
            if (looksLikeScript) {
                String corrected = "maelstrom " + command + " --bin " + argument;
                throw new UsageException("The script needs --bin in front of it: " + corrected);
            }
        }
        throw new UsageException(complaint);
    }
}
