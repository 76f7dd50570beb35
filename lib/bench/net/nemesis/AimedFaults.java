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
 * The nemesis of {@code --aim}. It follows what nodes do, and begins a fault at one of those {@link FaultTriggers}: right
 * after a message is sent or received, or inside a step. To it, the types of messages are only names that differ.
 */
public final class AimedFaults implements Journal, Node.KillSwitch {

    /** The faults that can be aimed. */
    public static final List<FaultType> AIMABLE = List.of(FaultType.PARTITION, FaultType.KILL);

    /** Far less than any message takes. */
    private static final long AFTERWARDS_NANOS = 1_000;

    /** The time for a few messages, so that what a killed node has just promised can get to a client. */
    private static final long FEW_HOPS_NANOS = 2_000_000;

    /** Later passes of a place in one step are all the same kind of moment. */
    private static final int MAX_OCCURRENCE = 3;

    /** Each run draws one of these as the share of its kills after which the node restarts at once. */
    private static final List<Double> RESTARTS_AT_ONCE = List.of(0.4, 0.9, 1.0);

    private final EventLoop loop;
    private final List<String> nodes;
    private final Faults faults;
    private final List<FaultType> types;
    private final FaultTiming timing;
    private final RandomGenerator random;
    private final FaultTriggers triggers;
    private final LateMessages late;
    private final StepPlaces places;
    private final double restartsAtOnce;
    private final Map<Long, String> typesUnderWay = new HashMap<>();
    private final Map<String, Arrival> lastArrivals = new HashMap<>();

    /** By fault, when its latest hit ends. */
    private final Map<FaultType, Long> endNanos = new HashMap<>();

    private record Arrival(long nanos, String type) {}

    /** @param types some of {@link #AIMABLE} */
    public AimedFaults(
            EventLoop loop,
            List<String> nodes,
            Faults faults,
            Fates fates,
            List<FaultType> types,
            FaultTiming timing,
            RandomGenerator random) {
        this.loop = loop;
        this.nodes = nodes;
        this.faults = faults;
        this.types = types;
        this.timing = timing;
        this.random = random;
        this.triggers = new FaultTriggers(loop, random, timing.drawMeanWait(random));
        this.late = new LateMessages(loop, fates, random, timing);
        this.places = new StepPlaces(loop);
        this.restartsAtOnce = FaultTiming.oneOf(RESTARTS_AT_ONCE, random);
    }

    @Override
    public void record(long nanos, Event event) {
        if (isOver()) {
            return;
        }
        switch (event) {
            case Event.Send send -> noteSend(send, Header.of(send.body()).type());
            case Event.Recv recv when typesUnderWay.remove(recv.id()) instanceof String type -> {
                lastArrivals.put(recv.dest(), new Arrival(nanos, type));
                aim(new FaultTriggers.Kind(type, "", false), recv.dest(), recv.src());
            }
            case Event.Lost lost -> typesUnderWay.remove(lost.id());
            default -> {}
        }
    }

    private void noteSend(Event.Send send, String type) {
        FaultTriggers.Kind kind = new FaultTriggers.Kind(trigger(send.src()), type, false);
        if (nodes.contains(send.dest())) {
            typesUnderWay.put(send.id(), type);
        }
        if (nodes.contains(send.src())) {
            aim(kind, send.src(), send.dest());
        }
        if (timing.isChaotic() && Message.isBetweenServers(send.src(), send.dest())) {
            late.decide(send, kind);
        }
    }

    /** Simulated work takes no time, so a step that began at another time than the last arrival is a timer's. */
    private String trigger(String node) {
        return lastArrivals.get(node) instanceof Arrival last && last.nanos == loop.now() ? last.type : "";
    }

    /** A fault mostly hits the node whose step it is, and sometimes the other end of the message. */
    private void aim(FaultTriggers.Kind kind, String node, String other) {
        if (triggers.choose(kind)) {
            FaultType fault = FaultTiming.oneOf(types, random);
            String victim = nodes.contains(other) && random.nextInt(4) == 0 ? other : node;
            loop.firstAt(loop.now() + AFTERWARDS_NANOS, () -> hit(fault, victim));
        }
    }

    private void hit(FaultType fault, String node) {
        if (!mayBegin(fault) || faults.isDown(node)) {
            return;
        }
        if (fault == FaultType.KILL) {
            kill(FaultTarget.of(node));
        } else {
            faults.end(fault);
            faults.begin(fault, drawPartition(node));
            endAfter(fault, random.nextInt(4) == 0 ? timing.drawAnyScale(random) : timing.drawUsual(random));
        }
    }

    /** Where only safety counts, half of the partitions cut a single link, as Jepsen's bridge does on three nodes. */
    private Partition drawPartition(String node) {
        List<String> peers = nodes.stream().filter(each -> !each.equals(node)).toList();
        boolean cutsOneLink = timing.isChaotic() && peers.size() > 1 && random.nextBoolean();
        return Partition.isolating(node, cutsOneLink ? List.of(node, FaultTiming.oneOf(peers, random)) : nodes);
    }

    /** It favours the places where a kill does harm: a file is empty, or a message has left before a write. */
    @Override
    public boolean kills(String id, String place) {
        KillPoint point = places.pass(id, place);
        String action = place + " " + Math.min(point.occurrence(), MAX_OCCURRENCE);
        boolean isFavoured =
                point.leavesFileEmpty()
                        || !place.equals(KillPoint.BEFORE_SEND) && places.hasPassed(id, KillPoint.BEFORE_SEND);
        if (triggers.choose(new FaultTriggers.Kind(trigger(id), action, isFavoured)) && mayBegin(FaultType.KILL)) {
            loop.soon(() -> kill(point));
            return true;
        }
        return false;
    }

    /** A node that restarts at once gets messages that were meant for its earlier life. */
    private void kill(FaultTarget target) {
        faults.begin(FaultType.KILL, target);
        long downNanos = random.nextDouble() < restartsAtOnce ? AFTERWARDS_NANOS : timing.drawUsual(random);
        if (timing.isChaotic() && random.nextInt(6) == 0) { // then no peer has in its memory what this node has lost
            long delayNanos = random.nextLong(AFTERWARDS_NANOS, FEW_HOPS_NANOS);
            loop.firstAt(loop.now() + delayNanos, () -> killAll(downNanos));
        }
        endAfter(FaultType.KILL, downNanos);
    }

    private void killAll(long downNanos) {
        if (!isOver()) {
            nodes.stream()
                    .filter(node -> !faults.isDown(node))
                    .toList()
                    .forEach(node -> faults.begin(FaultType.KILL, FaultTarget.of(node)));
            endAfter(FaultType.KILL, downNanos);
        }
    }

    private void endAfter(FaultType fault, long nanos) {
        endNanos.put(fault, Math.min(loop.now() + nanos, timing.endNanos()));
        loop.firstAt(
                endNanos.get(fault),
                () -> {
                    if (endNanos.get(fault) == loop.now()) {
                        faults.end(fault);
                    }
                });
    }

    private boolean mayBegin(FaultType fault) {
        return !isOver() && (timing.isChaotic() || !faults.isActive(fault));
    }

    private boolean isOver() {
        return loop.now() >= timing.endNanos();
    }
}
