package bench.workload;

import module java.base;
import bench.history.Op;
import bench.workload.generator.Invocation;

/** Decides what a client really sends for a line of a scenario. In a session, that depends on the earlier replies. */
public interface PlannedCalls {

    /** Returns the operation for this line, or empty if the client skips the line. */
    Optional<DueCall> resolve(int thread, Invocation planned);

    /** Called when an operation begins, and again when it ends. */
    default void update(int thread, Op op) {}
}
