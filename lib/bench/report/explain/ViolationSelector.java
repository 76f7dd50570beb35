package bench.report.explain;

import module java.base;
import bench.check.Anomaly;
import bench.check.Stats;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.Recovery;
import bench.history.Op;

/**
 * Chooses which of the checkers' violations are reported, and in which order.
 *
 * <p>One bug often violates several checks. For example, a node that fails every read also never shows its values. So a
 * violation is left out if another one says the same, or explains it completely.
 */
final class ViolationSelector {

    /** Orders the violations of one checker so that those which may explain others come first. */
    private static final Comparator<Violation> CAUSES_FIRST =
            Comparator.comparingInt(violation -> Anomaly.named(violation.anomaly()).rank());

    /** The violation "never succeeded" is weak evidence if clients made fewer attempts than this. */
    private static final int MIN_CONVINCING_ATTEMPTS = 5;

    /** How early a violation is reported. Those of equal priority keep the order of the verdicts. */
    private enum Priority {
        /** The violation's first operation went to a node that had stopped replying to clients. */
        HANGING_NODE,
        NORMAL,
        /** A kind of request never succeeded, but it was rarely tried, or another violation shows the bug better. */
        WEAK_EVIDENCE,
        /** The violation names no operation, message or moment, so it has no trace. */
        UNTRACEABLE
    }

    /** What makes two violations the same, even if different checkers have found them. */
    private record Evidence(String anomaly, List<Op> operations) {}

    private final Run run;

    /** The violations of all checkers. */
    private final List<Violation> violations;

    /** @param verdicts the verdicts by the names of their checkers */
    ViolationSelector(Run run, Map<String, Verdict> verdicts) {
        this.run = run;
        this.violations =
                verdicts.values().stream()
                        .flatMap(verdict -> verdict.violations().stream().sorted(CAUSES_FIRST))
                        .toList();
    }

    /** Returns the violations that are reported, the most informative first. */
    List<Violation> select() {
        boolean hasFailedRecovery = violations.stream().anyMatch(Recovery::isRecoveryViolation);
        return withoutRedundant().stream()
                .sorted(Comparator.comparing(violation -> priority(violation, hasFailedRecovery)))
                .toList();
    }

    /** Returns the violations without those that another one repeats or explains. */
    private List<Violation> withoutRedundant() {
        Set<String> anomalies = violations.stream().map(Violation::anomaly).collect(Collectors.toSet());
        Set<Op> neverSucceeded =
                violations.stream()
                        .filter(ViolationSelector::isNeverSucceeded)
                        .flatMap(violation -> violation.operations().stream())
                        .collect(Collectors.toSet());

        Set<Evidence> seen = new HashSet<>();
        List<Violation> kept = new ArrayList<>();
        for (Violation violation : violations) {
            if (repeatsNeverSucceeded(violation, neverSucceeded) || isSupersededBy(anomalies, violation)) {
                continue;
            }
            boolean isNew = seen.add(new Evidence(violation.anomaly(), violation.operations()));
            if (isNew || violation.operations().isEmpty()) {
                kept.add(violation);
            }
        }
        return kept;
    }

    /**
     * Whether a violation only misses the results of operations that are already reported as never succeeding. A failed
     * recovery phase says more than that, so it is kept.
     */
    private static boolean repeatsNeverSucceeded(Violation violation, Set<Op> neverSucceeded) {
        if (isNeverSucceeded(violation) || Recovery.isRecoveryViolation(violation)) {
            return false;
        }
        return !violation.operations().isEmpty() && neverSucceeded.containsAll(violation.operations());
    }

    /**
     * Whether one of the run's anomalies explains a violation. The violation "nothing to judge" is reported only if it
     * is the run's only anomaly.
     */
    private static boolean isSupersededBy(Set<String> anomalies, Violation violation) {
        if (violation.anomaly().equals(Violation.NOTHING_TO_JUDGE) && anomalies.size() > 1) {
            return true;
        }
        return !Collections.disjoint(Anomaly.named(violation.anomaly()).causes(), anomalies);
    }

    private static boolean isNeverSucceeded(Violation violation) {
        return violation.anomaly().equals(Stats.NEVER_SUCCEEDED);
    }

    private Priority priority(Violation violation, boolean hasFailedRecovery) {
        if (violation.operations().isEmpty()) {
            boolean isTraceable = !violation.messages().isEmpty() || violation.moment().isPresent();
            return isTraceable ? Priority.NORMAL : Priority.UNTRACEABLE;
        }
        if (hasFailedRecovery && isNeverSucceeded(violation)) {
            return Priority.WEAK_EVIDENCE; // the recovery phase shows best that a node is stuck
        }
        if (run.hungSince(violation.operations().getFirst()).isPresent()) {
            return Priority.HANGING_NODE;
        }
        if (isNeverSucceeded(violation) && countAttempts(violation) < MIN_CONVINCING_ATTEMPTS) {
            return Priority.WEAK_EVIDENCE; // a shrunk run may try a kind of request only once
        }
        return Priority.NORMAL;
    }

    /** Returns how often clients have tried the kind of request that never succeeded. */
    private long countAttempts(Violation neverSucceeded) {
        return run.history.invocations().filter(op -> neverSucceeded.values().contains(op.f())).count();
    }
}
