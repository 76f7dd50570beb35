package bench.report.explain;

import module java.base;
import bench.check.Requirement;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Finding;
import bench.history.Op;
import bench.run.result.Judge;

/**
 * Makes a finding of each violation that a run reports. The finding adds what the checker does not know, such as the
 * nodes that served the operations, and whether one of them hung.
 *
 * @param verdicts the verdicts by the names of their checkers
 */
record ViolationFindings(Run run, Map<String, Verdict> verdicts) {

    /** The anomalies of a Kafka message that was acknowledged, but that polls have not returned. */
    private static final Set<String> MISSED_MESSAGE_ANOMALIES = Set.of("unseen", "lost-write");

    /** Returns a finding for each violation that is reported, the most informative first. */
    List<Finding> create() {
        List<Violation> reported = new ViolationSelector(run, verdicts).select();
        Violation firstLatencyLimit =
                reported.stream().filter(ViolationFindings::isLatencyLimit).findFirst().orElse(null);

        List<Finding> findings = new ArrayList<>();
        for (Violation violation : reported) {
            boolean isFirstLatencyLimit = violation == firstLatencyLimit;
            findings.add(toFinding(violation, isFirstLatencyLimit));
        }
        return findings;
    }

    /** Whether a violation is an exceeded limit on latency, as opposed to the limit on messages. */
    static boolean isLatencyLimit(Violation violation) {
        return violation.anomaly().equals(Judge.LIMITS) && !violation.values().contains(Judge.MSGS_PER_OP);
    }

    private Finding toFinding(Violation violation, boolean isFirstLatencyLimit) {
        List<Op> proof = proofOf(violation);
        List<String> nodes = proof.stream().map(run::nodeOf).filter(Objects::nonNull).distinct().toList();

        boolean endsWithError = !proof.isEmpty() && proof.getLast().error() != null;
        Optional<Op> failed = endsWithError ? Optional.of(proof.getLast()) : Optional.empty();
        Optional<Retries> retries = failed.flatMap(end -> Retries.findForTimedOut(end, run));
        boolean isHang = endsWithError && run.wasStuck(proof.getLast());

        boolean needsOthers = needsOtherNodes(violation, proof, nodes);
        Optional<Verdict> citable = citableVerdict(isFirstLatencyLimit);
        boolean isStaleRead = false; // only the run's first finding is checked for that, once it is known
        ViolationDetail detail =
                new ViolationDetail(
                        violation,
                        failed,
                        retries,
                        needsOthers,
                        citable,
                        isFirstLatencyLimit,
                        isStaleRead,
                        /* hasAdvice= */ false,
                        /* missedValueProgress= */ Optional.empty());

        Finding.Kind kind = isHang ? Finding.Kind.HANG : Finding.Kind.VIOLATION;
        return Finding.of(violation.anomaly(), kind, Finding.Severity.ERROR)
                .with(detail)
                .at(nodes, proof.stream().mapToLong(Op::time).max())
                .withEvidence(proof.stream().map(Op::index).toList(), violation.messages());
    }

    /**
     * Returns the verdict of the workload's checker, if an explanation may cite it to call the answers correct. That
     * claim would mislead if the run has a safety violation. In such a run, only the first exceeded latency limit gets
     * the verdict.
     */
    private Optional<Verdict> citableVerdict(boolean isFirstLatencyLimit) {
        Verdict safety = verdicts.get(Requirement.SAFETY.toString());
        boolean isSafe = safety == null || safety.violations().isEmpty();
        return isSafe || isFirstLatencyLimit ? Optional.ofNullable(verdicts.get("workload")) : Optional.empty();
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
