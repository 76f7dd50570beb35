package bench.node;

import module java.base;

/**
 * Ends a simulation that cannot continue because of a node. Either the node has escaped virtual time, by doing
 * something that the simulator does not control, or it keeps virtual time from advancing, as with an endless loop.
 */
public final class SimulationAbortedException extends RuntimeException {

    private final NodeFailure failure;

    /** Creates the exception for a node that has escaped virtual time; see {@link NodeFailure#notSimulatable}. */
    public SimulationAbortedException(String node, String why) {
        this(NodeFailure.notSimulatable(node, why));
    }

    public SimulationAbortedException(NodeFailure failure) {
        super(failure.reason());
        this.failure = failure;
    }

    public NodeFailure failure() {
        return failure;
    }
}
