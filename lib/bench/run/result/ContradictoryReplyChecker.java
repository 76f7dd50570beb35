package bench.run.result;

import module java.base;
import bench.check.Phrases;
import bench.check.SafetyChecker;
import bench.check.Violation;
import bench.history.Event;
import bench.history.Header;
import bench.history.History;
import bench.history.Op;
import bench.net.Message;

/**
 * Finds a client's request that gets both a success and a definite error, which says that nothing has happened. The
 * client believes whichever reply arrives first, and so may be told a lie.
 *
 * <p>The check ends when the network delivers a message twice. A forwarded cas, for example, may then succeed once, and
 * fail the second time.
 */
public final class ContradictoryReplyChecker implements SafetyChecker {

    static final String CONTRADICTORY_REPLIES = "contradictory-replies";

    private record RequestId(String client, String msgId) {}

    /** A client's request, and what the nodes have said about it so far. */
    private static final class Request {
        final String type;

        /** The operation that has sent the request; empty for the bench's own requests, such as {@code init}. */
        final Optional<Op> invocation;

        /** The header of the first reply that is a success or a definite error; null until there is one. */
        Header firstReply;

        Request(String type, Optional<Op> invocation) {
            this.type = type;
            this.invocation = invocation;
        }
    }

    private record Contradiction(Request request, long nanos, Event.Send laterReply) {}

    private final Map<String, Op> lastInvocationByClient = new HashMap<>();
    private final Map<RequestId, Request> requests = new HashMap<>();
    private final BitSet arrivedMessages = new BitSet();
    private boolean hasSeenDuplicate;
    private Optional<Contradiction> contradiction = Optional.empty();

    @Override
    public void record(long nanos, Event event) {
        if (hasSeenDuplicate || contradiction.isPresent()) {
            return;
        }
        switch (event) {
            case Event.Operation(Op op, _, String client) when op.isInvoke() -> lastInvocationByClient.put(client, op);
            case Event.Send send when Message.isClient(send.src()) -> noteRequest(send);
            case Event.Send send when Message.isClient(send.dest()) -> noteReply(nanos, send);
            case Event.Recv recv -> noteArrival(Math.toIntExact(recv.id()));
            default -> {}
        }
    }

    private void noteArrival(int message) {
        hasSeenDuplicate = arrivedMessages.get(message);
        arrivedMessages.set(message);
    }

    private void noteRequest(Event.Send send) {
        Optional<Op> invocation = Optional.ofNullable(lastInvocationByClient.get(send.src()));
        RequestId id = new RequestId(send.src(), send.header().msgId());
        requests.putIfAbsent(id, new Request(send.header().type(), invocation));
    }

    private void noteReply(long nanos, Event.Send send) {
        Header reply = send.header();
        Request request = requests.get(new RequestId(send.dest(), reply.inReplyTo()));
        if (request == null || reply.isIndefiniteError()) {
            return;
        }
        if (request.firstReply == null) {
            request.firstReply = reply;
        } else if (request.firstReply.isError() != reply.isError()) {
            contradiction = Optional.of(new Contradiction(request, nanos, send));
        }
    }

    @Override
    public List<Violation> violations(History history, List<Violation> audited) {
        return contradiction.map(found -> violationOf(found, history)).stream().toList();
    }

    private static Violation violationOf(Contradiction found, History history) {
        Request request = found.request();
        Event.Send later = found.laterReply();
        String claim =
                "A request \"%s\" got %s, and then also %s from %s."
                        .formatted(request.type, describe(request.firstReply), describe(later.header()), later.src());
        List<Op> operations = request.invocation.map(history::completionOf).stream().toList();
        Violation violation = new Violation(CONTRADICTORY_REPLIES, List.of(later), operations, _ -> List.of(claim));
        return violation.at(new Violation.Sending(later.id(), found.nanos()));
    }

    private static String describe(Header reply) {
        return reply.isError() ? "error " + reply.code() : Phrases.plain(reply.type());
    }
}
