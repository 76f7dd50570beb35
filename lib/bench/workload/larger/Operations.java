package bench.workload.larger;

import module java.base;
import bench.history.Op;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/** A workload's operations in a larger run, whose {@link LargerRunGenerator} says who writes, and when. */
public interface Operations {

    /** An operation that changes something. The default is for a workload whose requests are all alike. */
    default Invocation write() {
        return read(0);
    }

    /** An operation that only looks. */
    Invocation read(int thread);

    /** Called for each operation that ends. */
    default void update(int thread, Op end) {}

    /** Reads everything once the nodes have recovered. Empty if there is nothing to read, or if an audit does it. */
    default Optional<Generator> finalReads() {
        return Optional.empty();
    }
}
