package bench.engine.replay;

import module java.base;
import bench.engine.CostModel;
import bench.engine.replay.NodeTimeline.Step;
import bench.engine.replay.ReplayPlan.Scope;

/**
 * Spends the budget of a replay on the nodes of a finished run: it chooses how many of each node's steps are replayed.
 *
 * <p>The aim is to reach the messages of the <em>trace</em>, which explains the failure to the user. All nodes run the
 * same program, so a few of them show the relevant lines, however large the cluster is.
 */
final class StepPlanner {

    /** The most nodes that are replayed, unless the scope needs all of them. */
    private static final int MAX_NODES = 5;

    /** The sender and the receiver of the trace's most important message get their part of the budget early. */
    private static final int MAIN_NODES = 2;

    /**
     * How many steps a node is replayed beyond its last message in the trace. These steps include the reply to that
     * message, and show which functions are shared with other types of message.
     */
    private static final int EXTRA_STEPS = 50;

    /** A sample has at least this many steps of its first node, so that its proportions are good to a few percent. */
    private static final int MIN_SAMPLE_STEPS = 300;

    private final RunTimelines timelines;
    private final Scope scope;
    private final CostModel costs;
    private final Map<String, List<Step>> plannedSteps = new LinkedHashMap<>();

    /** The part of the budget that the planned steps have not used yet. */
    private double millisLeft;

    StepPlanner(RunTimelines timelines, Scope scope, CostModel costs, double budgetMillis) {
        this.timelines = timelines;
        this.scope = scope;
        this.costs = costs;
        this.millisLeft = budgetMillis;
    }

    /**
     * Spends the budget, and returns the steps to replay, by node. The nodes are in the order in which they were
     * chosen. A node's steps are a prefix of its timeline, and never empty.
     *
     * @param culprit the node whose failure has ended the run, if there is one. Then only that node is replayed
     */
    Map<String, List<Step>> plan(Optional<String> culprit) {
        if (culprit.isPresent() && timelines.nodes().contains(culprit.get())) {
            planToEnd(culprit.get());
        } else if (scope.needsOnlySenders()) {
            planSenders();
        } else {
            planForTrace();
        }
        return plannedSteps;
    }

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
            millisLeft = Math.min(millisLeft, costs.replayBudgetMillis()); // the larger budget was only for the trace
        }

        // The rest goes to whole nodes. In a shrunk run, a single node may send too few types of message to show which
        // functions those types share.
        Stream.concat(involved.stream(), timelines.nodes().stream())
                .filter(node -> timelines.timelineOf(node).isComplete())
                .forEach(this::planToEnd);
    }

    /**
     * Returns the nodes that send or receive the trace's messages. If the network ignores some nodes because they
     * printed an invalid line, the first such node leads the list.
     */
    private List<String> involvedNodes() {
        Stream<String> deaf = timelines.nodesWhere(NodeTimeline::isDeaf).limit(1);
        Stream<String> endpoints = timelines.wantedEndpoints().stream().flatMap(List::stream);
        return Stream.concat(deaf, endpoints).filter(timelines.nodes()::contains).distinct().toList();
    }

    /** Plans every node until shortly after the time of the trace's last message. */
    private void planAllNodesThroughTrace() {
        for (String node : timelines.nodes()) {
            NodeTimeline timeline = timelines.timelineOf(node);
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
            planIfAffordable(first, Math.min(MIN_SAMPLE_STEPS, timelines.timelineOf(first).size()));
        }
    }

    private void planToEnd(String node) {
        planIfAffordable(node, timelines.timelineOf(node).size());
    }

    /**
     * Plans a node until shortly after its last message in the trace, or as far as the budget allows. If that message
     * is out of reach, only the first steps are planned. Their stacks at least lead to the program's source files.
     */
    private void planDecisiveSteps(String node) {
        NodeTimeline timeline = timelines.timelineOf(node);
        int decisive = timeline.hasAllDecisiveSteps() ? timeline.decisiveSteps() : 0;
        int affordable = timeline.stepsWithin(millisLeft + timeline.costMillis(plannedCount(node)));
        planIfAffordable(node, Math.min(decisive + EXTRA_STEPS, affordable));
    }

    /** Extends the replay of a node to its first {@code count} steps, unless that exceeds a limit. */
    private void planIfAffordable(String node, int count) {
        NodeTimeline timeline = timelines.timelineOf(node);
        int alreadyPlanned = plannedCount(node);
        if (count <= alreadyPlanned) {
            return;
        }
        boolean hasRoomForNode =
                scope.needsAllNodes() || plannedSteps.size() < MAX_NODES || plannedSteps.containsKey(node);
        double extraMillis = timeline.costMillis(count) - timeline.costMillis(alreadyPlanned);
        if (hasRoomForNode && extraMillis <= millisLeft) {
            plannedSteps.put(node, timeline.firstSteps(count));
            millisLeft -= extraMillis;
        }
    }

    private int plannedCount(String node) {
        return plannedSteps.getOrDefault(node, List.of()).size();
    }
}
