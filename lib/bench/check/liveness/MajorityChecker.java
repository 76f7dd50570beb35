package bench.check.liveness;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Violation;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Op;
import bench.history.Partition;

/** Finds a partition in which the majority served nothing, although it had the time to elect a leader. */
public final class MajorityChecker {

    public static final String STALLED_MAJORITY = "stalled-majority";

    /** For each node. Fewer requests may all lose to each other. */
    private static final int MIN_REQUESTS = 5;

    private MajorityChecker() {}

    /** @param nodeOf the node that an operation was sent to */
    public static Optional<Violation> in(History history, List<String> nodes, Function<Op, String> nodeOf) {
        List<FaultPeriod> faults = FaultPeriod.in(history);
        if (!faults.stream().allMatch(each -> each.fault() == FaultType.PARTITION)) {
            return Optional.empty(); // other faults may leave no majority
        }
        List<Attempt> attempts = Attempt.in(history, nodeOf);
        return faults.stream()
                .flatMap(partition ->
                        Partition.of(partition.start().value()).sides(nodes).stream()
                                .filter(side -> 2 * side.size() > nodes.size())
                                .flatMap(majority -> stall(partition, majority, attempts).stream()))
                .findFirst();
    }

    /** Each node of the majority must have been asked for some time, because any of them may be the leader. */
    private static Optional<Violation> stall(FaultPeriod partition, List<String> majority, List<Attempt> attempts) {
        List<Attempt> due =
                attempts.stream()
                        .filter(each ->
                                majority.contains(each.node())
                                        && each.begin().time()
                                                >= partition.start().time() + LivenessChecker.RECOVERY_NANOS
                                        && each.end().time() <= partition.endNanos())
                        .toList();
        long askedNodes =
                Attempt.grouped(due.stream(), Attempt::node).stream()
                        .filter(ofNode -> ofNode.size() >= MIN_REQUESTS)
                        .filter(ofNode -> Attempt.spanNanos(ofNode) >= LivenessChecker.OUTAGE_NANOS)
                        .count();
        if (askedNodes < majority.size() || due.stream().anyMatch(Attempt::isServed)) {
            return Optional.empty();
        }
        return Optional.of(
                due.getFirst()
                        .asFirstOf(
                                STALLED_MAJORITY,
                                "%s were a majority, but served none of %s after %d s of a partition."
                                        .formatted(
                                                Nouns.list(majority),
                                                Nouns.count(due.size(), "request"),
                                                TimeUnit.NANOSECONDS.toSeconds(LivenessChecker.RECOVERY_NANOS))));
    }
}
