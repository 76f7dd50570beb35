package bench.engine.replay;

import module java.base;
import bench.engine.replay.NodeTimeline.Step;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.net.Message;
import bench.net.Service;

/**
 * Reads the journal of a finished run, and sorts its events into a {@link NodeTimeline} for each node. It also finds
 * the <em>wanted</em> messages, those whose source lines the user is to see. A {@link ReplayPlan} then chooses from
 * the timelines what to replay.
 */
final class RunTimelines implements Journal {

    /** A crashed node is killed this much later in a replay, so that it gets to the turn in which it may loop. */
    private static final long CRASH_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ReplayBudget budget;

    /** By node, in the order in which the nodes first started. */
    private final Map<String, NodeTimeline> timelines = new LinkedHashMap<>();

    private final List<Step> startsAndFaults = new ArrayList<>();

    /** By the id of each wanted message, its sender and its receiver. The list is empty until the message is read. */
    private final Map<Long, List<String>> wantedMessages = new LinkedHashMap<>();

    /** By id, the messages that may become a step of their receiver. The journal's event of a receipt has no body. */
    private final Map<Long, Event.Send> sentToNodes = new HashMap<>();

    private long lastWantedNanos;
    private boolean hasCrashed;

    /** @param wanted the ids of the wanted messages, the most important first */
    RunTimelines(List<Long> wanted, ReplayBudget budget) {
        this.budget = budget;
        for (Long id : wanted) {
            wantedMessages.put(id, List.of());
        }
    }

    @Override
    public void record(long nanos, Event event) {
        if (hasCrashed) {
            return; // how long the other nodes go on after a crash depends on the machine
        }
        switch (event) {
            case Event.Send send -> recordSend(nanos, send);
            case Event.Recv(long id, _, String dest) -> recordReceipt(nanos, id, dest);
            case Event.NodeChange change -> recordNodeChange(nanos, change);
            case Event.Fault fault -> addStartOrFault(nanos, fault);
            case Event.Operation(Op op, String node, _) -> recordOperation(op, node);
            default -> {}
        }
    }

    private void recordSend(long nanos, Event.Send send) {
        wantedMessages.replace(send.id(), List.of(send.src(), send.dest()));

        boolean isToNode = !Message.isClient(send.dest()) && !Service.NAMES.contains(send.dest());
        if (isToNode) {
            NodeTimeline receiver = timelines.get(send.dest()); // null if that node has not started yet
            if (receiver == null || receiver.takesSteps()) {
                sentToNodes.put(send.id(), send);
            }
        }

        NodeTimeline sender = timelines.get(send.src()); // null for a client or a service
        if (sender != null) {
            addMessage(sender, nanos, send, /* isOutput= */ true);
            if (!Message.isClient(send.dest())) {
                sender.noteServerMessage(nanos);
            }
        }
    }

    private void recordReceipt(long nanos, long id, String receiver) {
        Event.Send message = sentToNodes.get(id);
        if (message != null) {
            addMessage(timelines.get(receiver), nanos, message, /* isOutput= */ false);
        }
    }

    private void addMessage(NodeTimeline timeline, long nanos, Event.Send message, boolean isOutput) {
        timeline.add(nanos, message, isOutput);
        if (isWanted(message)) {
            timeline.markDecisive();
            lastWantedNanos = nanos;
        }
    }

    private void recordNodeChange(long nanos, Event.NodeChange change) {
        NodeTimeline timeline = timelines.computeIfAbsent(change.node(), _ -> new NodeTimeline(budget));
        hasCrashed = change.state() == Event.State.CRASHED;
        boolean goesDeaf = change.state() == Event.State.DEAF; // the node causes this itself, with an invalid line
        timeline.add(hasCrashed ? nanos + CRASH_DELAY_NANOS : nanos, change, goesDeaf);

        if (goesDeaf) {
            timeline.markDeaf();
        } else if (change.state() == Event.State.STARTED) {
            addStartOrFault(nanos, change);
        }
    }

    private void addStartOrFault(long nanos, Event event) {
        startsAndFaults.add(new Step(nanos, event, /* isOutput= */ false));
    }

    private void recordOperation(Op op, String node) {
        NodeTimeline timeline = timelines.get(node);
        boolean gotTimeoutReply = op.hasError(OpError.TIMED_OUT);
        if (op.error() instanceof OpError.Timeout || gotTimeoutReply) {
            timeline.markTimeout();
        }
        if (!op.isFinal()) {
            timeline.noteRequest(op.time());
        }
    }

    /** Returns the names of all nodes, in the order in which they first started. */
    Set<String> nodes() {
        return timelines.keySet();
    }

    /** Returns the names of the nodes whose timelines meet a condition. */
    Stream<String> nodesWhere(Predicate<NodeTimeline> condition) {
        return nodes().stream().filter(node -> condition.test(timelines.get(node)));
    }

    NodeTimeline timelineOf(String node) {
        return timelines.get(node);
    }

    /** Returns the starts of all nodes, and all faults, in the order of the journal. */
    List<Step> startsAndFaults() {
        return startsAndFaults;
    }

    boolean isWanted(Event.Send message) {
        return wantedMessages.containsKey(message.id());
    }

    /** Returns the sender and the receiver of each wanted message, the most important message first. */
    Collection<List<String>> wantedEndpoints() {
        return wantedMessages.values();
    }

    /** Returns when a node last sent or received a wanted message, or 0 if none did. */
    long lastWantedNanos() {
        return lastWantedNanos;
    }
}
