package bench.cli.test;

import static bench.cli.options.TestArguments.OURS;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.cli.options.ArgumentChecker;
import bench.cli.options.Completions;
import bench.cli.options.IgnoredOptions;
import bench.cli.options.OutputOptions;
import bench.cli.options.ParseErrors;
import bench.cli.options.SearchOptions;
import bench.cli.options.TestArguments;
import bench.run.TestOptions;
import bench.scenario.SeedText;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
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
 * program. {@link #parse} reads them into a second instance. {@link #over} merges the two into a third.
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
            description = "How many times to run the test, each time with the next seed. Default: ${DEFAULT-VALUE}.")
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

    @Mixin SearchOptions search;

    @Mixin IgnoredOptions ignored;

    @Parameters(index = "0..*", paramLabel = "ARGS", description = "Arguments after -- are passed to every node.")
    List<String> args = new ArrayList<>();

    @Spec private CommandSpec spec;

    /** Parses arguments. The last of repeated options wins, and {@code @file} is not expanded. */
    static TestFlags parse(List<String> arguments, ITypeConverter<Path> toPath) {
        TestFlags flags = new TestFlags();
        new CommandLine(flags)
                .setOverwrittenOptionsAllowed(true)
                .setExpandAtFiles(false)
                .registerConverter(Path.class, toPath)
                .parseArgs(arguments.toArray(String[]::new));
        return flags;
    }

    /**
     * Parses arguments that come from a file.
     *
     * @param source where the arguments come from, for error messages
     */
    static TestFlags parseFile(String source, List<String> arguments, Context context) {
        try {
            TestFlags flags = parse(SeedText.expand(arguments), context::resolve);
            flags.test.over(TestOptions.DEFAULTS); // parses the values now, so that an error names the source
            return flags;
        } catch (ParameterException e) {
            throw new UsageException(source + ": " + ParseErrors.explain(e, "test"));
        } catch (UsageException e) {
            throw new UsageException(source + ": " + e.getMessage());
        }
    }

    /** Whether an option without a default is given. A switch that is off is not. */
    boolean isGiven(String flag) {
        Object value = spec.findOption(flag).getValue();
        return value != null && !value.equals(false);
    }

    /** Whether an option without a default is given, with a value that is not empty. */
    boolean has(String flag) {
        return isGiven(flag) && !"".equals(spec.findOption(flag).getValue());
    }

    /** Returns the long names of the options in the arguments that were parsed. A switch that is off is left out. */
    List<String> parsedNames() {
        return spec.options().stream()
                .filter(option -> !option.originalStringValues().isEmpty())
                .map(OptionSpec::longestName)
                .filter(this::has)
                .toList();
    }

    boolean takesValue(String flag) {
        return ArgumentChecker.takesValue(spec, flag);
    }

    /** Returns the nodes' arguments that stand before {@code --}. For {@code a --rate 5 -- b}, that is {@code a}. */
    List<String> strayArguments(Arguments parsed) {
        return args.subList(0, args.size() - parsed.args().size());
    }

    /** Returns these options, together with those of a file that they do not override. The result has no ARGS. */
    TestFlags over(TestFlags ofFile, Context context) {
        Set<String> overridden = new HashSet<>();
        matchedOptions().forEach(option -> overridden.add(option.longestName()));
        if (!Collections.disjoint(overridden, TestArguments.NAMING_NODES)) {
            overridden.addAll(TestArguments.NAMING_NODES);
        }
        List<String> arguments = new ArrayList<>(ofFile.optionsExcept(overridden));
        arguments.addAll(optionsExcept(Set.of()));
        return parse(arguments, context::resolve);
    }

    /** Writes the parsed options as arguments again, in their order, except those with these long names. */
    List<String> optionsExcept(Set<String> omitted) {
        List<String> arguments = new ArrayList<>();
        for (OptionSpec option : matchedOptions()) {
            if (omitted.contains(option.longestName())) {
                continue;
            }
            String name = option.shortestName();
            for (String value : option.originalStringValues()) {
                if (takesValue(name)) {
                    arguments.addAll(List.of(name, value));
                } else {
                    arguments.add(value.equals("true") ? name : name + "=" + value);
                }
            }
        }
        return arguments;
    }

    private Set<OptionSpec> matchedOptions() {
        return spec.commandLine().getParseResult().matchedOptionsSet();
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
