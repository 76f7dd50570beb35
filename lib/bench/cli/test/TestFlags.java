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

/** The options that {@code test}, {@code challenge} and {@code why} share. Only picocli sets them. */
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

    CommandLine parser() {
        return new CommandLine(this).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false);
    }

    /** Parses arguments that come from a file. An error names their source. */
    static TestFlags parse(String source, List<String> arguments, Context context) {
        TestFlags flags = new TestFlags();
        try {
            flags.parser()
                    .registerConverter(Path.class, context::resolve)
                    .parseArgs(SeedText.expand(arguments).toArray(String[]::new));
        } catch (ParameterException e) {
            throw new UsageException(source + ": " + ParseErrors.explain(e, "test"));
        } catch (UsageException e) {
            throw new UsageException(source + ": " + e.getMessage());
        }
        return flags;
    }

    /** Takes the options that were not typed from a file, except those of the test, which are merged as values. */
    void fillFrom(TestFlags file) {
        for (OptionSpec option : file.spec.commandLine().getParseResult().matchedOptions()) {
            OptionSpec own = spec.findOption(option.longestName());
            if (own.originalStringValues().isEmpty() && !test.declares(own)) {
                own.setValue(option.getValue());
            }
        }
    }

    /** @param complaint what to say if there is neither {@code --bin} nor a script that belongs behind it */
    String requireBin(String command, String complaint, Context context) {
        return Optional.ofNullable(bin)
                .orElseThrow(() ->
                        new UsageException(
                                args.stream()
                                        .filter(arg ->
                                                Files.isRegularFile(context.resolve(arg)) && !arg.endsWith(".scenario"))
                                        .findFirst()
                                        .map(script ->
                                                "The script needs --bin in front of it: maelstrom "
                                                        + command
                                                        + " --bin "
                                                        + script)
                                        .orElse(complaint)));
    }
}
