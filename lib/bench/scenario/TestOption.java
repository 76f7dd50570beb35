package bench.scenario;

import module java.base;
import bench.net.nemesis.Faults;
import bench.run.TestOptions;

/** The command-line options that define a test. {@link CommandReader} and the CLI both take them from this table. */
public enum TestOption {

    WORKLOAD("NAME", String.class, "What workload to run. Without it, a script named like a challenge gets the "
            + "options of that challenge, and any other script those in its '// test:' line."),
    NODE_COUNT("NUM", Integer.class, "How many nodes to run. Overrides --nodes."),
    NODES("NODES", String.class, "Comma-separated names of nodes. Default: n1,…,n5."),
    CONCURRENCY("NUMBER", String.class, "How many clients run at once; 2n means two per node. Default: "
            + TestOptions.CONCURRENCY + "."),
    TIME_LIMIT("SECONDS", Long.class, "How many seconds clients send requests, not counting the final phase. "
            + "Default: " + TestOptions.TIME_LIMIT + "."),
    RATE("RATE", Double.class, "Approximate number of requests per second. Default: " + TestOptions.RATE + "."),
    LATENCY("MILLIS", Long.class, "Mean network latency between nodes, in ms. Default: 0."),
    LATENCY_DIST("TYPE", String.class, "constant, uniform or exponential. Default: " + TestOptions.DISTRIBUTION + "."),
    NEMESIS("FAULTS", String.class, "Comma-separated faults to inject: partition. Extension: " + Faults.OURS + "; "
            + "clock (sim), which makes a node's clock leap up to a minute ahead and then run up to 10 %% fast or "
            + "slow, but never go back; and clock-back (sim), which sets a node's wall clock back by up to a second."),
    NEMESIS_INTERVAL("SECONDS", Double.class, "How many seconds between nemesis operations, on average. Default: "
            + TestOptions.NEMESIS_INTERVAL + "."),
    AVAILABILITY("EXPECTED", String.class, "The fraction of requests that must succeed: a number from 0 to 1, or "
            + "total."),
    CONSISTENCY_MODELS("MODELS", String.class, "Comma-separated consistency models to check. Default: "
            + TestOptions.MODELS + "."),
    TOPOLOGY("SPEC", String.class, "The topology to offer to the nodes in the broadcast workload. Default: "
            + TestOptions.TOPOLOGY + "."),
    KEY_COUNT("INT", Integer.class, "How many keys to use at a time."),
    MAX_TXN_LENGTH("INT", Integer.class, "The maximum number of operations in one transaction. Default: "
            + TestOptions.TXN_LENGTH + "."),
    MAX_WRITES_PER_KEY("INT", Integer.class, "The maximum number of writes to one key. Default: "
            + TestOptions.WRITES_PER_KEY + "."),
    MAX_MSGS_PER_OP("N", Double.class, "Extension: the test fails unless server messages per operation stay below "
            + "this limit."),
    MAX_MEDIAN("MILLIS", Double.class, "Extension: the test fails unless the median stable latency (the time until "
            + "all reads show a value) stays below this many ms."),
    MAX_LATENCY("MILLIS", Double.class, "Extension: the test fails unless the maximum stable latency stays below "
            + "this many ms."),
    REQUIRE("NAMES", String.class, "Extension: comma-separated requirements whose violation fails the test, as at a "
            + "level: liveness, safety, majority. Without this option, a violation is a warning."),
    STRESS("", Boolean.class, "Extension: makes bugs more likely to show (sim). Clients send requests in bursts, "
            + "often just after a node's timer fires; some messages are up to 20 ms late; the topology may arrive "
            + "late; goroutines may stall at a lock or a map; seq-kv often returns stale values; and every partition "
            + "blocks at least one link."),
    STALL_AT("FILE:LINE", List.class, "Extension: with --stress, goroutines may also stall at this line of a Go "
            + "program, which shows what a data race there can do. FILE is relative to the folder of the package "
            + "main. The option can be repeated."),
    WITHOUT("OPERATIONS", String.class, "Extension: comma-separated operations that clients skip because the node "
            + "does not implement them, such as --without cas for a register (sim, live)."),
    SEED("N", Long.class, "Extension: replays the run with this seed (sim). With --test-count, each further run uses "
            + "the next seed.");

    private final String label;
    private final Class<?> type;
    private final String description;

    TestOption(String label, Class<?> type, String description) {
        this.label = label;
        this.type = type;
        this.description = description;
    }

    /** The long name, such as {@code --node-count}. */
    public String flag() {
        return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public List<String> names() {
        return this == WORKLOAD ? List.of("-w", flag()) : List.of(flag());
    }

    /** What the help calls the value. */
    public String label() {
        return label;
    }

    /** The type of the value: Boolean if the option needs none, and a List of strings if it can be repeated. */
    public Class<?> type() {
        return type;
    }

    /** The help text, as a format string. */
    public String description() {
        return description;
    }
}
