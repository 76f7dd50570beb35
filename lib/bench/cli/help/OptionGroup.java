package bench.cli.help;

import module java.base;
import bench.base.text.LineWrapper;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine;

/**
 * The sections in which the help of {@code test}, {@code why} and {@code challenge} lists the options. Each has a title
 * and the names of its options.
 *
 * <p>The help begins with the command's ten main options, which are all that a learner needs. These sections follow
 * with the remaining options.
 */
public enum OptionGroup {
    NODES(
            "Nodes",
            "--bin",
            "--node-count",
            "--nodes",
            "--node",
            "--nodes-file",
            "--topology",
            "--engine",
            "--let-nodes-end"),
    CLIENTS(
            "Clients and their requests",
            "--workload",
            "--time-limit",
            "--rate",
            "--concurrency",
            "--added-clients",
            "--key-count",
            "--max-txn-length",
            "--max-writes-per-key",
            "--writes",
            "--hot-node",
            "--without"),
    FAULTS(
            "Network and faults",
            "--latency",
            "--latency-dist",
            "--service-latency",
            "--nemesis",
            "--nemesis-interval",
            "--stress",
            "--chaos",
            "--aim",
            "--rounds",
            "--power-loss",
            "--bulk-input",
            "--stall-at"),
    CHECKS(
            "What is checked",
            "--availability",
            "--consistency-models",
            "--max-msgs-per-op",
            "--max-median",
            "--max-latency",
            "--require",
            "--invariants",
            "--allow-slow",
            "--allow-starvation"),
    RUNS(
            "Runs and seeds",
            "--watch",
            "--quiet-run",
            "--test-count",
            "--other-runs",
            "--search-seed",
            "--seeds",
            "--keep-going",
            "--shard",
            "--sim-version"),
    INVESTIGATION(
            "Investigating a failure",
            "--debug",
            "--scenario",
            "--shrink",
            "--shrink-time",
            "--exhaustive",
            "--bound",
            "--exhaustive-time",
            "--check-determinism"),
    OUTPUT("Output", "--log-net-send", "--log-net-recv", "--junit", "--json", "--help", "--version"),
    IGNORED(
            "Options of Jepsen that are ignored",
            "--no-ssh",
            "--username",
            "--password",
            "--ssh-private-key",
            "--strict-host-key-checking",
            "--leave-db-running",
            "--logging-json");

    private static final List<String> MAIN_OPTIONS_OF_TEST =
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
                    "--open");

    /** {@code challenge} has its own main options, because a level chooses the nodes, the load and the faults. */
    private static final List<String> MAIN_OPTIONS_OF_CHALLENGE =
            List.of(
                    "--watch",
                    "--log-stderr",
                    "--log-net-send",
                    "--open",
                    "--once",
                    "--seed",
                    "--search-seed",
                    "--other-runs",
                    "--engine",
                    "--debug");

    private static final Map<String, List<String>> MAIN_OPTIONS_BY_COMMAND =
            Map.of("test", MAIN_OPTIONS_OF_TEST, "why", MAIN_OPTIONS_OF_TEST, "challenge", MAIN_OPTIONS_OF_CHALLENGE);

    private static final String LEGEND =
            "+ marks what upstream Maelstrom lacks, and (sim) or (live) what needs that engine.";

    private final String title;
    private final List<String> options;

    OptionGroup(String title, String... options) {
        this.title = title;
        this.options = List.of(options);
    }

    /**
     * Replaces picocli's flat list of options in the subcommands that have main options.
     *
     * @param isBrief whether to list only the main options, each with the first line of its description
     */
    public static void install(CommandLine root, boolean isBrief) {
        for (Map.Entry<String, CommandLine> subcommand : root.getSubcommands().entrySet()) {
            List<String> mainOptions = MAIN_OPTIONS_BY_COMMAND.get(subcommand.getKey());
            if (mainOptions != null) {
                replaceOptionList(
                        subcommand.getValue(),
                        help -> isBrief ? renderBrief(help, mainOptions) : renderFull(help, mainOptions));
            }
        }
    }

    private static void replaceOptionList(CommandLine command, IHelpSectionRenderer renderer) {
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(command.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, renderer);
        command.setHelpSectionMap(sections);
    }

    private static String renderBrief(Help help, List<String> mainOptions) {
        List<OptionSpec> shortened = findOptions(help, mainOptions).stream().map(OptionGroup::withFirstLine).toList();
        String pointer = "For all options: maelstrom " + help.commandSpec().name() + " --help";
        return renderSection(help, "Main options", shortened) + renderLegend(help, pointer);
    }

    /** Returns a copy of an option that has only the first line of its description. */
    private static OptionSpec withFirstLine(OptionSpec option) {
        String firstLine = option.description()[0].lines().findFirst().orElseThrow();
        return option.toBuilder().description(firstLine).build();
    }

    private static String renderFull(Help help, List<String> mainOptions) {
        StringBuilder text = new StringBuilder();
        text.append(renderSection(help, "Main options", findOptions(help, mainOptions)));
        text.append(renderLegend(help, "For other terms: maelstrom help terms"));
        for (OptionGroup group : values()) {
            List<String> remaining = group.options.stream().filter(name -> !mainOptions.contains(name)).toList();
            text.append(renderSection(help, group.title, findOptions(help, remaining)));
        }
        return text.toString();
    }

    /** Returns the legend, followed by a sentence that says where to read more. */
    private static String renderLegend(Help help, String pointer) {
        int width = help.commandSpec().usageMessage().width();
        return "\n" + LineWrapper.wrap(LEGEND + " " + pointer, 0, width) + "\n";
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
