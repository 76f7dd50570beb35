package bench.run.result;

import module java.base;
import bench.check.ReadChecker;
import bench.check.Violation;
import bench.check.linear.FailedCasChecker;
import bench.check.liveness.LivenessChecker;
import bench.check.liveness.MajorityChecker;
import bench.check.liveness.ProbeChecker;
import bench.finding.Code;
import bench.finding.Finding;
import bench.workload.ReplicaAudit;

/**
 * The checks of the bench that can fail a run which upstream Maelstrom 0.2.4 accepts. If one of them fails a run, the
 * user gets a note which says that upstream would not have reported the failure.
 *
 * <p>Each check is recognized by the names of its anomalies, because a command that makes many runs, such as a soak,
 * keeps nothing else of each run. The name of each constant selects a sentence under {@code stricter-than-upstream} in
 * {@code findings.txt}.
 */
public enum StricterCheck {
    /** Upstream does not compare what the nodes have at the end. */
    REPLICAS(ReplicaAudit.DIVERGED),

    /** Upstream has a weaker check of causality for registers. */
    CAUSALITY(
            "fractured-read",
            "stale-initial-read",
            "stale-read",
            "cyclic-causality",
            "divergent-order",
            "thin-air-read"),

    /** Upstream ignores a request that finds no key, and so accepts a store that forgets its keys. */
    DURABILITY("forgotten-key"),

    /** A transaction reads nothing in a key, and then a value. Elle finds this since 0.2.7, but upstream has 0.2.2. */
    READ_AFTER_NIL("internal"),

    /** Upstream does not check fly.io's limits on messages and latencies. */
    LIMITS(Judge.LIMITS),

    /** The anomalies of the {@link bench.check.Requirement}s, for which upstream has no check. */
    REQUIREMENTS(
            LivenessChecker.NO_ANSWERS,
            LivenessChecker.FAILED_REQUESTS,
            RequirementChecker.DEAF_NODE,
            MajorityChecker.STALLED_MAJORITY,
            ProbeChecker.STALLED_WHEN_IDLE,
            ServiceUseChecker.SERVICE_USED,
            ReplicaAudit.INVISIBLE_WRITE,
            FailedCasChecker.WRONG_CAS_FAILURE,
            ContradictoryReplyChecker.CONTRADICTORY_REPLIES,
            ReadChecker.REPEATED_ELEMENT,
            "failed-handler",
            "unusable-reply",
            "left-over",
            "nothing-read",
            "impossible-total",
            "no-commit-listed",
            "lost-commit",
            "uncommitted-offset");

    /** The anomalies among the {@link #REQUIREMENTS} of which a single case proves a bug. */
    private static final Set<String> PROOFS =
            Set.of(ContradictoryReplyChecker.CONTRADICTORY_REPLIES, ReadChecker.REPEATED_ELEMENT, "failed-handler");

    private final Set<String> anomalies;

    StricterCheck(String... anomalies) {
        this.anomalies = Set.of(anomalies);
    }

    /** Returns a note for each check that has failed at least one of these runs. */
    public static List<Finding> notes(List<Reason> runs) {
        return Stream.of(values()).flatMap(check -> check.note(runs).stream()).toList();
    }

    /**
     * Returns the notes for one run. These include cycles that only the closing audit has found. The audit gives them
     * the same names as upstream's checker Elle does, so they cannot be recognized by name alone.
     */
    public static List<Finding> notes(RunResult run) {
        List<Finding> byName = notes(List.of(run.reason()));
        if (!byName.isEmpty()) {
            return byName;
        }
        List<String> ofAudit = anomaliesOfFinalState(run);
        boolean onlyAuditHasFailed = !ofAudit.isEmpty() && ofAudit.equals(run.reason().essential().anomalies());
        return onlyAuditHasFailed ? List.of(REPLICAS.noteAbout(ofAudit)) : List.of();
    }

    /**
     * Returns a note if a run fails only by what no correct node does. That holds for a run of any kind, because
     * upstream does not look for these anomalies in any of its own.
     */
    public static List<Finding> noteOnProofs(RunResult run) {
        List<String> found = run.reason().essential().anomalies();
        boolean hasOnlyProofs = !found.isEmpty() && PROOFS.containsAll(found);
        return hasOnlyProofs ? List.of(REQUIREMENTS.noteAbout(found)) : List.of();
    }

    /** Returns the anomalies that only the nodes' state at the end of the run proves. */
    private static List<String> anomaliesOfFinalState(RunResult run) {
        return run.verdicts().values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .filter(Violation::showsAtEnd)
                .map(Violation::anomaly)
                .toList();
    }

    private Optional<Finding> note(List<Reason> runs) {
        List<Reason> failedRuns = runs.stream().filter(this::hasFailed).toList();
        if (failedRuns.isEmpty()) {
            return Optional.empty();
        }
        Stream<String> allAnomalies = failedRuns.stream().flatMap(run -> run.anomalies().stream());
        Finding note = noteAbout(allAnomalies.filter(anomalies::contains).distinct().toList());
        if (failedRuns.size() == runs.size()) {
            return Optional.of(note);
        }
        return Optional.of(note.with("failed", failedRuns.size()).with("runs", runs.size()));
    }

    /** Whether this check has failed a run. */
    private boolean hasFailed(Reason run) {
        if (Collections.disjoint(run.anomalies(), anomalies)) {
            return false;
        }
        // The note on requirements speaks of the whole run, so it is true only if no other check has failed.
        return this != REQUIREMENTS || anomalies.containsAll(run.essential().anomalies());
    }

    private Finding noteAbout(List<String> foundAnomalies) {
        return Finding.of(Code.STRICTER_THAN_UPSTREAM).with(Finding.nameOf(this), foundAnomalies);
    }
}
