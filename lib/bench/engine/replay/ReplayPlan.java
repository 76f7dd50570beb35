package bench.engine.replay;

import module java.base;
import bench.engine.replay.NodeTimeline.Step;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.net.Service;

/**
 * Says which nodes of a finished run are replayed, in which order, and how far, to find the source lines behind a
 * failure. The most important node comes first, because the {@link ReplayBudget} may end before the last one.
 *
 * <p>The <em>trace</em> is the list of steps that explains the failure to the user. The plan also says which turns of a
 * node are <em>watched</em>. Around a watched turn, the node's fields and files are copied, to show what the turn has
 * changed.
 */
public final class ReplayPlan {

    /** The trace's first messages, about a screen of them, are its main ones. Their turns are always watched. */
    private static final int MAIN_MESSAGES = 20;

    /** A trace that ends with an unanswered request also shows this much of the time in which the client waited. */
    private static final long REPLY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * How many steps a node is replayed beyond its last message in the trace. These steps include the reply to that
     * message, and show which functions are shared with other types of message.
     */
    private static final int EXTRA_STEPS = 50;

    /** A sample has at least this many steps of its first node, so that its proportions are good to a few percent. */
    private static final int MIN_SAMPLE_STEPS = 300;

    /** What a replay is for. */
    public enum Scope {
        /** A trace that shows a few steps selected from a large run. */
        SELECTION,
        /** A trace that shows all events of its run, so that each turn of each node matters. */
        WHOLE,
        /** A profile, which needs the lines that sent some messages, and whether each turn has changed anything. */
        SAMPLE
    }

    /** The time at which a node took a turn. */
    public record Moment(String node, long nanos) {}

    /**
     * What the user is to see.
     *
     * @param messages        the ids of the trace's messages, the most important first
     * @param timers          the trace's steps that have no message, which only an earlier replay can have found
     * @param culprit         the node whose failure has ended the run, if there is one. Then only that node is replayed
     * @param trailBeginNanos present if the trace follows a write from this time to its last message. That span is the
     *                        <em>trail</em>, in which any turn of any node may store or lose the write
     * @param failureNanos    when the trace shows its failure, if it does. Turns long after that are not watched
     */
    public record Subject(
            Scope scope,
            List<Long> messages,
            Set<Moment> timers,
            Optional<String> culprit,
            OptionalLong trailBeginNanos,
            OptionalLong failureNanos) {

        /** Returns a subject that has only messages. */
        public static Subject of(Scope scope, List<Long> messages) {
            return new Subject(scope, messages, Set.of(), Optional.empty(), OptionalLong.empty(), OptionalLong.empty());
        }
    }

    private final Consumer<Journal> events;
    private final Subject subject;
    private final ReplayBudget budget;
    private final RunTimelines timelines;
    private final Set<Long> mainMessages;

    /** By node, in the order of importance, the steps to replay. They are a prefix of its timeline, and never empty. */
    private final Map<String, List<Step>> plannedSteps = new LinkedHashMap<>();

    /**
     * Reads a run's journal, and chooses the steps to replay.
     *
     * @param events sends all events of the run to the journal that it is given
     * @param budget is shared by all replays of this plan
     */
    public ReplayPlan(Consumer<Journal> events, Subject subject, ReplayBudget budget) {
        this.events = events;
        this.subject = subject;
        this.budget = budget;
        this.mainMessages = subject.messages.stream().limit(MAIN_MESSAGES).collect(Collectors.toSet());
        this.timelines = new RunTimelines(subject.messages, budget);
        events.accept(timelines);

        Optional<String> culprit = subject.culprit.filter(timelines.nodes()::contains);
        if (culprit.isPresent()) {
            plan(culprit.get(), Integer.MAX_VALUE);
        } else if (subject.scope == Scope.SAMPLE) {
            planSample();
        } else {
            nodesByImportance().forEach(node -> plan(node, stepsForTrace(timelines.timelineOf(node))));
        }
    }

    // ---- choosing the steps ----

    private void plan(String node, int steps) {
        plannedSteps.put(node, timelines.timelineOf(node).firstSteps(steps));
    }

    /** Plans the senders of the subject's messages. The first of them gets enough steps for a sample. */
    private void planSample() {
        Stream<String> senders = timelines.wantedEndpoints().stream().flatMap(ends -> ends.stream().limit(1));
        for (String node : senders.filter(timelines.nodes()::contains).distinct().toList()) {
            int steps = timelines.timelineOf(node).decisiveSteps() + EXTRA_STEPS;
            plan(node, plannedSteps.isEmpty() ? Math.max(steps, MIN_SAMPLE_STEPS) : steps);
        }
    }

    /**
     * Returns the nodes that a trace needs: the first one that has printed an invalid line, those that send or receive
     * the trace's messages, those that may be stuck, and then all others if any of their turns may matter.
     */
    private List<String> nodesByImportance() {
        List<String> names = new ArrayList<>();
        timelines.nodesWhere(NodeTimeline::isDeaf).limit(1).forEach(names::add);
        timelines.wantedEndpoints().forEach(names::addAll);
        timelines.nodesWhere(node -> node.mayBeStuck() && node.hasTimeout()).forEach(names::add);
        timelines.nodesWhere(NodeTimeline::mayBeStuck).forEach(names::add);
        if (subject.scope == Scope.WHOLE || subject.trailBeginNanos.isPresent()) {
            names.addAll(timelines.nodes());
        }
        return names.stream().filter(timelines.nodes()::contains).distinct().toList();
    }

    /** Returns how many steps of a node a trace needs. */
    private int stepsForTrace(NodeTimeline timeline) {
        if (subject.scope == Scope.WHOLE || timeline.mayBeStuck()) {
            return timeline.size();
        }
        if (subject.trailBeginNanos.isPresent()) {
            return timeline.stepsUntil(timelines.lastWantedNanos()) + EXTRA_STEPS;
        }
        return timeline.decisiveSteps() + EXTRA_STEPS;
    }

    // ---- what is replayed ----

    Scope scope() {
        return subject.scope;
    }

    public ReplayBudget budget() {
        return budget;
    }

    /** Returns the nodes to replay, the most important first. */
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

    /** Whether the plan has all that a node did in the run. */
    boolean hasAllSteps(String node) {
        NodeTimeline timeline = timelines.timelineOf(node);
        return timeline.takesSteps() && stepsOf(node).size() == timeline.size();
    }

    /** Whether a node is planned until it is stopped. If another node has crashed, its steps end before that. */
    boolean reachesEnd(String node) {
        return hasAllSteps(node) && stepsOf(node).getLast().event() instanceof Event.NodeChange;
    }

    /** Whether the named node is planned at least until this time. False for a client or a service. */
    boolean covers(String name, long nanos) {
        return plannedSteps.containsKey(name) && nanos <= stepsOf(name).getLast().nanos();
    }

    /** Sends to a journal the planned messages, the trace's messages, and all receipts and changes of node state. */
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
        return switch (subject.scope) {
            case SELECTION -> timelines.isWanted(message);
            case WHOLE -> true;
            case SAMPLE -> !Message.isClient(message.src()) && !Service.NAMES.contains(message.src());
        };
    }

    /** Whether the trace has a step without a message at this moment. */
    boolean showsTimerAt(Moment moment) {
        return subject.timers.contains(moment);
    }

    /** Whether a message is one of the trace's most important, whose turns are watched as long as the replay lasts. */
    boolean isMain(Event.Send message) {
        return mainMessages.contains(message.id());
    }

    boolean isAfterTrace(long nanos) {
        if (subject.failureNanos.isEmpty()) {
            return false;
        }
        long lastStepNanos = Math.max(subject.failureNanos.getAsLong(), timelines.lastWantedNanos());
        return nanos > lastStepNanos + REPLY_TIMEOUT_NANOS;
    }

    boolean isOnTrail(long nanos) {
        return subject.trailBeginNanos.orElse(Long.MAX_VALUE) <= nanos && nanos <= timelines.lastWantedNanos();
    }
}
