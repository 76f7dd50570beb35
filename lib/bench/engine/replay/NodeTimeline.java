package bench.engine.replay;

import module java.base;
import bench.history.Event;

/**
 * The steps of one node in a finished run: the messages that it received and sent, and the changes of its state, in
 * order.
 *
 * <p>A step is <em>decisive</em> if the explanation of the failure refers to it, so that a replay should reach it.
 */
final class NodeTimeline {

    /** A node that still gets requests, but has sent nothing to another server for this long, has fallen silent. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final List<Step> steps = new ArrayList<>();

    /** Bounds the memory: once the steps alone would use up a replay's whole budget, no replay gets any further. */
    private final ReplayBudget room;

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
     * @param event    a message, a change of the node's state, or a fault
     * @param isOutput true if the node caused the event, and must repeat it in a replay. False for an input
     */
    record Step(long nanos, Event event, boolean isOutput) {}

    NodeTimeline(ReplayBudget budget) {
        this.room = budget.fresh();
    }

    // ---- recording ----

    /** Appends a step, unless no replay could reach it. */
    void add(long nanos, Event event, boolean isOutput) {
        if (takesSteps()) {
            Step step = new Step(nanos, event, isOutput);
            steps.add(step);
            room.spendOnStep(step);
        }
    }

    /** Whether a further step would be kept. */
    boolean takesSteps() {
        return !isDeaf && !room.isExhausted();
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

    /** Returns this many steps, or all if there are fewer. */
    List<Step> firstSteps(int count) {
        return steps.subList(0, Math.min(count, steps.size()));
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

    /** Returns the number of steps up to and including a time. */
    int stepsUntil(long nanos) {
        return (int) steps.stream().takeWhile(step -> step.nanos <= nanos).count();
    }

    /**
     * Whether the node has left a request unanswered, or has stopped talking to other servers, and its steps reach the
     * end of the run. Only the end shows where a node is stuck.
     */
    boolean mayBeStuck() {
        boolean hasFallenSilent =
                lastServerMessageNanos.isPresent()
                        && lastRequestNanos - SILENCE_NANOS > lastServerMessageNanos.getAsLong();
        return takesSteps() && (hasTimeout || hasFallenSilent);
    }
}
