package bench.check.liveness;

import module java.base;
import bench.history.History;
import bench.history.Op;
import bench.history.Partition;

/**
 * The time during which one fault was active.
 *
 * @param fault    its name, such as {@code kill}
 * @param start    the operation of the nemesis that began it
 * @param endNanos the time of the last operation, if the fault never ended
 */
public record FaultPeriod(String fault, Op start, long endNanos) {

    public static final String PARTITION = "partition";

    private static final String START = "start-";
    private static final String STOP = "stop-";

    /** All faults of a history in the order of their starts, without partitions that separate no nodes. */
    public static List<FaultPeriod> in(History history) {
        List<Op> changes = history.ops().stream().filter(op -> !op.isClient()).toList();
        Map<String, Long> nextChange = new HashMap<>();
        List<FaultPeriod> periods = new ArrayList<>();
        for (Op op : changes.reversed()) {
            boolean starts = op.f().startsWith(START);
            String fault = op.f().replace(starts ? START : STOP, "");
            if (starts && !(fault.equals(PARTITION) && Partition.of(op.value()).isEmpty())) {
                periods.add(new FaultPeriod(fault, op, nextChange.getOrDefault(fault, history.ops().getLast().time())));
            }
            nextChange.put(fault, op.time());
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
