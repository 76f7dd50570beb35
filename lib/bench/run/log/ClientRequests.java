package bench.run.log;

import module java.base;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;

/**
 * Follows the clients' requests through a run: which of them still wait, which have failed, and what their tasks did.
 *
 * <p>A request's <i>task</i> is the handler that the arrival of its message has started. The journal names a task by
 * that arrival, which is a {@link Cause}.
 */
public final class ClientRequests {

    /** The requests that have not ended yet, the oldest first. */
    private final SequencedMap<String, Request> waitingByClient = new LinkedHashMap<>();

    /** All requests, by the arrival of each message that their clients have sent. */
    private final Map<Cause, Request> requestsByArrival = new HashMap<>();

    /** The failed requests, by the index in the history of the operation's end. */
    private final Map<Integer, Request> failedByIndex = new LinkedHashMap<>();

    /** An operation of a client, which may consist of several messages. */
    static final class Request {
        private final String node;
        private final long beginNanos;

        /** When the operation ended; {@code Long.MAX_VALUE} while the client still waits. */
        private long endNanos = Long.MAX_VALUE;

        /** The last message that the client has sent for this operation; null before the first. */
        private Event.Send lastMessage;

        /** Null unless the request has failed. */
        private OpError error;

        /** Whether the task that this request started has sent the request's client a reply other than an error. */
        private boolean isServedByItsTask;

        /** Whether that task has also replied to another client, or has logged something after its own reply. */
        private boolean taskHasFurtherWork;

        private Request(String node, long beginNanos) {
            this.node = node;
            this.beginNanos = beginNanos;
        }

        String node() {
            return node;
        }

        /** Whether this request's task has served it, and has done nothing else that a client could depend on. */
        boolean hasCompletedTask() {
            return isServedByItsTask && !taskHasFurtherWork;
        }

        /** Whether the request has ended with a success or a definite error. */
        boolean isAnswered() {
            boolean hasEnded = endNanos != Long.MAX_VALUE;
            return hasEnded && (error == null || (error instanceof OpError.Reply reply && reply.isDefinite()));
        }

        boolean wasWaitingAt(Occurrence exception) {
            return wasWaitingAt(exception, 0);
        }

        /** Whether the request was waiting when an exception was logged, or had ended at most this long before. */
        boolean wasWaitingAt(Occurrence exception, long lagNanos) {
            return beginNanos <= exception.nanos() && exception.nanos() - lagNanos <= endNanos;
        }
    }

    ClientRequests() {}

    /** Takes each event of the run. */
    void noteEvent(long nanos, Event event) {
        switch (event) {
            case Event.Operation(Op op, String node, String client) when op.isInvoke() ->
                    waitingByClient.put(client, new Request(node, nanos));
            case Event.Operation(Op op, _, String client) -> noteEnd(nanos, op, client);
            case Event.Send send when isWaitingClient(send.src()) -> noteClientMessage(send);
            case Event.Send send -> noteReplyToClient(send);
            case Event.Log log -> noteLogLine(log);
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
            ofTask.isServedByItsTask |= !send.header().isError();
        } else if (ofTask != null) {
            ofTask.taskHasFurtherWork = true;
        }
    }

    private void noteLogLine(Event.Log log) {
        Request ofTask = requestsByArrival.get(log.attribution().task());
        if (ofTask != null && ofTask.isServedByItsTask) {
            ofTask.taskHasFurtherWork = true;
        }
    }

    // ---- requests that wait ----

    boolean isWaitingClient(String name) {
        return waitingByClient.containsKey(name);
    }

    /** Whether this task belongs to a request whose client still waits. */
    public boolean hasWaitingClient(Cause task) {
        return waitingByClient.containsValue(requestsByArrival.get(task));
    }

    /** Whether a message is the reply to the client's request that has started this task. */
    public boolean isReplyToTask(Event.Send reply, Cause task) {
        Event.Send request = requestsByArrival.get(task).lastMessage;
        return reply.dest().equals(request.src()) && request.header().msgId().equals(reply.header().inReplyTo());
    }

    /** Returns when the oldest waiting request began, or {@code nowNanos} if no request waits. */
    public long oldestWaitStartNanos(long nowNanos) {
        return waitingByClient.isEmpty() ? nowNanos : waitingByClient.firstEntry().getValue().beginNanos;
    }

    // ---- finding requests ----

    /** Returns the request of the message that has arrived in this cause or task; null if it is no client's message. */
    Request requestOfArrival(Cause arrival) {
        return requestsByArrival.get(arrival);
    }

    /** Returns the request of the operation that ends with this op; null unless the operation has failed. */
    Request failedRequestOf(Op end) {
        return failedByIndex.get(end.index());
    }

    /** Returns the failed requests, in the order in which they have ended. */
    List<Request> failedRequests() {
        return List.copyOf(failedByIndex.values());
    }

    /**
     * Whether the request's node may still have been handling another request when the exception was thrown. That
     * includes a request that had timed out, because its handler may go on after its client has left.
     */
    boolean mayHaveEarlierHandler(Request request, Occurrence exception) {
        return Stream.concat(waitingByClient.values().stream(), failedByIndex.values().stream())
                .filter(other -> other != request && other.node.equals(request.node))
                .filter(other -> other.beginNanos <= exception.nanos())
                .anyMatch(other -> other.wasWaitingAt(exception) || other.error instanceof OpError.Timeout);
    }
}
