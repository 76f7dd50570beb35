package bench.run.log;

import module java.base;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.run.log.ClientRequests.Request;

/**
 * Decides whether an exception in a node is the reason why a client's request has failed. Both the verdict ({@code
 * HandlerChecker}) and the choice of the primary error ({@code Blame}) rely on this decision.
 *
 * <p>A handler or a timer may work for many clients, as in a batch. So an exception may be to blame for any request
 * that was waiting when it was thrown, unless the node has demonstrably recovered.
 *
 * <p>The evidence is the {@link Attribution} of each message and log line. Its <i>cause</i> is what has just woken the
 * node, and its <i>task</i> is what had started the running handler. Both are usually the arrival of a message. If a
 * handler of a client's request waits for a peer, and throws when it gets the reply, then the cause of the exception is
 * the peer's reply, and its task is the client's request.
 */
public final class LostReplies implements Journal {

    /** A process logs on another pipe than it replies on, so its line may be read this much later than the reply. */
    private static final long LOG_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ClientRequests requests = new ClientRequests();
    private final LastArrivals arrivals = new LastArrivals();

    /** The arrivals of the requests that were answered with an indefinite error in the same turn. */
    private final Set<Cause> crashedAtOnce = new HashSet<>();

    @Override
    public void record(long nanos, Event event) {
        requests.noteEvent(nanos, event);
        switch (event) {
            case Event.Send send when !requests.isWaitingClient(send.src()) -> noteCrashReply(nanos, send);
            case Event.Recv recv -> arrivals.noteArrival(nanos, recv);
            default -> {}
        }
    }

    /** Notes a reply with an indefinite error that is sent in the same turn in which its request has arrived. */
    private void noteCrashReply(long nanos, Event.Send reply) {
        if (reply.request().isEmpty() || !reply.header().isIndefiniteError()) {
            return;
        }
        Cause cause = completeAttribution(nanos, reply.src(), reply.attribution()).cause();
        boolean isCausedByItsRequest = new Cause.Arrival(reply.request().getAsLong()).equals(cause);
        if (isCausedByItsRequest) {
            crashedAtOnce.add(cause);
        }
    }

    /** Returns the clients' requests, as of the last recorded event. */
    public ClientRequests requests() {
        return requests;
    }

    /** Fills in the unknown parts of an attribution with the message that has only just arrived at the node, if any. */
    public Attribution completeAttribution(long nanos, String node, Attribution reported) {
        return arrivals.completeAttribution(nanos, node, reported);
    }

    // ---- which request an exception belongs to ----

    /** Whether the task or the cause of an exception is the request of the failed operation that ends with this op. */
    public boolean belongsTo(Occurrence exception, Op end) {
        Request owner = ownerOf(exception);
        return owner != null && owner == requests.failedRequestOf(end);
    }

    /** Whether the request to which an exception belongs has ended with a success or a definite error. */
    public boolean wasAnswered(Occurrence exception) {
        Request owner = ownerOf(exception);
        return owner != null && owner.isAnswered();
    }

    /** Whether an exception that is logged right now belongs to a client's request that has only just arrived. */
    public boolean isThrownOnArrival(Occurrence exception) {
        Optional<Cause> arrival = arrivals.arrivalOfCurrentTurn(exception.nanos(), exception.node());
        if (arrival.isEmpty()) {
            return false;
        }
        Request owner = ownerOf(exception);
        return owner != null && owner == requests.requestOfArrival(arrival.get());
    }

    /**
     * Returns the request to which an exception belongs: that of its task if it was still waiting, or else that of its
     * cause if it was. Returns null if neither was.
     */
    private Request ownerOf(Occurrence exception) {
        Request ofTask = requests.requestOfArrival(exception.attribution().task());
        if (ofTask != null && ofTask.wasWaitingAt(exception)) {
            return ofTask;
        }
        Request ofCause = requests.requestOfArrival(exception.attribution().cause());
        if (ofCause != null && ofCause.wasWaitingAt(exception)) {
            return ofCause;
        }
        return null;
    }

    // ---- the strict test, for the verdict ----

    /**
     * Whether an exception explains why an operation has ended without a reply, or with an indefinite error. An
     * exception on another node than the client's counts only if the error reply quotes the exception's text, as when
     * n1 forwards a write to n2, and passes n2's error on to the client.
     */
    public boolean explainsFailure(Occurrence exception, String text, Op end) {
        Request request = requests.failedRequestOf(end);
        if (request == null || !request.wasWaitingAt(exception) || hasRecovered(exception)) {
            return false;
        }
        boolean isOnSameNode = request.node().equals(exception.node());
        if (end.error() instanceof OpError.Reply reply) {
            return !reply.isDefinite() && (isOnSameNode || reply.text().contains(text));
        }
        return end.error() instanceof OpError.Timeout && isOnSameNode;
    }

    /**
     * Whether an exception that {@link #explainsFailure} was thrown before its handler had waited for anything. Such an
     * exception cannot be a timeout.
     */
    public boolean isThrownBeforeAnyWait(Occurrence exception, String text, Op end) {
        Request request = requests.failedRequestOf(end);
        boolean isCausedByRequest = requests.requestOfArrival(exception.attribution().cause()) == request;
        if (end.error() instanceof OpError.Reply(_, String errorText)) {
            return crashedAtOnce.contains(exception.attribution().cause())
                    && (isCausedByRequest || errorText.contains(text));
        }
        // No reply shows which handler has thrown. For example, the arrival of a read may wake the handler of an
        // earlier write, which then finds that its deadline has passed.
        return isCausedByRequest && !requests.mayHaveEarlierHandler(request, exception);
    }

    // ---- the lenient test, for ranking the errors of a failed run ----

    /** Whether an error was logged on any node while a failed operation was waiting, and the node did not recover. */
    public boolean mayExplainFailure(Occurrence error, Op end) {
        Request request = requests.failedRequestOf(end);
        return request != null && isUnrecoveredDuring(error, request);
    }

    /**
     * Whether each occurrence of an exception can be paired with a different failed request. If not, some occurrence
     * has failed no request, which shows that the nodes can recover from the exception.
     */
    public boolean eachMadeARequestFail(Stream<Occurrence> exceptions) {
        List<Request> unmatched = new LinkedList<>(requests.failedRequests());
        for (Occurrence exception : exceptions.toList()) {
            Optional<Request> match =
                    unmatched.stream().filter(request -> isUnrecoveredDuring(exception, request)).findFirst();
            if (match.isEmpty()) {
                return false;
            }
            unmatched.remove(match.get());
        }
        return true;
    }

    private boolean isUnrecoveredDuring(Occurrence error, Request request) {
        return request.wasWaitingAt(error, LOG_LAG_NANOS) && !hasRecovered(error);
    }

    /** Whether the task that printed an exception went on to serve its request, and did nothing else for clients. */
    private boolean hasRecovered(Occurrence exception) {
        if (exception.effect() != Occurrence.Effect.PRINTED) {
            return false;
        }
        Request ofTask = requests.requestOfArrival(exception.attribution().task());
        return ofTask != null && ofTask.hasCompletedTask();
    }
}
