package bench.run.monitor;

import module java.base;
import bench.base.text.Times;
import bench.check.ErrorSignature;
import bench.check.Phrases;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;
import bench.history.Thrown;
import bench.history.TimeoutMatcher;
import bench.net.nemesis.Fates.Latency;
import bench.run.TestOptions;
import bench.run.log.LostReplies;
import bench.run.log.Occurrence;
import bench.workload.Workload;
import bench.workload.larger.Dimension;

/**
 * Detects a handler that sends a malformed reply, or whose exception leaves a request without a proper reply.
 *
 * <p>A correct node may throw, too: it forwards a write to a peer, gets no answer during a partition, and throws an
 * exception of its own. So an exception must pass two stages before it fails the run:
 *
 * <ol>
 *   <li>When it is logged, it becomes a <i>suspect</i>, unless the circumstances excuse it: see {@link #classify}.
 *   <li>When an operation fails, a suspect that explains the failure is a violation, unless its text says "timeout" or
 *       the like. If the journal shows nothing that could have timed out, that excuse comes with a warning.
 * </ol>
 *
 * <p>All of that applies to a run that tolerates failed requests. In any other run, the liveness checks look at failed
 * requests, but allow a few. There, this class adds only the certain case: before any fault, a handler has thrown on
 * the arrival of its request.
 */
final class ExceptionChecker {

    private static final TimeoutMatcher TIMEOUT_WORDING = TimeoutMatcher.LENIENT;

    /** What an exception means, as far as can be told when it is logged. */
    private enum Kind {
        /** It has not ended a handler, or a correct node may throw it at any time. */
        HARMLESS,
        /** It was thrown just as its request arrived, so the handler has not waited for anything. */
        THROWN_ON_ARRIVAL,
        /** It was thrown later, and the node had no visible reason to give up. */
        UNEXPLAINED,
        /** The node had a reason to give up, and the exception says that it is a timeout. */
        TIMEOUT,
        /** The node had a reason to give up, and the exception may be the node's own way to say so. */
        MAY_HAVE_GIVEN_UP
    }

    /**
     * An exception that is a bug if it makes a request fail.
     *
     * @param isThrownOnArrival if so, the exception counts only against the request that had just arrived
     * @param hadSignOfWaiting whether the journal showed anything that could have timed out
     */
    private record Suspect(NodeException exception, boolean isThrownOnArrival, boolean hadSignOfWaiting) {}

    private final LostReplies replies;
    private final WaitEvidence evidence;

    private final boolean toleratesFailedRequests;

    /** Whether the run allows slowness, and its latency has no upper bound, so that even a short wait can expire. */
    private final boolean mayOutlastAnyTimeout;

    /** Whether the workload's nodes usually need a leader, and so may throw for as long as they have none. */
    private final boolean hasElections;

    private final Set<String> nodesThatHaveServed = new HashSet<>();

    /** The suspects that may still make a waiting request fail, the oldest first. */
    private final List<Suspect> suspects = new ArrayList<>();

    /** The first violation of each exception, by its {@linkplain #signatureOf signature}. */
    private final Map<String, Violation> violationsBySignature = new LinkedHashMap<>();

    /** The signatures of the exceptions that a node has printed on arrival, and has then answered all the same. */
    private final Set<String> survivedSignatures = new HashSet<>();

    /** A supplier, because the exception's frames are on later lines of the log. */
    private Optional<Supplier<Finding>> warning = Optional.empty();

    ExceptionChecker(LostReplies replies, TestOptions options) {
        this.replies = replies;
        this.evidence = new WaitEvidence(replies.requests());
        this.toleratesFailedRequests = options.rules().toleratesFailedRequests();
        this.mayOutlastAnyTimeout =
                toleratesFailedRequests
                        && options.settings().latency().distribution() == Latency.Distribution.EXPONENTIAL;
        // The bench cannot know how the system of a workload file works.
        this.hasElections =
                options.hasWorkloadFile() || options.namedWorkload().filter(ExceptionChecker::needsLeader).isPresent();
    }

    private static boolean needsLeader(Workload workload) {
        return workload.coordination() == Coordination.CONSENSUS && !takesWritesWhileIsolated(workload);
    }

    /** Whether an isolated node is expected to accept writes. Such a node cannot depend on a leader. */
    private static boolean takesWritesWhileIsolated(Workload workload) {
        return workload.requests().ranges().maxSizes().has(Dimension.BACKLOG);
    }

    /** Takes each event of the run, as evidence for later excuses. */
    void noteEvent(long nanos, Event event) {
        evidence.noteEvent(nanos, event);
    }

    // ---- stage 1: an exception is logged ----

    void noteException(NodeException exception) {
        Kind kind = classify(exception);
        switch (kind) {
            case THROWN_ON_ARRIVAL, UNEXPLAINED -> {
                boolean hasSignOfWaiting = evidence.hasAnySignOfWaiting(exception.node(), exception.nanos());
                suspects.add(new Suspect(exception, kind == Kind.THROWN_ON_ARRIVAL, hasSignOfWaiting));
            }
            case MAY_HAVE_GIVEN_UP -> dropSuspectsOf(exception.node());
            case HARMLESS, TIMEOUT -> {}
        }
    }

    /** Classifies an exception that is logged right now. The first rule that applies decides. */
    private Kind classify(NodeException exception) {
        Thrown thrown = exception.thrown();
        if (thrown.fate().isSeenOnlyBySimulator() && thrown.fate() != Thrown.Fate.FUTURE) {
            return Kind.HARMLESS; // of the swallowed exceptions, only one in a future can have ended a handler
        }
        if (thrown.rpcError().isPresent()) {
            return Kind.HARMLESS; // the helper only passes on the error or the timeout of an rpc
        }
        if (mayLackLeader(exception.node())) {
            return Kind.HARMLESS;
        }
        if (replies.isThrownOnArrival(exception.occurrence())) {
            return Kind.THROWN_ON_ARRIVAL;
        }
        if (!hasReasonToGiveUp(exception)) {
            return Kind.UNEXPLAINED;
        }
        return TIMEOUT_WORDING.matches(thrown) ? Kind.TIMEOUT : Kind.MAY_HAVE_GIVEN_UP;
    }

    /** Whether a node may know of no leader, because a fault has deposed it or the first election is not over. */
    private boolean mayLackLeader(String node) {
        return hasElections && (evidence.hasHadFault() || !nodesThatHaveServed.contains(node));
    }

    private boolean hasReasonToGiveUp(NodeException exception) {
        if (evidence.hasHadFault() || evidence.hasGotErrorReply(exception.node(), exception.nanos())) {
            return true;
        }
        // A long wait alone does not excuse an exception such as a NullPointerException.
        boolean mayHaveTimedOut = mayOutlastAnyTimeout || evidence.hasClientWaitedLong(exception.nanos());
        return mayHaveTimedOut && !TimeoutMatcher.isProgrammingError(exception.thrown());
    }

    /**
     * Drops a node's suspects, because a later, excused exception explains a failure just as well. For example, a timer
     * of n1 throws just as a read arrives, and becomes a suspect. A second later, the read's handler gives up waiting
     * for n2, and throws. The read fails, but not because of the timer.
     */
    private void dropSuspectsOf(String node) {
        suspects.removeIf(suspect -> suspect.exception().node().equals(node));
    }

    // ---- stage 2: an operation ends ----

    void noteEnd(EndedOperation operation) {
        if (!toleratesFailedRequests) {
            suspects.removeIf(suspect -> !suspect.isThrownOnArrival() || evidence.hasHadFault());
        }
        noteSurvivedExceptions();

        if (operation.end().isOk()) {
            nodesThatHaveServed.add(operation.node());
        } else {
            noteViolation(operation);
            if (warning.isEmpty()) {
                warning = findWarning(operation);
            }
        }

        // An exception cannot harm a request that began after it.
        long oldestWaitingNanos = replies.requests().oldestWaitStartNanos(operation.end().time());
        suspects.removeIf(suspect -> suspect.exception().nanos() < oldestWaitingNanos);
    }

    /**
     * Remembers the printed exceptions whose requests have been answered. The program catches such an exception, so it
     * is not the reason if another of its requests times out under load.
     */
    private void noteSurvivedExceptions() {
        for (Suspect suspect : suspects) {
            Occurrence occurrence = suspect.exception().occurrence();
            boolean mayBeCaught = suspect.isThrownOnArrival() && occurrence.effect() == Occurrence.Effect.PRINTED;
            if (mayBeCaught && replies.wasAnswered(occurrence)) {
                survivedSignatures.add(signatureOf(suspect.exception()));
            }
        }
    }

    private static String signatureOf(NodeException exception) {
        return exception.occurrence().effect() + exception.thrown().place() + ErrorSignature.of(exception.text());
    }

    private void noteViolation(EndedOperation failed) {
        Op end = failed.end();
        if (toleratesFailedRequests && end.error() instanceof OpError.Malformed) {
            violationsBySignature.putIfAbsent(OpError.MALFORMED, failed.failedHandlerViolation(Phrases.because(end)));
            return;
        }

        for (Suspect suspect : suspects) {
            NodeException exception = suspect.exception();
            if (countsAgainst(suspect, end) && !isExcusedByWording(exception, end)) {
                String because = ", because %s threw %s".formatted(exception.node(), Phrases.plain(exception.text()));
                violationsBySignature.putIfAbsent(signatureOf(exception), failed.failedHandlerViolation(because));
            }
        }
    }

    private Optional<Supplier<Finding>> findWarning(EndedOperation failed) {
        for (Suspect suspect : suspects) {
            boolean isExcused =
                    countsAgainst(suspect, failed.end()) && isExcusedByWording(suspect.exception(), failed.end());
            if (isExcused && !suspect.hadSignOfWaiting()) {
                return Optional.of(() -> warningAbout(suspect.exception(), failed.requestType()));
            }
        }
        return Optional.empty();
    }

    /** Whether a suspect is taken for the reason why an operation has failed. */
    private boolean countsAgainst(Suspect suspect, Op end) {
        NodeException exception = suspect.exception();
        if (!replies.explainsFailure(exception.occurrence(), exception.text(), end)) {
            return false;
        }
        if (suspect.isThrownOnArrival()) {
            return replies.belongsTo(exception.occurrence(), end);
        }
        // After a wait, a node may choose any other error on purpose.
        return end.error() instanceof OpError.Timeout || end.hasError(OpError.CRASH);
    }

    /** Whether an exception claims to be a timeout, and its handler has had the time to run into one. */
    private boolean isExcusedByWording(NodeException exception, Op end) {
        return mentionsTimeout(exception, end)
                && !replies.isThrownBeforeAnyWait(exception.occurrence(), exception.text(), end);
    }

    /** Whether an exception speaks of a timeout, or an error reply does, by its code or in words of its own. */
    private static boolean mentionsTimeout(NodeException exception, Op end) {
        if (TIMEOUT_WORDING.matches(exception.thrown()) || end.hasError(OpError.TIMED_OUT)) {
            return true;
        }
        if (end.error() instanceof OpError.Reply(_, String errorText)) {
            boolean quotesException = errorText.contains(exception.text());
            return !quotesException && TIMEOUT_WORDING.matches(errorText);
        }
        return false;
    }

    private static Finding warningAbout(NodeException exception, String requestType) {
        return Finding.of(Code.EXCUSED_EXCEPTION)
                .at(exception.node(), exception.nanos())
                .withStack(exception.withLaterFrames().get().stack().stream().limit(1).toList())
                .with("exception", exception.text())
                .with("request", "%s of a client at %s".formatted(requestType, Times.seconds(exception.nanos())));
    }

    // ---- results ----

    /** Returns the first violation so far. */
    Optional<Violation> violation() {
        return violationsBySignature.keySet().stream()
                .filter(signature -> !survivedSignatures.contains(signature))
                .findFirst()
                .map(violationsBySignature::get);
    }

    /** Returns a warning about the first exception that has made a request fail without any sign of waiting. */
    Optional<Finding> warning() {
        return warning.map(Supplier::get);
    }
}
