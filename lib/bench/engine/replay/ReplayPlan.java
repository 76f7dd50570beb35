package bench.engine.replay;

import module java.base;
import bench.engine.CostModel;
import bench.engine.replay.NodeTrace.Step;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.net.Message;
import bench.net.Service;

/**
 * Chooses which nodes of a run to replay, and how far. All nodes run the same program, so a few of them show the
 * lines behind a failure, however large the cluster is. The cost is estimated, because the wall clock must not decide.
 */
public final class ReplayPlan {

    private static final int MAX_NODES = 5;

    /** A trace that needs all nodes, or a first try, gets this many times the budget, so that it has its lines. */
    private static final int COMPLETE_TRACE_FACTOR = 6;

    /** The sender and the receiver of the first decisive message get their share before all others. */
    private static final int MAIN_NODES = 2;

    /** The changes of this many messages, about a screen of steps, are read even if the state budget is spent. */
    private static final int MAIN_MESSAGES = 20;

    /** The messages after a decisive one hold its reply, and show which functions other types of message share. */
    private static final int FURTHER_STEPS = 50;

    /** A node that crashed is ended this much later, so that it gets to the turn in which it may loop. */
    private static final long CRASH_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A trace that ends with an unanswered request shows what happened while its client waited. */
    private static final long REPLY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A sample has at least this many steps of its first node, so that a share is known to some percent. */
    private static final int MIN_SAMPLE_STEPS = 300;

    /** What a replay is for. */
    public enum Scope {
        /** The steps of a trace that was selected from a large run. */
        SELECTION,
        /** A selection that follows a write, which any turn of any node may store or lose. */
        TRAIL,
        /** The run up to the first try of a request whose retries are too many to replay. */
        FIRST_TRY,
        /** A trace with all events of its run, so that each turn of each node matters. */
        WHOLE,
        /** A profile, which needs the senders of the messages, and whether each turn has changed anything. */
        SAMPLE;

        private boolean needsAllNodes() {
            return this == TRAIL || this == WHOLE;
        }
    }

    /** The starts of all nodes, and all faults. */
    final List<Step> surroundings = new ArrayList<>();

    /** By node, the steps to replay. */
    final Map<String, List<Step>> steps = new LinkedHashMap<>();

    /** The messages of the trace, each with its nodes. */
    final Map<Long, List<String>> messages = new LinkedHashMap<>();

    private final Consumer<Journal> events;
    private final CostModel costs;
    private final Map<String, NodeTrace> traces = new LinkedHashMap<>();
    private final Map<Long, Event.Send> sent = new HashMap<>();
    private final Scope scope;
    private final double budgetMillis;
    private final Set<Long> mainMessages;
    private final ReplayBudget replayBudget = new ReplayBudget();
    private StateBudget stateBudget = new StateBudget(false, replayBudget);

    /** When the last message of the trace was sent or received. */
    private long traceEndNanos;

    private long trailBeginNanos = Long.MAX_VALUE;
    private long watchEndNanos = Long.MAX_VALUE;
    private boolean hasCrashed;
    private double millisLeft;

    /**
     * @param wanted  the messages of the trace, the most important first
     * @param culprit the node that has broken the run, if one has
     */
    public ReplayPlan(
            Consumer<Journal> events, List<Long> wanted, Scope scope, Optional<String> culprit, CostModel costs) {
        this.events = events;
        this.costs = costs;
        this.scope = scope;
        boolean needsMore = scope.needsAllNodes() || scope == Scope.FIRST_TRY;
        this.budgetMillis = costs.replayMillis() * (needsMore ? COMPLETE_TRACE_FACTOR : 1);
        this.millisLeft = budgetMillis;
        this.mainMessages = wanted.stream().limit(MAIN_MESSAGES).collect(Collectors.toSet());
        wanted.forEach(id -> messages.put(id, List.of()));
        events.accept(this::read);
        boolean needsOnlySenders = scope == Scope.SAMPLE || scope == Scope.FIRST_TRY;
        culprit.filter(traces::containsKey)
                .ifPresentOrElse(this::extendToEnd, needsOnlySenders ? this::chooseSenders : this::choose);
    }

    private void read(long nanos, Event event) {
        if (hasCrashed) {
            return; // how long the other nodes go on depends on the machine
        }
        switch (event) {
            case Event.Send send -> readSend(nanos, send);
            case Event.Recv(long id, _, String dest) when sent.containsKey(id) -> add(dest, nanos, sent.get(id), false);
            case Event.NodeChange change -> readChange(nanos, change);
            case Event.Fault fault -> surroundings.add(new Step(nanos, fault, false, 0));
            case Event.Operation(Op op, String node, _) -> readOperation(op, node);
            default -> {}
        }
    }

    private void readSend(long nanos, Event.Send send) {
        messages.replace(send.id(), List.of(send.src(), send.dest()));
        boolean isToNode = !Message.isClient(send.dest()) && !Service.NAMES.contains(send.dest());
        boolean waitsForStart = isToNode && !traces.containsKey(send.dest());
        if (waitsForStart || isToNode && traces.get(send.dest()).isWhole) {
            sent.put(send.id(), send);
        }
        if (traces.containsKey(send.src())) {
            add(send.src(), nanos, send, true);
            if (!Message.isClient(send.dest())) {
                traces.get(send.src()).lastServerMessageNanos = OptionalLong.of(nanos);
            }
        }
    }

    private void add(String node, long nanos, Event.Send message, boolean isSender) {
        traces.get(node).add(nanos, message, isSender);
        if (messages.containsKey(message.id())) {
            traces.get(node).markDecisive();
            traceEndNanos = nanos;
        }
    }

    private void readChange(long nanos, Event.NodeChange change) {
        NodeTrace trace = traces.computeIfAbsent(change.node(), _ -> new NodeTrace(costs, budgetMillis));
        hasCrashed = change.state() == Event.State.CRASHED;
        trace.add(hasCrashed ? nanos + CRASH_DELAY_NANOS : nanos, change, change.state() == Event.State.DEAF);
        if (change.state() == Event.State.DEAF) {
            trace.isDeaf = true;
            trace.markDecisive();
        } else if (change.state() == Event.State.STARTED) {
            surroundings.add(new Step(nanos, change, false, 0));
        }
    }

    private void readOperation(Op op, String node) {
        NodeTrace trace = traces.get(node);
        trace.hasTimeout |=
                op.error() instanceof OpError.Timeout || op.error() instanceof OpError.Reply(int code, _) && code == 0;
        trace.lastRequestNanos = op.isFinal() ? trace.lastRequestNanos : op.time();
    }

    /** Only the end of a run shows where a node is stuck, so such a node is replayed in full or not at all. */
    private void choose() {
        List<String> involved =
                Stream.concat(nodes(trace -> trace.isDeaf).limit(1), messages.values().stream().flatMap(List::stream))
                        .filter(traces::containsKey)
                        .distinct()
                        .toList();
        nodes(trace -> trace.hasTimeout && trace.isWhole).limit(1).forEach(this::extendToEnd);
        involved.stream().limit(MAIN_NODES).forEach(this::extendToDecisive);
        nodes(trace -> trace.mayBeStuck() && trace.isWhole)
                .sorted(Comparator.comparing(involved::contains).reversed())
                .forEach(this::extendToEnd);
        involved.forEach(this::extendToDecisive);
        if (scope.needsAllNodes() && !messages.isEmpty()) { // the larger budget is for the trace, not for what follows
            traces.forEach((node, trace) ->
                    extend(node, Math.min(trace.stepsUntil(traceEndNanos) + FURTHER_STEPS, trace.steps.size())));
            millisLeft = Math.min(millisLeft, costs.replayMillis());
        }
        // In a shrunk run, one node may send too few types of message to show which functions they share.
        Stream.concat(involved.stream(), traces.keySet().stream())
                .filter(node -> traces.get(node).isWhole)
                .forEach(this::extendToEnd);
    }

    private void chooseSenders() {
        List<String> senders =
                messages.values().stream().map(List::getFirst).filter(traces::containsKey).distinct().toList();
        senders.forEach(this::extendToDecisive);
        senders.stream()
                .limit(1)
                .forEach(node -> extend(node, Math.min(MIN_SAMPLE_STEPS, traces.get(node).steps.size())));
    }

    private Stream<String> nodes(Predicate<NodeTrace> condition) {
        return traces.keySet().stream().filter(node -> condition.test(traces.get(node)));
    }

    private void extendToEnd(String node) {
        extend(node, traces.get(node).steps.size());
    }

    /** If the decisive steps are out of reach, the start of the run at least leads to the program's source files. */
    private void extendToDecisive(String node) {
        NodeTrace trace = traces.get(node);
        boolean isInReach = trace.isWhole || trace.isDeaf || trace.decisiveSteps < trace.steps.size();
        int wanted = (isInReach ? trace.decisiveSteps : 0) + FURTHER_STEPS;
        extend(node, Math.min(wanted, trace.stepsWithin(millisLeft + trace.millis(planned(node)))));
    }

    /** Replays this many steps of a node, if the budget allows it. */
    private void extend(String node, int count) {
        NodeTrace trace = traces.get(node);
        double millis = trace.millis(count) - trace.millis(planned(node));
        if (count > planned(node)
                && millis <= millisLeft
                && (scope.needsAllNodes() || steps.size() < MAX_NODES || steps.containsKey(node))) {
            steps.put(node, trace.steps.subList(0, count));
            millisLeft -= millis;
        }
    }

    /** Whether the state of a node is read around the turn that this message begins. */
    boolean watches(Event.Send message) {
        return switch (scope) {
            case SELECTION, TRAIL, FIRST_TRY -> messages.containsKey(message.id());
            case WHOLE -> true;
            case SAMPLE -> !Message.isClient(message.src()) && !Service.NAMES.contains(message.src());
        };
    }

    /** Watches no turn that comes long after this time, at which the trace shows its failure. */
    public void endTraceAt(long nanos) {
        watchEndNanos = Math.max(nanos, traceEndNanos) + REPLY_TIMEOUT_NANOS;
    }

    boolean isAfterTrace(long nanos) {
        return nanos > watchEndNanos;
    }

    /** Watches all turns from this time to the end of the trace. */
    public void followWriteFrom(long nanos) {
        trailBeginNanos = nanos;
    }

    boolean isOnTrail(long nanos) {
        return trailBeginNanos <= nanos && nanos <= traceEndNanos;
    }

    boolean isMain(Event.Send message) {
        return mainMessages.contains(message.id());
    }

    /** Once a {@link StateBudget} is spent, only the turns of the main messages are watched. */
    public void limitStateReading() {
        stateBudget = new StateBudget(true, replayBudget);
    }

    public StateBudget stateBudget() {
        return stateBudget;
    }

    /** All replays of this plan share it. */
    public ReplayBudget replayBudget() {
        return replayBudget;
    }

    Scope scope() {
        return scope;
    }

    private int planned(String node) {
        return steps.getOrDefault(node, List.of()).size();
    }

    /** Whether a node is replayed until it ends. After another node's crash, the steps stop before that. */
    boolean reachesEnd(String node) {
        return isWhole(node) && steps.get(node).getLast().event() instanceof Event.NodeChange;
    }

    private boolean isWhole(String node) {
        return traces.get(node).isWhole && planned(node) == traces.get(node).steps.size();
    }

    /** Whether every node is replayed up to its last message in the trace. */
    public boolean coversTrace() {
        return traces.entrySet().stream()
                .allMatch(node ->
                        planned(node.getKey()) >= node.getValue().decisiveSteps
                                && (node.getValue().isWhole
                                        || node.getValue().isDeaf
                                        || node.getValue().decisiveSteps < node.getValue().steps.size()));
    }

    /** Whether the replay of some node stops early. */
    public boolean isPartial() {
        return steps.isEmpty() || !steps.keySet().stream().allMatch(this::isWhole);
    }

    /** Whether this is a node that is replayed until this time. */
    boolean covers(String name, long nanos) {
        return steps.containsKey(name) && nanos <= steps.get(name).getLast().nanos();
    }

    /** Passes on the part of the journal that is replayed, or that the explanations refer to. */
    public void events(Journal journal) {
        events.accept((nanos, event) -> {
            boolean isWanted =
                    switch (event) {
                        case Event.Send send ->
                                covers(send.src(), nanos)
                                        || covers(send.dest(), nanos)
                                        || messages.containsKey(send.id());
                        case Event.Recv _, Event.NodeChange _ -> true;
                        default -> false;
                    };
            if (isWanted) {
                journal.record(nanos, event);
            }
        });
    }
}
