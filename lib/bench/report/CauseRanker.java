package bench.report;

import module java.base;
import bench.check.liveness.ProbeChecker;
import bench.check.liveness.Recovery;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Op;
import bench.report.explain.Run;
import bench.report.explain.RunExplainer;
import bench.report.explain.ViolationDetail;
import bench.run.log.Occurrence;
import bench.run.log.Occurrence.Effect;
import bench.run.result.Judge;

/**
 * Decides which incidents, such as logged exceptions, have caused a checker's violation, and so rank before it.
 *
 * <p>An incident is a cause in two cases. It has left the violation's request unanswered, as when the handler of that
 * request throws. Or it has stopped work that would have prevented the violation, as when an exception ends the timer
 * that gossips a value which is then lost.
 */
final class CauseRanker {

    private final Run run;
    private final Finding violation;
    private final ViolationDetail detail;
    private final StoppedWorkAnalyzer stoppedWork;

    /** @param hasLogTimes whether the lines of the nodes' logs have times. Those of upstream Maelstrom do not */
    CauseRanker(RunExplainer explainer, boolean hasLogTimes, Finding violation) {
        this.run = explainer.run;
        this.violation = violation;
        this.detail = violation.detail(ViolationDetail.class).orElseThrow();
        this.stoppedWork = new StoppedWorkAnalyzer(explainer, hasLogTimes, violation);
    }

    /** Returns those of the incidents that have caused the violation, in the same order. */
    List<Incident> causesAmong(List<Incident> incidents) {
        if (violation.code().equals(Judge.LIMITS)) {
            return List.of(); // an exceeded limit follows from no single event
        }
        List<Incident> suspects = incidents.stream().filter(this::isSuspect).toList();
        boolean isMissingReplyExplained = suspects.stream().anyMatch(this::hasLeftRequestUnanswered);

        List<Incident> causes = new ArrayList<>();
        for (Incident suspect : suspects) {
            if (hasLeftRequestUnanswered(suspect)) {
                causes.add(suspect);
            } else if (stoppedWork.hasStoppedNeededWork(suspect)) {
                // Say that the handler of the failed request has thrown. That explains the missing reply, and an
                // unrelated exception of a second earlier has nothing to add.
                if (!isMissingReplyExplained || wasStillInEffect(suspect)) {
                    causes.add(suspect);
                }
            }
        }
        return causes;
    }

    /**
     * Whether an incident has left the violation's request unanswered, or failed it.
     *
     * <p>A program that prints an exception may have caught it and recovered. So a printed exception counts only if it
     * has ended a thread, or if a request has failed each time that it was printed.
     */
    boolean hasLeftRequestUnanswered(Incident incident) {
        if (occurredDuringFailedRequest(incident, Effect.ENDED_HANDLER)) {
            return true;
        }
        if (!occurredDuringFailedRequest(incident, Effect.PRINTED)) {
            return false;
        }
        long violationNanos = violation.nanos().orElse(0);
        return incident.isPermanent() || run.replies().eachMadeARequestFail(incident.occurrencesUntil(violationNanos));
    }

    /** Whether an incident is of a kind that could have caused the violation. */
    private boolean isSuspect(Incident incident) {
        Finding finding = incident.finding();
        return finding.kind().isCause()
                && finding.severity() != Finding.Severity.NOTE
                && !isIrrelevantToRecovery(incident);
    }

    /**
     * Whether the violation is that a node does not recover after the faults, and the incident is an exception that
     * could only explain why the request failed at first.
     *
     * <p>For example, an rpc throws during a partition, and the request fails. A correct node may do that, too. The bug
     * is that the node still fails requests once the partition has healed.
     */
    private boolean isIrrelevantToRecovery(Incident incident) {
        OptionalLong stuckNanos = stuckSinceNanos();
        if (stuckNanos.isEmpty() || incident.finding().kind() != Finding.Kind.EXCEPTION) {
            return false;
        }
        if (incident.isPermanent() || incident.hasEffect(Effect.ENDED_TASK)) {
            return false; // the node may be stuck because that thread or task is gone
        }
        if (incident.finding().is(Code.UNCAUGHT_TIMEOUT)) {
            return true; // a timeout shows that the node is stuck, but not why
        }

        // Any other exception matters if it comes again while the node is stuck.
        return incident.occurrences().stream().allMatch(occurrence -> occurrence.nanos() <= stuckNanos.getAsLong());
    }

    /** If the violation is a request that the bench has repeated in vain, returns when the repetitions began. */
    private OptionalLong stuckSinceNanos() {
        if (Recovery.isRecoveryViolation(detail.violation())) {
            return OptionalLong.of(run.history.ops().getLast().time()); // the recovery phase follows the history
        }
        if (ProbeChecker.isProbeViolation(detail.violation())) {
            Op laterTry = detail.violation().operations().getLast();
            return OptionalLong.of(run.history.invocationOf(laterTry).time());
        }
        return OptionalLong.empty();
    }

    /** Whether an incident is permanent, or is a misuse or a blocking sleep that occurred while the request failed. */
    private boolean wasStillInEffect(Incident incident) {
        return incident.isPermanent()
                || occurredDuringFailedRequest(incident, Effect.OBJECTED)
                || occurredDuringFailedRequest(incident, Effect.BLOCKED);
    }

    /** Whether the violation ends with a failed request, during which the incident had this effect on any node. */
    private boolean occurredDuringFailedRequest(Incident incident, Effect effect) {
        if (detail.failedOp().isEmpty()) {
            return false;
        }
        Op failed = run.history.ops().get(violation.operations().getLast());
        for (Occurrence occurrence : incident.occurrences()) {
            if (occurrence.effect() == effect && run.replies().mayExplainFailure(occurrence, failed)) {
                return true;
            }
        }
        return false;
    }
}
