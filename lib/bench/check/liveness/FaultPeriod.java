package bench.check.liveness;

import module java.base;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Op;
import bench.history.Partition;

/**
 * The time during which one fault, such as a partition, was active.
 *
 * @param start    the operation of the nemesis that began the fault
 * @param endNanos when the nemesis ended or replaced the fault; if it never did, the time of the last operation
 */
public record FaultPeriod(FaultType fault, Op start, long endNanos) {

    /** Returns all faults of a history in the order of their starts, without partitions that separate no nodes. */
    public static List<FaultPeriod> allIn(History history) {
        List<Op> changes = history.ops().stream().filter(op -> op.fault().isPresent()).toList();

        // A fault lasts until the next change with the same name, which is already known when walking backwards.
        Map<String, Long> nextChangeNanos = new HashMap<>();
        List<FaultPeriod> latestFirst = new ArrayList<>();
        for (Op change : changes.reversed()) {
            Event.Fault fault = change.fault().orElseThrow();
            if (fault.begins() && !isEmptyPartition(fault, change)) {
                long endNanos = nextChangeNanos.getOrDefault(fault.name(), history.ops().getLast().time());
                latestFirst.add(new FaultPeriod(fault.type(), change, endNanos));
            }
            nextChangeNanos.put(fault.name(), change.time());
        }
        return latestFirst.reversed();
    }

    private static boolean isEmptyPartition(Event.Fault fault, Op start) {
        return fault.type() == FaultType.PARTITION && Partition.of(start.value()).isEmpty();
    }

    /**
     * Returns the types of operation for which every attempt failed while a fault {@linkplain #hinders hindered} it.
     */
    public static Set<String> alwaysHindered(History history) {
        List<FaultPeriod> faults = allIn(history);
        Set<String> types = history.clientOps().map(Op::f).collect(Collectors.toCollection(HashSet::new));
        List<Op> completions = history.clientOps().filter(op -> !op.isInvoke()).toList();
        for (Op end : completions) {
            Op begin = history.invocationOf(end);
            boolean isExcusedFailure = !end.isOk() && faults.stream().anyMatch(fault -> fault.hinders(begin, end));
            if (!isExcusedFailure) {
                types.remove(end.f());
            }
        }
        return types;
    }

    /**
     * Whether an operation overlaps this fault, or the time that nodes get to recover from it. The recovery time is at
     * least as long as the fault, because a node with exponential backoff may wait that long. Final reads get only the
     * fixed recovery time.
     */
    boolean hinders(Op begin, Op end) {
        long backoffNanos = end.isFinal() ? 0 : durationNanos();
        long recoveryNanos = Math.max(LivenessChecker.RECOVERY_NANOS, backoffNanos);
        return overlaps(begin.time() - recoveryNanos, end.time());
    }

    public long durationNanos() {
        return endNanos - start.time();
    }

    /**
     * Whether this fault was active at any moment of a time span. A span that ends together with the fault always
     * counts: a fault that is never stopped ends with the history's last operation, and was active for that operation.
     */
    public boolean overlaps(long fromNanos, long toNanos) {
        boolean intersects = start.time() <= toNanos && fromNanos < endNanos;
        return intersects || endNanos == toNanos;
    }
}
