package bench.net;

import module java.base;
import bench.history.BodyMemo;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;

/** Passes the events of a run on to a journal, and adds to each reply the number of the request that it answers. */
public final class ReplyLinker implements Journal {
    private final Journal journal;
    private final BodyMemo<Header> headers = new BodyMemo<>(send -> Header.of(send.body()));

    /** The numbers of the requests of servers that a reply could mean, in rising order. Mostly there is one. */
    private final Map<Call, List<Long>> ofServers = new HashMap<>();

    /** The requests of clients, until they are answered. Any node may do that. */
    private final Map<ClientCall, Long> ofClients = new HashMap<>();

    private record Call(String asker, String asked, String msgId) {}

    private record ClientCall(String client, String msgId) {}

    public ReplyLinker(Journal journal) {
        this.journal = journal;
    }

    @Override
    public void record(long nanos, Event event) {
        journal.record(nanos, event instanceof Event.Send send ? link(send) : event);
    }

    private Event.Send link(Event.Send send) {
        Header header = headers.get(send);
        if (header.isReply() && Message.isClient(send.dest())) {
            return ofClients.remove(new ClientCall(send.dest(), header.inReplyTo())) instanceof Long request
                    ? send.answering(request)
                    : send;
        } else if (header.isReply()) {
            return answer(send, new Call(send.dest(), send.src(), header.inReplyTo()));
        } else if (!header.msgId().isEmpty()) {
            ask(send, header.msgId());
        }
        return send;
    }

    /** A request that a node forwards in its client's name is still the one that the client has sent. */
    private void ask(Event.Send request, String msgId) {
        if (Message.isClient(request.src())) {
            ofClients.putIfAbsent(new ClientCall(request.src(), msgId), request.id());
        } else if (!Message.isClient(request.claimedSrc())) {
            ofServers
                    .computeIfAbsent(new Call(request.claimedSrc(), request.dest(), msgId), _ -> new ArrayList<>(1))
                    .add(request.id());
        }
    }

    /** Of several requests with one msg_id, a reply answers the one that its sender handles, or else the last. */
    private Event.Send answer(Event.Send reply, Call call) {
        List<Long> candidates = ofServers.getOrDefault(call, List.of());
        if (reply.attribution().owner() instanceof Cause.Arrival(long handled)
                && Collections.binarySearch(candidates, handled) >= 0) {
            return reply.answering(handled);
        }
        return candidates.isEmpty() ? reply : reply.answering(candidates.getLast());
    }
}
