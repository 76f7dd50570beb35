package bench.node;

import module java.base;

/**
 * A node's misbehaviour that ends a test at once.
 *
 * @param isSimulators whether the simulator gave up, so that the node may do better in real time
 * @param reader       how to start the program that was the node in place of the one that we had started
 */
public record NodeFailure(String node, String reason, boolean isSimulators, Optional<LaunchSpec> reader) {

    public NodeFailure(String node, String reason) {
        this(node, reason, false, Optional.empty());
    }
}
