package bench.cli.help;

import static bench.cli.help.OptionGroup.CHECKS;
import static bench.cli.help.OptionGroup.CLIENTS;
import static bench.cli.help.OptionGroup.INVESTIGATION;
import static bench.cli.help.OptionGroup.NETWORK;
import static bench.cli.help.OptionGroup.NODES;
import static bench.cli.help.OptionGroup.OUTPUT;
import static bench.cli.help.OptionGroup.RUNS;
import static bench.cli.help.OptionGroup.SCENARIOS;
import static bench.cli.help.OptionGroup.STRICTER;

import module java.base;
import bench.base.text.LineWrapper;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The options that the help and shell completion offer for {@code test}, {@code challenge} or {@code why}. All three
 * commands accept every option of a test, so that a {@code Repeat} command works with each of them. But each lists only
 * the options that serve its own purpose.
 *
 * @param mainOptions the options that a learner needs, which come first
 * @param groups      the sections that follow, each without the main options
 * @param unlisted    a sentence on the options that the command accepts but does not list
 */
public record OptionListing(List<String> mainOptions, List<OptionGroup> groups, String unlisted) {

    private static final OptionListing OF_TEST =
            new OptionListing(
                    List.of(
                            "--bin",
                            "--workload",
                            "--node-count",
                            "--time-limit",
                            "--rate",
                            "--nemesis",
                            "--once",
                            "--seed",
                            "--log-stderr",
                            "--open"),
                    List.of(RUNS, INVESTIGATION, NODES, CLIENTS, NETWORK, CHECKS, STRICTER, SCENARIOS, OUTPUT),
                    "Jepsen's options for SSH, --leave-db-running and --logging-json are accepted and ignored.");

    private static final OptionListing OF_CHALLENGE =
            new OptionListing(
                    List.of(
                            "--watch",
                            "--log-stderr",
                            "--log-net-send",
                            "--open",
                            "--once",
                            "--seed",
                            "--other-runs",
                            "--engine",
                            "--debug",
                            "--bin"),
                    List.of(RUNS, INVESTIGATION, STRICTER, OUTPUT),
                    "The level chooses the nodes, the load, the faults and the checks. The other options of test "
                            + "change them, but the run then does not count as a pass of the level.");

    private static final OptionListing OF_WHY =
            new OptionListing(
                    List.of(
                            "--bin",
                            "--workload",
                            "--seed",
                            "--scenario",
                            "--seeds",
                            "--shrink-time",
                            "--debug",
                            "--open"),
                    List.of(OUTPUT),
                    "Add the options that the failing test had, such as --node-count. See: maelstrom help test");

    private static final Map<String, OptionListing> BY_COMMAND =
            Map.of("test", OF_TEST, "challenge", OF_CHALLENGE, "why", OF_WHY);

    private static final String LEGEND =
            "+ marks what upstream Maelstrom lacks, and (sim) or (live) what needs that engine.";

    private static final String OTHER_PAGES =
            """
            How to search longer: maelstrom help search
            Other options in a Repeat command: maelstrom help repeat\
            """;

    /**
     * Replaces picocli's flat list of options in the subcommands that have a listing.
     *
     * @param isBrief whether to list only the main options, each with the first line of its description
     */
    public static void install(CommandLine root, boolean isBrief) {
        root.getSubcommands()
                .forEach((name, command) -> {
                    OptionListing listing = BY_COMMAND.get(name);
                    if (listing != null) {
                        Map<String, IHelpSectionRenderer> sections = new HashMap<>(command.getHelpSectionMap());
                        sections.put(
                                UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                                isBrief ? listing::renderBrief : listing::renderFull);
                        sections.put(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST, OptionListing::renderParameters);
                        command.setHelpSectionMap(sections);
                    }
                });
    }

    /** Removes the options that the help does not list from the subcommands, which then serve only for completion. */
    static void removeUnlisted(CommandLine root) {
        BY_COMMAND.forEach((name, listing) -> {
            CommandSpec command = root.getSubcommands().get(name).getCommandSpec();
            command.options().stream().filter(option -> !listing.lists(option)).toList().forEach(command::remove);
        });
    }

    private boolean lists(OptionSpec option) {
        String name = option.longestName();
        return mainOptions.contains(name) || groups.stream().anyMatch(group -> group.options.contains(name));
    }

    /** Returns the list of options for {@code maelstrom help repeat}, given the help of {@code test}. */
    static String renderRepeatOptions(Help help) {
        OptionGroup group = OptionGroup.REPEAT;
        return renderSection(help, group.title, findOptions(help, group.options)) + renderParagraph(help, LEGEND);
    }

    /** Lists the nodes' arguments last. Picocli sorts by the first index, and so would put them before FILE. */
    private static String renderParameters(Help help) {
        List<PositionalParamSpec> parameters = new ArrayList<>(help.commandSpec().positionalParameters());
        parameters.sort(Comparator.comparing(PositionalParamSpec::isMultiValue));
        return help.parameterList(parameters);
    }

    private String renderBrief(Help help) {
        List<OptionSpec> shortened = findOptions(help, mainOptions).stream().map(OptionListing::withFirstLine).toList();
        String pointer = " For more options: maelstrom " + help.commandSpec().name() + " --help";
        return renderSection(help, "Main options", shortened) + renderParagraph(help, LEGEND + pointer);
    }

    /** Returns a copy of an option that has only the first line of its description. */
    private static OptionSpec withFirstLine(OptionSpec option) {
        String firstLine = option.description()[0].lines().findFirst().orElseThrow();
        return option.toBuilder().description(firstLine).build();
    }

    private String renderFull(Help help) {
        StringBuilder text = new StringBuilder();
        text.append(renderSection(help, "Main options", findOptions(help, mainOptions)));
        text.append(renderParagraph(help, LEGEND + " For other terms: maelstrom help terms"));
        for (OptionGroup group : groups) {
            List<String> remaining = group.options.stream().filter(name -> !mainOptions.contains(name)).toList();
            text.append(renderSection(help, group.title, findOptions(help, remaining)));
        }
        return text + renderParagraph(help, unlisted) + renderParagraph(help, OTHER_PAGES);
    }

    private static String renderParagraph(Help help, String text) {
        int width = help.commandSpec().usageMessage().width();
        return "\n" + LineWrapper.wrap(text, 0, width) + "\n";
    }

    private static String renderSection(Help help, String title, List<OptionSpec> options) {
        Help.Layout layout = help.createDefaultLayout(options, List.of(), help.colorScheme());
        layout.addOptions(options, help.parameterLabelRenderer());
        return "\n" + title + ":\n" + layout;
    }

    private static List<OptionSpec> findOptions(Help help, List<String> names) {
        return names.stream().map(help.commandSpec()::findOption).toList();
    }
}
