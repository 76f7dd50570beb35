package bench.run;

import module java.base;
import bench.history.Cause;
import bench.history.Event;
import bench.net.Header;
import bench.net.Message;

/**
 * Follows each request to its reply, to tell whether its handler has failed without having waited. What a node does
 * after a wait has another cause than the request: a reply, a timer, or whatever has released a lock.
 */
final class OpenRequests {

    private final Map<Call, Request> byCall = new HashMap<>();
    private final Map<Cause, Request> byArrival = new HashMap<>();
    /** By node, the requests of clients that it has not answered. */
    private final Map<String, Set<Request>> ofClients = new HashMap<>();

    private record Call(String asker, String msgId) {
    }

    private enum State {
        OPEN,
        SERVED,
        CRASHED_AT_ONCE,
        FAILED_OTHERWISE
    }

    static final class Request {
        final String asker;
        private final String node;
        private final Cause arrival;
        private State state = State.OPEN;
        /** The requests of clients that were open on its node when that threw. */
        private List<Request> concurrent = List.of();

        private Request(Event.Send send) {
            this.asker = send.claimedSrc();
            this.node = send.dest();
            this.arrival = new Cause.Arrival(send.id());
        }

        /**
         * Whether the exception that followed its arrival has ended its handler. An arrival can also wake the handler
         * of an earlier request. So silence proves that only if the node has served all the others.
         */
        boolean hasFailedAtOnce() {
            return state == State.CRASHED_AT_ONCE || state == State.OPEN && Message.isClient(asker)
                    && concurrent.stream().allMatch(other -> other == this || other.state == State.SERVED);
        }
    }

    void noteSend(Event.Send send, Header header, Cause cause) {
        if (header.isReply()) {
            if (byCall.remove(new Call(send.dest(), header.inReplyTo())) instanceof Request answered) {
                close(answered, header, cause);
            }
        } else if (!header.msgId().isEmpty()) {
            open(new Request(send), header.msgId());
        }
    }

    private void open(Request request, String msgId) {
        byCall.put(new Call(request.asker, msgId), request);
        byArrival.put(request.arrival, request);
        if (Message.isClient(request.asker)) {
            ofClientsOn(request.node).add(request);
        }
    }

    /** A request that has crashed stays known, because a node may log its exception after its reply. */
    private void close(Request request, Header reply, Cause cause) {
        ofClientsOn(request.node).remove(request);
        if (reply.isError() && reply.code().equals(String.valueOf(HandlerChecker.CRASH))
                && cause.equals(request.arrival)) {
            request.state = State.CRASHED_AT_ONCE;
        } else {
            request.state = reply.isError() ? State.FAILED_OTHERWISE : State.SERVED;
            byArrival.remove(request.arrival);
        }
    }

    /** Notes an exception. Returns the request whose arrival has caused it, if any. */
    Optional<Request> noteException(Cause cause) {
        Optional<Request> arrived = Optional.ofNullable(byArrival.get(cause));
        arrived.ifPresent(request -> request.concurrent = List.copyOf(ofClientsOn(request.node)));
        return arrived;
    }

    private Set<Request> ofClientsOn(String node) {
        return ofClients.computeIfAbsent(node, _ -> new HashSet<>());
    }
}
