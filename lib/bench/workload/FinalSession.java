package bench.workload;

import bench.history.History;
import bench.history.Op;
import bench.workload.generator.Invocation;

/** The last calls of a run, which depend on all earlier ones. One client makes them, while all others are idle. */
public interface FinalSession {

    /** Makes the calls of the session. */
    interface Caller {

        /** Waits for the pause, invokes the operation, and waits for its end. */
        Ended call(long pauseNanos, Invocation invocation);
    }

    record Ended(Op invocation, Op completion) {}

    /**
     * Runs the session once. Returns false if it has needed a reply that did not come.
     *
     * @param number which try this is, from 1
     */
    boolean tryOnce(int number, History soFar, Caller caller);
}
