package bench.engine.replay;

import module java.base;
import bench.engine.CostModel;
import bench.engine.replay.NodeTimeline.Step;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.net.Service;

/**
 * Says which nodes of a finished run are replayed, and how far, to find the source lines behind a failure.
 *
 * <p>The <em>trace</em> is the list of messages that explains the failure to the user. A {@link StepPlanner} tries to
 * reach those messages within a budget. Costs are estimated with a {@link CostModel}, because the result must not
 * depend on the machine's speed.
 *
 * <p>During the replay, the plan also says which turns of a node are <em>watched</em>. Around a watched turn, the
 * node's fields and files are copied, to show what the turn has changed.
 */
public final class ReplayPlan {

    /** The scopes that need a long replay to show their lines get this many times the usual budget. */
    private static final int LONG_REPLAY_FACTOR = 6;

    /** The trace's first messages, about a screen of them, are its main ones. Their turns are always watched. */
    private static final int MAIN_MESSAGES = 20;

    /** A trace that ends with an unanswered request also shows this much of the time in which the client waited. */
    private static final long REPLY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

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

        boolean needsAllNodes() {
            return this == TRAIL || this == WHOLE;
        }

        boolean needsOnlySenders() {
            return this == SAMPLE || this == FIRST_TRY;
        }

        private boolean needsLongReplay() {
            return needsAllNodes() || this == FIRST_TRY;
        }
    }

    private final Consumer<Journal> events;
    private final Scope scope;
    private final RunTimelines timelines;
    private final Set<Long> mainMessages;

    /** By node, the steps to replay. They are always a prefix of the node's timeline, and never empty. */
    private final Map<String, List<Step>> plannedSteps;

    private final ReplayBudget replayBudget = new ReplayBudget();
    private StateBudget stateBudget = StateBudget.generous(replayBudget);

    /**
     * From this time to the trace's last message, all turns are watched. {@link Long#MAX_VALUE} means that no write is
     * followed.
     */
    private long trailBeginNanos = Long.MAX_VALUE;

    /** Turns after this time do not matter to the trace. {@link Long#MAX_VALUE} until {@link #endTraceAt} sets it. */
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
        this.scope = scope;
        this.mainMessages = wanted.stream().limit(MAIN_MESSAGES).collect(Collectors.toSet());

        double budgetMillis = costs.replayBudgetMillis() * (scope.needsLongReplay() ? LONG_REPLAY_FACTOR : 1);
        this.timelines = new RunTimelines(wanted, costs, budgetMillis);
        events.accept(timelines);
        this.plannedSteps = new StepPlanner(timelines, scope, costs, budgetMillis).plan(culprit);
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

    private int plannedCount(String node) {
        return plannedSteps.getOrDefault(node, List.of()).size();
    }

    private boolean hasAllSteps(String node) {
        NodeTimeline timeline = timelines.timelineOf(node);
        return timeline.isComplete() && plannedCount(node) == timeline.size();
    }

    /** Whether every node is replayed up to its last message in the trace. */
    public boolean coversTrace() {
        for (String node : timelines.nodes()) {
            NodeTimeline timeline = timelines.timelineOf(node);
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

    /** Whether the named node is replayed at least until this time. False for a client or a service. */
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
