package bench.report.explain;

import module java.base;
import bench.base.Lazy;
import bench.check.MissedWrite;
import bench.check.Requirement;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.kafka.OpRecords;
import bench.finding.Finding;
import bench.history.Body;
import bench.history.Op;
import bench.history.format.Json;
import bench.report.cost.Route;
import bench.report.explain.trace.Tracer;
import bench.report.index.LinkedMessage;
import bench.run.result.Judge;

/**
 * Makes a finding of each violation that a run reports. The finding adds what the checker does not know, such as the
 * nodes that served the operations, and whether one of them hung.
 *
 * @param verdicts the verdicts by the names of their checkers
 */
public record ViolationFindings(Run run, Map<String, Verdict> verdicts) {

    /** The anomalies of a Kafka message that was acknowledged, but that polls have not returned. */
    private static final Set<String> MISSED_MESSAGE_ANOMALIES = Set.of("unseen", "lost-write");

    /** Returns a finding for each violation that is reported, the most informative first. */
    public List<Finding> create() {
        List<Violation> reported = new ViolationSelector(run, verdicts).select();
        Violation firstLatencyLimit =
                reported.stream().filter(ViolationFindings::isLatencyLimit).findFirst().orElse(null);

        Supplier<Map<LinkedMessage, Body>> polls = new Lazy<>(this::readPollRequests);
        List<Finding> findings = new ArrayList<>();
        for (Violation violation : reported) {
            boolean isFirstLatencyLimit = violation == firstLatencyLimit;
            findings.add(toFinding(violation, proofOf(violation, polls), isFirstLatencyLimit));
        }
        return findings;
    }

    /** Whether a violation is an exceeded limit on latency, as opposed to the limit on messages. */
    static boolean isLatencyLimit(Violation violation) {
        return violation.anomaly().equals(Judge.LIMITS) && !violation.values().contains(Judge.MSGS_PER_OP);
    }

    private Finding toFinding(Violation violation, List<Op> proof, boolean isFirstLatencyLimit) {
        List<String> nodes = proof.stream().map(run::nodeOf).filter(Objects::nonNull).distinct().toList();

        boolean endsWithError = !proof.isEmpty() && proof.getLast().error() != null;
        Optional<Op> failed = endsWithError ? Optional.of(proof.getLast()) : Optional.empty();
        Optional<Route> slowRoute =
                isFirstLatencyLimit && !run.index.isEmpty() ? exampleOfLatency(violation) : Optional.empty();
        Optional<Spread> spread = violation.missedWrite().flatMap(this::follow);
        ViolationDetail detail =
                new ViolationDetail(
                        violation,
                        failed,
                        failed.flatMap(end -> Retries.findForTimedOut(end, run)),
                        RefusedCommit.behind(violation, failed, run),
                        needsOtherNodes(violation, proof, nodes),
                        spread,
                        isStaleRead(violation),
                        areAnswersCorrect(),
                        isFirstLatencyLimit,
                        slowRoute);

        boolean isHang = endsWithError && run.wasStuck(proof.getLast());
        Finding.Kind kind = isHang ? Finding.Kind.HANG : Finding.Kind.VIOLATION;
        List<Op> tracedOperations = slowRoute.isPresent() ? additionOf(slowRoute.get()) : proof;
        return Finding.of(violation.anomaly(), kind, Finding.Severity.ERROR)
                .with(detail)
                .at(nodes, proof.stream().mapToLong(Op::time).max())
                .withEvidence(tracedOperations.stream().map(Op::index).toList(), messagesOf(detail));
    }

    private Optional<Spread> follow(MissedWrite write) {
        boolean isInJournal = run.index.nodeOf(write.operation()).isPresent();
        return isInJournal ? Optional.of(new Spread(write, run)) : Optional.empty();
    }

    /** Returns the route of a typical value if the median latency exceeds its limit, and otherwise of a slow one. */
    private Optional<Route> exampleOfLatency(Violation limit) {
        boolean isMedian = limit.values().contains(Judge.MEDIAN);
        return isMedian ? run.propagation().medianRoute() : run.propagation().slowestCompleteRoute();
    }

    /** Returns the operation that has brought a route's value into the cluster. */
    private List<Op> additionOf(Route route) {
        return run.history.invocations().filter(op -> route.value().equals(Json.write(op.value()))).limit(1).toList();
    }

    /**
     * Returns the messages that prove a violation. For a slow value, these are its hops. For a lost value, they are the
     * attempts to bring it to the node whose read lacks it: the first one, and the one that succeeded or else the last.
     */
    private static List<Long> messagesOf(ViolationDetail detail) {
        Violation violation = detail.violation();
        if (detail.slowRoute().isPresent()) {
            return detail.slowRoute().get().hops().stream().map(Route.Hop::message).toList();
        }
        if (violation.anomaly().equals("lost") && detail.spread().isPresent()) {
            return detail.spread().get().deliveryAttempts().stream().map(LinkedMessage::id).toList();
        }
        return violation.messages();
    }

    /**
     * Whether outdated values from a key-value store account for the whole error of a counter's total. For example, the
     * total is too low by 3, and the node has read 5 from a key that already held 8.
     */
    private boolean isStaleRead(Violation violation) {
        if (!violation.anomaly().equals("wrong-total")) {
            return false;
        }
        Long actualTotal = (Long) violation.values().getFirst();
        Object expectedTotal = violation.values().getLast();
        return expectedTotal.equals(actualTotal + Tracer.staleShortfall(run, violation.operations()));
    }

    private boolean areAnswersCorrect() {
        Verdict safety = verdicts.get(Requirement.SAFETY.toString());
        Verdict workload = verdicts.get("workload");
        boolean isSafe = safety == null || safety.violations().isEmpty();
        return isSafe && workload != null && workload.valid() == Status.VALID;
    }

    /** Returns the operations that prove a violation. For a missed Kafka message, this adds the poll that missed it. */
    private List<Op> proofOf(Violation violation, Supplier<Map<LinkedMessage, Body>> polls) {
        List<Op> proof = new ArrayList<>(violation.operations());
        if (MISSED_MESSAGE_ANOMALIES.contains(violation.anomaly()) && proof.getFirst().isOk()) {
            pollThatMissed(proof.getFirst(), polls.get()).ifPresent(proof::add);
        }
        return proof;
    }

    /** Returns the bodies of the clients' polls. This takes a pass over the journal, which all violations share. */
    private Map<LinkedMessage, Body> readPollRequests() {
        return run.index.bodies(
                run.index.messages().stream()
                        .filter(message -> message.isClientRequest() && message.type().equals("poll"))
                        .toList());
    }

    /**
     * Returns the last poll after a Kafka send that asked for the message's offset or a lower one. If no poll did, it
     * returns the last poll after the send, whatever that asked for. The checker cannot name this poll, because only
     * the requests in the journal have the offsets that polls asked for.
     *
     * @param send the completion of the operation that sent the message
     */
    private Optional<Op> pollThatMissed(Op send, Map<LinkedMessage, Body> pollRequests) {
        Map.Entry<String, Long> sent = OpRecords.of(send).maxOffsets().entrySet().iterator().next();
        Set<Op> coveringPolls = new HashSet<>();
        pollRequests.forEach((request, body) -> {
            if (body.json().path("offsets").path(sent.getKey()).asLong(Long.MAX_VALUE) <= sent.getValue()) {
                request.operation().ifPresent(coveringPolls::add);
            }
        });

        List<Op> laterPolls =
                run.history
                        .clientOps()
                        .filter(op -> op.f().equals("poll") && !op.isInvoke())
                        .filter(poll -> run.history.invocationOf(poll).index() > send.index())
                        .toList();
        return laterPolls.reversed().stream()
                .filter(poll -> coveringPolls.contains(run.history.invocationOf(poll)))
                .findFirst()
                .or(() -> laterPolls.reversed().stream().findFirst());
    }

    /** Whether a value had to travel between nodes for the operations of a proof to be correct. */
    private boolean needsOtherNodes(Violation violation, List<Op> proof, List<String> nodesOfProof) {
        if (proof.isEmpty() || run.nodes().size() <= 1) {
            return false;
        }
        return nodesOfProof.size() > 1 || proof.getLast().isFinal() || violation.showsAtEnd();
    }
}
