package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.node.stack.Stall;
import bench.node.stack.Wait;

/**
 * A short pause that the simulator has injected into a Java thread, with what the node's other threads did meanwhile.
 * A run has many such stalls, and the methods here judge whether a stall is worth a step in a trace.
 *
 * @param before    what the thread did up to the stall
 * @param meanwhile the turns of the node's other threads during the stall
 * @param after     what the thread did after the stall, until it next waited
 */
record ThreadStall(Turn before, List<Turn> meanwhile, Turn after) {

    /**
     * Returns the stall that follows the turn with this index. Empty unless the turn ends with a stall in the user's
     * code, and the thread later continues.
     */
    static Optional<ThreadStall> following(List<Turn> turns, int index) {
        Turn before = turns.get(index);
        if (!endsWithStallInUserCode(before)) {
            return Optional.empty();
        }

        List<Turn> meanwhile = new ArrayList<>();
        for (Turn next : turns.subList(index + 1, turns.size())) {
            if (!next.node().equals(before.node())) {
                continue;
            }
            if (next.task().number() == before.task().number()) {
                // If this turn does not follow a stall, the node has restarted, and another thread has the number.
                return next.followsStall() ? Optional.of(new ThreadStall(before, meanwhile, next)) : Optional.empty();
            }
            meanwhile.add(next);
        }
        return Optional.empty();
    }

    private static boolean endsWithStallInUserCode(Turn turn) {
        return turn.waitsFor().filter(wait -> wait.isStall() && !wait.stack().isEmpty()).isPresent();
    }

    Stall toStall() {
        return new Stall(before.node(), before.nanos(), after.nanos(), before.task().origin(), stack());
    }

    /** Returns where the thread was stalled, innermost frame first. */
    private List<Frame> stack() {
        return before.waitsFor().orElseThrow().stack();
    }

    /** Whether another thread has executed any of the user's code during the stall. */
    boolean letsAnotherThreadRun() {
        return meanwhile.stream().anyMatch(other -> !other.lines().isEmpty());
    }

    /**
     * Whether another thread has changed what the stalled thread may have read, or has got ahead of what the stalled
     * thread does next.
     *
     * @param dispatchLines the lines that take any message and send any reply. They rarely use shared data
     */
    boolean mayCauseRace(Set<Frame> dispatchLines) {
        boolean isStalledOutsideDispatch = !dispatchLines.containsAll(stack());
        boolean othersChangeState = meanwhile.stream().anyMatch(other -> !other.effects().isEmpty());
        if (othersChangeState) {
            return actsAfterwards() || isStalledOutsideDispatch;
        }

        return actsAfterwards() && isStalledOutsideDispatch && othersRunOutside(dispatchLines);
    }

    /** Whether the thread changes state, logs a line, or waits for a lock once it continues. */
    private boolean actsAfterwards() {
        boolean waitsForLock = after.waitsFor().filter(wait -> wait.target() instanceof Wait.Lock).isPresent();
        return !after.effects().isEmpty() || !after.logged().isEmpty() || waitsForLock;
    }

    private boolean othersRunOutside(Set<Frame> dispatchLines) {
        return meanwhile.stream().anyMatch(other -> !dispatchLines.containsAll(other.lines()));
    }
}
