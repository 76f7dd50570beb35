package bench.report;

import module java.base;
import bench.base.Lazy;
import bench.finding.Finding;
import bench.history.Op;
import bench.history.OpError;
import bench.node.jvm.LongSleepDetector;
import bench.report.MissedWrite.Holders;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import bench.report.explain.RunExplainer;
import bench.report.explain.ViolationDetail;
import bench.report.index.LinkedMessage;
import bench.run.log.Occurrence;
import bench.run.log.Occurrence.Effect;

/**
 * Decides whether an incident, such as a logged exception, has stopped work that would have prevented a violation.
 *
 * <p>If the violation is a failed request, nearly any earlier work may have been needed. If it is a wrong answer, the
 * question is narrower. Some write did not reach the <em>reader</em>, the node that gave the answer. So the incident
 * counts only if it has kept the <em>holders</em>, the nodes that may have known of the write, from passing it on. For
 * example, n1 acknowledges a broadcast, an exception ends its gossip timer, and the final read on n2 lacks the value.
 */
final class StoppedWorkAnalyzer {

    /** The error codes not-supported and malformed-request, which say that no handler has run. */
    private static final Set<Integer> REFUSAL_CODES = Set.of(10, 12);

    private final Run run;
    private final boolean hasLogTimes;
    private final Finding violation;
    private final ViolationDetail detail;
    private final boolean isFailedRequest;

    /** The time of the violation's latest operation. */
    private final long violationNanos;

    /** The violation's explanation, which names the messages that carried a lost value. It is costly to make. */
    private final Supplier<Explanation> explanation;

    private final MissedWrite missedWrite;

    /** @param hasLogTimes whether the lines of the nodes' logs have times. Those of upstream Maelstrom do not */
    StoppedWorkAnalyzer(RunExplainer explainer, boolean hasLogTimes, Finding violation) {
        this.run = explainer.run;
        this.hasLogTimes = hasLogTimes;
        this.violation = violation;
        this.detail = violation.detail(ViolationDetail.class).orElseThrow();
        this.isFailedRequest = detail.failedOp().isPresent();
        this.violationNanos = violation.nanos().orElse(0);
        this.missedWrite = new MissedWrite(run, violation);

        boolean getsTrace = false;
        this.explanation = new Lazy<>(() -> explainer.explain(violation, getsTrace));
    }

    /** Whether an incident has stopped work that would have prevented the violation. */
    boolean hasStoppedNeededWork(Incident incident) {
        if (violation.operations().isEmpty()) {
            // Nothing links the incident to the violation, so any incident counts that has certainly ended some work.
            boolean mayBeHarmless = incident.hasEffect(Effect.PRINTED) || incident.hasEffect(Effect.BLOCKED);
            return incident.isPermanent() || !mayBeHarmless;
        }
        if (!detail.mayBeCausedByStuckNode() || Incident.beginNanos(incident.finding()) > violationNanos) {
            return false;
        }
        if (incident.isPermanent()) {
            return true;
        }
        if (isFailedRequest) {
            return incident.occurrencesUntil(violationNanos).anyMatch(this::explainsFailedRequest);
        }

        // The holders come from times in the journal, and are of no use if the log has none to compare them with.
        Supplier<Holders> holders = new Lazy<>(() -> hasLogTimes ? missedWrite.findHolders(incident) : Holders.NONE);
        return incident.occurrencesUntil(violationNanos)
                .anyMatch(occurrence -> explainsWrongAnswer(occurrence, holders));
    }

    /** Whether one occurrence of an incident has stopped work that a failed request needed. */
    private boolean explainsFailedRequest(Occurrence occurrence) {
        return switch (occurrence.effect()) {
            // The node may have recovered. Only if the log has no times must the failed request suffice as evidence.
            case PRINTED -> !hasLogTimes;
            case BLOCKED -> !wasRefused() && mayOverlapLastOperation(occurrence);
            case ENDED_TASK -> !wasRefused();
            case OBJECTED, ENDED_HANDLER -> true;
        };
    }

    /**
     * Whether one occurrence of an incident has kept a write from reaching the reader.
     *
     * @param holders computed on first use, because that takes a pass over the journal
     */
    private boolean explainsWrongAnswer(Occurrence occurrence, Supplier<Holders> holders) {
        return switch (occurrence.effect()) {
            case PRINTED -> false; // the node may have caught the exception, and recovered
            case BLOCKED -> blocksNodeOfViolation(occurrence);
            case OBJECTED ->
                    holders.get().isSoleHolder(occurrence.node()); // a misuse of the helper has kept the write there
            case ENDED_TASK -> stopsSpreadOfWrite(occurrence, holders.get());
            case ENDED_HANDLER -> dropsMessageWithWrite(occurrence, holders.get());
        };
    }

    /**
     * Whether the last operation failed because its request was unsupported or malformed, or its reply was malformed.
     * Stopped work cannot explain such a failure.
     */
    private boolean wasRefused() {
        return switch (lastOperation().error()) {
            case OpError.Malformed _ -> true;
            case OpError.Reply(int code, _) -> REFUSAL_CODES.contains(code);
            case null, default -> false;
        };
    }

    /** Whether a blocking sleep may have held up one of the violation's nodes during the last operation. */
    private boolean blocksNodeOfViolation(Occurrence sleep) {
        return !wasRefused() && mayOverlapLastOperation(sleep) && violation.nodes().contains(sleep.node());
    }

    /** Whether a blocking sleep may have lasted into the last operation. */
    private boolean mayOverlapLastOperation(Occurrence sleep) {
        long invocationNanos = run.history.invocationOf(lastOperation()).time();

        // A node that stays blocked is reported only once per interval, so the report may be that much earlier.
        return invocationNanos - LongSleepDetector.REPORT_INTERVAL_NANOS <= sleep.nanos();
    }

    /** Whether an exception has ended a timer or another task that might have passed the write on. */
    private boolean stopsSpreadOfWrite(Occurrence exception, Holders holders) {
        return holders.mayHaveKnownAt(exception.node(), exception.nanos()) || interruptsSending(exception);
    }

    /** Whether an exception has ended the handler of a holder's message, on a node that still lacked the write. */
    private boolean dropsMessageWithWrite(Occurrence exception, Holders holders) {
        if (holders.mayHaveKnownAt(exception.node(), exception.nanos())) {
            return false;
        }
        Optional<LinkedMessage> handled = run.index.messageBehind(exception.attribution().cause());
        return handled.isPresent() && holders.mayHaveKnownAt(handled.get().src(), handled.get().nanos());
    }

    /**
     * Whether an exception has ended a task of the write's own node while that task was sending, and no message is
     * known to have carried the write.
     */
    private boolean interruptsSending(Occurrence exception) {
        Optional<Op> missed = missedWrite.invocation();
        if (missed.isEmpty()) {
            return false;
        }
        Op write = missed.get();
        boolean followsWrite = exception.node().equals(run.nodeOf(write)) && write.time() <= exception.nanos();
        if (!followsWrite || !carrierMessageIds().isEmpty()) {
            return false;
        }

        Optional<LinkedMessage> cause = run.index.messageBehind(exception.attribution().cause());
        boolean wasWokenByReply = cause.isPresent() && cause.get().request().isPresent();
        if (wasWokenByReply) {
            return true;
        }

        // A message that the node sent in the same instant may have come from another timer. So such a message counts
        // only if the bench follows values, as for broadcast, and therefore knows that no message carried the write.
        boolean areValuesFollowed = !explanation.get().value().isEmpty();
        return areValuesFollowed
                && run.index.messages().stream().anyMatch(message -> isSentToServerAt(message, exception));
    }

    private static boolean isSentToServerAt(LinkedMessage message, Occurrence exception) {
        return message.isBetweenServers()
                && message.src().equals(exception.node())
                && message.nanos() == exception.nanos();
    }

    /** Returns the ids of the messages that should have prevented the violation; empty if none are known. */
    private List<Long> carrierMessageIds() {
        return explanation.get().finding().messages();
    }

    private Op lastOperation() {
        return run.history.ops().get(violation.operations().getLast());
    }
}
