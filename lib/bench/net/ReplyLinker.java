package bench.net;

import module java.base;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Header;
import bench.history.Journal;

/**
 * Passes the events of a run on to a journal, and adds to each reply the id of the request that it answers.
 *
 * <p>Two numbers are involved. A message's <em>id</em> is given by the network, and is unique in the run. Its
 * {@code msg_id}, which a reply repeats as {@code in_reply_to}, is chosen by the sender, and may be used more than
 * once: in a retry, for example, or after a restart.
 */
public final class ReplyLinker implements Journal {

    private final Journal journal;

    /** The ids of the requests that servers have sent, in ascending order. Most lists have a single id. */
    private final Map<ServerCall, List<Long>> serverRequests = new HashMap<>();

    /** The id of each client request that has no reply yet. */
    private final Map<ClientCall, Long> clientRequests = new HashMap<>();

    /** What a reply to a server says about its request. */
    private record ServerCall(String caller, String callee, String msgId) {}

    /** What a reply to a client says about its request. There is no callee, because any node may send the reply. */
    private record ClientCall(String client, String msgId) {}

    public ReplyLinker(Journal journal) {
        this.journal = journal;
    }

    @Override
    public void record(long nanos, Event event) {
        journal.record(nanos, event instanceof Event.Send send ? link(send) : event);
    }

    /** Returns a reply with the id of its request, if that is known, and any other message unchanged. */
    private Event.Send link(Event.Send send) {
        Header header = send.header();
        if (header.isReply()) {
            return Message.isClient(send.dest())
                    ? linkReplyToClient(send, header.inReplyTo())
                    : linkReplyToServer(send, header.inReplyTo());
        }
        if (!header.msgId().isEmpty()) {
            rememberRequest(send, header.msgId());
        }
        return send;
    }

    /**
     * Remembers a request, so that its reply can be linked. A request that a node forwards in its client's name is left
     * out, because the reply answers the message that the client itself has sent.
     */
    private void rememberRequest(Event.Send request, String msgId) {
        if (Message.isClient(request.src())) {
            clientRequests.putIfAbsent(new ClientCall(request.src(), msgId), request.id());
        } else if (!Message.isClient(request.claimedSrc())) {
            ServerCall call = new ServerCall(request.claimedSrc(), request.dest(), msgId);
            serverRequests.computeIfAbsent(call, _ -> new ArrayList<>(1)).add(request.id());
        }
    }

    private Event.Send linkReplyToClient(Event.Send reply, String inReplyTo) {
        Long requestId = clientRequests.remove(new ClientCall(reply.dest(), inReplyTo));
        return requestId == null ? reply : reply.answering(requestId);
    }

    /**
     * Links a reply to a server's request. If several requests have the same {@code msg_id}, chooses the one that the
     * replying node is handling, or else the latest.
     */
    private Event.Send linkReplyToServer(Event.Send reply, String inReplyTo) {
        ServerCall call = new ServerCall(reply.dest(), reply.src(), inReplyTo);
        List<Long> requestIds = serverRequests.getOrDefault(call, List.of());
        if (reply.attribution().owner() instanceof Cause.Arrival(long handledId)
                && Collections.binarySearch(requestIds, handledId) >= 0) {
            return reply.answering(handledId);
        }
        return requestIds.isEmpty() ? reply : reply.answering(requestIds.getLast());
    }
}
