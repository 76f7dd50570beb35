package bench.run.monitor;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Attribution;
import bench.history.BodyMemo;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.history.Thrown;
import bench.history.TimeoutMatcher;
import bench.net.Header;
import bench.net.Message;
import bench.net.ReplyLinker;
import bench.rules.Rule;
import bench.run.TestOptions;
import bench.run.log.LogReader;
import bench.run.log.LostReplies;
import bench.run.log.Occurrence;
import bench.run.log.Occurrence.Effect;
import bench.workload.Workload;
import bench.workload.larger.Dimension;

/**
 * Fails a run in which a bug in a handler has made a client's request fail. There are two checks, each under its rule.
 *
 * <p>{@link Rule#CHECK_HANDLERS} fails a malformed reply, and an exception that leaves a request without a proper
 * reply. {@link LostReplies} says which exceptions do that. This class excuses those that a correct node may throw:
 *
 * <ul>
 *   <li>Nodes wrap timeouts and error replies in exceptions of their own. So an exception is excused if its node may
 *       have given up waiting.
 *   <li>A handler that has not waited for anything has no such excuse.
 *   <li>If the text of an exception sounds like a timeout, but the journal shows nothing that could have timed out, the
 *       exception is excused with a warning.
 * </ul>
 *
 * <p>{@link Rule#CHECK_CONCURRENT_MODIFICATION} fails a data race: a {@link ConcurrentModificationException} that the
 * simulator has seen in a handler, after which the node never went on with the handler's request.
 */
public final class HandlerChecker implements Journal {

    private static final String RACE_EXCEPTION = ConcurrentModificationException.class.getSimpleName();

    /** A request that has waited this long may have run into a timeout of its node. */
    private static final long SHORT_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final TimeoutMatcher TIMEOUTS = TimeoutMatcher.LENIENT;

    private final boolean checksHandlers;
    private final boolean checksRaces;

    /** Whether the workload's nodes usually need a leader, and so may throw for as long as they have none. */
    private final boolean hasElections;

    private final LogReader reader = new LogReader();
    private final LostReplies replies = new LostReplies();

    /** The exceptions without an excuse so far, which may still make a waiting request fail. */
    private final List<Suspect> suspects = new ArrayList<>();

    /** The concurrent modifications after which the node has not gone on with the request. */
    private final Map<Cause, Suspect> racesByTask = new HashMap<>();

    /** The violations of those races whose requests have failed. A late reply still excuses a race. */
    private final SequencedMap<Cause, Violation> raceViolationsByTask = new LinkedHashMap<>();

    private Optional<Violation> handlerViolation = Optional.empty();

    /** A supplier, because the exception's frames are on later lines of the log. */
    private Optional<Supplier<Finding>> warning = Optional.empty();

    /** The body of each client's latest request. An operation may consist of requests of several types. */
    private final Map<String, String> lastRequestByClient = new HashMap<>();

    // The other fields are evidence that a node may have had a reason to give up on a request.

    private final BodyMemo<Boolean> isErrorBody = new BodyMemo<>(send -> Header.isError(send.body()));
    private final Set<Long> errorsInFlight = new HashSet<>();
    private final Map<String, Long> lastErrorNanosByReceiver = new HashMap<>();

    /** By the id of a node's unanswered request, or of the reply in flight, the node that waits for the reply. */
    private final Map<Long, String> waitingNodesByMessageId = new HashMap<>();

    private final Map<String, Long> lastReplyNanosByReceiver = new HashMap<>();
    private final Set<String> nodesThatHaveServed = new HashSet<>();
    private final Set<String> nodesWithLostMessages = new HashSet<>();
    private boolean hasHadFault;
    private boolean hasHadNodeOutage;

    /**
     * An exception that may be a bug.
     *
     * @param withLaterFrames gives the exception with its frames, once the lines below it have been read
     * @param followsArrival whether it was thrown as a client's request arrived. The handler has then not waited, but
     *     the exception counts only against that request
     * @param mayHaveTimedOut whether the journal shows any reason for a timeout
     */
    private record Suspect(
            Occurrence occurrence,
            Thrown thrown,
            Supplier<Thrown> withLaterFrames,
            boolean followsArrival,
            boolean mayHaveTimedOut) {

        String node() {
            return occurrence.node();
        }

        long nanos() {
            return occurrence.nanos();
        }
    }

    public HandlerChecker(TestOptions options) {
        this.checksHandlers = options.follows(Rule.CHECK_HANDLERS);
        this.checksRaces = options.follows(Rule.CHECK_CONCURRENT_MODIFICATION);
        Workload workload = options.newWorkload();
        this.hasElections = workload.coordination() == Coordination.CONSENSUS && !takesWritesWhileIsolated(workload);
    }

    /** Whether an isolated node is expected to accept writes. Such a node cannot depend on a leader. */
    private static boolean takesWritesWhileIsolated(Workload workload) {
        return workload.requests().ranges().ends().has(Dimension.BACKLOG);
    }

    /** Returns the journal that must get the events of the run. It does no more work than the run's rules need. */
    public Journal journal() {
        if (checksHandlers) {
            return new ReplyLinker(this);
        }
        return checksRaces ? this : Journal.NOBODY;
    }

    @Override
    public void record(long nanos, Event event) {
        replies.record(nanos, event);
        switch (event) {
            case Event.Send send -> noteSend(send);
            case Event.Recv recv -> noteArrival(nanos, recv);
            case Event.Lost lost -> noteLoss(lost);
            case Event.Fault _ -> hasHadFault = true;
            case Event.NodeChange change -> hasHadNodeOutage |= change.state() != Event.State.STARTED;
            case Event.Log log when checksHandlers || log.thrown().isPresent() ->
                    reader.read(nanos, log, _ -> {}).ifPresent(thrown -> noteException(nanos, log, thrown));
            case Event.Operation end when !end.op().isInvoke() -> noteOperationEnd(end);
            default -> {}
        }
    }

    // ---- messages ----

    private void noteSend(Event.Send send) {
        boolean isError = isErrorBody.get(send);
        if (isError) {
            errorsInFlight.add(send.id());
        }
        if (Message.isClient(send.src())) {
            lastRequestByClient.put(send.src(), send.body());
        }

        // A race has done no harm if its task goes on with the request, or if the client gets a reply, however late.
        if (!Message.isClient(send.dest())) {
            racesByTask.remove(send.attribution().task());
            noteWhoWaits(send);
        } else if (!isError) {
            racesByTask.keySet().removeIf(task -> replies.answers(send, task));
        }
    }

    /** Keeps track of the nodes that wait for a reply from a peer or a service. */
    private void noteWhoWaits(Event.Send send) {
        boolean isReply = send.request().isPresent();
        if (isReply) {
            waitingNodesByMessageId.remove(send.request().getAsLong());
            waitingNodesByMessageId.put(send.id(), send.dest());
        } else if (checksHandlers && !Message.isClient(send.src()) && send.body().contains("\"msg_id\"")) {
            waitingNodesByMessageId.put(send.id(), send.src());
        }
    }

    private void noteArrival(long nanos, Event.Recv recv) {
        boolean isError = errorsInFlight.remove(recv.id());
        if (isError) {
            lastErrorNanosByReceiver.put(recv.dest(), nanos);
        }
        boolean isAwaitedReply = waitingNodesByMessageId.remove(recv.id(), recv.dest());
        if (isAwaitedReply) {
            lastReplyNanosByReceiver.put(recv.dest(), nanos);
        }
    }

    private void noteLoss(Event.Lost lost) {
        hasHadFault = true;
        if (Message.isBetweenServers(lost.src(), lost.dest())) {
            nodesWithLostMessages.add(lost.src());
            nodesWithLostMessages.add(lost.dest());
        }
    }

    // ---- exceptions ----

    private void noteException(long nanos, Event.Log log, Supplier<Thrown> withLaterFrames) {
        Suspect suspect = newSuspect(nanos, log, withLaterFrames);
        Thrown thrown = suspect.thrown();

        boolean isRace = thrown.fate().isHidden() && thrown.type().equals(RACE_EXCEPTION);
        if (checksRaces && isRace && replies.isWaiting(log.attribution().task())) {
            racesByTask.put(suspect.occurrence().by().task(), suspect);
        }
        if (checksHandlers && !isAlwaysExcused(suspect)) {
            keepUnlessExcused(suspect);
        }
    }

    private Suspect newSuspect(long nanos, Event.Log log, Supplier<Thrown> withLaterFrames) {
        String node = log.node();
        Thrown thrown = withLaterFrames.get();
        Attribution attribution = replies.complete(nanos, node, log.attribution());
        Effect effect = thrown.fate() == Thrown.Fate.PRINTED ? Effect.PRINTED : Effect.ENDED_TASK;
        Occurrence occurrence = new Occurrence(node, nanos, attribution, effect);

        boolean mayHaveTimedOut = hasWaitedLong(nanos) || hasSeenTrouble(node, nanos) || hasAskedOthers(node, nanos);
        return new Suspect(occurrence, thrown, withLaterFrames, replies.followsArrival(occurrence), mayHaveTimedOut);
    }

    /** Whether an exception cannot have ended a handler, or is one that a correct node may throw without waiting. */
    private boolean isAlwaysExcused(Suspect suspect) {
        Thrown thrown = suspect.thrown();
        boolean mayEndHandler = !thrown.fate().isHidden() || thrown.fate() == Thrown.Fate.FUTURE;
        boolean mayLackLeader = hasElections && (hasHadFault || !nodesThatHaveServed.contains(suspect.node()));
        return !mayEndHandler || thrown.rpcError().isPresent() || mayLackLeader;
    }

    /** Adds an exception to the suspects, unless its node may have given up waiting. */
    private void keepUnlessExcused(Suspect suspect) {
        boolean mayWrapTimeout = hasWaitedLong(suspect.nanos()) && !TimeoutMatcher.isProgrammingError(suspect.thrown());
        boolean mayHaveGivenUp = mayWrapTimeout || hasSeenTrouble(suspect.node(), suspect.nanos());
        if (!mayHaveGivenUp || suspect.followsArrival()) {
            suspects.add(suspect);
        } else if (!TIMEOUTS.matches(suspect.thrown())) {
            // If a request now fails, this excused exception may be the reason. So the node's earlier suspects are
            // dropped, too: they may have come from a timer that fired just as a request arrived.
            suspects.removeIf(earlier -> earlier.node().equals(suspect.node()));
        }
    }

    /** Whether some client has waited so long that a node's timeout may have expired. */
    private boolean hasWaitedLong(long nowNanos) {
        return nowNanos - replies.waitingSinceNanos(nowNanos) >= SHORT_TIMEOUT_NANOS;
    }

    /** Whether the run has had a fault, or the node has got an error reply while a client has been waiting. */
    private boolean hasSeenTrouble(String node, long nowNanos) {
        return hasHadFault || isWhileClientWaits(lastErrorNanosByReceiver.get(node), nowNanos);
    }

    /** Whether the node waits for a reply, or has got a reply while a client has been waiting. */
    private boolean hasAskedOthers(String node, long nowNanos) {
        return isWhileClientWaits(lastReplyNanosByReceiver.get(node), nowNanos)
                || waitingNodesByMessageId.containsValue(node);
    }

    /** Whether a time, which is null for "never", is not before the start of the oldest waiting request. */
    private boolean isWhileClientWaits(Long nanos, long nowNanos) {
        return nanos != null && nanos >= replies.waitingSinceNanos(nowNanos);
    }

    // ---- the end of an operation ----

    private void noteOperationEnd(Event.Operation operation) {
        Op end = operation.op();
        String lastRequest = lastRequestByClient.remove(operation.client());
        String requestType = lastRequest == null || end.isOk() ? end.f() : Header.of(lastRequest).type();

        if (end.isOk()) {
            nodesThatHaveServed.add(operation.node());
        } else if (checksHandlers && handlerViolation.isEmpty()) {
            handlerViolation = findHandlerViolation(end, requestType);
            if (warning.isEmpty()) {
                warning = findWarning(end, requestType);
            }
        }

        // After an outage or a lost message, the node may have retried, and failed for that reason.
        boolean mayHaveRetried = hasHadNodeOutage || nodesWithLostMessages.contains(operation.node());
        if (!mayHaveRetried) {
            blameRaces(end, requestType);
        }

        long oldestWaitingNanos = replies.waitingSinceNanos(end.time());
        suspects.removeIf(suspect -> suspect.nanos() < oldestWaitingNanos);
    }

    private Optional<Violation> findHandlerViolation(Op end, String requestType) {
        if (end.error() instanceof OpError.Malformed) {
            return Optional.of(failedHandler(end, requestType, Phrases.because(end)));
        }
        return suspects.stream()
                .filter(suspect -> isToBlame(suspect, end))
                .findFirst()
                .map(suspect -> failedHandler(end, requestType, becauseOfException(suspect)));
    }

    private Optional<Supplier<Finding>> findWarning(Op end, String requestType) {
        for (Suspect suspect : suspects) {
            if (!suspect.mayHaveTimedOut() && hasMadeFail(suspect, end)) {
                return Optional.of(() -> excusedException(suspect, requestType));
            }
        }
        return Optional.empty();
    }

    /** Records a violation for each race in the handler of this operation that has made the operation fail. */
    private void blameRaces(Op end, String requestType) {
        racesByTask.forEach((task, race) -> {
            boolean hasMadeFail = replies.hasMadeFail(race.occurrence(), race.thrown().text(), end);
            if (hasMadeFail && replies.belongsTo(race.occurrence(), end)) {
                raceViolationsByTask.put(task, failedHandler(end, requestType, becauseOfRace(race)));
            }
        });
    }

    /** Whether an exception has made an operation fail, and is not excused as a timeout after a wait. */
    private boolean isToBlame(Suspect suspect, Op end) {
        if (!hasMadeFail(suspect, end)) {
            return false;
        }
        return !soundsLikeTimeout(suspect, end)
                || replies.cameAtOnce(suspect.occurrence(), suspect.thrown().text(), end);
    }

    /** Whether the text of an exception speaks of a timeout, or that of an error reply which rewords the exception. */
    private static boolean soundsLikeTimeout(Suspect suspect, Op end) {
        if (TIMEOUTS.matches(suspect.thrown())) {
            return true;
        }
        if (end.error() instanceof OpError.Reply(_, String errorText)) {
            boolean quotesException = errorText.contains(suspect.thrown().text());
            return !quotesException && TIMEOUTS.matches(errorText);
        }
        return false;
    }

    /** Whether an exception has made an operation fail. One thrown as a request arrived counts only for that one. */
    private boolean hasMadeFail(Suspect suspect, Op end) {
        if (!replies.hasMadeFail(suspect.occurrence(), suspect.thrown().text(), end)) {
            return false;
        }
        return !suspect.followsArrival() || replies.belongsTo(suspect.occurrence(), end);
    }

    // ---- results ----

    /** Returns the first violation so far. A data race comes before any other. */
    public Optional<Violation> violation() {
        raceViolationsByTask.keySet().retainAll(racesByTask.keySet()); // drops races that a late reply has excused
        if (raceViolationsByTask.isEmpty()) {
            return handlerViolation;
        }
        return Optional.of(raceViolationsByTask.firstEntry().getValue());
    }

    /**
     * Returns a warning about the first exception that has made a request fail, and that only its text excuses. It is
     * meant for a run without a {@link #violation}.
     */
    public Optional<Finding> warning() {
        return warning.map(Supplier::get);
    }

    private static Violation failedHandler(Op end, String requestType, String because) {
        Violation.Proof proof =
                clients -> List.of("The %s of %s failed%s.".formatted(requestType, clients.at(end), because));
        return new Violation("failed-handler", List.of(), List.of(end), proof);
    }

    private static String becauseOfException(Suspect suspect) {
        return ", because %s threw %s".formatted(suspect.node(), Phrases.plain(suspect.thrown().text()));
    }

    private static String becauseOfRace(Suspect race) {
        return ", because %s threw a %s at %s"
                .formatted(race.node(), RACE_EXCEPTION, Phrases.plain(race.thrown().place()));
    }

    private static Finding excusedException(Suspect suspect, String requestType) {
        return Finding.of(Code.EXCUSED_EXCEPTION)
                .at(suspect.node(), suspect.nanos())
                .withStack(suspect.withLaterFrames().get().stack().stream().limit(1).toList())
                .with("exception", suspect.thrown().text())
                .with("request", "%s of a client at %s".formatted(requestType, Times.seconds(suspect.nanos())));
    }
}
