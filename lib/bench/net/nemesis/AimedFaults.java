package bench.net.nemesis;

import module java.base;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.KillPoint;
import bench.net.EventLoop;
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
 * {@link AimedFaultInjector} then begins and ends the faults.
 *
 * <p>In a chaos run ({@code --chaos}), only safety counts. Faults may then overlap, and messages are delayed, too.
 */
public final class AimedFaults implements Journal, Node.KillSwitch {

    /** The faults that can be aimed. */
    public static final List<FaultType> AIMABLE = List.of(FaultType.PARTITION, FaultType.KILL);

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

    private final EventLoop loop;
    private final List<String> nodes;
    private final List<FaultType> faultTypes;
    private final FaultTiming timing;
    private final RandomGenerator random;
    private final FaultTriggers triggers;
    private final LateMessages lateMessages;
    private final StepPlaces places;
    private final AimedFaultInjector injector;

    /** By id, the type of each message that is in flight to a node. The event of its arrival has no body. */
    private final Map<Long, String> typesInFlight = new HashMap<>();

    /** By node, the latest message that it has received. */
    private final Map<String, Arrival> lastArrivals = new HashMap<>();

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
        this.faultTypes = faultTypes;
        this.timing = timing;
        this.random = random;
        this.triggers = new FaultTriggers(loop, random, timing.drawMeanWaitNanos(random));
        this.lateMessages = new LateMessages(loop, fates, random, timing);
        this.places = new StepPlaces(loop);
        this.injector = new AimedFaultInjector(loop, nodes, faults, timing, random);
    }

    @Override
    public void record(long nanos, Event event) {
        if (injector.isFaultPhaseOver()) {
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
        String messageType = send.header().type();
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
        injector.injectImmediately(fault, victim);
    }

    /**
     * Decides whether a node is killed at this place inside its step, such as "before send". If so, schedules the kill.
     */
    @Override
    public boolean kills(String node, String place) {
        KillPoint point = places.recordPass(node, place);
        String action = place + " " + Math.min(point.occurrence(), MAX_DISTINCT_PASSES);
        FaultTriggers.Kind moment = new FaultTriggers.Kind(stepCause(node), action, isHarmful(node, place, point));

        boolean isChosen = triggers.countAndChoose(moment);
        if (!isChosen || !injector.mayBegin(FaultType.KILL)) {
            return false;
        }
        loop.soon(() -> injector.kill(point));
        return true;
    }

    /**
     * Whether a kill at this point is especially likely to lose data, so that the triggers should favour the point.
     * Such a kill comes while a file is empty, or at a call on a file after a message has left. For example, n1 has
     * acknowledged 7, but has not saved it yet.
     */
    private boolean isHarmful(String node, String place, KillPoint point) {
        if (point.leavesFileEmpty()) {
            return true;
        }
        boolean isAtFileCall = !place.equals(KillPoint.BEFORE_SEND);
        return isAtFileCall && places.hasPassed(node, KillPoint.BEFORE_SEND);
    }
}
