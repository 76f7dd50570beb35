package bench.testkit;

import module java.base;
import bench.run.monitor.InvariantChecker;

/** The cluster right after one node has handled a message or a timer. It is valid only during an invariant's check. */
public final class Step {

    private final InvariantChecker.Turn turn;

    Step(InvariantChecker.Turn turn) {
        this.turn = turn;
    }

    /** Virtual time since the cluster's start. */
    public Duration time() {
        return Duration.ofNanos(turn.nanos());
    }

    /** The node that took this step. No other node's fields have changed. */
    public NodeState node() {
        return state(turn.node());
    }

    /** The nodes that run and have answered {@code init}. A shrunk run may have fewer nodes than its level. */
    public List<NodeState> nodes() {
        return turn.nodes().keySet().stream().map(this::state).toList();
    }

    /** What nodes and services have sent to each other since the last step, including messages that get lost. */
    public List<SentMessage> messages() {
        return turn.sent().stream().map(send -> SentMessage.of(turn.nanos(), send)).toList();
    }

    private NodeState state(String id) {
        return new NodeState(id, turn.nodes().get(id).state());
    }
}
