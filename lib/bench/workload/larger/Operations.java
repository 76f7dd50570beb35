package bench.workload.larger;

import module java.base;
import bench.history.Op;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/**
 * Makes one workload's reads and writes for a larger run: a run that goes on until a given number of writes are
 * acknowledged. {@link LargerRunGenerator} decides which client reads or writes, and when.
 */
public interface Operations {

    /**
     * Returns an operation that changes the nodes' state. The default returns a read, which suits a workload with only
     * one kind of request, such as {@code echo}.
     */
    default Invocation write() {
        return read(0);
    }

    /** Returns the operation for a client thread whose turn it is to read. */
    Invocation read(int thread);

    /** Called each time that an operation ends. */
    default void update(int thread, Op completion) {}

    /**
     * Returns the generator that reads everything once the nodes have recovered. Empty if there is nothing to read, or
     * if the bench's own audit reads it.
     */
    default Optional<Generator> finalReads() {
        return Optional.empty();
    }
}
