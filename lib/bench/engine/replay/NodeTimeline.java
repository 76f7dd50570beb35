package bench.engine.replay;

import module java.base;
import bench.engine.CostModel;
import bench.history.Event;

/**
 * The steps of one node in a finished run: the messages that it received and sent, and the changes of its state, in
 * order. Each step has an estimate of what a replay up to that step would cost. Steps beyond the replay's budget are
 * not kept.
 *
 * <p>A step is <em>decisive</em> if the explanation of the failure refers to it, so that a replay should reach it.
 */
final class NodeTimeline {

    /** A node that still gets requests, but has sent nothing to another server for this long, has fallen silent. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A message that the node sends costs this many times as much in a replay, because its stack is recorded. */
    private static final int STACK_COST_FACTOR = 3;

    private final CostModel costs;
    private final double budgetMillis;
    private final List<Step> steps = new ArrayList<>();

    /** The estimated cost of all events so far, including those that were not kept. */
    private double totalMillis;

    /** False once an event was not kept as a step. */
    private boolean isComplete = true;

    /** Whether the node has printed an invalid line, after which the network ignores the node. */
    private boolean isDeaf;

    /** The number of steps up to and including the last decisive one. */
    private int decisiveSteps;

    // The evidence that the node may be stuck.
    private boolean hasTimeout;
    private long lastRequestNanos;
    private OptionalLong lastServerMessageNanos = OptionalLong.empty();

    /**
     * One event in the life of a node.
     *
     * @param event           a message, a change of the node's state, or a fault
     * @param isOutput        true if the node caused the event, and must repeat it in a replay. False for an input
     * @param costSoFarMillis the estimated cost of a replay up to and including this step
     */
    record Step(long nanos, Event event, boolean isOutput, double costSoFarMillis) {}

    NodeTimeline(CostModel costs, double budgetMillis) {
        this.costs = costs;
        this.budgetMillis = budgetMillis;
    }

    // ---- recording ----

    /** Appends a step, unless the budget is spent or the network ignores the node after an invalid line. */
    void add(long nanos, Event event, boolean isOutput) {
        if (event instanceof Event.Send send) {
            totalMillis += (isOutput ? STACK_COST_FACTOR : 1) * costs.messageMillis(send.body().length());
        } else if (event instanceof Event.NodeChange change && change.state() == Event.State.STARTED) {
            totalMillis += costs.startMillis();
        }

        if (totalMillis > budgetMillis || isDeaf) {
            isComplete = false;
        }
        if (isComplete) {
            steps.add(new Step(nanos, event, isOutput, totalMillis));
        }
    }

    /** Marks the latest step as decisive. */
    void markDecisive() {
        decisiveSteps = steps.size();
    }

    /**
     * Records that the node has printed an invalid line. The journal lacks the node's later output, so no further steps
     * are kept.
     */
    void markDeaf() {
        isDeaf = true;
        markDecisive();
    }

    /** Records that a client's request to this node has timed out. */
    void markTimeout() {
        hasTimeout = true;
    }

    /** Records the time of the latest client operation on this node. */
    void noteRequest(long nanos) {
        lastRequestNanos = nanos;
    }

    /** Records the time of the node's latest message to another node or to a service. */
    void noteServerMessage(long nanos) {
        lastServerMessageNanos = OptionalLong.of(nanos);
    }

    // ---- queries ----

    /** Returns the number of steps that were kept. */
    int size() {
        return steps.size();
    }

    List<Step> firstSteps(int count) {
        return steps.subList(0, count);
    }

    /** Whether the steps reach to the end of the run. */
    boolean isComplete() {
        return isComplete;
    }

    boolean isDeaf() {
        return isDeaf;
    }

    boolean hasTimeout() {
        return hasTimeout;
    }

    /** Returns the number of steps up to and including the last decisive one. */
    int decisiveSteps() {
        return decisiveSteps;
    }

    /**
     * Whether all decisive steps were kept. If a decisive step comes after the budget has run out, the mark lands on
     * the last step that was kept. So an incomplete timeline must have steps beyond its mark.
     */
    boolean hasAllDecisiveSteps() {
        return isComplete || isDeaf || decisiveSteps < steps.size();
    }

    /** Returns the estimated cost of replaying this many steps. */
    double costMillis(int count) {
        return count == 0 ? 0 : steps.get(count - 1).costSoFarMillis;
    }

    /** Returns the number of steps up to and including a time. */
    int stepsUntil(long nanos) {
        return (int) steps.stream().takeWhile(step -> step.nanos <= nanos).count();
    }

    /** Returns how many steps can be replayed at this cost. */
    int stepsWithin(double availableMillis) {
        return (int) steps.stream().takeWhile(step -> step.costSoFarMillis <= availableMillis).count();
    }

    /** Whether the node has left a request unanswered, or has stopped talking to other servers. */
    boolean mayBeStuck() {
        boolean hasFallenSilent =
                lastServerMessageNanos.isPresent()
                        && lastRequestNanos - SILENCE_NANOS > lastServerMessageNanos.getAsLong();
        return hasTimeout || hasFallenSilent;
    }
}
