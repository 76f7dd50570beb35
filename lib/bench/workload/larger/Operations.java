package bench.workload.larger;

import module java.base;
import bench.history.Op;
import bench.workload.Generator;
import bench.workload.Invocation;

/** A workload's operations in a larger run, whose {@link LargerRunGenerator} says who writes, and when. */
public interface Operations {

    /** An operation that changes something. */
    Invocation write();

    /** An operation that only looks. */
    Invocation read(int thread);

    /** Called for each operation that ends. */
    default void update(int thread, Op end) {
    }

    /** Reads everything once the nodes have recovered. Empty if there is nothing to read, or if an audit does it. */
    default Optional<Generator> finalReads() {
        return Optional.empty();
    }

    /** For a workload whose requests are all alike. */
    static Operations of(Generator requests) {
        return new Operations() {
            @Override
            public Invocation write() {
                return read(0);
            }

            @Override
            public Invocation read(int thread) {
                return requests.next(thread, 0);
            }
        };
    }
}
