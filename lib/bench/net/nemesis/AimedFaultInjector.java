package bench.net.nemesis;

import module java.base;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.Partition;
import bench.net.EventLoop;

/**
 * Begins the partitions and kills for which {@link AimedFaults} has chosen a moment and a node. It draws the shape and
 * the length of each fault, and schedules its end.
 */
final class AimedFaultInjector {

    /** The delay that stands for "immediately afterwards". It is far less than any message takes. */
    private static final long IMMEDIATELY_NANOS = 1_000;

    /**
     * The longest delay between the kill of one node and that of all others. It is the time for a few messages, so that
     * what the first node has just promised can reach a client.
     */
    private static final long FEW_HOPS_NANOS = 2_000_000;

    /**
     * One in this many partitions gets a length on a logarithmic scale. That is often only milliseconds, and loses just
     * a few messages. All others get the usual length, which gives timeouts and elections time to happen.
     */
    private static final int LOG_SCALE_PARTITION_ONE_IN = 4;

    /**
     * In a chaos run, one in this many kills is followed by a kill of all other nodes. Then no peer has in its memory
     * what the first node has lost. More of them would leave the cluster less time in which it can do any work.
     */
    private static final int KILL_ALL_ONE_IN = 6;

    /**
     * Each run draws one of these as the probability that a killed node restarts immediately. The node then gets
     * messages that were sent before the kill, which shows what it has forgotten. The lowest value leaves room for long
     * outages, in which the other nodes go on without it.
     */
    private static final List<Double> IMMEDIATE_RESTART_PROBABILITIES = List.of(0.4, 0.9, 1.0);

    private final EventLoop loop;
    private final List<String> nodes;
    private final Faults faults;
    private final FaultTiming timing;
    private final RandomGenerator random;
    private final double immediateRestartProbability;

    /** By type of fault, when it is due to end. A further fault of the same type replaces that time. */
    private final Map<FaultType, Long> faultEndNanos = new HashMap<>();

    /** Creates the injector of one run. This draws from {@code random}. */
    AimedFaultInjector(EventLoop loop, List<String> nodes, Faults faults, FaultTiming timing, RandomGenerator random) {
        this.loop = loop;
        this.nodes = nodes;
        this.faults = faults;
        this.timing = timing;
        this.random = random;
        this.immediateRestartProbability = Draws.oneOf(IMMEDIATE_RESTART_PROBABILITIES, random);
    }

    /** Schedules a fault for just after the current step. It is dropped if it cannot begin then. */
    void injectImmediately(FaultType fault, String victim) {
        loop.firstAt(loop.now() + IMMEDIATELY_NANOS, () -> inject(fault, victim));
    }

    private void inject(FaultType fault, String victim) {
        if (!mayBegin(fault) || faults.isDown(victim)) {
            return;
        }
        if (fault == FaultType.KILL) {
            kill(FaultTarget.of(victim));
        } else {
            partition(victim);
        }
    }

    /** Begins a partition around this node, in place of any current one, and schedules its end. */
    private void partition(String victim) {
        faults.end(FaultType.PARTITION);
        faults.begin(FaultType.PARTITION, drawPartition(victim));

        boolean usesLogScale = Draws.oneIn(LOG_SCALE_PARTITION_ONE_IN, random);
        long lengthNanos = usesLogScale ? timing.drawLogScaleNanos(random) : timing.drawUsualNanos(random);
        scheduleEnd(FaultType.PARTITION, lengthNanos);
    }

    /**
     * Returns a partition that isolates this node. In a chaos run, half of the partitions instead separate it from only
     * one peer, as Jepsen's bridge does on three nodes. Both then still reach the other nodes.
     */
    private Partition drawPartition(String victim) {
        List<String> peers = nodes.stream().filter(node -> !node.equals(victim)).toList();
        boolean breaksOneLink = timing.isChaotic() && peers.size() > 1 && random.nextBoolean();
        if (breaksOneLink) {
            String peer = Draws.oneOf(peers, random);
            return Partition.isolating(victim, List.of(victim, peer));
        }
        return Partition.isolating(victim, nodes);
    }

    /** Kills a node, and schedules its restart. In a chaos run, all other nodes sometimes follow a moment later. */
    void kill(FaultTarget target) {
        faults.begin(FaultType.KILL, target);
        boolean restartsImmediately = random.nextDouble() < immediateRestartProbability;
        long downNanos = restartsImmediately ? IMMEDIATELY_NANOS : timing.drawUsualNanos(random);

        boolean killsAll = timing.isChaotic() && Draws.oneIn(KILL_ALL_ONE_IN, random);
        if (killsAll) {
            long delayNanos = random.nextLong(IMMEDIATELY_NANOS, FEW_HOPS_NANOS);
            loop.firstAt(loop.now() + delayNanos, () -> killAll(downNanos));
        }
        scheduleEnd(FaultType.KILL, downNanos);
    }

    private void killAll(long downNanos) {
        if (isFaultPhaseOver()) {
            return;
        }
        List<String> runningNodes = nodes.stream().filter(node -> !faults.isDown(node)).toList();
        for (String node : runningNodes) {
            faults.begin(FaultType.KILL, FaultTarget.of(node));
        }
        scheduleEnd(FaultType.KILL, downNanos);
    }

    /** Ends all faults of this type after the given time, or at the end of the fault phase if that comes first. */
    private void scheduleEnd(FaultType fault, long lengthNanos) {
        long endNanos = Math.min(loop.now() + lengthNanos, timing.endNanos());
        faultEndNanos.put(fault, endNanos);
        loop.firstAt(endNanos, () -> endIfDue(fault));
    }

    /** Ends a fault, unless a later one of the same type has moved its end to another time. */
    private void endIfDue(FaultType fault) {
        if (faultEndNanos.get(fault) == loop.now()) {
            faults.end(fault);
        }
    }

    /** Whether a fault may begin now. Only a chaos run lets it begin while another of its type is active. */
    boolean mayBegin(FaultType fault) {
        return !isFaultPhaseOver() && (timing.isChaotic() || !faults.isActive(fault));
    }

    boolean isFaultPhaseOver() {
        return loop.now() >= timing.endNanos();
    }
}
