package bench.check.liveness;

import module java.base;
import bench.history.History;

/**
 * Decides which requests a correct node may fail. A request is <i>excused</i> if a fault hindered it. Where nodes elect
 * a leader, a request is also excused if it began during the first election, or if a follower refused it.
 */
record Excuses(History history, List<FaultPeriod> faults, Coordination coordination) {

    /** Returns the attempts, served or not, that have no excuse. Pass all attempts of the history. */
    List<Attempt> unexcusedAmong(List<Attempt> attempts) {
        List<Attempt> unhindered = attempts.stream().filter(attempt -> !isHinderedByFault(attempt)).toList();
        if (coordination != Coordination.CONSENSUS) {
            return unhindered;
        }
        Map<String, Map<String, Long>> lastServedNanos = lastServedNanos(attempts);
        return unhindered.stream()
                .filter(attempt -> !isDuringFirstElection(attempt))
                .filter(attempt -> !isRefusalOfFollower(attempt, lastServedNanos))
                .toList();
    }

    private boolean isHinderedByFault(Attempt attempt) {
        return faults.stream().anyMatch(fault -> fault.hinders(attempt.begin(), attempt.end()));
    }

    /** Returns, by kind of request and then by node, when the node last served such a request. */
    private static Map<String, Map<String, Long>> lastServedNanos(List<Attempt> attempts) {
        Map<String, Map<String, Long>> byKind = new HashMap<>();
        for (Attempt attempt : attempts) {
            if (attempt.isServed()) {
                Map<String, Long> byNode = byKind.computeIfAbsent(attempt.kind(), _ -> new HashMap<>());
                byNode.put(attempt.node(), attempt.end().time());
            }
        }
        return byKind;
    }

    private boolean isDuringFirstElection(Attempt attempt) {
        long runStartNanos = history.ops().getFirst().time();
        return attempt.begin().time() < runStartNanos + LivenessChecker.RECOVERY_NANOS;
    }

    /** Whether the node was unavailable, but another node served this kind of request shortly before, or later. */
    private static boolean isRefusalOfFollower(Attempt attempt, Map<String, Map<String, Long>> lastServedNanos) {
        if (!attempt.isUnavailable()) {
            return false;
        }
        long shortlyBeforeNanos = attempt.begin().time() - LivenessChecker.OUTAGE_NANOS;
        Map<String, Long> byNode = lastServedNanos.getOrDefault(attempt.kind(), Map.of());
        return byNode.keySet().stream()
                .filter(node -> !node.equals(attempt.node()))
                .anyMatch(otherNode -> byNode.get(otherNode) > shortlyBeforeNanos);
    }
}
