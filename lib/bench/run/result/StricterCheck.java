package bench.run.result;

import module java.base;
import bench.base.text.Nouns;
import bench.check.linear.FailedCasChecker;
import bench.check.liveness.LivenessChecker;
import bench.check.liveness.MajorityChecker;
import bench.workload.ReplicaAudit;

/**
 * The checks that can fail a run which upstream Maelstrom 0.2.4 accepts. They are recognized by the names of their
 * anomalies, because a sweep or a soak keeps nothing else of a run.
 */
public enum StricterCheck {

    REPLICAS("does not compare what the nodes have at the end, so it would not report %s", ReplicaAudit.DIVERGED),
    CAUSALITY("has a weaker check of causality for registers, so it would not report %s", "fractured-read",
            "stale-initial-read", "stale-read", "cyclic-causality", "divergent-order", "thin-air-read"),
    DURABILITY("ignores a read that finds no key, so it would not report %s", "forgotten-key"),
    READ_AFTER_NIL("does not report %s where a transaction first reads nothing in a key, and then a value", "internal"),
    LIMITS("does not check fly.io's %s", Judge.LIMITS),
    REQUIREMENTS("would accept such a run: only a level's requirements forbid %s", LivenessChecker.NO_ANSWERS,
            LivenessChecker.FAILED_REQUESTS, RequirementChecker.DEAF_NODE, MajorityChecker.STALLED_MAJORITY,
            ReplicaAudit.INVISIBLE_WRITE, FailedCasChecker.WRONG_CAS_FAILURE, "left-over", "nothing-read",
            "impossible-total", "no-commit-listed", "lost-commit", "uncommitted-offset");

    private final String difference;
    private final Set<String> anomalies;

    /** @param difference what upstream Maelstrom does, with a place for the anomalies that were found */
    StricterCheck(String difference, String... anomalies) {
        this.difference = difference;
        this.anomalies = Set.of(anomalies);
    }

    /** A note for each of these checks that has failed a run. */
    public static List<String> notes(Reason run) {
        return notes(List.of(run));
    }

    /** The notes for several failing runs. A note that concerns only some of them says how many. */
    public static List<String> notes(List<Reason> runs) {
        return Stream.of(values()).flatMap(check -> check.note(runs).stream()).toList();
    }

    /** The note on requirements speaks of the whole run, so it is true only if no other check has failed. */
    private boolean concerns(Reason run) {
        return !Collections.disjoint(run.anomalies(), anomalies)
                && (this != REQUIREMENTS || anomalies.containsAll(run.essential().anomalies()));
    }

    private Optional<String> note(List<Reason> runs) {
        List<Reason> failed = runs.stream().filter(this::concerns).toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        List<String> found = failed.stream().flatMap(run -> run.anomalies().stream()).filter(anomalies::contains)
                .distinct().toList();
        return Optional.of("upstream Maelstrom " + difference.formatted(Nouns.list(found))
                + (failed.size() == runs.size() ? "" : " (%d of the %d runs that are not valid)".formatted(
                        failed.size(), runs.size())));
    }
}
