package bench.node;

import module java.base;

/** Creates the simulated nodes of a test, all of which run the same program. */
@FunctionalInterface
public interface NodeFactory {

    /** Creates a node, but does not start it. Each restart after a kill creates a new one. */
    SimulatedNode create(NodeContext context);

    /**
     * Returns a builder for the thread on which the simulator runs these nodes. The default is a virtual thread: the
     * simulator and an in-process node switch threads in each turn, which is cheap between virtual threads.
     */
    default Thread.Builder thread() {
        return Thread.ofVirtual();
    }

    /**
     * Returns a factory for the same program whose nodes report the source lines that they execute. The default is
     * this factory, for nodes that need no other build to do so.
     */
    default NodeFactory reportingLines() {
        return this;
    }

    /** Returns the files that the nodes have written outside their disks. Only in-process nodes record any. */
    default LeftoverFiles leftovers() {
        return new LeftoverFiles();
    }

    /**
     * Returns a factory that creates its nodes with {@code creator}, and keeps this factory's kind of {@link #thread}
     * and its {@link #leftovers}. Typically, the creator changes the context and then calls this factory.
     */
    default NodeFactory madeBy(Function<NodeContext, SimulatedNode> creator) {
        return of(creator, this::thread, leftovers());
    }

    /** Returns a factory that delegates {@link #create} and {@link #thread} to these functions. */
    static NodeFactory of(
            Function<NodeContext, SimulatedNode> creator, Supplier<Thread.Builder> threadBuilder, LeftoverFiles files) {
        return new NodeFactory() {
            @Override
            public SimulatedNode create(NodeContext context) {
                return creator.apply(context);
            }

            @Override
            public Thread.Builder thread() {
                return threadBuilder.get();
            }

            @Override
            public LeftoverFiles leftovers() {
                return files;
            }
        };
    }
}
