package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.node.stack.Stall;
import bench.node.stack.Wait;

/**
 * A stall between two turns of a thread. A run has many, and this decides which of them are worth a step.
 *
 * @param meanwhile the turns of the node's other threads
 */
record ThreadStall(Turn before, List<Turn> meanwhile, Turn after) {

    /** Empty unless the turn with this index ends with a stall in the program's code, and its thread goes on. */
    static Optional<ThreadStall> following(List<Turn> turns, int index) {
        Turn before = turns.get(index);
        if (before.waitsFor().filter(wait -> wait.isStall() && !wait.stack().isEmpty()).isEmpty()) {
            return Optional.empty();
        }
        List<Turn> meanwhile = new ArrayList<>();
        for (Turn next : turns.subList(index + 1, turns.size())) {
            if (!next.node().equals(before.node())) {
                continue;
            }
            if (next.task().number() == before.task().number()) { // after a restart, it is another thread
                return next.followsStall() ? Optional.of(new ThreadStall(before, meanwhile, next)) : Optional.empty();
            }
            meanwhile.add(next);
        }
        return Optional.empty();
    }

    Stall stall() {
        return new Stall(
                before.node(),
                before.nanos(),
                after.nanos(),
                before.task().origin(),
                before.waitsFor().orElseThrow().stack());
    }

    boolean letsAnotherRun() {
        return meanwhile.stream().anyMatch(other -> !other.lines().isEmpty());
    }

    /**
     * Whether another thread has changed what this one may have read, or has got ahead of what this one does next.
     *
     * @param plumbing the lines that take any message and send any reply, which rarely use shared data
     */
    boolean matters(Set<Frame> plumbing) {
        boolean acts =
                !after.effects().isEmpty()
                        || !after.logged().isEmpty()
                        || after.waitsFor().filter(wait -> wait.target() instanceof Wait.Lock).isPresent();
        if (meanwhile.stream().anyMatch(other -> !other.effects().isEmpty())) {
            return acts || !plumbing.containsAll(stall().stack());
        }
        return acts
                && !plumbing.containsAll(stall().stack())
                && meanwhile.stream().anyMatch(other -> !plumbing.containsAll(other.lines()));
    }
}
