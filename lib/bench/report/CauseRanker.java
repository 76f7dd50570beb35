package bench.report;

import module java.base;
import bench.base.Lazy;
import bench.check.liveness.Recovery;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.history.Cause;
import bench.history.Op;
import bench.history.OpError;
import bench.node.jvm.LongSleepDetector;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import bench.report.explain.RunExplainer;
import bench.report.explain.ViolationDetail;
import bench.run.log.Occurrence;
import bench.run.log.Occurrence.Effect;
import bench.run.result.Judge;

/**
 * Chooses the mistakes that rank before a violation. A mistake does if it has cost the reply that the violation is
 * about, or has stopped work that the failure needed.
 */
final class CauseRanker {

    /** The error codes not-supported and malformed-request, which say that no handler has run. */
    private static final Set<Integer> REFUSALS = Set.of(10, 12);

    private final Supplier<Explanation> explained;
    private final Supplier<Optional<Op>> write = new Lazy<>(this::findWrite);
    private final Run run;
    private final boolean hasLogTimes;
    private final Finding violation;
    private final ViolationDetail detail;
    private final boolean isFailedRequest;
    private final long endNanos;

    /** @param hasLogTimes false for the logs of upstream Maelstrom */
    CauseRanker(RunExplainer explainer, boolean hasLogTimes, Finding violation) {
        this.explained = new Lazy<>(() -> explainer.explain(violation, false));
        this.run = explainer.run;
        this.hasLogTimes = hasLogTimes;
        this.violation = violation;
        this.detail = violation.detail(ViolationDetail.class).orElseThrow();
        this.isFailedRequest = detail.failed().isPresent();
        this.endNanos = violation.nanos().orElse(0);
    }

    List<Incident> causesAmong(List<Incident> incidents) {
        if (violation.code().equals(Judge.LIMITS)) {
            return List.of(); // an exceeded limit follows from no single event
        }
        List<Incident> mistakes =
                incidents.stream()
                        .filter(each ->
                                each.finding().kind().isCause()
                                        && each.finding().severity() != Finding.Severity.NOTE
                                        && !isSideIssue(each))
                        .toList();
        // A lost reply leaves nothing to explain for a mistake that was over by then.
        boolean isExplained = mistakes.stream().anyMatch(this::hasCostReply);
        return mistakes.stream()
                .filter(each ->
                        hasCostReply(each)
                                || hasStoppedNeededWork(each, mistakes)
                                        && (!isExplained
                                                || each.isLasting()
                                                || cameWithFailure(each, Effect.OBJECTED, Effect.BLOCKED)))
                .toList();
    }

    /**
     * If a node does not recover, the question is not why its request first failed. So a timeout does not lead, and an
     * exception leads only if it has ended a thread or a task, or comes again in the recovery phase.
     */
    private boolean isSideIssue(Incident mistake) {
        if (!Recovery.isFailedBy(detail.violation())
                || mistake.finding().kind() != Finding.Kind.EXCEPTION
                || mistake.isLasting()
                || mistake.has(Effect.ENDED_TASK)) {
            return false;
        }
        long runEndNanos = run.history.ops().getLast().time();
        return mistake.finding().is(Code.UNCAUGHT_TIMEOUT)
                || mistake.occurrences().stream().allMatch(each -> each.nanos() <= runEndNanos);
    }

    /** A program that prints an exception may have recovered from it, unless it has lost a reply each time. */
    boolean hasCostReply(Incident mistake) {
        return cameWithFailure(mistake, Effect.ENDED_HANDLER)
                || cameWithFailure(mistake, Effect.PRINTED)
                        && (mistake.isLasting() || run.replies().haveEachCostOne(mistake.until(endNanos)));
    }

    private boolean cameWithFailure(Incident mistake, Effect... effects) {
        return isFailedRequest
                && mistake.occurrences().stream()
                        .anyMatch(each ->
                                List.of(effects).contains(each.effect())
                                        && run.replies().mayHaveCost(each, lastOperation()));
    }

    /** A failed request may have needed any work before it. A wrong answer has needed the nodes with the write. */
    private boolean hasStoppedNeededWork(Incident mistake, List<Incident> all) {
        if (mistake.finding().detail() instanceof Detail.MisreadReply(String name)) {
            List<Long> carriers = explained.get().finding().messages();
            return detail.mayFollowFromStop()
                    && (new MisreadReplies(run, name).wereNeeded(carriers)
                            || all.stream()
                                    .anyMatch(it ->
                                            it.isThrownBy(mistake)
                                                    && (carriers.isEmpty() || hasStoppedNeededWork(it, all))));
        } else if (violation.operations().isEmpty()) {
            return mistake.isLasting() || !mistake.has(Effect.PRINTED) && !mistake.has(Effect.BLOCKED);
        } else if (!detail.mayFollowFromStop() || Incident.since(mistake.finding()) > endNanos) {
            return false;
        }
        Supplier<Map<String, Long>> holders = new Lazy<>(() -> holdersOfStuckWrite(mistake));
        BiPredicate<String, Long> held = (node, nanos) -> holders.get().getOrDefault(node, Long.MAX_VALUE) <= nanos;
        return mistake.isLasting()
                || mistake.until(endNanos)
                        .anyMatch(each ->
                                switch (each.effect()) {
                                    case PRINTED -> isFailedRequest && !hasLogTimes;
                                    case BLOCKED -> !wasRefused() && blocksLastOperation(each);
                                    case OBJECTED ->
                                            isFailedRequest || holders.get().keySet().equals(Set.of(each.node()));
                                    case ENDED_TASK ->
                                            isFailedRequest
                                                    ? !wasRefused()
                                                    : held.test(each.node(), each.nanos()) || interruptsSending(each);
                                    case ENDED_HANDLER ->
                                            isFailedRequest
                                                    || !held.test(each.node(), each.nanos())
                                                            && run.graph
                                                                    .find(each.by().cause())
                                                                    .filter(input ->
                                                                            held.test(input.src(), input.nanos()))
                                                                    .isPresent();
                                });
    }

    /**
     * Whether it has ended a task of the write's node that was sending, and no message is known to have had the write.
     * A send in the same instant may be another timer's, so it counts only where messages show their values.
     */
    private boolean interruptsSending(Occurrence end) {
        boolean followsWrite =
                write.get().filter(it -> end.node().equals(run.nodeOf(it)) && it.time() <= end.nanos()).isPresent();
        return followsWrite
                && explained.get().finding().messages().isEmpty()
                && (run.graph.find(end.by().cause()).filter(reply -> reply.request().isPresent()).isPresent()
                        || !explained.get().value().isEmpty() && run.graph.hasSentToServer(end.node(), end.nanos()));
    }

    private boolean blocksLastOperation(Occurrence sleep) {
        long beginNanos = run.history.invocationOf(lastOperation()).time();
        return beginNanos - LongSleepDetector.REPORT_INTERVAL_NANOS <= sleep.nanos()
                && (isFailedRequest || violation.nodes().contains(sleep.node()));
    }

    /** Whether the request has failed by its form, or by that of its reply, and not for want of other work. */
    private boolean wasRefused() {
        OpError error = lastOperation().error();
        return error instanceof OpError.Malformed
                || error instanceof OpError.Reply(int code, _) && REFUSALS.contains(code);
    }

    /** Since when each node may have known of the write. None if its reader may have: the fault then lies elsewhere. */
    private Map<String, Long> holdersOfStuckWrite(Incident mistake) {
        String reader = run.nodeOf(lastOperation());
        Set<Cause> unhandled =
                mistake.until(endNanos)
                        .filter(each -> each.effect() == Effect.ENDED_HANDLER)
                        .map(each -> each.by().cause())
                        .collect(Collectors.toSet());
        return write.get()
                .map(it -> run.reach(it, endNanos, unhandled))
                .filter(holders -> hasLogTimes && !holders.containsKey(reader))
                .orElse(Map.of());
    }

    /** The last request that has brought a value to another node than the reader: of the proof, or else of the run. */
    private Optional<Op> findWrite() {
        return lastWrite(violation.operations().stream().map(run.history.ops()::get))
                .or(() -> lastWrite(run.history.clientOps().filter(Op::isOk)));
    }

    private Optional<Op> lastWrite(Stream<Op> operations) {
        String reader = run.nodeOf(lastOperation());
        return operations
                .map(run.history::invocationOf)
                .filter(op -> op.value() != null && !op.isFinal() && op.time() <= endNanos)
                .filter(op -> !Objects.equals(run.nodeOf(op), reader))
                .max(Comparator.comparingInt(Op::index));
    }

    private Op lastOperation() {
        return run.history.ops().get(violation.operations().getLast());
    }
}
