package bench.check.liveness;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Violation;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Op;
import bench.history.Partition;

/** Finds a network partition whose majority side served no request, although it had time to elect a leader. */
public final class MajorityChecker {

    public static final String STALLED_MAJORITY = "stalled-majority";

    /** Each node must have got this many requests. Fewer may all have failed by conflicting with each other. */
    private static final int MIN_REQUESTS_PER_NODE = 5;

    private MajorityChecker() {}

    /**
     * Returns a violation for the first partition whose majority stalled. Runs with any other kind of fault are not
     * checked, because those faults may leave no working majority.
     *
     * @param nodeOf returns the node that an operation was sent to
     * @param isAnswer whether an operation has ended with an error that is an answer
     */
    public static Optional<Violation> findStalledMajority(
            History history, List<String> nodes, Function<Op, String> nodeOf, Predicate<Op> isAnswer) {
        List<FaultPeriod> faults = FaultPeriod.allIn(history);
        if (faults.stream().anyMatch(period -> period.fault() != FaultType.PARTITION)) {
            return Optional.empty();
        }

        List<Attempt> attempts = Attempt.allIn(history, nodeOf, isAnswer);
        for (FaultPeriod partition : faults) {
            for (List<String> side : Partition.of(partition.start().value()).sides(nodes)) {
                boolean isMajority = 2 * side.size() > nodes.size();
                if (!isMajority) {
                    continue;
                }
                List<Attempt> toMajority = attemptsAfterElection(attempts, partition, side);
                if (hasStalled(side, toMajority)) {
                    return Optional.of(violation(side, toMajority));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the attempts on these nodes that began after the time for an election, and ended in the partition. */
    private static List<Attempt> attemptsAfterElection(
            List<Attempt> attempts, FaultPeriod partition, List<String> majority) {
        long electedNanos = partition.start().time() + LivenessChecker.RECOVERY_NANOS;
        return attempts.stream()
                .filter(attempt -> majority.contains(attempt.node()))
                .filter(attempt -> attempt.begin().time() >= electedNanos)
                .filter(attempt -> attempt.end().time() <= partition.endNanos())
                .toList();
    }

    /**
     * Whether the majority served no request. Each of its nodes must have received enough requests over a long enough
     * time, because any of them may be the leader.
     */
    private static boolean hasStalled(List<String> majority, List<Attempt> attempts) {
        long askedNodes =
                Attempt.groupBy(attempts, Attempt::node).stream()
                        .filter(ofNode -> ofNode.size() >= MIN_REQUESTS_PER_NODE)
                        .filter(ofNode -> Attempt.spanNanos(ofNode) >= LivenessChecker.OUTAGE_NANOS)
                        .count();
        return askedNodes >= majority.size() && attempts.stream().noneMatch(Attempt::isServed);
    }

    private static Violation violation(List<String> majority, List<Attempt> failed) {
        long electionSeconds = TimeUnit.NANOSECONDS.toSeconds(LivenessChecker.RECOVERY_NANOS);
        String claim =
                "%s were a majority, but served none of %s after %d s of a partition."
                        .formatted(Nouns.list(majority), Nouns.count(failed.size(), "request"), electionSeconds);
        return failed.getFirst().toViolation(STALLED_MAJORITY, claim);
    }
}
