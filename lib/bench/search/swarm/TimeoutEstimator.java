package bench.search.swarm;

import static java.util.function.Predicate.not;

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

/**
 * Measures how long nodes wait for each other. It lets a cluster settle, separates all nodes, and gives each a request.
 * The first timer that then makes a node send is that of an election, a retry, or a request that it gives up.
 */
final class TimeoutEstimator implements Journal {

    private static final long SPLIT_NANOS = Faults.RECOVERY_NANOS;

    /** For nodes whose timers send nothing. It is the usual election timeout of Raft. */
    private static final long DEFAULT_MILLIS = 200;

    /** A shorter timer is a heartbeat or a batch, and with a longer one, runs would cost too much. */
    private static final long MIN_MILLIS = 100;

    private static final long MAX_MILLIS = 4_000;

    private final Map<String, Long> lastArrivalNanos = new HashMap<>();
    private final Map<String, Long> waitedMillis = new HashMap<>();

    private TimeoutEstimator() {}

    /** The longest wait of any node, because a leader's is only its heartbeat. */
    static long millis(TestOptions official, Player player) {
        List<String> nodes = official.settings().nodes();
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        nodes.forEach(node -> drops.put(node, Set.copyOf(nodes.stream().filter(not(node::equals)).toList())));
        Generator requests = official.newWorkload().requests().official().create(new SplittableRandom(official.seed()));
        List<Plan.Call> calls =
                LongStream.of(SPLIT_NANOS, 2 * SPLIT_NANOS)
                        .boxed()
                        .flatMap(nanos ->
                                nodes.stream().map(node -> new Plan.Call(nanos, node, 0, requests.next(0, nanos))))
                        .toList();
        var split = new Plan.FaultChange(SPLIT_NANOS, FaultType.PARTITION, true, new Partition("cut", drops));
        TimeoutEstimator estimator = new TimeoutEstimator();
        player.play(
                official.withClients(2 * nodes.size()).withPlan(new Plan(calls, List.of(split), List.of(), null)),
                estimator);
        return Math.clamp(
                estimator.waitedMillis.values().stream().max(Long::compare).orElse(DEFAULT_MILLIS),
                MIN_MILLIS,
                MAX_MILLIS);
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Recv recv && !Message.isClient(recv.dest())) {
            lastArrivalNanos.put(recv.dest(), nanos);
        } else if (event instanceof Event.Send send && nanos > SPLIT_NANOS) {
            long millis = TimeUnit.NANOSECONDS.toMillis(nanos - lastArrivalNanos.getOrDefault(send.src(), nanos));
            if (millis > 0) { // simulated work takes no time, so a timer has sent it
                waitedMillis.putIfAbsent(send.src(), millis);
            }
        }
    }
}
