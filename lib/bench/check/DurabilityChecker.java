package bench.check;

import module java.base;
import bench.history.History;

/**
 * Finds nodes that lose data which clients wrote, or that return data which no client wrote.
 *
 * <p>Upstream Maelstrom misses both. It ignores a read that fails, even with "key does not exist", and it does not ask
 * where the elements of a set come from.
 */
public final class DurabilityChecker {

    private DurabilityChecker() {}

    /** Finds a register that existed, and was missing later. That is always a bug, as no workload deletes a key. */
    public static Optional<Violation> forgotten(History history) {
        return new ForgottenKeyChecker(history).check();
    }

    /**
     * Finds a read of a value that no client wrote. If {@link #leftOver} also finds a violation, returns that
     * one instead, because it points to the cause: data of an earlier run.
     */
    public static Optional<Violation> unwritten(History history, KeyAccess.Reader accesses) {
        Optional<Violation> unwritten = UnwrittenValues.findFirst(history, accesses);
        if (unwritten.isEmpty()) {
            return Optional.empty();
        }
        Optional<Violation> leftOver = leftOver(history, accesses);
        return leftOver.isPresent() ? leftOver : unwritten;
    }

    /**
     * Finds the first read that returned more values than clients had begun to write to its key. Such values are
     * usually left over from an earlier run.
     */
    public static Optional<Violation> leftOver(History history, KeyAccess.Reader accesses) {
        return SurplusValues.findFirst(history, accesses);
    }

    /** Finds that no transaction ever read what another one wrote; see {@link EmptyStoreChecker}. */
    public static Optional<Violation> nothingRead(History history, KeyAccess.Reader accesses) {
        return new EmptyStoreChecker(history, accesses).check();
    }
}
