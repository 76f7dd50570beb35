package bench.node;

import module java.base;

/**
 * A node's misbehaviour that ends a test at once.
 *
 * @param isSimulators whether the simulator gave up, so that the node may do better in real time
 * @param reader       how to start the program that was the node in place of the one that we had started
 * @param exitNanos    when the node ended by itself, if it did and the time is known
 */
public record NodeFailure(String node, String reason, boolean isSimulators, Optional<LaunchSpec> reader,
                          OptionalLong exitNanos) {

    public NodeFailure(String node, String reason, boolean isSimulators, Optional<LaunchSpec> reader) {
        this(node, reason, isSimulators, reader, OptionalLong.empty());
    }

    public NodeFailure(String node, String reason) {
        this(node, reason, false, Optional.empty());
    }
}
