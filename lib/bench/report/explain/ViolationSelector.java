package bench.report.explain;

import module java.base;
import bench.check.Anomaly;
import bench.check.Requirement;
import bench.check.Stats;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.Recovery;
import bench.finding.Finding;
import bench.history.Op;
import bench.run.result.Judge;

/**
 * Chooses which of the checkers' violations are reported, and in which order, and makes a finding of each.
 *
 * <p>One bug often violates several checks. For example, a node that fails every read also never shows its values. So a
 * violation is left out if another one says the same, or explains it completely.
 */
final class ViolationSelector {

    /** Orders the violations of one checker so that those which may explain others come first. */
    private static final Comparator<Violation> CAUSES_FIRST =
            Comparator.comparingInt(violation -> Anomaly.named(violation.anomaly()).rank());

    /** If a kind of request was tried less often than this, that it never succeeded is weak evidence. */
    private static final int MIN_CONVINCING_ATTEMPTS = 5;

    /** The anomalies of a Kafka message that was acknowledged, but that polls have not returned. */
    private static final Set<String> MISSED_MESSAGE_ANOMALIES = Set.of("unseen", "lost-write");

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
    private final Map<String, Verdict> verdicts;

    /** The violations of all checkers. */
    private final List<Violation> violations;

    /** @param verdicts the verdicts by the names of their checkers */
    ViolationSelector(Run run, Map<String, Verdict> verdicts) {
        this.run = run;
        this.verdicts = verdicts;
        this.violations =
                verdicts.values().stream()
                        .flatMap(verdict -> verdict.violations().stream().sorted(CAUSES_FIRST))
                        .toList();
    }

    /** Returns a finding for each violation that is reported, the most informative first. */
    List<Finding> findings() {
        boolean hasFailedRecovery = violations.stream().anyMatch(Recovery::hasReported);
        List<Violation> reported =
                withoutRedundant().stream()
                        .sorted(Comparator.comparing(violation -> priority(violation, hasFailedRecovery)))
                        .toList();
        Violation firstLatencyLimit =
                reported.stream().filter(ViolationSelector::isLatencyLimit).findFirst().orElse(null);

        Optional<Verdict> workloadVerdict = Optional.ofNullable(verdicts.get("workload"));
        Verdict safety = verdicts.get(Requirement.SAFETY.toString());
        boolean isSafe = safety == null || safety.violations().isEmpty();

        List<Finding> findings = new ArrayList<>();
        for (Violation violation : reported) {
            boolean isSlowest = violation == firstLatencyLimit;

            // An explanation may call correct what the workload's checker accepts, but not beside a safety violation.
            Optional<Verdict> citableVerdict = isSafe || isSlowest ? workloadVerdict : Optional.empty();
            findings.add(toFinding(violation, citableVerdict, isSlowest));
        }
        return findings;
    }

    /** Whether a violation is an exceeded limit on latency, as opposed to the limit on messages. */
    static boolean isLatencyLimit(Violation violation) {
        return violation.anomaly().equals(Judge.LIMITS) && !violation.values().contains(Judge.MSGS_PER_OP);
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
        if (isNeverSucceeded(violation) || Recovery.hasReported(violation)) {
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

    private Finding toFinding(Violation violation, Optional<Verdict> workloadVerdict, boolean isSlowest) {
        List<Op> proof = proofOf(violation);
        List<String> nodes = proof.stream().map(run::nodeOf).filter(Objects::nonNull).distinct().toList();

        boolean endsWithError = !proof.isEmpty() && proof.getLast().error() != null;
        Optional<Op> failed = endsWithError ? Optional.of(proof.getLast()) : Optional.empty();
        Optional<Retries> retries = failed.flatMap(end -> Retries.before(end, run));
        boolean isHang = endsWithError && run.wasStuck(proof.getLast());

        boolean needsOthers = needsOtherNodes(violation, proof, nodes);
        boolean isStaleRead = false; // only the run's first finding is checked for that, once it is known
        ViolationDetail detail =
                new ViolationDetail(violation, failed, retries, needsOthers, workloadVerdict, isSlowest, isStaleRead);

        Finding.Kind kind = isHang ? Finding.Kind.HANG : Finding.Kind.VIOLATION;
        return Finding.of(violation.anomaly(), kind, Finding.Severity.ERROR)
                .with(detail)
                .at(nodes, proof.stream().mapToLong(Op::time).max())
                .provenBy(proof.stream().map(Op::index).toList(), violation.messages());
    }

    /** Returns the operations that prove a violation. For a missed Kafka message, this adds the poll that missed it. */
    private List<Op> proofOf(Violation violation) {
        List<Op> proof = new ArrayList<>(violation.operations());
        if (MISSED_MESSAGE_ANOMALIES.contains(violation.anomaly()) && proof.getFirst().isOk()) {
            MissedPoll.find(proof.getFirst(), run).ifPresent(proof::add);
        }
        return proof;
    }

    /** Whether a value had to travel between nodes for the operations of a proof to be correct. */
    private boolean needsOtherNodes(Violation violation, List<Op> proof, List<String> nodesOfProof) {
        if (proof.isEmpty() || run.nodes().size() <= 1) {
            return false;
        }
        return nodesOfProof.size() > 1 || proof.getLast().isFinal() || violation.showsAtEnd();
    }
}
