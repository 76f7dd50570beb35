package bench.report;

import module java.base;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.history.Op;
import bench.history.OpError;
import bench.node.jvm.LongSleepDetector;
import bench.report.explain.Run;
import bench.report.explain.RunExplainer;
import bench.report.explain.ViolationDetail;
import bench.run.log.Occurrence;
import bench.run.log.Occurrence.Effect;
import bench.run.result.Judge;

/**
 * Decides which incidents have stopped work that the proof of one violation depends on: the request that failed, or a
 * node's part in passing a value on.
 */
final class ProofDependence {

    /** A process logs on another pipe than it replies on, so its line may be read a little after the reply. */
    private static final long LOG_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** The error codes not-supported and malformed-request, which say that no handler has run. */
    private static final Set<Integer> REFUSALS = Set.of(10, 12);

    private final RunExplainer explainer;
    private final Run run;
    private final boolean hasLogTimes;
    private final Finding violation;
    private final ViolationDetail detail;
    private final List<Op> proof;

    /** @param hasLogTimes false for the logs of upstream Maelstrom */
    ProofDependence(RunExplainer explainer, boolean hasLogTimes, Finding violation) {
        this.explainer = explainer;
        this.run = explainer.run;
        this.hasLogTimes = hasLogTimes;
        this.violation = violation;
        this.detail = violation.detail(ViolationDetail.class).orElseThrow();
        this.proof = violation.operations().stream().map(run.history.ops()::get).toList();
    }

    List<Incident> causesAmong(List<Incident> incidents) {
        if (violation.code().equals(Judge.LIMITS)) {
            return List.of(); // an exceeded limit follows from no single event
        }
        List<Incident> causes = incidents.stream().filter(each -> each.finding().kind().isCause()
                && each.finding().severity() != Finding.Severity.NOTE && dependsOn(each, incidents)).toList();
        if (causes.stream().noneMatch(this::hasEndedRequest)) {
            return causes;
        }
        return causes.stream().filter(each -> hasEndedRequest(each) || each.isLasting()
                || each.has(Effect.OBJECTED) && duringLastOperation(each).findAny().isPresent()).toList();
    }

    /** Whether a handler has failed while the failed request of the proof was under way. */
    boolean hasEndedRequest(Incident cause) {
        return detail.failed().isPresent() && duringLastOperation(cause)
                .anyMatch(each -> each.effect() == Effect.ENDED_HANDLER || each.effect() == Effect.PRINTED);
    }

    private boolean dependsOn(Incident incident, List<Incident> all) {
        if (incident.finding().detail() instanceof Detail.MisreadReply(String name)) {
            List<Long> carriers = explainer.explain(violation, false).finding().messages();
            boolean hasStoppedWork = all.stream()
                    .anyMatch(other -> other.isThrownBy(incident) && (carriers.isEmpty() || dependsOn(other, all)));
            return detail.mayFollowFromStop() && (hasStoppedWork || new MisreadReplies(run, name).wereNeeded(carriers));
        } else if (incident.finding().is(Code.BLOCKING_SLEEP)) {
            return detail.mayFollowFromStop() && !wasRefused() && incident.between(
                    beginOf(proof.getLast()) - LongSleepDetector.REPORT_INTERVAL_NANOS, proof.getLast().time())
                    .anyMatch(each -> detail.failed().isPresent() || violation.nodes().contains(each.node()));
        } else if (incident.has(Effect.PRINTED) && !incident.isLasting()) {
            return detail.failed().isPresent() && (!hasLogTimes || costsRequests(incident));
        } else if (proof.isEmpty()) {
            return true;
        } else if (Incident.since(incident.finding()) > violation.nanos().orElseThrow()) {
            return false;
        } else if (incident.isLasting()) {
            return detail.mayFollowFromStop();
        } else if (detail.failed().isPresent()) {
            return !(wasRefused() && incident.has(Effect.ENDED_TASK));
        }
        return hasLogTimes && detail.needsOthers() && new ValueFlow(run, proof, incident).isBroken();
    }

    /** Whether the request has failed by its form, or by that of its reply, and not for want of other work. */
    private boolean wasRefused() {
        OpError error = proof.getLast().error();
        return error instanceof OpError.Malformed
                || error instanceof OpError.Reply(int code, _) && REFUSALS.contains(code);
    }

    /**
     * Whether a printed exception came during the failed request, and has had a failed request of its own each time
     * until then. If it came more often, the nodes can recover from it.
     */
    private boolean costsRequests(Incident printed) {
        List<Op> failed = run.history.clientOps().filter(op -> op.error() != null)
                .collect(Collectors.toCollection(LinkedList::new));
        for (Occurrence each : printed.between(0, proof.getLast().time()).toList()) {
            Optional<Op> own = failed.stream()
                    .filter(end -> beginOf(end) <= each.nanos() && each.nanos() <= end.time() + LOG_LAG_NANOS)
                    .findFirst();
            if (own.isEmpty()) {
                return false;
            }
            failed.remove(own.get());
        }
        return duringLastOperation(printed).findAny().isPresent();
    }

    private Stream<Occurrence> duringLastOperation(Incident incident) {
        return incident.between(beginOf(proof.getLast()), proof.getLast().time() + LOG_LAG_NANOS);
    }

    private long beginOf(Op op) {
        return run.history.invocationOf(op).time();
    }
}
