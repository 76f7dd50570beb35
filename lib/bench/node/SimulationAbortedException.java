package bench.node;

import module java.base;
import bench.finding.NodeError.Type;

/** Ends a simulation because a node's process has left virtual time, or keeps the simulation from advancing. */
public final class SimulationAbortedException extends RuntimeException {

    private final NodeFailure failure;

    /** @param reader how to start the process that reads the node's messages; null if that is not known */
    public SimulationAbortedException(String node, String why, LaunchSpec reader) {
        this(
                new NodeFailure(NodeFailure.Kind.NOT_SIMULATABLE, node, Type.LEFT_VIRTUAL_TIME.with(why))
                        .withReader(Optional.ofNullable(reader)));
    }

    public SimulationAbortedException(NodeFailure failure) {
        super(failure.reason());
        this.failure = failure;
    }

    public NodeFailure failure() {
        return failure;
    }
}
