package bench.net.nemesis;

import module java.base;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.KillPoint;
import bench.history.Partition;
import bench.net.EventLoop;
import bench.net.Header;
import bench.net.Message;
import bench.net.Node;

/**
 * Injects partitions and kills at moments when a node has just done something, instead of at random times. This is the
 * nemesis of {@code --aim}.
 *
 * <p>Many bugs need a fault in a narrow window, such as between a node's reply and its write to disk. So this class
 * watches each <em>step</em> of a node, which is all that the node does in response to one message or timer. A fault
 * can begin right after a message is sent or received, and a kill can also land inside a step. {@link FaultTriggers}
 * chooses among these moments. It knows no protocol: the types of messages only serve to tell moments apart.
 *
 * <p>In a chaos run ({@code --chaos}), only safety counts. Faults may then overlap, and messages are delayed, too.
 */
public final class AimedFaults implements Journal, Node.KillSwitch {

    /** The faults that can be aimed. */
    public static final List<FaultType> AIMABLE = List.of(FaultType.PARTITION, FaultType.KILL);

    // Released seeds depend on all of the following numbers.

    /** The delay that stands for "immediately afterwards". It is far less than any message takes. */
    private static final long IMMEDIATELY_NANOS = 1_000;

    /**
     * The longest delay between the kill of one node and that of all others. It is the time for a few messages, so that
     * what the first node has just promised can reach a client.
     */
    private static final long FEW_HOPS_NANOS = 2_000_000;

    /**
     * A step may pass the same place many times, as in a loop of sends. This pass and all later ones count as the same
     * kind of moment.
     */
    private static final int MAX_DISTINCT_PASSES = 3;

    /**
     * One in this many faults hits the node at the other end of the message, which may be about to handle it or be
     * waiting for a reply. All others hit the node that has just acted, whose work is most likely half done.
     */
    private static final int HIT_OTHER_END_ONE_IN = 4;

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
    private final List<FaultType> faultTypes;
    private final FaultTiming timing;
    private final RandomGenerator random;
    private final FaultTriggers triggers;
    private final LateMessages lateMessages;
    private final StepPlaces places;
    private final double immediateRestartProbability;

    /** By id, the type of each message that is in flight to a node. The event of its arrival has no body. */
    private final Map<Long, String> typesInFlight = new HashMap<>();

    /** By node, the latest message that it has received. */
    private final Map<String, Arrival> lastArrivals = new HashMap<>();

    /** By type of fault, when it is due to end. A further fault of the same type replaces that time. */
    private final Map<FaultType, Long> faultEndNanos = new HashMap<>();

    private record Arrival(long nanos, String messageType) {}

    /** @param faultTypes the faults to inject: some of {@link #AIMABLE} */
    public AimedFaults(
            EventLoop loop,
            List<String> nodes,
            Faults faults,
            Fates fates,
            List<FaultType> faultTypes,
            FaultTiming timing,
            RandomGenerator random) {
        this.loop = loop;
        this.nodes = nodes;
        this.faults = faults;
        this.faultTypes = faultTypes;
        this.timing = timing;
        this.random = random;
        this.triggers = new FaultTriggers(loop, random, timing.drawMeanWaitNanos(random));
        this.lateMessages = new LateMessages(loop, fates, random, timing);
        this.places = new StepPlaces(loop);
        this.immediateRestartProbability = Draws.oneOf(IMMEDIATE_RESTART_PROBABILITIES, random);
    }

    @Override
    public void record(long nanos, Event event) {
        if (isFaultPhaseOver()) {
            return;
        }
        switch (event) {
            case Event.Send send -> onSend(send);
            case Event.Recv arrival -> onArrival(nanos, arrival);
            case Event.Lost lost -> typesInFlight.remove(lost.id());
            default -> {}
        }
    }

    private void onSend(Event.Send send) {
        String messageType = Header.of(send.body()).type();
        FaultTriggers.Kind moment = FaultTriggers.Kind.ofSend(stepCause(send.src()), messageType);
        if (nodes.contains(send.dest())) {
            typesInFlight.put(send.id(), messageType);
        }
        if (nodes.contains(send.src())) {
            maybeScheduleFault(moment, send.src(), send.dest());
        }
        if (timing.isChaotic() && Message.isBetweenServers(send.src(), send.dest())) {
            lateMessages.maybeDelay(send, moment);
        }
    }

    private void onArrival(long nanos, Event.Recv arrival) {
        String messageType = typesInFlight.remove(arrival.id());
        if (messageType == null) {
            return; // the receiver is no node, or the message is a duplicate, or older than this nemesis
        }
        lastArrivals.put(arrival.dest(), new Arrival(nanos, messageType));
        maybeScheduleFault(FaultTriggers.Kind.ofArrival(messageType), arrival.dest(), arrival.src());
    }

    /**
     * Returns the type of the message that began the node's current step, or {@link FaultTriggers.Kind#TIMER}.
     * Simulated work takes no time, so a step at another time than the node's last arrival was begun by a timer.
     */
    private String stepCause(String node) {
        Arrival last = lastArrivals.get(node);
        boolean hasJustReceived = last != null && last.nanos == loop.now();
        return hasJustReceived ? last.messageType : FaultTriggers.Kind.TIMER;
    }

    /**
     * Schedules a fault immediately after this moment, if the triggers choose it.
     *
     * @param actor    the node that has just sent or received a message
     * @param otherEnd the node, client or service at the other end of that message
     */
    private void maybeScheduleFault(FaultTriggers.Kind moment, String actor, String otherEnd) {
        boolean isChosen = triggers.countAndChoose(moment);
        if (!isChosen) {
            return;
        }
        FaultType fault = Draws.oneOf(faultTypes, random);
        boolean hitsOtherEnd = nodes.contains(otherEnd) && Draws.oneIn(HIT_OTHER_END_ONE_IN, random);
        String victim = hitsOtherEnd ? otherEnd : actor;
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

    /**
     * Decides whether a node is killed at this place inside its step, such as "before send". It favours the places
     * where a kill does most harm: while a file is empty, or when a message has left before a call on a file.
     */
    @Override
    public boolean kills(String node, String place) {
        KillPoint point = places.pass(node, place);
        boolean isAtFileCall = !place.equals(KillPoint.BEFORE_SEND);
        boolean hasSentBeforeFileCall = isAtFileCall && places.hasPassed(node, KillPoint.BEFORE_SEND);
        boolean isFavoured = point.leavesFileEmpty() || hasSentBeforeFileCall;
        String action = place + " " + Math.min(point.occurrence(), MAX_DISTINCT_PASSES);
        FaultTriggers.Kind moment = new FaultTriggers.Kind(stepCause(node), action, isFavoured);

        boolean isChosen = triggers.countAndChoose(moment);
        if (!isChosen || !mayBegin(FaultType.KILL)) {
            return false;
        }
        loop.soon(() -> kill(point));
        return true;
    }

    /** Kills a node, and schedules its restart. In a chaos run, all other nodes sometimes follow a moment later. */
    private void kill(FaultTarget target) {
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
    private boolean mayBegin(FaultType fault) {
        return !isFaultPhaseOver() && (timing.isChaotic() || !faults.isActive(fault));
    }

    private boolean isFaultPhaseOver() {
        return loop.now() >= timing.endNanos();
    }
}
