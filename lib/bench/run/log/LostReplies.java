package bench.run.log;

import module java.base;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.net.DeliveryCost;
import bench.net.Header;

/**
 * Decides whether an exception in a node is the reason why a client's request has failed. Both the verdict ({@code
 * HandlerChecker}) and the choice of the primary error ({@code CauseRanker}) rely on this decision.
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

    /** Maelstrom's error code "crash", with which libraries answer a request whose handler has thrown. */
    private static final int CRASH_CODE = 13;

    /**
     * Events that are less far apart belong to the same turn of a node. Reading the clock takes a process a little
     * virtual time, but less than any message takes.
     */
    private static final long TURN_NANOS = DeliveryCost.NORMAL_NANOS;

    /** A process logs on another pipe than it replies on, so its line may be read this much later than the reply. */
    private static final long LOG_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The requests that have not ended yet, the oldest first. */
    private final SequencedMap<String, Request> waitingByClient = new LinkedHashMap<>();

    /** All requests, by the arrival of each message that their clients have sent. */
    private final Map<Cause, Request> requestsByArrival = new HashMap<>();

    /** The failed requests, by the index in the history of the operation's end. */
    private final Map<Integer, Request> failedByIndex = new LinkedHashMap<>();

    private final Map<String, Arrival> lastArrivalByReceiver = new HashMap<>();

    /** The arrivals of the requests that were answered with the error "crash" at once. */
    private final Set<Cause> crashedAtOnce = new HashSet<>();

    private record Arrival(long nanos, Cause cause) {}

    /** An operation of a client, which may consist of several messages. */
    private static final class Request {
        private final String node;
        private final long beginNanos;
        private long endNanos = Long.MAX_VALUE;
        private Event.Send lastMessage;

        /** Null unless the request has failed. */
        private OpError error;

        /** Whether the task that this request started has sent the request's client a reply other than an error. */
        private boolean isServedByItsTask;

        /** Whether that task has also replied to another client, or has logged something after its own reply. */
        private boolean taskHasFurtherWork;

        Request(String node, long beginNanos) {
            this.node = node;
            this.beginNanos = beginNanos;
        }

        boolean wasWaitingAt(Occurrence exception) {
            return wasWaitingAt(exception, 0);
        }

        /** Whether the request was waiting when an exception was logged, or had ended at most this long before. */
        boolean wasWaitingAt(Occurrence exception, long lagNanos) {
            return beginNanos <= exception.nanos() && exception.nanos() - lagNanos <= endNanos;
        }
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Operation(Op op, String node, String client) when op.isInvoke() ->
                    waitingByClient.put(client, new Request(node, nanos));
            case Event.Operation(Op op, _, String client) -> noteEnd(nanos, op, client);
            case Event.Send send when waitingByClient.containsKey(send.src()) -> noteClientMessage(send);
            case Event.Send send -> {
                noteReplyToClient(send);
                noteCrashReply(nanos, send);
            }
            case Event.Log log -> noteLogLine(log);
            case Event.Recv(long id, _, String dest) ->
                    lastArrivalByReceiver.put(dest, new Arrival(nanos, new Cause.Arrival(id)));
            default -> {}
        }
    }

    private void noteEnd(long nanos, Op end, String client) {
        Request request = waitingByClient.remove(client);
        if (request == null) {
            return;
        }
        request.endNanos = nanos;
        request.error = end.error();
        if (end.error() != null) {
            failedByIndex.put(end.index(), request);
        }
    }

    private void noteClientMessage(Event.Send send) {
        Request request = waitingByClient.get(send.src());
        request.lastMessage = send;
        requestsByArrival.put(new Cause.Arrival(send.id()), request);
    }

    /** If a request's task sends to a waiting client, notes whether it serves its own request or another one. */
    private void noteReplyToClient(Event.Send send) {
        Request answered = waitingByClient.get(send.dest());
        if (answered == null) {
            return;
        }
        Request ofTask = requestsByArrival.get(send.attribution().task());
        if (ofTask == answered) {
            ofTask.isServedByItsTask |= !Header.isError(send.body());
        } else if (ofTask != null) {
            ofTask.taskHasFurtherWork = true;
        }
    }

    /** Notes a reply with the error "crash" that is sent in the same turn in which its request has arrived. */
    private void noteCrashReply(long nanos, Event.Send reply) {
        if (reply.request().isEmpty() || !Header.isError(reply.body())) {
            return;
        }
        Cause cause = complete(nanos, reply.src(), reply.attribution()).cause();
        boolean isCausedByItsRequest = new Cause.Arrival(reply.request().getAsLong()).equals(cause);
        if (isCausedByItsRequest && Header.of(reply.body()).code().equals(Integer.toString(CRASH_CODE))) {
            crashedAtOnce.add(cause);
        }
    }

    private void noteLogLine(Event.Log log) {
        Request ofTask = requestsByArrival.get(log.attribution().task());
        if (ofTask != null && ofTask.isServedByItsTask) {
            ofTask.taskHasFurtherWork = true;
        }
    }

    /**
     * Fills in the unknown parts of the attribution of something that a node does now. A simulated process does not
     * report its tasks, so it is assumed to handle the message that has only just arrived. That message also counts as
     * the cause if a timer has woken the node at the same moment.
     */
    public Attribution complete(long nanos, String node, Attribution reported) {
        Arrival last = lastArrivalByReceiver.get(node);
        if (last == null || nanos - last.nanos >= TURN_NANOS) {
            return reported;
        }
        boolean isWokenByArrival = reported.cause() == Cause.UNKNOWN && nanos == last.nanos;
        Cause cause = isWokenByArrival ? last.cause : reported.cause();
        Cause task = reported.task() == Cause.UNKNOWN ? last.cause : reported.task();
        return new Attribution(cause, task);
    }

    // ---- requests that wait ----

    /** Whether this task belongs to a request whose client still waits. */
    public boolean isWaiting(Cause task) {
        return waitingByClient.containsValue(requestsByArrival.get(task));
    }

    /** Whether a message is the reply to the client's request that has started this task. */
    public boolean answers(Event.Send reply, Cause task) {
        Event.Send request = requestsByArrival.get(task).lastMessage;
        return reply.dest().equals(request.src())
                && Header.of(request.body()).msgId().equals(Header.of(reply.body()).inReplyTo());
    }

    /** Returns when the oldest waiting request began, or {@code nowNanos} if no request waits. */
    public long waitingSinceNanos(long nowNanos) {
        return waitingByClient.isEmpty() ? nowNanos : waitingByClient.firstEntry().getValue().beginNanos;
    }

    // ---- which request an exception belongs to ----

    /** Whether the task or the cause of an exception is the request of the failed operation that ends with this op. */
    public boolean belongsTo(Occurrence exception, Op end) {
        return isOwner(failedByIndex.get(end.index()), exception);
    }

    /** Whether an exception that is logged right now belongs to a client's request that has only just arrived. */
    public boolean followsArrival(Occurrence exception) {
        Arrival last = lastArrivalByReceiver.get(exception.node());
        boolean isSameTurn = last != null && exception.nanos() - last.nanos < TURN_NANOS;
        return isSameTurn && isOwner(requestsByArrival.get(last.cause), exception);
    }

    /**
     * Whether an exception belongs to this request, which may be null. An exception belongs to the request of its task
     * if that was still waiting, and otherwise to the request of its cause if that was.
     */
    private boolean isOwner(Request request, Occurrence exception) {
        Request ofTask = requestsByArrival.get(exception.by().task());
        if (ofTask != null && ofTask.wasWaitingAt(exception)) {
            return ofTask == request;
        }
        Request ofCause = requestsByArrival.get(exception.by().cause());
        return ofCause != null && ofCause.wasWaitingAt(exception) && ofCause == request;
    }

    // ---- whether an exception has made a request fail ----

    /**
     * Whether an exception has left an operation without a reply, or with the error "crash". An exception on another
     * node than the client's counts only if the error reply quotes the exception's text.
     */
    public boolean hasMadeFail(Occurrence exception, String text, Op end) {
        Request request = failedByIndex.get(end.index());
        if (request == null || !request.wasWaitingAt(exception) || hasRecovered(exception)) {
            return false;
        }
        boolean isOnSameNode = request.node.equals(exception.node());
        if (end.error() instanceof OpError.Reply(int code, String errorText)) {
            return code == CRASH_CODE && (isOnSameNode || errorText.contains(text));
        }
        return end.error() instanceof OpError.Timeout && isOnSameNode;
    }

    /**
     * Whether an exception that has made an operation fail was thrown before its handler had waited for anything. Such
     * an exception cannot be a timeout.
     */
    public boolean cameAtOnce(Occurrence exception, String text, Op end) {
        Request request = failedByIndex.get(end.index());
        boolean isCausedByRequest = requestsByArrival.get(exception.by().cause()) == request;
        if (end.error() instanceof OpError.Reply(_, String errorText)) {
            return crashedAtOnce.contains(exception.by().cause()) && (isCausedByRequest || errorText.contains(text));
        }
        // There is no reply that shows which handler has thrown, and an arrival can also wake an earlier handler.
        return isCausedByRequest && !mayHaveEarlierHandler(request, exception);
    }

    /** Whether the request's node may still have been handling another request when the exception was thrown. */
    private boolean mayHaveEarlierHandler(Request request, Occurrence exception) {
        return Stream.concat(waitingByClient.values().stream(), failedByIndex.values().stream())
                .filter(other -> other != request && other.node.equals(request.node))
                .filter(other -> other.beginNanos <= exception.nanos())
                .anyMatch(other -> other.wasWaitingAt(exception) || other.error instanceof OpError.Timeout);
    }

    /** Whether an error was logged on any node while a failed operation was waiting, and the node did not recover. */
    public boolean mayHaveMadeFail(Occurrence error, Op end) {
        Request request = failedByIndex.get(end.index());
        return request != null && mayHaveMadeFail(error, request);
    }

    private boolean mayHaveMadeFail(Occurrence error, Request request) {
        return request.wasWaitingAt(error, LOG_LAG_NANOS) && !hasRecovered(error);
    }

    /** Whether the task that printed an exception went on to serve its request, and did nothing else for clients. */
    private boolean hasRecovered(Occurrence exception) {
        if (exception.effect() != Occurrence.Effect.PRINTED) {
            return false;
        }
        Request ofTask = requestsByArrival.get(exception.by().task());
        return ofTask != null && ofTask.isServedByItsTask && !ofTask.taskHasFurtherWork;
    }

    /**
     * Whether each of these occurrences of an exception can be matched with a failed request of its own. If not, the
     * nodes are able to recover from the exception.
     */
    public boolean eachMadeARequestFail(Stream<Occurrence> exceptions) {
        List<Request> unmatched = new LinkedList<>(failedByIndex.values());
        for (Occurrence exception : exceptions.toList()) {
            Optional<Request> match =
                    unmatched.stream().filter(request -> mayHaveMadeFail(exception, request)).findFirst();
            if (match.isEmpty()) {
                return false;
            }
            unmatched.remove(match.get());
        }
        return true;
    }
}
