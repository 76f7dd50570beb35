package bench.check.liveness;

import module java.base;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Op;

/**
 * Tells whether faults can account for a kind of operation that never succeeded. Only an explanation depends on this.
 * It is stricter than {@link FaultPeriod#alwaysHindered}, whose time to recover may cover a whole run.
 */
public final class Starvation {

    /** The faults that keep requests or messages from arriving in time. A duplicate or a wrong clock does not. */
    private static final Set<FaultType> OBSTRUCTING =
            Set.of(FaultType.PARTITION, FaultType.KILL, FaultType.PAUSE, FaultType.LOSS, FaultType.SLOW);

    /** A client waits for seconds. A node that had this long without a fault has had its chance to answer. */
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private Starvation() {}

    /** Whether each operation of this kind fell into a fault, and ended as it may with a correct node. */
    public static boolean isCausedByFaults(History history, String kind) {
        List<FaultPeriod> faults =
                FaultPeriod.in(history).stream().filter(period -> OBSTRUCTING.contains(period.fault())).toList();
        for (Op end : history.clientOps().filter(op -> !op.isInvoke() && op.f().equals(kind)).toList()) {
            long beginNanos = history.invocationOf(end).time();
            long dueNanos = Math.min(end.time(), beginNanos + ANSWER_NANOS);
            boolean fellIntoFault = faults.stream().anyMatch(fault -> fault.overlaps(beginNanos, dueNanos));
            if (!fellIntoFault || !Attempt.isSilenceOrRefusal(end.error())) {
                return false;
            }
        }
        return true;
    }
}
