package bench.engine.replay;

import module java.base;
import bench.node.NodeFactory;
import bench.node.SimulatedNode;

/** Creates the nodes of a replay, which report their lines and stacks, and remembers them so as to cancel them. */
final class RecordingNodes {

    private final NodeFactory instrumented;
    private final RecordedStacks stacks;

    /** The latest start of each node, by the node's id. */
    private final Map<String, SimulatedNode> started = new HashMap<>();

    /** @param stacks receives what the nodes report */
    RecordingNodes(NodeFactory ordinary, RecordedStacks stacks) {
        this.instrumented = ordinary.reportingLines();
        this.stacks = stacks;
    }

    NodeFactory factory() {
        return instrumented.madeBy(nodeContext -> {
            SimulatedNode node = instrumented.create(nodeContext.with(stacks.listener(nodeContext.id())));
            started.put(nodeContext.id(), node);
            return node;
        });
    }

    /** Cancels all nodes, even in the middle of a turn. */
    void cancelAll() {
        started.values().forEach(SimulatedNode::cancel);
    }
}
