package bench.cli.help;

import module java.base;

/** The sections in which the help lists the options of a test. {@link OptionListing} chooses those of each command. */
enum OptionGroup {
    NODES("Nodes", "--nodes", "--node", "--nodes-file", "--topology"),
    CLIENTS(
            "Clients and their requests",
            "--concurrency",
            "--key-count",
            "--max-txn-length",
            "--max-writes-per-key",
            "--without"),
    NETWORK("Network and faults", "--latency", "--latency-dist", "--nemesis-interval"),
    CHECKS(
            "What is checked",
            "--availability",
            "--consistency-models",
            "--max-msgs-per-op",
            "--max-median",
            "--max-latency",
            "--require"),
    STRICTER("A stricter test", "--invariants", "--power-loss"),
    RUNS(
            "Runs and seeds",
            "--watch",
            "--engine",
            "--other-runs",
            "--search-seed",
            "--seeds",
            "--keep-going",
            "--shard",
            "--test-count"),
    INVESTIGATION(
            "Investigating a failure",
            "--debug",
            "--log-net-send",
            "--log-net-recv",
            "--shrink",
            "--shrink-time",
            "--check-determinism",
            "--let-nodes-end"),
    SCENARIOS("Scenarios", "--scenario", "--exhaustive", "--bound", "--exhaustive-time"),
    OUTPUT("Output", "--junit", "--json", "--help", "--version"),

    /** The options that the bench itself puts into commands. Only {@code maelstrom help repeat} lists them. */
    REPEAT(
            "Options",
            "--quiet-run",
            "--stress",
            "--aim",
            "--chaos",
            "--rounds",
            "--stall-at",
            "--bulk-input",
            "--added-clients",
            "--writes",
            "--hot-node",
            "--service-latency",
            "--allow-slow",
            "--allow-starvation",
            "--sim-version");

    final String title;
    final List<String> options;

    OptionGroup(String title, String... options) {
        this.title = title;
        this.options = List.of(options);
    }
}
