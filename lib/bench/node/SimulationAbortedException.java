package bench.node;

import module java.base;

/** Ends a simulation because a node's process has left virtual time, or keeps the simulation from advancing. */
public final class SimulationAbortedException extends RuntimeException {

    private final NodeFailure failure;

    /** @param reader how to start the process that reads the node's messages; null if that is not known */
    public SimulationAbortedException(String node, String why, LaunchSpec reader) {
        super(why);
        this.failure = new NodeFailure(node, why, true, Optional.ofNullable(reader));
    }

    public NodeFailure failure() {
        return failure;
    }
}
