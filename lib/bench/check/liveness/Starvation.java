package bench.check.liveness;

import module java.base;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Op;

/**
 * Decides whether faults can explain <i>starvation</i>: a kind of operation that never succeeded in a run. The answer
 * only adds a note to the report, and changes no verdict.
 *
 * <p>This test is stricter than {@link FaultPeriod#alwaysHindered}, whose recovery time may cover a whole
 * run.
 */
public final class Starvation {

    /** The faults that keep requests or messages from arriving in time. A duplicate or a wrong clock does not. */
    private static final Set<FaultType> OBSTRUCTING =
            Set.of(FaultType.PARTITION, FaultType.KILL, FaultType.PAUSE, FaultType.LOSS, FaultType.SLOW);

    /**
     * A fault excuses a request only if it is active within this time after the request began. A client waits longer,
     * but a node that had this long without a fault has had its chance to answer.
     */
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private Starvation() {}

    /** Whether every operation of this kind overlapped a fault, and ended in a timeout or a deliberate refusal. */
    public static boolean isCausedByFaults(History history, String kind) {
        List<FaultPeriod> faults =
                FaultPeriod.allIn(history).stream().filter(period -> OBSTRUCTING.contains(period.fault())).toList();
        List<Op> completions = history.clientOps().filter(op -> !op.isInvoke() && op.f().equals(kind)).toList();

        for (Op end : completions) {
            long beginNanos = history.invocationOf(end).time();
            long deadlineNanos = Math.min(end.time(), beginNanos + ANSWER_NANOS);
            boolean overlapsFault = faults.stream().anyMatch(fault -> fault.overlaps(beginNanos, deadlineNanos));
            if (!overlapsFault || !Attempt.isTimeoutOrRefusal(end.error())) {
                return false;
            }
        }
        return true;
    }
}
