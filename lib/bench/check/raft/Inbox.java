package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.Reply;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
import bench.history.Cause;
import bench.history.Event.Send;
import tools.jackson.databind.JsonNode;

/**
 * The Raft requests that one node has received but not answered yet. Matches each reply of the node with its request,
 * which is needed because a reply such as {@code success: true} does not say what it accepts.
 */
final class Inbox {

    /** In the order of arrival. */
    private final List<Delivery> unanswered = new ArrayList<>();

    /** The deliveries that an unmatched reply may have answered. They stay in the inbox, since it may not have. */
    private final Set<Delivery> possiblyAnswered = Collections.newSetFromMap(new IdentityHashMap<>());

    void add(Delivery delivery) {
        unanswered.add(delivery);
    }

    void clear() {
        unanswered.clear();
        possiblyAnswered.clear();
    }

    List<Delivery> unanswered() {
        return Collections.unmodifiableList(unanswered);
    }

    /** Returns the unanswered request that has this sender and {@code msg_id}, and leaves it in the inbox. */
    Optional<Request> find(String sender, JsonNode msgId) {
        if (msgId.isMissingNode()) {
            return Optional.empty();
        }
        return unanswered.stream()
                .filter(delivery -> delivery.isFrom(sender) && delivery.msgId().equals(msgId))
                .map(Delivery::request)
                .findFirst();
    }

    /**
     * Returns the request that a reply answers, and counts it as answered. Returns empty if no request fits, or if
     * several different ones do.
     *
     * @param inReplyTo the reply's {@code in_reply_to}, or a missing node
     */
    Optional<Delivery> takeAnswered(Send send, Reply reply, JsonNode inReplyTo) {
        List<Delivery> matches = candidateRequests(send, reply, inReplyTo);
        boolean isUnambiguous = matches.size() == 1 || matches.stream().map(Delivery::request).distinct().count() == 1;
        if (!isUnambiguous) {
            possiblyAnswered.addAll(matches);
            return Optional.empty();
        }

        // Equal requests differ in the node's obligations when they arrived. Say a heartbeat of term 1 reaches n1
        // twice, before and after n1 votes in term 2. Accepting the first copy is allowed, and the reply does not say
        // which copy it answers. So the reply is checked against the oldest, which also stays for the next reply.
        Delivery newest = matches.getLast();
        unanswered.removeIf(delivery -> delivery == newest);
        return Optional.of(matches.getFirst());
    }

    /**
     * Returns the requests that a reply may answer: usually the one that the reply {@linkplain #isLinked is linked} to.
     * If no link singles out one request, the term of an accepting reply narrows the choice.
     */
    private List<Delivery> candidateRequests(Send send, Reply reply, JsonNode inReplyTo) {
        List<Delivery> possible = new ArrayList<>();
        List<Delivery> identified = new ArrayList<>();
        for (Delivery delivery : unanswered) {
            if (delivery.isFrom(send.dest()) && isRightKindOfReply(reply, delivery.request())) {
                possible.add(delivery);
                if (isLinked(delivery, send, inReplyTo)) {
                    identified.add(delivery);
                }
            }
        }
        if (identified.size() == 1) {
            return identified;
        }

        boolean hasNoLink = identified.isEmpty() && inReplyTo.isMissingNode();
        if (hasNoLink) {
            // A node may acknowledge an old request in a new term. So the term is no proof that a reply belongs to a
            // request which may already have its answer.
            List<Delivery> ofSameTerm = narrowByTerm(possible, reply);
            return possiblyAnswered.containsAll(ofSameTerm) ? List.of() : ofSameTerm;
        }
        // Even in_reply_to can fit several requests, because a restarted node uses its msg_ids again.
        return narrowByTerm(identified, reply);
    }

    /** Keeps the requests of an accepting reply's term. A refusal's term is no clue, because it may be a later one. */
    private static List<Delivery> narrowByTerm(List<Delivery> candidates, Reply reply) {
        if (reply.isAccepted() && reply.term() > 0) {
            return candidates.stream().filter(delivery -> delivery.request().term() == reply.term()).toList();
        }
        return candidates;
    }

    /** Whether a vote answers a request for votes, or an acknowledgement answers entries or a snapshot. */
    private static boolean isRightKindOfReply(Reply reply, Request request) {
        boolean asksForVote = request instanceof RequestVote;
        return reply.isVote() == asksForVote;
    }

    /**
     * Whether a reply names this request in {@code in_reply_to}. A reply without that field is linked to the request
     * whose arrival made the node send it.
     */
    private static boolean isLinked(Delivery delivery, Send reply, JsonNode inReplyTo) {
        if (!inReplyTo.isMissingNode()) {
            return delivery.msgId().equals(inReplyTo);
        }
        return reply.attribution().owner() instanceof Cause.Arrival(long messageId)
                && delivery.send().id() == messageId;
    }
}
