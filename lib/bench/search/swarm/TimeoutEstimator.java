package bench.search.swarm;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.Partition;
import bench.net.Message;
import bench.net.nemesis.Faults;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/**
 * Measures how long a program's nodes wait for each other before they time out, so that a search can inject faults at
 * that pace.
 *
 * <p>It makes one run: the cluster settles, all nodes are then isolated from each other, and each gets a request. The
 * first timer that then makes a node send something is the timeout of an election, of a retry, or of a request.
 */
final class TimeoutEstimator implements Journal {

    /** When the nodes are isolated. Until then, they have the usual time to settle. */
    private static final long ISOLATION_NANOS = Faults.RECOVERY_NANOS;

    /** When each node gets a request: as it is isolated, and again after it has been isolated for a while. */
    private static final List<Long> REQUEST_NANOS = List.of(ISOLATION_NANOS, 2 * ISOLATION_NANOS);

    /** The estimate for nodes whose timers send nothing. It is the usual election timeout of Raft. */
    private static final long DEFAULT_MILLIS = 200;

    /** The lowest estimate. A shorter timer is for heartbeats or batches, and is no timeout. */
    private static final long MIN_MILLIS = 100;

    /** The highest estimate. Runs at a slower pace would cost too much. */
    private static final long MAX_MILLIS = 4_000;

    /** For each node, when it last received a message. */
    private final Map<String, Long> lastArrivalNanos = new HashMap<>();

    /** For each isolated node, the time from its last arrival to the first message that one of its timers sent. */
    private final Map<String, Long> waitedMillis = new HashMap<>();

    private TimeoutEstimator() {}

    /** Runs the nodes, and returns the longest wait of any node, because a leader only waits for its heartbeat. */
    static long measureTimeoutMillis(TestOptions official, Player player) {
        TimeoutEstimator estimator = new TimeoutEstimator();
        player.play(isolationScenario(official), estimator);

        long longestMillis = estimator.waitedMillis.values().stream().max(Long::compare).orElse(DEFAULT_MILLIS);
        return Math.clamp(longestMillis, MIN_MILLIS, MAX_MILLIS);
    }

    private static TestOptions isolationScenario(TestOptions official) {
        List<String> nodes = official.settings().nodes();
        Generator requests = official.newWorkload().requests().official().create(new SplittableRandom(official.seed()));
        List<Plan.Call> calls = new ArrayList<>();
        for (long nanos : REQUEST_NANOS) {
            for (String node : nodes) {
                Invocation request = requests.next(/* thread= */ 0, nanos);
                calls.add(new Plan.Call(nanos, node, /* worker= */ 0, request));
            }
        }

        Plan.FaultChange isolation = Plan.FaultChange.begin(ISOLATION_NANOS, FaultType.PARTITION, isolatingAll(nodes));
        Plan plan = new Plan(calls, List.of(isolation), /* numberedFaults= */ List.of());
        return official.withClients(2 * nodes.size()).withPlan(plan);
    }

    /** Returns a partition in which no node hears any other. */
    private static Partition isolatingAll(List<String> nodes) {
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (String node : nodes) {
            List<String> peers = nodes.stream().filter(peer -> !peer.equals(node)).toList();
            drops.put(node, Set.copyOf(peers));
        }
        return new Partition("cut", drops);
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Recv recv && !Message.isClient(recv.dest())) {
            lastArrivalNanos.put(recv.dest(), nanos);
        } else if (event instanceof Event.Send send && nanos > ISOLATION_NANOS) {
            long millis = TimeUnit.NANOSECONDS.toMillis(nanos - lastArrivalNanos.getOrDefault(send.src(), nanos));
            boolean isSentByTimer = millis > 0; // a handler's work takes no simulated time
            if (isSentByTimer) {
                waitedMillis.putIfAbsent(send.src(), millis);
            }
        }
    }
}
