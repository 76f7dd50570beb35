package bench.check.liveness;

import module java.base;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Op;
import bench.history.Partition;

/**
 * The time during which one fault was active.
 *
 * @param start    the operation of the nemesis that began it
 * @param endNanos the time of the last operation, if the fault never ended
 */
public record FaultPeriod(FaultType fault, Op start, long endNanos) {

    /** All faults of a history in the order of their starts, without partitions that separate no nodes. */
    public static List<FaultPeriod> in(History history) {
        List<Op> changes = history.ops().stream().filter(op -> op.fault().isPresent()).toList();
        Map<String, Long> nextChange = new HashMap<>();
        List<FaultPeriod> periods = new ArrayList<>();
        for (Op op : changes.reversed()) {
            Event.Fault fault = op.fault().orElseThrow();
            long endNanos = nextChange.getOrDefault(fault.name(), history.ops().getLast().time());
            if (fault.begins() && !(fault.type() == FaultType.PARTITION && Partition.of(op.value()).isEmpty())) {
                periods.add(new FaultPeriod(fault.type(), op, endNanos));
            }
            nextChange.put(fault.name(), op.time());
        }
        return periods.reversed();
    }

    /** The kinds of operations that never succeeded, and were hindered by a fault each time. */
    public static Set<String> alwaysHindered(History history) {
        List<FaultPeriod> faults = in(history);
        Set<String> kinds = history.clientOps().map(Op::f).collect(Collectors.toCollection(HashSet::new));
        for (Op end : history.clientOps().filter(op -> !op.isInvoke()).toList()) {
            if (end.isOk() || faults.stream().noneMatch(fault -> fault.hinders(history.invocationOf(end), end))) {
                kinds.remove(end.f());
            }
        }
        return kinds;
    }

    /**
     * Whether an operation fell into the fault, or into the time to recover from it. A node with exponential backoff
     * needs as long again as the fault has lasted, but final reads do not wait.
     */
    boolean hinders(Op begin, Op end) {
        long recoveryNanos = Math.max(LivenessChecker.RECOVERY_NANOS, end.isFinal() ? 0 : durationNanos());
        return overlaps(begin.time() - recoveryNanos, end.time());
    }

    public long durationNanos() {
        return endNanos - start.time();
    }

    /**
     * Whether the fault was active at any moment between these two. Its last moment counts if the span ends there too:
     * a fault that is never stopped ends with the history's last operation, and was active for that.
     */
    public boolean overlaps(long fromNanos, long toNanos) {
        return start.time() <= toNanos && fromNanos < endNanos || endNanos == toNanos;
    }
}
