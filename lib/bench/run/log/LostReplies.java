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
 * Decides whether an exception has cost a client its reply. A handler or a timer may work for many clients, as in a
 * batch, so it may have cost any request that was waiting, unless its recorded task shows that the node has recovered.
 * Both the verdict ({@code HandlerChecker}) and the primary error ({@code CauseRanker}) rely on this decision.
 */
public final class LostReplies implements Journal {

    private static final int CRASH = 13;

    /** Reading the clock takes a process a little virtual time, but less than any message takes. */
    private static final long TURN_NANOS = DeliveryCost.NORMAL_NANOS;

    /** A process logs on another pipe than it replies on, so its line may be read a little after the reply. */
    private static final long LOG_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** By client, the oldest first. */
    private final SequencedMap<String, Request> waiting = new LinkedHashMap<>();

    private final Map<Cause, Request> byArrival = new HashMap<>();

    /** By the index of their ends in the history. */
    private final Map<Integer, Request> failed = new LinkedHashMap<>();

    private final Map<String, Arrival> lastArrivals = new HashMap<>();

    /** The requests that got the error crash as soon as they had arrived. */
    private final Set<Cause> crashedAtOnce = new HashSet<>();

    private record Arrival(long nanos, Cause cause) {}

    /** An operation of a client. */
    private static final class Request {
        private final String node;
        private final long beginNanos;
        private Event.Send lastMessage;
        private long endNanos = Long.MAX_VALUE;

        /** Null unless it has failed. */
        private OpError error;

        private boolean isServedByItsTask;

        /** Whether its task has replied to another client, or has logged something after its own reply. */
        private boolean hasFurtherWork;

        Request(String node, long beginNanos) {
            this.node = node;
            this.beginNanos = beginNanos;
        }

        boolean spans(Occurrence exception, long lagNanos) {
            return beginNanos <= exception.nanos() && exception.nanos() - lagNanos <= endNanos;
        }
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Operation(Op op, String node, String client) when op.isInvoke() ->
                    waiting.put(client, new Request(node, nanos));
            case Event.Operation(Op op, _, String client) when waiting.containsKey(client) -> {
                Request request = waiting.remove(client);
                request.endNanos = nanos;
                request.error = op.error();
                if (op.error() != null) {
                    failed.put(op.index(), request);
                }
            }
            case Event.Send send when waiting.containsKey(send.src()) -> {
                waiting.get(send.src()).lastMessage = send;
                byArrival.put(new Cause.Arrival(send.id()), waiting.get(send.src()));
            }
            case Event.Send send -> noteSend(nanos, send);
            case Event.Log log when byArrival.get(log.attribution().task()) instanceof Request own ->
                    own.hasFurtherWork |= own.isServedByItsTask;
            case Event.Recv(long id, _, String dest) ->
                    lastArrivals.put(dest, new Arrival(nanos, new Cause.Arrival(id)));
            default -> {}
        }
    }

    private void noteSend(long nanos, Event.Send send) {
        if (waiting.containsKey(send.dest()) && byArrival.get(send.attribution().task()) instanceof Request own) {
            own.isServedByItsTask |= own == waiting.get(send.dest()) && !Header.isError(send.body());
            own.hasFurtherWork |= own != waiting.get(send.dest());
        }
        if (send.request().isPresent()
                && Header.isError(send.body())
                && complete(nanos, send.src(), send.attribution()).cause() instanceof Cause.Arrival cause
                && send.request().getAsLong() == cause.message()
                && Header.of(send.body()).code().equals(Integer.toString(CRASH))) {
            crashedAtOnce.add(cause);
        }
    }

    /**
     * Fills in what a simulated process does not report of what it does just now. It handles the message that has only
     * just arrived. That is also its cause if a timer has woken it at the same moment.
     */
    public Attribution complete(long nanos, String node, Attribution by) {
        Arrival last = lastArrivals.get(node);
        return last == null || nanos - last.nanos >= TURN_NANOS
                ? by
                : new Attribution(
                        by.cause() == Cause.UNKNOWN && nanos == last.nanos ? last.cause : by.cause(),
                        by.task() == Cause.UNKNOWN ? last.cause : by.task());
    }

    private Optional<Request> ownerOf(Occurrence exception) {
        return Stream.of(exception.by().task(), exception.by().cause())
                .map(byArrival::get)
                .filter(request -> request != null && request.spans(exception, 0))
                .findFirst();
    }

    /** Whether the task that has printed it went on to serve its request, and did nothing else for clients. */
    private boolean hasRecovered(Occurrence exception) {
        return exception.effect() == Occurrence.Effect.PRINTED
                && byArrival.get(exception.by().task()) instanceof Request own
                && own.isServedByItsTask
                && !own.hasFurtherWork;
    }

    /** Whether its task or its cause is the request of this failed operation. */
    public boolean belongsTo(Occurrence exception, Op end) {
        return ownerOf(exception).filter(owner -> owner == failed.get(end.index())).isPresent();
    }

    /** Whether the exception of this moment belongs to a client's request that has only just arrived. */
    public boolean followsArrival(Occurrence exception) {
        return lastArrivals.get(exception.node()) instanceof Arrival last
                && exception.nanos() - last.nanos < TURN_NANOS
                && ownerOf(exception).filter(owner -> owner == byArrival.get(last.cause)).isPresent();
    }

    /** Whether this is the task of a request whose client still waits. */
    public boolean isWaiting(Cause task) {
        return waiting.containsValue(byArrival.get(task));
    }

    /** Whether a message is the reply to the client's request of this task. */
    public boolean answers(Event.Send reply, Cause task) {
        Event.Send request = byArrival.get(task).lastMessage;
        return reply.dest().equals(request.src())
                && Header.of(request.body()).msgId().equals(Header.of(reply.body()).inReplyTo());
    }

    /** When the oldest request began that still waits. */
    public long waitingSinceNanos(long nowNanos) {
        return waiting.isEmpty() ? nowNanos : waiting.firstEntry().getValue().beginNanos;
    }

    /** Whether it has left this operation without a reply, or with the error crash. A peer's text must be quoted. */
    public boolean hasCost(Occurrence exception, String text, Op end) {
        Request request = failed.get(end.index());
        if (request == null || !request.spans(exception, 0) || hasRecovered(exception)) {
            return false;
        }
        boolean isOwn = request.node.equals(exception.node());
        return end.error() instanceof OpError.Reply(int code, String why)
                ? code == CRASH && (isOwn || why.contains(text))
                : end.error() instanceof OpError.Timeout && isOwn;
    }

    /**
     * Whether an exception that has cost this operation came before its handler had waited for anything. An arrival can
     * also wake the handler of an earlier request. So silence proves it only if the node has served all of those.
     */
    public boolean cameAtOnce(Occurrence exception, String text, Op end) {
        Request request = failed.get(end.index());
        boolean isOwn = byArrival.get(exception.by().cause()) == request;
        if (end.error() instanceof OpError.Reply(_, String why)) {
            return crashedAtOnce.contains(exception.by().cause()) && (isOwn || why.contains(text));
        }
        return isOwn
                && Stream.concat(waiting.values().stream(), failed.values().stream())
                        .filter(it ->
                                it != request && it.node.equals(request.node) && it.beginNanos <= exception.nanos())
                        .noneMatch(it -> it.spans(exception, 0) || it.error instanceof OpError.Timeout);
    }

    /** Whether it came while this operation was failing, on any node, and the node has not recovered from it. */
    public boolean mayHaveCost(Occurrence mistake, Op end) {
        return failed.get(end.index()) instanceof Request request && mayHaveCost(mistake, request);
    }

    private boolean mayHaveCost(Occurrence mistake, Request request) {
        return request.spans(mistake, LOG_LAG_NANOS) && !hasRecovered(mistake);
    }

    /** Whether each of these has a failed request of its own. If not, the nodes can recover from the exception. */
    public boolean haveEachCostOne(Stream<Occurrence> exceptions) {
        List<Request> left = new LinkedList<>(failed.values());
        return exceptions.allMatch(each ->
                left.stream().filter(request -> mayHaveCost(each, request)).findFirst().map(left::remove).isPresent());
    }
}
