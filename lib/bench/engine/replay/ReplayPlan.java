package bench.engine.replay;

import module java.base;
import bench.engine.CostModel;
import bench.engine.replay.NodeTimeline.Step;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.net.Service;

/**
 * Chooses which nodes of a finished run to replay, and how far, to find the source lines behind a failure.
 *
 * <p>The <em>trace</em> is the list of messages that explains the failure to the user. The plan tries to reach those
 * messages within a budget. All nodes run the same program, so a few of them show the relevant lines, however large the
 * cluster is. Costs are estimated with a {@link CostModel}, because the result must not depend on the machine's speed.
 *
 * <p>During the replay, the plan also says which turns of a node are <em>watched</em>. Around a watched turn, the
 * node's fields and files are copied, to show what the turn has changed.
 */
public final class ReplayPlan {

    /** The most nodes that are replayed, unless the scope needs all of them. */
    private static final int MAX_NODES = 5;

    /** The scopes that need a long replay to show their lines get this many times the usual budget. */
    private static final int LONG_REPLAY_FACTOR = 6;

    /** The sender and the receiver of the trace's most important message get their part of the budget early. */
    private static final int MAIN_NODES = 2;

    /** The trace's first messages, about a screen of them, are its main ones. Their turns are always watched. */
    private static final int MAIN_MESSAGES = 20;

    /**
     * How many steps a node is replayed beyond its last message in the trace. These steps include the reply to that
     * message, and show which functions are shared with other types of message.
     */
    private static final int EXTRA_STEPS = 50;

    /** A trace that ends with an unanswered request also shows this much of the time in which the client waited. */
    private static final long REPLY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A sample has at least this many steps of its first node, so that its proportions are good to a few percent. */
    private static final int MIN_SAMPLE_STEPS = 300;

    /** What a replay is for. */
    public enum Scope {
        /** A trace that shows a few messages selected from a large run. */
        SELECTION,
        /** A selection that follows one write through the cluster. Any turn of any node may store or lose the write. */
        TRAIL,
        /** The run up to the first try of a request, if its retries are too many to replay. */
        FIRST_TRY,
        /** A trace that shows all events of its run, so that each turn of each node matters. */
        WHOLE,
        /** A profile, which needs the lines that sent some messages, and whether each turn has changed anything. */
        SAMPLE;

        private boolean needsAllNodes() {
            return this == TRAIL || this == WHOLE;
        }

        private boolean needsOnlySenders() {
            return this == SAMPLE || this == FIRST_TRY;
        }

        private boolean needsLongReplay() {
            return needsAllNodes() || this == FIRST_TRY;
        }
    }

    private final Consumer<Journal> events;
    private final CostModel costs;
    private final Scope scope;
    private final RunTimelines timelines;
    private final Set<Long> mainMessages;

    /** By node, the steps to replay. They are always a prefix of the node's timeline, and never empty. */
    private final Map<String, List<Step>> plannedSteps = new LinkedHashMap<>();

    /** The part of the budget that the planned steps have not used yet. */
    private double millisLeft;

    private final ReplayBudget replayBudget = new ReplayBudget();
    private StateBudget stateBudget = StateBudget.generous(replayBudget);

    /** From this time to the trace's last message, all turns are watched. By default, that time never comes. */
    private long trailBeginNanos = Long.MAX_VALUE;

    /** Turns after this time are too late to matter to the trace. */
    private long watchEndNanos = Long.MAX_VALUE;

    /**
     * Reads a run's journal, and chooses the steps to replay.
     *
     * @param events  sends all events of the run to the journal that it is given
     * @param wanted  the ids of the trace's messages, the most important first
     * @param culprit the node whose failure has ended the run, if there is one. Then only that node is replayed
     */
    public ReplayPlan(
            Consumer<Journal> events, List<Long> wanted, Scope scope, Optional<String> culprit, CostModel costs) {
        this.events = events;
        this.costs = costs;
        this.scope = scope;
        this.millisLeft = costs.replayMillis() * (scope.needsLongReplay() ? LONG_REPLAY_FACTOR : 1);
        this.mainMessages = wanted.stream().limit(MAIN_MESSAGES).collect(Collectors.toSet());
        this.timelines = new RunTimelines(wanted, costs, millisLeft);
        events.accept(timelines);

        if (culprit.isPresent() && timelines.nodes().contains(culprit.get())) {
            planToEnd(culprit.get());
        } else if (scope.needsOnlySenders()) {
            planSenders();
        } else {
            planForTrace();
        }
    }

    // ---- choosing the steps ----

    /**
     * Spends the budget on the nodes, in the order of their importance. Only the end of a run shows where a node is
     * stuck, so a node that may be stuck is planned to its end or not at all.
     */
    private void planForTrace() {
        List<String> involved = involvedNodes();

        // First a node that has left a request unanswered, and then the nodes of the most important message.
        timelines.nodesWhere(node -> node.hasTimeout() && node.isComplete()).findFirst().ifPresent(this::planToEnd);
        involved.stream().limit(MAIN_NODES).forEach(this::planDecisiveSteps);

        // Then all nodes that may be stuck, beginning with those in the trace, and the other nodes in the trace.
        Comparator<String> involvedFirst = Comparator.comparing(node -> !involved.contains(node));
        Stream<String> possiblyStuck = timelines.nodesWhere(node -> node.mayBeStuck() && node.isComplete());
        possiblyStuck.sorted(involvedFirst).forEach(this::planToEnd);
        involved.forEach(this::planDecisiveSteps);

        if (scope.needsAllNodes() && !timelines.wantedEndpoints().isEmpty()) {
            planAllNodesThroughTrace();
            millisLeft = Math.min(millisLeft, costs.replayMillis()); // the larger budget was only for the trace
        }

        // The rest goes to whole nodes. In a shrunk run, a single node may send too few types of message to show which
        // functions those types share.
        Stream.concat(involved.stream(), timelines.nodes().stream())
                .filter(node -> timelines.of(node).isComplete())
                .forEach(this::planToEnd);
    }

    /**
     * Returns the nodes that send or receive the trace's messages. If nodes have printed an invalid line, and so gone
     * deaf, one of those nodes comes first.
     */
    private List<String> involvedNodes() {
        Stream<String> deaf = timelines.nodesWhere(NodeTimeline::isDeaf).limit(1);
        Stream<String> endpoints = timelines.wantedEndpoints().stream().flatMap(List::stream);
        return Stream.concat(deaf, endpoints).filter(timelines.nodes()::contains).distinct().toList();
    }

    /** Plans every node until shortly after the time of the trace's last message. */
    private void planAllNodesThroughTrace() {
        for (String node : timelines.nodes()) {
            NodeTimeline timeline = timelines.of(node);
            int count = timeline.stepsUntil(timelines.lastWantedNanos()) + EXTRA_STEPS;
            planIfAffordable(node, Math.min(count, timeline.size()));
        }
    }

    /** Plans only the nodes that send the trace's messages. The first of them gets enough steps for a sample. */
    private void planSenders() {
        List<String> senders =
                timelines.wantedEndpoints().stream()
                        .map(List::getFirst)
                        .filter(timelines.nodes()::contains)
                        .distinct()
                        .toList();
        senders.forEach(this::planDecisiveSteps);
        if (!senders.isEmpty()) {
            String first = senders.getFirst();
            planIfAffordable(first, Math.min(MIN_SAMPLE_STEPS, timelines.of(first).size()));
        }
    }

    private void planToEnd(String node) {
        planIfAffordable(node, timelines.of(node).size());
    }

    /**
     * Plans a node until shortly after its last message in the trace, or as far as the budget allows. If that message
     * is out of reach, only the first steps are planned. Their stacks at least lead to the program's source files.
     */
    private void planDecisiveSteps(String node) {
        NodeTimeline timeline = timelines.of(node);
        int decisive = timeline.hasAllDecisiveSteps() ? timeline.decisiveSteps() : 0;
        int affordable = timeline.stepsWithin(millisLeft + timeline.costMillis(plannedCount(node)));
        planIfAffordable(node, Math.min(decisive + EXTRA_STEPS, affordable));
    }

    /** Extends the replay of a node to its first {@code count} steps, unless that exceeds a limit. */
    private void planIfAffordable(String node, int count) {
        NodeTimeline timeline = timelines.of(node);
        int alreadyPlanned = plannedCount(node);
        double extraMillis = timeline.costMillis(count) - timeline.costMillis(alreadyPlanned);
        boolean hasRoomForNode =
                scope.needsAllNodes() || plannedSteps.size() < MAX_NODES || plannedSteps.containsKey(node);
        if (count > alreadyPlanned && extraMillis <= millisLeft && hasRoomForNode) {
            plannedSteps.put(node, timeline.firstSteps(count));
            millisLeft -= extraMillis;
        }
    }

    private int plannedCount(String node) {
        return plannedSteps.getOrDefault(node, List.of()).size();
    }

    // ---- what is replayed ----

    Scope scope() {
        return scope;
    }

    /** Returns the nodes to replay, in the order in which they were chosen. */
    Set<String> nodes() {
        return plannedSteps.keySet();
    }

    List<Step> stepsOf(String node) {
        return plannedSteps.get(node);
    }

    /** Returns the starts of all nodes, including those that are not replayed, and all faults. */
    List<Step> startsAndFaults() {
        return timelines.startsAndFaults();
    }

    /** Whether a node is replayed until it is stopped. If another node has crashed, its steps end before that. */
    boolean reachesEnd(String node) {
        return hasAllSteps(node) && stepsOf(node).getLast().event() instanceof Event.NodeChange;
    }

    private boolean hasAllSteps(String node) {
        NodeTimeline timeline = timelines.of(node);
        return timeline.isComplete() && plannedCount(node) == timeline.size();
    }

    /** Whether every node is replayed up to its last message in the trace. */
    public boolean coversTrace() {
        for (String node : timelines.nodes()) {
            NodeTimeline timeline = timelines.of(node);
            if (!timeline.hasAllDecisiveSteps() || plannedCount(node) < timeline.decisiveSteps()) {
                return false;
            }
        }
        return true;
    }

    /** Whether no node is replayed, or the replay of some node stops early. */
    public boolean isPartial() {
        return plannedSteps.isEmpty() || !nodes().stream().allMatch(this::hasAllSteps);
    }

    /** Whether a name is that of a node which is replayed at least until this time. */
    boolean covers(String name, long nanos) {
        return plannedSteps.containsKey(name) && nanos <= stepsOf(name).getLast().nanos();
    }

    /** Sends to a journal the replayed messages, the trace's messages, and all receipts and changes of node state. */
    public void events(Journal journal) {
        events.accept((nanos, event) -> {
            if (isRelevant(nanos, event)) {
                journal.record(nanos, event);
            }
        });
    }

    private boolean isRelevant(long nanos, Event event) {
        return switch (event) {
            case Event.Send send -> covers(send.src(), nanos) || covers(send.dest(), nanos) || timelines.isWanted(send);
            case Event.Recv _, Event.NodeChange _ -> true;
            default -> false;
        };
    }

    // ---- which turns are watched ----

    /** Whether a turn that receives or sends this message should be watched. */
    boolean watches(Event.Send message) {
        return switch (scope) {
            case SELECTION, TRAIL, FIRST_TRY -> timelines.isWanted(message);
            case WHOLE -> true;
            case SAMPLE -> !Message.isClient(message.src()) && !Service.NAMES.contains(message.src());
        };
    }

    /** Whether a message is one of the trace's most important, whose turns are watched even beyond the state budget. */
    boolean isMain(Event.Send message) {
        return mainMessages.contains(message.id());
    }

    /** Sets the time at which the trace shows its failure. Turns that come long after that are not watched. */
    public void endTraceAt(long nanos) {
        watchEndNanos = Math.max(nanos, timelines.lastWantedNanos()) + REPLY_TIMEOUT_NANOS;
    }

    boolean isAfterTrace(long nanos) {
        return nanos > watchEndNanos;
    }

    /** Watches all turns from this time to the trace's last message, since any of them may store or lose a write. */
    public void followWriteFrom(long nanos) {
        trailBeginNanos = nanos;
    }

    /** Whether a time lies in the span that {@link #followWriteFrom} has set. */
    boolean isOnTrail(long nanos) {
        return trailBeginNanos <= nanos && nanos <= timelines.lastWantedNanos();
    }

    /** Limits how much state is copied. Once that limit is reached, only the turns of the main messages are watched. */
    public void limitStateReading() {
        stateBudget = StateBudget.limited(replayBudget);
    }

    public StateBudget stateBudget() {
        return stateBudget;
    }

    /** Returns the limit on the actual work, which all replays of this plan share. */
    public ReplayBudget replayBudget() {
        return replayBudget;
    }
}
