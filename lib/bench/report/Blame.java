package bench.report;

import module java.base;

import bench.check.liveness.ProbeChecker;
import bench.check.liveness.Recovery;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.history.Op;
import bench.history.OpError;
import bench.net.Message;
import bench.node.jvm.LongSleepDetector;
import bench.report.explain.Run;
import bench.report.explain.ViolationDetail;
import bench.report.index.LinkedMessage;
import bench.run.log.Occurrence;
import bench.run.log.Occurrence.Effect;
import bench.run.result.Judge;

/**
 * Decides which incidents, such as logged exceptions, have caused a checker's violation.
 *
 * <p>The rule: an incident is to blame if it has cost the violation's request its reply, or if it has stopped work
 * before a violation that a stuck node can cause. For example, an exception ends the timer that gossips, and a value is
 * then lost. The rule does not ask whether the stopped work would really have helped, so an unrelated exception may be
 * listed first. That changes no verdict, and the violation follows right below.
 *
 * @param hasLogTimes whether the lines of the nodes' logs have times. Those of upstream Maelstrom do not
 */
record Blame(Run run, Finding violation, boolean hasLogTimes) {

    /** The error codes which say that no handler has run. */
    private static final Set<Integer> REFUSAL_CODES = Set.of(OpError.NOT_SUPPORTED, OpError.MALFORMED_REQUEST);

    /** Maps the finding of each incident that is to blame to the error that replaces it. */
    Map<Finding, Finding> errorsAmong(List<Incident> incidents) {
        List<Incident> suspects = incidents.stream().filter(this::isSuspect).toList();
        boolean isMissingReplyExplained = suspects.stream().anyMatch(this::hasCostReply);

        Map<Finding, Finding> errors = new HashMap<>();
        for (Incident suspect : suspects) {
            Finding finding = suspect.finding();
            Finding error = finding.with(Severity.ERROR);
            // If the request's own handler has thrown, some other exception that the node survived adds nothing.
            boolean addsNothing = isMissingReplyExplained && finding.kind() == Kind.EXCEPTION && !suspect.isPermanent();
            if (hasCostReply(suspect)) {
                errors.put(finding, error);
            } else if (!addsNothing && hasStoppedWork(suspect)) {
                boolean hasOwnTrace = finding.kind() == Kind.DEAF_NODE || violation.operations().isEmpty();
                errors.put(finding, hasOwnTrace ? error : error.with(new Detail.CauseOf(violation)));
            }
        }
        return errors;
    }

    /** Whether an incident is of a kind that could have caused the violation. */
    private boolean isSuspect(Incident incident) {
        if (Judge.isAboutCost(violation.code())) {
            return false; // an exceeded limit follows from no single event
        }
        Finding finding = incident.finding();
        return finding.kind().isCause() && finding.severity() != Severity.NOTE && !isIrrelevantToRecovery(incident);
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
        if (stuckNanos.isEmpty() || incident.finding().kind() != Kind.EXCEPTION) {
            return false;
        }
        if (incident.isPermanent() || incident.hasEffect(Effect.ENDED_TASK)) {
            return false; // the node may be stuck because that thread or task is gone
        }
        if (incident.finding().is(Code.UNCAUGHT_TIMEOUT)) {
            return true; // a timeout shows that the node is stuck, but not why
        }
        return incident.occurrences().stream().allMatch(occurrence -> occurrence.nanos() <= stuckNanos.getAsLong());
    }

    /** If the violation is a request that the bench has repeated in vain, returns when the repetitions began. */
    private OptionalLong stuckSinceNanos() {
        if (Recovery.isRecoveryViolation(detail().violation())) {
            return OptionalLong.of(run.history.ops().getLast().time()); // the recovery phase follows the history
        }
        if (ProbeChecker.isProbeViolation(detail().violation())) {
            Op laterTry = detail().violation().operations().getLast();
            return OptionalLong.of(run.history.invocationOf(laterTry).time());
        }
        return OptionalLong.empty();
    }

    /**
     * Whether an incident has left the violation's request unanswered, or failed it.
     *
     * <p>A program that prints an exception may have caught it and recovered. So a printed exception counts only if it
     * has ended a thread, or if a request has failed each time that it was printed.
     */
    private boolean hasCostReply(Incident incident) {
        if (occurredDuringFailedRequest(incident, Effect.ENDED_HANDLER)) {
            return true;
        }
        if (!occurredDuringFailedRequest(incident, Effect.PRINTED)) {
            return false;
        }
        return incident.isPermanent() || run.replies().eachMadeARequestFail(incident.occurrencesUntil(nanos()));
    }

    private boolean occurredDuringFailedRequest(Incident incident, Effect effect) {
        Optional<Op> failed = detail().failedOp();
        return failed.isPresent()
                && incident.occurrences().stream()
                        .filter(occurrence -> occurrence.effect() == effect)
                        .anyMatch(occurrence -> run.replies().mayExplainFailure(occurrence, failed.get()));
    }

    /** Whether an incident has stopped a node or some of its work, before a violation that this can cause. */
    private boolean hasStoppedWork(Incident incident) {
        if (violation.operations().isEmpty()) {
            // Nothing links the incident to the violation, so any incident counts that has certainly ended some work.
            boolean mayBeHarmless = incident.hasEffect(Effect.PRINTED) || incident.hasEffect(Effect.BLOCKED);
            return incident.isPermanent() || !mayBeHarmless;
        }
        if (!detail().mayBeCausedByStuckNode() || Incident.beginNanos(incident.finding()) > nanos()) {
            return false;
        }
        return incident.isPermanent() || incident.occurrencesUntil(nanos()).anyMatch(this::stopsWork);
    }

    private boolean stopsWork(Occurrence occurrence) {
        boolean isFailedRequest = detail().failedOp().isPresent();
        return switch (occurrence.effect()) {
            // The node may have recovered. Only if the log has no times must a failed request suffice as evidence.
            case PRINTED -> isFailedRequest && !hasLogTimes;
            case BLOCKED -> !wasRefused() && mayOverlapLastOperation(occurrence);
            case ENDED_HANDLER -> isFailedRequest || handlesServerMessage(occurrence);
            case ENDED_TASK -> !wasRefused() && !detail().hasMissedValueArrived();
            case OBJECTED -> !detail().hasMissedValueArrived();
        };
    }

    /** Whether the last request was unsupported or malformed, or its reply was. Stopped work cannot explain that. */
    private boolean wasRefused() {
        return switch (lastOperation().error()) {
            case OpError.Malformed _ -> true;
            case OpError.Reply(int code, _) -> REFUSAL_CODES.contains(code);
            case null, default -> false;
        };
    }

    /** Whether a blocking sleep may have lasted into the last operation. */
    private boolean mayOverlapLastOperation(Occurrence sleep) {
        long invocationNanos = run.history.invocationOf(lastOperation()).time();

        // A node that stays blocked is reported only once per interval, so the report may be that much earlier.
        return invocationNanos - LongSleepDetector.REPORT_INTERVAL_NANOS <= sleep.nanos();
    }

    private boolean handlesServerMessage(Occurrence exception) {
        Optional<LinkedMessage> handled = run.index.messageBehind(exception.attribution().cause());
        return handled.isPresent() && handled.get().request().isEmpty() && !Message.isClient(handled.get().src());
    }

    private ViolationDetail detail() {
        return violation.detail(ViolationDetail.class).orElseThrow();
    }

    private Op lastOperation() {
        return run.history.ops().get(violation.operations().getLast());
    }

    /** Returns the time of the violation's latest operation. */
    private long nanos() {
        return violation.nanos().orElse(0);
    }
}
