package bench.engine.replay;

import module java.base;
import bench.engine.CostModel;
import bench.history.Event;

/** What one node received and sent in a run, in order, as far as a replay of it could be afforded. */
final class NodeTrace {

    /** A node that takes requests, and writes to no other server for this long, has fallen silent. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Recording its stack makes a message cost this many times as much. */
    private static final int STACK_FACTOR = 3;

    final List<Step> steps = new ArrayList<>();

    /** Whether the steps reach to the end of the run. */
    boolean isWhole = true;

    boolean isDeaf;
    boolean hasTimeout;
    long lastRequestNanos;
    OptionalLong lastServerMessageNanos = OptionalLong.empty();

    /** The number of steps up to the last one that an explanation refers to. */
    int decisiveSteps;

    private final CostModel costs;
    private final double budgetMillis;
    private double millis;

    /**
     * @param event  a message, or a change of the node's state
     * @param isOwn  whether the node did this, and did not have it done to it
     * @param millis the estimated cost of a replay up to here
     */
    record Step(long nanos, Event event, boolean isOwn, double millis) {}

    NodeTrace(CostModel costs, double budgetMillis) {
        this.budgetMillis = budgetMillis;
        this.costs = costs;
    }

    void add(long nanos, Event event, boolean isOwn) {
        if (event instanceof Event.Send send) {
            millis += (isOwn ? STACK_FACTOR : 1) * costs.messageMillis(send.body().length());
        } else if (event instanceof Event.NodeChange change && change.state() == Event.State.STARTED) {
            millis += costs.startMillis();
        }
        isWhole &= millis <= budgetMillis && !isDeaf; // the journal lacks what a deaf node prints
        if (isWhole) {
            steps.add(new Step(nanos, event, isOwn, millis));
        }
    }

    /** Notes that an explanation refers to the latest event of this node. */
    void markDecisive() {
        decisiveSteps = steps.size();
    }

    /** What a replay of this many steps costs. */
    double millis(int count) {
        return count == 0 ? 0 : steps.get(count - 1).millis;
    }

    int stepsUntil(long nanos) {
        return (int) steps.stream().takeWhile(step -> step.nanos <= nanos).count();
    }

    int stepsWithin(double availableMillis) {
        return (int) steps.stream().takeWhile(step -> step.millis <= availableMillis).count();
    }

    /** Whether it has left a request unanswered, or has fallen silent. */
    boolean mayBeStuck() {
        return hasTimeout || lastRequestNanos - SILENCE_NANOS > lastServerMessageNanos.orElse(Long.MAX_VALUE);
    }
}
