package bench.node;

import module java.base;

/** Creates the simulated nodes of a test. */
@FunctionalInterface
public interface NodeFactory {
    SimulatedNode create(NodeContext around);

    /** The simulator waits for its nodes on such a thread. Switching between virtual threads is cheap. */
    default Thread.Builder thread() {
        return Thread.ofVirtual();
    }

    /** Makes the same nodes so that they report their lines, if that takes another factory. */
    default NodeFactory reportingLines() {
        return this;
    }

    /** What its nodes have written outside their disks. Nothing is known of processes. */
    default LeftoverFiles leftovers() {
        return new LeftoverFiles();
    }

    /** Makes nodes of the same kind in another way. */
    default NodeFactory madeBy(Function<NodeContext, SimulatedNode> maker) {
        return of(maker, this::thread);
    }

    static NodeFactory of(Function<NodeContext, SimulatedNode> maker, Supplier<Thread.Builder> threads) {
        return new NodeFactory() {
            @Override
            public SimulatedNode create(NodeContext around) {
                return maker.apply(around);
            }

            @Override
            public Thread.Builder thread() {
                return threads.get();
            }
        };
    }
}
