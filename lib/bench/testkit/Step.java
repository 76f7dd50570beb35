package bench.testkit;

import module java.base;
import bench.run.monitor.InvariantChecker;

/**
 * What an {@link Invariant} sees: the cluster right after one node has handled a message or a timer. A step reads the
 * nodes' live state, so do not keep it beyond the check that it was passed to.
 */
public final class Step {

    private final InvariantChecker.Turn turn;

    Step(InvariantChecker.Turn turn) {
        this.turn = turn;
    }

    /** Returns the virtual time since the cluster's start. */
    public Duration time() {
        return Duration.ofNanos(turn.nanos());
    }

    /** Returns the node that took this step. No other node's fields have changed. */
    public NodeState node() {
        return state(turn.node());
    }

    /** Returns the running nodes that have answered {@code init}. A shrunk run may have fewer nodes than its level. */
    public List<NodeState> nodes() {
        return turn.nodes().keySet().stream().map(this::state).toList();
    }

    /** Returns what nodes and services have sent to each other since the last step, including lost messages. */
    public List<SentMessage> messages() {
        return turn.sent().stream().map(send -> SentMessage.of(turn.nanos(), send)).toList();
    }

    private NodeState state(String id) {
        return new NodeState(id, turn.nodes().get(id).state());
    }
}
