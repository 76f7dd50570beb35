package bench.cli.options;

import static bench.base.UsageException.require;
import static bench.base.UsageException.requireOneOf;
import static bench.base.UsageException.requireRange;

import module java.base;
import bench.base.UsageException;
import bench.check.Requirement;
import bench.check.elle.ConsistencyModels;
import bench.cli.help.CompletionCommand;
import bench.net.Service;
import bench.net.nemesis.Fates.Latency;
import bench.net.nemesis.Faults;
import bench.run.TestOptions;
import bench.workload.Broadcast.Topology;
import bench.workload.Workload.Settings;
import bench.workload.Workload;
import bench.workload.Workloads;
import picocli.CommandLine.Option;

/** The options that say what a test is, whatever runs it: Maelstrom's with its defaults, and our limits and seed. */
public final class TestArguments {

    /** The help on an option that the real Maelstrom does not know begins with this. */
    public static final String OURS = "Extension: ";

    private static final int MOST_NODES = 1000;
    private static final int MOST_WORKERS = 100_000;
    private static final int MOST_KEYS = 1_000_000;

    /** Such names are safe as names of folders and log files. Names that begin with c are clients'. */
    private static final Pattern NODE_NAME = Pattern.compile("(?!c)[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private static final List<String> DEFAULT_NODES = List.of("n1", "n2", "n3", "n4", "n5");

    @Option(names = {"-w", "--workload"}, paramLabel = "NAME",
            completionCandidates = CompletionCommand.OfWorkloads.class,
            description = "What workload to run. Without it, a script named like a challenge gets the options of that "
                    + "challenge, and any other script those in its '// test:' line.")
    public String workload;

    @Option(names = "--node-count", paramLabel = "NUM", description = "How many nodes to run. Overrides --nodes.")
    private Integer nodeCount;

    @Option(names = "--nodes", paramLabel = "NODES",
            description = "Comma-separated names of nodes. Default: n1,…,n5.")
    String nodes;

    @Option(names = "--concurrency", paramLabel = "NUMBER", defaultValue = TestOptions.CONCURRENCY,
            description = "How many clients run at once; 2n means two per node. Default: ${DEFAULT-VALUE}.")
    private String concurrency;

    @Option(names = "--time-limit", paramLabel = "SECONDS", defaultValue = "60",
            description = "How many seconds clients send requests, not counting the final phase. Default: "
                    + "${DEFAULT-VALUE}.")
    private long timeLimit;

    @Option(names = "--rate", paramLabel = "RATE", defaultValue = "5",
            description = "Approximate number of requests per second. Default: ${DEFAULT-VALUE}.")
    private double rate;

    @Option(names = "--latency", paramLabel = "MILLIS", defaultValue = "0",
            description = "Mean network latency between nodes, in ms. Default: ${DEFAULT-VALUE}.")
    private long latency;

    @Option(names = "--latency-dist", paramLabel = "TYPE", defaultValue = TestOptions.DISTRIBUTION,
            description = "constant, uniform or exponential. Default: ${DEFAULT-VALUE}.")
    private String latencyDist;

    @Option(names = "--nemesis", paramLabel = "FAULTS", defaultValue = "",
            description = "Comma-separated faults to inject: partition. " + OURS + Faults.OURS + "; clock (sim), "
                    + "which makes a node's clock leap up to a minute ahead and then run up to 10 %% fast or slow, but "
                    + "never go back; and clock-back (sim), which sets a node's wall clock back by up to a second.")
    private String nemesis;

    @Option(names = "--nemesis-interval", paramLabel = "SECONDS", defaultValue = "" + TestOptions.NEMESIS_INTERVAL,
            description = "How many seconds between nemesis operations, on average. Default: ${DEFAULT-VALUE}.")
    private double nemesisInterval;

    @Option(names = "--availability", paramLabel = "EXPECTED",
            description = "The fraction of requests that must succeed: a number from 0 to 1, or total.")
    private String availability;

    @Option(names = "--consistency-models", paramLabel = "MODELS", defaultValue = TestOptions.MODELS,
            description = "Comma-separated consistency models to check. Default: ${DEFAULT-VALUE}.")
    private String consistencyModels;

    @Option(names = "--topology", paramLabel = "SPEC", defaultValue = TestOptions.TOPOLOGY,
            description = "The topology to offer to the nodes in the broadcast workload. Default: ${DEFAULT-VALUE}.")
    private String topology;

    @Option(names = "--key-count", paramLabel = "INT", description = "How many keys to use at a time.")
    private Integer keyCount;

    @Option(names = "--max-txn-length", paramLabel = "INT", defaultValue = "" + TestOptions.TXN_LENGTH,
            description = "The maximum number of operations in one transaction. Default: ${DEFAULT-VALUE}.")
    private int maxTxnLength;

    @Option(names = "--max-writes-per-key", paramLabel = "INT", defaultValue = "" + TestOptions.WRITES_PER_KEY,
            description = "The maximum number of writes to one key. Default: ${DEFAULT-VALUE}.")
    private int maxWritesPerKey;

    @Option(names = "--max-msgs-per-op", paramLabel = "N",
            description = OURS + "the test fails unless server messages per operation stay below this limit.")
    private Double maxMsgsPerOp;

    @Option(names = "--max-median", paramLabel = "MILLIS",
            description = OURS + "the test fails unless the median stable latency (the time until all reads show a "
                    + "value) stays below this many ms.")
    private Double maxMedian;

    @Option(names = "--max-latency", paramLabel = "MILLIS",
            description = OURS + "the test fails unless the maximum stable latency stays below this many ms.")
    private Double maxLatency;

    @Option(names = "--require", paramLabel = "NAMES", defaultValue = "",
            description = OURS + "comma-separated requirements whose violation fails the test, as at a level: "
                    + "liveness, safety, majority. Without this option, a violation is a warning.")
    private String requirements;

    @Option(names = "--stress", description = OURS + "makes bugs more likely to show (sim). Clients send requests in "
            + "bursts, often just after a node's timer fires; some messages are up to 20 ms late; the topology may "
            + "arrive late; goroutines may stall at a lock or a map; seq-kv often returns stale values; and every "
            + "partition blocks at least one link.")
    public boolean stress;

    @Option(names = "--stall-at", paramLabel = "FILE:LINE", description = OURS + "with --stress, goroutines may also "
            + "stall at this line of a Go program, which shows what a data race there can do. FILE is relative to the "
            + "folder of the package main. The option can be repeated.")
    private List<String> stallAt = new ArrayList<>();

    @Option(names = "--without", paramLabel = "OPERATIONS", defaultValue = "",
            description = OURS + "comma-separated operations that clients skip because the node does not implement "
                    + "them, such as --without cas for a register (sim, live).")
    private String without;

    @Option(names = "--seed", paramLabel = "N", description = OURS + "replays the run with this seed (sim). With "
            + "--test-count, each further run uses the next seed.")
    public Long seed;

    /** Whether a scenario has requests in JSON. It may then name any workload, or none. */
    public boolean hasOwnRequests;

    /** What is said of a number or a range, which {@code --nodes} takes for the name of one node. */
    public Optional<String> rangeOfNodes() {
        return Optional.ofNullable(nodes).filter(_ -> nodeCount == null)
                .filter(list -> list.matches("\\d+|\\w*\\d(-|\\.{2,})\\w*\\d"))
                .map(name -> "--nodes " + name + " is one node of that name; --node-count says how many there are");
    }

    public TestOptions options() {
        require(rate == 0 || rate >= 0.000_001 && rate <= 1_000_000, "--rate", rate,
                "Must be 0, or from 0.000001 to 1000000");
        requireRange("--latency", latency, 0, 1_000_000);
        requireRange("--time-limit", timeLimit, 1, 1_000_000);
        require(nemesisInterval >= 0.01 && nemesisInterval <= 1_000_000, "--nemesis-interval", nemesisInterval,
                "Must be from 0.01 to 1000000");
        requireRange("--max-txn-length", maxTxnLength, 1, 1000);
        requireRange("--max-writes-per-key", maxWritesPerKey, 1, 1_000_000);
        requireRange("--key-count", keyCount == null ? 1 : keyCount, 1, MOST_KEYS);
        requireLimit("--max-msgs-per-op", maxMsgsPerOp);
        requireLimit("--max-median", maxMedian);
        requireLimit("--max-latency", maxLatency);
        stallAt.forEach(line -> require(line.matches(".+\\.go:[1-9]\\d{0,8}"), "--stall-at", line,
                "Name a line of a Go file, such as main.go:38"));
        require(stress || stallAt.isEmpty(), "--stall-at needs --stress");
        split(requirements).forEach(name -> requireOneOf("--require", name, Requirement.names()));
        requireOneOf("--topology", topology, Topology.NAMES);
        boolean isKnown = Workloads.names().contains(workload);
        require(isKnown || hasOwnRequests && workload.matches("\\w[\\w.-]{0,63}"), "--workload", workload,
                UsageException.oneOf(workload, Workloads.names())
                + ". A scenario can test one of your own: maelstrom help "
                        + "scenario");
        List<String> nodeIds = nodeIds();
        Settings settings = new Settings(nodeIds, concurrency(nodeIds.size()),
                new Latency(distribution(), latency), topology, keyCount,
                maxTxnLength, maxWritesPerKey, models());
        try {
            if (isKnown) {
                requireOperations(Workloads.create(workload, settings));
            }
        } catch (IllegalArgumentException e) { // such settings do not fit it
            throw new UsageException(e.getMessage());
        }
        return new TestOptions(workload, settings, timeLimit, rate, faults(),
                nemesisInterval, requiredAvailability(), new TestOptions.Limits(maxMsgsPerOp, maxMedian, maxLatency),
                seed == null ? System.nanoTime() % 1_000_000 : seed, stress, List.copyOf(stallAt),
                Set.copyOf(split(without)), Requirement.named(split(requirements)), null);
    }

    /** Whether clients leave out what others do. The real Maelstrom cannot. */
    public boolean leavesOut() {
        return !split(without).isEmpty();
    }

    private void requireOperations(Workload tested) {
        List<String> kinds = tested.operations().stream().map(example -> example.split(" ")[0]).toList();
        split(without).forEach(kind -> requireOneOf("--without", kind, kinds));
        require(!Set.copyOf(split(without)).containsAll(kinds), "--without", without, "Nothing would be left");
    }

    private static void requireLimit(String option, Double limit) {
        require(limit == null || limit >= 0 && Double.isFinite(limit), option, limit,
                "Must be a number that is not negative");
    }

    private List<String> nodeIds() {
        if (nodeCount != null) {
            requireRange("--node-count", nodeCount, 1, MOST_NODES);
            return IntStream.range(0, nodeCount).mapToObj(i -> "n" + i).toList();
        }
        List<String> ids = nodes == null ? DEFAULT_NODES : split(nodes);
        require(!ids.isEmpty() && ids.size() <= MOST_NODES
                        && ids.stream().allMatch(NODE_NAME.asMatchPredicate())
                        && Set.copyOf(ids).size() == ids.size() && Collections.disjoint(ids, Service.NAMES),
                "--nodes", nodes,
                "Must be different names with commas between them, of letters, digits, ., - and _; a name that begins "
                        + "with c is a client's, and " + String.join(", ", Service.NAMES) + " are services");
        return ids;
    }

    /** Source: jepsen.cli, where {@code 3n} means three for each node. */
    private int concurrency(int nodeCount) {
        require(concurrency.matches("[1-9][0-9]{0,5}n?"), "--concurrency", concurrency,
                "Must be an integer, optionally followed by n.");
        int total = concurrency.endsWith("n")
                ? Integer.parseInt(concurrency.substring(0, concurrency.length() - 1)) * nodeCount
                : Integer.parseInt(concurrency);
        require(total <= MOST_WORKERS, "--concurrency", concurrency,
                "There can be at most " + MOST_WORKERS + " workers");
        return total;
    }

    private Latency.Distribution distribution() {
        requireOneOf("--latency-dist", latencyDist, List.of("constant", "uniform", "exponential"));
        return Latency.Distribution.valueOf(latencyDist.toUpperCase(Locale.ROOT));
    }

    private SequencedSet<String> faults() {
        SequencedSet<String> faults = new LinkedHashSet<>(split(nemesis));
        faults.forEach(fault -> requireOneOf("--nemesis", fault, Faults.NAMES));
        return faults;
    }

    private List<String> models() {
        List<String> models = split(consistencyModels);
        require(!models.isEmpty(), "--consistency-models", consistencyModels, "Must name a model");
        models.forEach(model -> {
            if (!ConsistencyModels.isKnown(model)) {
                require(!model.matches("(?i).*eventual.*"), "--consistency-models", model,
                        "There is no such model. Use read-uncommitted: for txn-rw-register, sim also checks that all "
                                + "nodes agree in the end");
                requireOneOf("--consistency-models", model, ConsistencyModels.names());
            }
        });
        return models;
    }

    private Double requiredAvailability() {
        if (availability == null) {
            return null;
        }
        double required = availability.equals("total") ? 1 : parse(availability);
        require(required >= 0 && required <= 1, "--availability", availability,
                "must be either 'total' or a number between 0 and 1.");
        return required;
    }

    private static double parse(String number) {
        try {
            return Double.parseDouble(number);
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    private static List<String> split(String names) {
        return Stream.of(names.split(",")).map(String::strip).filter(name -> !name.isEmpty()).toList();
    }
}
