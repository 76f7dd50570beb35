package bench.workload;

import bench.check.KeyAccess;

/**
 * Describes one kind of operation of a workload, such as {@code broadcast} or {@code read}.
 *
 * @param example  a value as a scenario writes it, such as {@code 7}. Scenarios must have values of the same form
 * @param accesses finds the keys and values in such an operation, for checkers, the shrinker and traces
 * @param failsOn  which errors prove that the operation has had no effect
 */
public record OperationType(String name, String example, KeyAccess.Reader accesses, FailsOn failsOn) {

    /** The errors after which an operation counts as failed. After any other error, its outcome is unknown. */
    public enum FailsOn {
        /** Only an error by which the node says that nothing has happened. A timeout is never definite. */
        DEFINITE_ERROR,
        /** Every error. This is for an operation that has no effect in any case, such as a read. */
        ANY_ERROR,
        /** None. Maelstrom's clients of counters and of {@code g-set} do not even trust a definite error. */
        NO_ERROR
    }

    /** Describes an operation that fails on a definite error, as most do. */
    public OperationType(String name, String example, KeyAccess.Reader accesses) {
        this(name, example, accesses, FailsOn.DEFINITE_ERROR);
    }

    /** Whether an operation that has ended with an error counts as failed. If not, its outcome is unknown. */
    public boolean hasFailed(boolean isErrorDefinite) {
        return switch (failsOn) {
            case DEFINITE_ERROR -> isErrorDefinite;
            case ANY_ERROR -> true;
            case NO_ERROR -> false;
        };
    }
}
