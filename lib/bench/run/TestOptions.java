package bench.run;

import module java.base;
import bench.check.Requirement;
import bench.net.nemesis.Fates.Latency;
import bench.run.stress.Stress;
import bench.workload.CustomRequests;
import bench.workload.Workload;
import bench.workload.Workload.Settings;
import bench.workload.Workloads;

/**
 * The options of one test. Names and defaults are those of Maelstrom's command line.
 *
 * @param workload           its name, such as {@code broadcast}
 * @param timeLimitSeconds   how long clients work before the final phase
 * @param rate               operations a second, of all clients together
 * @param nemesis            the faults to inject
 * @param nemesisIntervalSeconds the mean wait between two faults
 * @param availability       the fraction of operations that must succeed, or null for no such rule
 * @param limits             fly.io's limits
 * @param seed               the seed of all random numbers of the bench
 * @param stress             whether clients and network leave the nodes less room for luck than Maelstrom's: see
 *                           {@link Stress}
 * @param stallAt            lines of a Go program, each as {@code FILE:LINE}, at which goroutines stall under stress
 * @param without            the kinds of operations that clients leave out; mostly none
 * @param required           what a run must meet beyond upstream Maelstrom's checkers
 * @param plan               the steps of the run, or null if clients and the nemesis draw them
 */
public record TestOptions(String workload, Settings settings, long timeLimitSeconds, double rate,
                          SequencedSet<String> nemesis, double nemesisIntervalSeconds, Double availability,
                          Limits limits, long seed, boolean stress, List<String> stallAt, Set<String> without,
                          Set<Requirement> required, Plan plan) {

    /** What Maelstrom assumes where a command says nothing. */
    public static final String MODELS = "strict-serializable";
    public static final String TOPOLOGY = "grid";
    public static final int NEMESIS_INTERVAL = 10;
    public static final int TXN_LENGTH = 4;
    public static final int WRITES_PER_KEY = 16;
    public static final String CONCURRENCY = "1n";
    public static final String DISTRIBUTION = "constant";

    /** What clients do in this test, and how it is judged. */
    public Workload newWorkload() {
        boolean isKnown = Workloads.names().contains(workload);
        return plan == null || isKnown && !plan.hasOwnRequests() ? Workloads.create(workload, settings)
                : new CustomRequests(isKnown ? Optional.of(Workloads.create(workload, settings)) : Optional.empty());
    }

    /** The operations of this generator that the test has. */
    Workload.Generator chosen(Workload.Generator all) {
        return without.isEmpty() ? all : Workload.Generator.without(without, all);
    }

    public Latency latency() {
        return settings.latency();
    }

    public TestOptions withSeed(long seed) {
        return with(settings, seed, plan);
    }

    public TestOptions withPlan(Plan plan) {
        return with(settings, seed, plan);
    }

    /** The same with other nodes. Each has as many clients as before, if all had the same number. */
    public TestOptions withNodes(List<String> nodes) {
        int before = settings.nodes().size();
        int clients = settings.concurrency();
        return with(settings.with(nodes, clients % before == 0 ? clients / before * nodes.size() : clients,
                settings.latency()), seed, plan);
    }

    public TestOptions withClients(int count) {
        return with(settings.with(settings.nodes(), count, settings.latency()), seed, plan);
    }

    public TestOptions withKeys(int count) {
        return with(new Settings(settings.nodes(), settings.concurrency(), settings.latency(),
                settings.topology(), count, settings.maxTxnLength(), settings.maxWritesPerKey(),
                settings.consistencyModels()), seed, plan);
    }

    public TestOptions withStallsAt(List<String> lines) {
        return new TestOptions(workload, settings, timeLimitSeconds, rate, nemesis, nemesisIntervalSeconds,
                availability, limits, seed, stress, lines, without, required, plan);
    }

    public TestOptions withoutFaults() {
        return new TestOptions(workload, settings, timeLimitSeconds, rate, new LinkedHashSet<>(),
                nemesisIntervalSeconds, availability, limits, seed, stress, stallAt, without, required, plan);
    }

    /** The same at another rate, without faults, latency and limits. */
    public TestOptions hurried(double rate) {
        return new TestOptions(workload, settings.with(settings.nodes(), settings.concurrency(), Latency.NONE), 1,
                rate, Collections.emptySortedSet(), nemesisIntervalSeconds, null, Limits.NONE, seed, false,
                stallAt, without, Set.of(), null);
    }

    private TestOptions with(Settings settings, long seed, Plan plan) {
        return new TestOptions(workload, settings, timeLimitSeconds, rate, nemesis, nemesisIntervalSeconds,
                availability, limits, seed, stress, stallAt, without, required, plan);
    }

    /** The same under stress, without fly.io's limits, which hold for the official run only. */
    public TestOptions stressed(long timeLimitSeconds, double rate, double nemesisIntervalSeconds) {
        return new TestOptions(workload, settings, timeLimitSeconds, rate, nemesis, nemesisIntervalSeconds,
                availability, Limits.NONE, seed, true, stallAt, without, required, plan);
    }

    /** As official, but short. A few operations say how late a read can be, but little of an average. */
    public TestOptions shortened(long timeLimitSeconds) {
        return new TestOptions(workload, settings, timeLimitSeconds, rate, nemesis, nemesisIntervalSeconds,
                availability, new Limits(null, null, limits.maxLatencyMillis()), seed, stress, stallAt, without,
                required, plan);
    }

    /** fly.io's limits for a broadcast, which Maelstrom does not judge; null means no limit. */
    public record Limits(Double maxMsgsPerOp, Double maxMedianMillis, Double maxLatencyMillis) {

        public static final Limits NONE = new Limits(null, null, null);

        public boolean none() {
            return equals(NONE);
        }

        /** Whether some are about all operations together, and not about each. */
        public boolean haveAverages() {
            return maxMsgsPerOp != null || maxMedianMillis != null;
        }
    }
}
