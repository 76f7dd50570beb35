package bench.report;

import module java.base;
import bench.base.Lazy;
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
import bench.report.graph.LinkedMessage;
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

    /** The invocation of the write that the reader has presumably missed. */
    private final Supplier<Optional<Op>> missedWrite = new Lazy<>(this::findMissedWrite);

    /** @param hasLogTimes whether the lines of the nodes' logs have times. Those of upstream Maelstrom do not */
    StoppedWorkAnalyzer(RunExplainer explainer, boolean hasLogTimes, Finding violation) {
        this.run = explainer.run;
        this.hasLogTimes = hasLogTimes;
        this.violation = violation;
        this.detail = violation.detail(ViolationDetail.class).orElseThrow();
        this.isFailedRequest = detail.failed().isPresent();
        this.violationNanos = violation.nanos().orElse(0);

        boolean getsTrace = false;
        this.explanation = new Lazy<>(() -> explainer.explain(violation, getsTrace));
    }

    /**
     * Whether an incident has stopped work that would have prevented the violation.
     *
     * @param suspects all incidents in question, because a misread reply may do its harm through an exception
     */
    boolean hasStoppedNeededWork(Incident incident, List<Incident> suspects) {
        if (incident.finding().detail() instanceof Detail.MisreadReply(String recordName)) {
            return hasMisreadNeededReply(incident, recordName, suspects);
        }
        if (violation.operations().isEmpty()) {
            // Nothing links the incident to the violation, so any incident counts that has certainly ended some work.
            boolean mayBeHarmless = incident.hasEffect(Effect.PRINTED) || incident.hasEffect(Effect.BLOCKED);
            return incident.isPermanent() || !mayBeHarmless;
        }
        if (!detail.mayFollowFromStop() || Incident.beginNanos(incident.finding()) > violationNanos) {
            return false;
        }
        if (incident.isPermanent()) {
            return true;
        }
        Supplier<Map<String, Long>> holders = new Lazy<>(() -> findHolders(incident)); // takes a pass over the journal
        return incident.occurrencesUntil(violationNanos).anyMatch(occurrence -> stopsNeededWork(occurrence, holders));
    }

    /** Whether a script has read a needed reply as the wrong record, or has thrown a harmful exception over that. */
    private boolean hasMisreadNeededReply(Incident misuse, String recordName, List<Incident> suspects) {
        if (!detail.mayFollowFromStop()) {
            return false;
        }
        List<Long> carriers = carriers();
        if (new MisreadReplies(run, recordName).wereNeeded(carriers)) {
            return true;
        }
        return suspects.stream()
                .filter(suspect -> suspect.isThrownBy(misuse))
                .anyMatch(exception -> carriers.isEmpty() || hasStoppedNeededWork(exception, suspects));
    }

    /**
     * Whether one occurrence of an incident has stopped needed work. That depends on its effect: the program has only
     * printed an exception, a sleep has blocked the node, the helper has objected to a misuse, or an exception has
     * ended a task or the handler of a message.
     *
     * @param holders for each holder, the time since which it may have known of the missed write
     */
    private boolean stopsNeededWork(Occurrence occurrence, Supplier<Map<String, Long>> holders) {
        return switch (occurrence.effect()) {
            // The node may have recovered. Only if the log has no times must a failed request suffice as evidence.
            case PRINTED -> isFailedRequest && !hasLogTimes;
            case BLOCKED -> !wasRefused() && blocksLastOperation(occurrence);
            case OBJECTED -> isFailedRequest || isOnOnlyHolder(occurrence, holders.get());
            case ENDED_TASK -> isFailedRequest ? !wasRefused() : stopsSpreadOfWrite(occurrence, holders.get());
            case ENDED_HANDLER -> isFailedRequest || dropsMessageWithWrite(occurrence, holders.get());
        };
    }

    /** Whether the last operation failed by the form of its request or reply, and not for lack of other work. */
    private boolean wasRefused() {
        return switch (lastOperation().error()) {
            case OpError.Malformed _ -> true;
            case OpError.Reply(int code, _) -> REFUSAL_CODES.contains(code);
            case null, default -> false;
        };
    }

    /** Whether a blocking sleep may have lasted into the last operation, on a node that this operation needed. */
    private boolean blocksLastOperation(Occurrence sleep) {
        long invocationNanos = run.history.invocationOf(lastOperation()).time();

        // A node that stays blocked is reported only once per interval, so the report may be that much earlier.
        boolean mayOverlap = invocationNanos - LongSleepDetector.REPORT_INTERVAL_NANOS <= sleep.nanos();
        boolean isOnNeededNode = isFailedRequest || violation.nodes().contains(sleep.node());
        return mayOverlap && isOnNeededNode;
    }

    /** Whether a misuse of the helper is on the only node that knows of the write, so the write has never left it. */
    private static boolean isOnOnlyHolder(Occurrence misuse, Map<String, Long> holders) {
        return holders.keySet().equals(Set.of(misuse.node()));
    }

    /** Whether an exception has ended a timer or another task that might have passed the write on. */
    private boolean stopsSpreadOfWrite(Occurrence exception, Map<String, Long> holders) {
        return isHolderAt(holders, exception.node(), exception.nanos()) || interruptsSending(exception);
    }

    /** Whether an exception has ended the handler of a holder's message, on a node that still lacked the write. */
    private boolean dropsMessageWithWrite(Occurrence exception, Map<String, Long> holders) {
        if (isHolderAt(holders, exception.node(), exception.nanos())) {
            return false;
        }
        Optional<LinkedMessage> handled = run.graph.find(exception.by().cause());
        return handled.isPresent() && isHolderAt(holders, handled.get().src(), handled.get().nanos());
    }

    private static boolean isHolderAt(Map<String, Long> holders, String node, long nanos) {
        return holders.getOrDefault(node, Long.MAX_VALUE) <= nanos;
    }

    /**
     * Whether an exception has ended a task of the write's own node while that task was sending, and no message is
     * known to have carried the write.
     */
    private boolean interruptsSending(Occurrence exception) {
        Optional<Op> missed = missedWrite.get();
        if (missed.isEmpty()) {
            return false;
        }
        Op write = missed.get();
        boolean followsWrite = exception.node().equals(run.nodeOf(write)) && write.time() <= exception.nanos();
        if (!followsWrite || !carriers().isEmpty()) {
            return false;
        }

        Optional<LinkedMessage> cause = run.graph.find(exception.by().cause());
        boolean wasWokenByReply = cause.isPresent() && cause.get().request().isPresent();
        if (wasWokenByReply) {
            return true;
        }

        // A send in the same instant may be another timer's, so it counts only where messages show their values.
        boolean areValuesFollowed = !explanation.get().value().isEmpty();
        return areValuesFollowed && run.graph.hasSentToServer(exception.node(), exception.nanos());
    }

    /** Returns the ids of the messages that should have prevented the violation; empty if none are known. */
    private List<Long> carriers() {
        return explanation.get().finding().messages();
    }

    /**
     * Returns since when each node may have known of the missed write. A message whose handler the incident has ended
     * has taught its receiver nothing. The map is empty if the reader is among the holders, because the bug then lies
     * elsewhere.
     */
    private Map<String, Long> findHolders(Incident incident) {
        Optional<Op> write = missedWrite.get();
        if (write.isEmpty() || !hasLogTimes) {
            return Map.of();
        }
        Set<Cause> unhandledMessages =
                incident.occurrencesUntil(violationNanos)
                        .filter(occurrence -> occurrence.effect() == Effect.ENDED_HANDLER)
                        .map(occurrence -> occurrence.by().cause())
                        .collect(Collectors.toSet());
        Map<String, Long> holders = run.reach(write.get(), violationNanos, unhandledMessages);
        return holders.containsKey(reader()) ? Map.of() : holders;
    }

    /** Returns the last write to a node other than the reader: among the violation's operations, or else in the run. */
    private Optional<Op> findMissedWrite() {
        Optional<Op> inProof = lastWriteAmong(violation.operations().stream().map(run.history.ops()::get));
        return inProof.isPresent() ? inProof : lastWriteAmong(run.history.clientOps().filter(Op::isOk));
    }

    /** Returns the last invocation before the violation that has brought a value to a node other than the reader. */
    private Optional<Op> lastWriteAmong(Stream<Op> operations) {
        String reader = reader();
        return operations
                .map(run.history::invocationOf)
                .filter(op -> op.value() != null && !op.isFinal() && op.time() <= violationNanos)
                .filter(op -> !Objects.equals(run.nodeOf(op), reader))
                .max(Comparator.comparingInt(Op::index));
    }

    /** Returns the node of the violation's last operation, or null if the journal does not say. */
    private String reader() {
        return run.nodeOf(lastOperation());
    }

    private Op lastOperation() {
        return run.history.ops().get(violation.operations().getLast());
    }
}
