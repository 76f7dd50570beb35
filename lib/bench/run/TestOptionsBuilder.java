package bench.run;

import static bench.base.UsageException.require;
import static bench.base.UsageException.requireOneOf;
import static bench.base.UsageException.requireRange;

import module java.base;
import bench.base.UsageException;
import bench.check.Requirement;
import bench.check.elle.ConsistencyModels;
import bench.net.Service;
import bench.net.nemesis.Fates.Latency;
import bench.net.nemesis.Faults;
import bench.run.TestOptions.Limits;
import bench.workload.Broadcast.Topology;
import bench.workload.Workload.Settings;
import bench.workload.Workload;
import bench.workload.Workloads;

/** Builds and validates {@link TestOptions}, which describes the settings. The defaults are Maelstrom's. */
public final class TestOptionsBuilder {

    private static final int MAX_NODES = 1000;
    private static final int MAX_WORKERS = 100_000;
    private static final int MAX_KEYS = 1_000_000;

    /** Such names are safe as names of folders and log files. Names that begin with c are clients'. */
    private static final Pattern NODE_NAME = Pattern.compile("(?!c)[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private final String workload;
    private boolean hasOwnRequests;
    private int clients = 1;
    private boolean areClientsPerNode = true;
    private List<String> nodes = List.of("n1", "n2", "n3", "n4", "n5");
    private long timeLimitSeconds = TestOptions.TIME_LIMIT;
    private double rate = TestOptions.RATE;
    private long latencyMillis;
    private Latency.Distribution latencyDistribution = Latency.Distribution.CONSTANT;
    private Collection<String> nemesis = List.of();
    private double nemesisIntervalSeconds = TestOptions.NEMESIS_INTERVAL;
    private Double availability;
    private List<String> consistencyModels = List.of(TestOptions.MODELS);
    private String topology = TestOptions.TOPOLOGY;
    private Integer keyCount;
    private int maxTxnLength = TestOptions.TXN_LENGTH;
    private int maxWritesPerKey = TestOptions.WRITES_PER_KEY;
    private Limits limits = Limits.NONE;
    private Set<Requirement> required = Set.of();
    private boolean stress;
    private List<String> stallAt = List.of();
    private Collection<String> without = List.of();
    private long seed = System.nanoTime() % 1_000_000;
    private Plan plan;

    TestOptionsBuilder(String workload) {
        this.workload = workload;
    }

    TestOptionsBuilder(TestOptions test) {
        this(test.workload());
        hasOwnRequests = !Workloads.names().contains(workload);
        clients(test.settings().concurrency());
        nodes = test.settings().nodes();
        timeLimitSeconds = test.timeLimitSeconds();
        rate = test.rate();
        latencyMillis = test.latency().meanMillis();
        latencyDistribution = test.latency().distribution();
        nemesis = test.nemesis();
        nemesisIntervalSeconds = test.nemesisIntervalSeconds();
        availability = test.availability();
        consistencyModels = test.settings().consistencyModels();
        topology = test.settings().topology();
        keyCount = test.settings().keyCount();
        maxTxnLength = test.settings().maxTxnLength();
        maxWritesPerKey = test.settings().maxWritesPerKey();
        limits = test.limits();
        required = test.required();
        stress = test.stress();
        stallAt = test.stallAt();
        without = test.without();
        seed = test.seed();
        plan = test.plan();
    }

    /** Whether a scenario has requests in JSON. The workload may then have any name. */
    public TestOptionsBuilder ownRequests(boolean hasOwnRequests) {
        this.hasOwnRequests = hasOwnRequests;
        return this;
    }

    public TestOptionsBuilder clients(int count) {
        clients = count;
        areClientsPerNode = false;
        return this;
    }

    public TestOptionsBuilder clientsPerNode(int count) {
        clients = count;
        areClientsPerNode = true;
        return this;
    }

    /** Names the nodes n0, n1, and so on. */
    public TestOptionsBuilder nodeCount(int count) {
        requireRange("--node-count", count, 1, MAX_NODES);
        return nodes(IntStream.range(0, count).mapToObj(i -> "n" + i).toList());
    }

    public TestOptionsBuilder nodes(List<String> nodes) {
        this.nodes = nodes;
        return this;
    }

    public TestOptionsBuilder timeLimitSeconds(long timeLimitSeconds) {
        this.timeLimitSeconds = timeLimitSeconds;
        return this;
    }

    public TestOptionsBuilder rate(double rate) {
        this.rate = rate;
        return this;
    }

    public TestOptionsBuilder latencyMillis(long latencyMillis) {
        this.latencyMillis = latencyMillis;
        return this;
    }

    public TestOptionsBuilder latencyDistribution(Latency.Distribution latencyDistribution) {
        this.latencyDistribution = latencyDistribution;
        return this;
    }

    public TestOptionsBuilder nemesis(Collection<String> nemesis) {
        this.nemesis = nemesis;
        return this;
    }

    public TestOptionsBuilder nemesisIntervalSeconds(double nemesisIntervalSeconds) {
        this.nemesisIntervalSeconds = nemesisIntervalSeconds;
        return this;
    }

    public TestOptionsBuilder availability(Double availability) {
        this.availability = availability;
        return this;
    }

    public TestOptionsBuilder consistencyModels(List<String> consistencyModels) {
        this.consistencyModels = consistencyModels;
        return this;
    }

    public TestOptionsBuilder topology(String topology) {
        this.topology = topology;
        return this;
    }

    public TestOptionsBuilder keyCount(Integer keyCount) {
        this.keyCount = keyCount;
        return this;
    }

    public TestOptionsBuilder maxTxnLength(int maxTxnLength) {
        this.maxTxnLength = maxTxnLength;
        return this;
    }

    public TestOptionsBuilder maxWritesPerKey(int maxWritesPerKey) {
        this.maxWritesPerKey = maxWritesPerKey;
        return this;
    }

    public TestOptionsBuilder limits(Limits limits) {
        this.limits = limits;
        return this;
    }

    public TestOptionsBuilder required(Set<Requirement> required) {
        this.required = required;
        return this;
    }

    public TestOptionsBuilder stress(boolean stress) {
        this.stress = stress;
        return this;
    }

    public TestOptionsBuilder stallAt(List<String> stallAt) {
        this.stallAt = stallAt;
        return this;
    }

    public TestOptionsBuilder without(Collection<String> without) {
        this.without = without;
        return this;
    }

    public TestOptionsBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    public TestOptionsBuilder plan(Plan plan) {
        this.plan = plan;
        return this;
    }

    /** @throws UsageException if a setting is invalid; the message names its command-line option */
    public TestOptions build() {
        require(rate == 0 || rate >= 0.000_001 && rate <= 1_000_000, "--rate", rate,
                "Must be 0, or from 0.000001 to 1000000");
        requireRange("--latency", latencyMillis, 0, 1_000_000);
        requireRange("--time-limit", timeLimitSeconds, 1, 1_000_000);
        require(nemesisIntervalSeconds >= 0.01 && nemesisIntervalSeconds <= 1_000_000, "--nemesis-interval",
                nemesisIntervalSeconds, "Must be from 0.01 to 1000000");
        requireRange("--max-txn-length", maxTxnLength, 1, 1000);
        requireRange("--max-writes-per-key", maxWritesPerKey, 1, 1_000_000);
        requireRange("--key-count", keyCount == null ? 1 : keyCount, 1, MAX_KEYS);
        requireLimit("--max-msgs-per-op", limits.maxMsgsPerOp());
        requireLimit("--max-median", limits.maxMedianMillis());
        requireLimit("--max-latency", limits.maxLatencyMillis());
        stallAt.forEach(line -> require(line.matches(".+\\.go:[1-9]\\d{0,8}"), "--stall-at", line,
                "Name a line of a Go file, such as main.go:38"));
        require(stress || stallAt.isEmpty(), "--stall-at needs --stress");
        requireOneOf("--topology", topology, Topology.NAMES);
        boolean isKnown = Workloads.names().contains(workload);
        require(isKnown || hasOwnRequests && workload.matches("\\w[\\w.-]{0,63}"), "--workload", workload,
                UsageException.oneOf(workload, Workloads.names())
                + ". A scenario can test one of your own: maelstrom help scenario");
        requireNodesAndClients();
        requireModels();
        TestOptions test = buildUnchecked();
        try {
            if (isKnown) {
                requireOperations(Workloads.create(workload, test.settings()));
            }
        } catch (IllegalArgumentException e) { // the settings do not fit the workload
            throw new UsageException(e.getMessage());
        }
        nemesis.forEach(fault -> requireOneOf("--nemesis", fault, Faults.NAMES));
        require(availability == null || availability >= 0 && availability <= 1, "--availability", availability,
                "Must be from 0 to 1");
        return test;
    }

    /** For the variants that a search derives from a valid test. */
    TestOptions buildUnchecked() {
        Settings settings = new Settings(List.copyOf(nodes), (int) totalClients(),
                new Latency(latencyDistribution, latencyMillis), topology, keyCount, maxTxnLength, maxWritesPerKey,
                List.copyOf(consistencyModels));
        return new TestOptions(workload, settings, timeLimitSeconds, rate,
                Collections.unmodifiableSequencedSet(new LinkedHashSet<>(nemesis)), nemesisIntervalSeconds,
                availability, limits, seed, stress, List.copyOf(stallAt), Set.copyOf(without), Set.copyOf(required),
                plan);
    }

    private long totalClients() {
        return areClientsPerNode ? (long) clients * nodes.size() : clients;
    }

    private void requireNodesAndClients() {
        require(!nodes.isEmpty() && nodes.size() <= MAX_NODES
                        && nodes.stream().allMatch(NODE_NAME.asMatchPredicate())
                        && Set.copyOf(nodes).size() == nodes.size() && Collections.disjoint(nodes, Service.NAMES),
                "--nodes", String.join(",", nodes),
                "Must be different names with commas between them, of letters, digits, ., - and _; a name that begins "
                        + "with c is a client's, and " + String.join(", ", Service.NAMES) + " are services");
        String concurrency = clients + (areClientsPerNode ? "n" : "");
        require(clients > 0, "--concurrency", concurrency, "Must be at least 1");
        require(totalClients() <= MAX_WORKERS, "--concurrency", concurrency,
                "There can be at most " + MAX_WORKERS + " workers");
    }

    private void requireOperations(Workload tested) {
        List<String> kinds = tested.operations().stream().map(example -> example.split(" ")[0]).toList();
        without.forEach(kind -> requireOneOf("--without", kind, kinds));
        require(!without.containsAll(kinds), "--without", String.join(",", without), "Nothing would be left");
    }

    private static void requireLimit(String option, Double limit) {
        require(limit == null || limit >= 0 && Double.isFinite(limit), option, limit,
                "Must be a number that is not negative");
    }

    private void requireModels() {
        require(!consistencyModels.isEmpty(), "--consistency-models", "", "Must name a model");
        consistencyModels.forEach(model -> {
            if (!ConsistencyModels.isKnown(model)) {
                require(!model.matches("(?i).*eventual.*"), "--consistency-models", model,
                        "There is no such model. Use read-uncommitted: for txn-rw-register, sim also checks that all "
                                + "nodes agree in the end");
                requireOneOf("--consistency-models", model, ConsistencyModels.names());
            }
        });
    }
}
