package bench.node;

import module java.base;
import bench.finding.NodeError.Type;

/**
 * Ends a simulation that cannot continue because of a node. Either the node has escaped virtual time, by doing
 * something that the simulator does not control, or it keeps virtual time from advancing, as with an endless loop.
 */
public final class SimulationAbortedException extends RuntimeException {

    private final NodeFailure failure;

    /**
     * Creates the exception for a node that has escaped virtual time.
     *
     * @param why    what the node has done, for the user
     * @param reader how to start the process that really reads the node's messages, or null if that is not known
     */
    public SimulationAbortedException(String node, String why, LaunchSpec reader) {
        this(leftVirtualTime(node, why).withReader(Optional.ofNullable(reader)));
    }

    public SimulationAbortedException(NodeFailure failure) {
        super(failure.reason());
        this.failure = failure;
    }

    private static NodeFailure leftVirtualTime(String node, String why) {
        return new NodeFailure(NodeFailure.Kind.NOT_SIMULATABLE, node, Type.LEFT_VIRTUAL_TIME.with(why));
    }

    public NodeFailure failure() {
        return failure;
    }
}
