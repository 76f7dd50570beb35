package bench.run.result;

import module java.base;
import bench.check.Violation;
import bench.check.linear.FailedCasChecker;
import bench.check.liveness.LivenessChecker;
import bench.check.liveness.MajorityChecker;
import bench.finding.Code;
import bench.finding.Finding;
import bench.workload.ReplicaAudit;

/**
 * The checks that can fail a run which upstream Maelstrom 0.2.4 accepts. They are recognized by the names of their
 * anomalies, because a sweep or a soak keeps nothing else of a run.
 */
public enum StricterCheck {
    REPLICAS(ReplicaAudit.DIVERGED),
    CAUSALITY(
            "fractured-read",
            "stale-initial-read",
            "stale-read",
            "cyclic-causality",
            "divergent-order",
            "thin-air-read"),
    DURABILITY("forgotten-key"),
    /** Elle finds this since version 0.2.7, but upstream uses Elle 0.2.2. */
    READ_AFTER_NIL("internal"),
    LIMITS(Judge.LIMITS),
    REQUIREMENTS(
            LivenessChecker.NO_ANSWERS,
            LivenessChecker.FAILED_REQUESTS,
            RequirementChecker.DEAF_NODE,
            MajorityChecker.STALLED_MAJORITY,
            ServiceUseChecker.SERVICE_USED,
            ReplicaAudit.INVISIBLE_WRITE,
            FailedCasChecker.WRONG_CAS_FAILURE,
            "left-over",
            "nothing-read",
            "impossible-total",
            "no-commit-listed",
            "lost-commit",
            "uncommitted-offset");

    private final Set<String> anomalies;

    StricterCheck(String... anomalies) {
        this.anomalies = Set.of(anomalies);
    }

    /** A note for each of these checks that has failed some of these runs. */
    public static List<Finding> notes(List<Reason> runs) {
        return Stream.of(values()).flatMap(check -> check.note(runs).stream()).toList();
    }

    /** The notes for one run. Elle has the same names for cycles as the audit, so only a whole run tells them apart. */
    public static List<Finding> notes(RunResult run) {
        List<Finding> byName = notes(List.of(run.reason()));
        List<String> audited =
                run.verdicts().values().stream()
                        .flatMap(verdict -> verdict.violations().stream())
                        .filter(Violation::showsAtEnd)
                        .map(Violation::anomaly)
                        .toList();
        return byName.isEmpty() && !audited.isEmpty() && audited.equals(run.reason().essential().anomalies())
                ? List.of(Finding.of(Code.STRICTER_THAN_UPSTREAM).with(Finding.nameOf(REPLICAS), audited))
                : byName;
    }

    /** The note on requirements speaks of the whole run, so it is true only if no other check has failed. */
    private boolean concerns(Reason run) {
        return !Collections.disjoint(run.anomalies(), anomalies)
                && (this != REQUIREMENTS || anomalies.containsAll(run.essential().anomalies()));
    }

    private Optional<Finding> note(List<Reason> runs) {
        List<Reason> failed = runs.stream().filter(this::concerns).toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        List<String> found =
                failed.stream()
                        .flatMap(run -> run.anomalies().stream())
                        .filter(anomalies::contains)
                        .distinct()
                        .toList();
        Finding note = Finding.of(Code.STRICTER_THAN_UPSTREAM).with(Finding.nameOf(this), found);
        return Optional.of(
                failed.size() == runs.size() ? note : note.with("failed", failed.size()).with("runs", runs.size()));
    }
}
