package bench.run;

import module java.base;
import bench.check.Requirement;
import bench.net.nemesis.Fates.Latency;
import bench.run.stress.Stress;
import bench.workload.CustomRequests;
import bench.workload.Workload.Settings;
import bench.workload.Workload;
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
    public static final int TIME_LIMIT = 60;
    public static final int RATE = 5;
    public static final int TXN_LENGTH = 4;
    public static final int WRITES_PER_KEY = 16;
    public static final String CONCURRENCY = "1n";
    public static final String DISTRIBUTION = "constant";

    public static TestOptionsBuilder builder(String workload) {
        return new TestOptionsBuilder(workload);
    }

    public TestOptionsBuilder toBuilder() {
        return new TestOptionsBuilder(this);
    }

    /** Whether the run follows the steps of a {@link #plan}. Otherwise clients and the nemesis draw them at random. */
    public boolean hasPlan() {
        return plan != null;
    }

    /** What clients do in this test, and how it is judged. */
    public Workload newWorkload() {
        boolean isKnown = Workloads.names().contains(workload);
        return !hasPlan() || isKnown && !plan.hasOwnRequests() ? Workloads.create(workload, settings)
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
        return toBuilder().seed(seed).buildUnchecked();
    }

    public TestOptions withPlan(Plan plan) {
        return toBuilder().plan(plan).buildUnchecked();
    }

    /** The same with other nodes. Each has as many clients as before, if all had the same number. */
    public TestOptions withNodes(List<String> nodes) {
        int before = settings.nodes().size();
        int clients = settings.concurrency();
        return toBuilder().nodes(nodes).clients(clients % before == 0 ? clients / before * nodes.size() : clients)
                .buildUnchecked();
    }

    public TestOptions withClients(int count) {
        return toBuilder().clients(count).buildUnchecked();
    }

    public TestOptions withKeys(int count) {
        return toBuilder().keyCount(count).buildUnchecked();
    }

    public TestOptions withStallsAt(List<String> lines) {
        return toBuilder().stallAt(lines).buildUnchecked();
    }

    public TestOptions withoutFaults() {
        return toBuilder().nemesis(List.of()).buildUnchecked();
    }

    /** The same at another rate, without faults, latency and limits. */
    public TestOptions hurried(double rate) {
        return withLatency(Latency.NONE).toBuilder().timeLimitSeconds(1).rate(rate).nemesis(List.of())
                .availability(null).limits(Limits.NONE).stress(false).required(Set.of()).plan(null).buildUnchecked();
    }

    public TestOptions withLatency(Latency latency) {
        return toBuilder().latencyMillis(latency.meanMillis()).latencyDistribution(latency.distribution())
                .buildUnchecked();
    }

    /** The same under stress, without fly.io's limits, which hold for the official run only. */
    public TestOptions stressed(long timeLimitSeconds, double rate, double nemesisIntervalSeconds) {
        return toBuilder().timeLimitSeconds(timeLimitSeconds).rate(rate).nemesisIntervalSeconds(nemesisIntervalSeconds)
                .limits(Limits.NONE).stress(true).buildUnchecked();
    }

    /** As official, but short. A few operations say how late a read can be, but little of an average. */
    public TestOptions shortened(long timeLimitSeconds) {
        return toBuilder().timeLimitSeconds(timeLimitSeconds).limits(new Limits(null, null, limits.maxLatencyMillis()))
                .buildUnchecked();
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
