package bench.cli.help;

import module java.base;
import bench.base.text.LineWrapper;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine;

/** The sections in which the help of the commands that run a test lists the options, after the ten main ones. */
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
            "--power-loss",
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

    private static final List<String> OF_TEST =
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

    /** What a learner needs, by command. A level already chooses the nodes, the load and the faults. */
    private static final Map<String, List<String>> MAIN_OPTIONS =
            Map.of(
                    "test",
                    OF_TEST,
                    "why",
                    OF_TEST,
                    "challenge",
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
                            "--debug"));

    private static final String LEGEND =
            "+ marks what upstream Maelstrom lacks, and (sim) or (live) what needs that " + "engine.";

    private final String title;
    private final List<String> options;

    OptionGroup(String title, String... options) {
        this.title = title;
        this.options = List.of(options);
    }

    /**
     * Replaces the flat list of options in those subcommands that have main options.
     *
     * @param isBrief whether to list only the main options, each with the first line of its help
     */
    public static void install(CommandLine root, boolean isBrief) {
        root.getSubcommands()
                .forEach((name, command) -> {
                    if (MAIN_OPTIONS.containsKey(name)) {
                        Map<String, IHelpSectionRenderer> sections = new HashMap<>(command.getHelpSectionMap());
                        sections.put(
                                UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                                help ->
                                        isBrief
                                                ? brief(help, MAIN_OPTIONS.get(name))
                                                : full(help, MAIN_OPTIONS.get(name)));
                        command.setHelpSectionMap(sections);
                    }
                });
    }

    private static String brief(Help help, List<String> main) {
        List<OptionSpec> options =
                named(help, main).stream()
                        .map(option ->
                                option.toBuilder()
                                        .description(option.description()[0].lines().findFirst().orElseThrow())
                                        .build())
                        .toList();
        return section(help, "Main options", options)
                + legend(help, "For all options: maelstrom " + help.commandSpec().name() + " --help");
    }

    private static String full(Help help, List<String> main) {
        StringBuilder text = new StringBuilder(section(help, "Main options", named(help, main)));
        text.append(legend(help, "For other terms: maelstrom help terms"));
        for (OptionGroup group : values()) {
            List<String> others = group.options.stream().filter(name -> !main.contains(name)).toList();
            text.append(section(help, group.title, named(help, others)));
        }
        return text.toString();
    }

    private static String legend(Help help, String more) {
        int width = help.commandSpec().usageMessage().width();
        return "\n" + LineWrapper.wrap(LEGEND + " " + more, 0, width) + "\n";
    }

    private static List<OptionSpec> named(Help help, List<String> names) {
        return names.stream().map(help.commandSpec()::findOption).toList();
    }

    private static String section(Help help, String title, List<OptionSpec> options) {
        Help.Layout layout = help.createDefaultLayout(options, List.of(), help.colorScheme());
        layout.addOptions(options, help.parameterLabelRenderer());
        return "\n" + title + ":\n" + layout;
    }
}
