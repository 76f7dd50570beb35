package bench.workload;

import bench.check.KeyAccess;

/**
 * One of a workload's operations, such as {@code broadcast}.
 *
 * @param example  a value as a scenario writes it, such as {@code 7}. Scenarios must have values of the same form
 * @param accesses finds the keys and values in such an operation, for checkers, the shrinker and traces
 */
public record OperationType(String name, String example, KeyAccess.Reader accesses, FailsOn failsOn) {

    /** The errors after which an operation counts as failed. After any other, its outcome is unknown. */
    public enum FailsOn {
        /** The node says that nothing has happened. A timeout is never definite. */
        DEFINITE_ERROR,
        /** For an operation that has no effect in any case. */
        ANY_ERROR,
        /** Maelstrom's clients of counters and of {@code g-set} do not even trust a definite error. */
        NO_ERROR
    }

    public OperationType(String name, String example, KeyAccess.Reader accesses) {
        this(name, example, accesses, FailsOn.DEFINITE_ERROR);
    }

    public boolean hasFailed(boolean isErrorDefinite) {
        return failsOn == FailsOn.ANY_ERROR || failsOn == FailsOn.DEFINITE_ERROR && isErrorDefinite;
    }
}
