package bench.run.budget;

import module java.base;
import bench.history.Event;
import bench.net.Message;

/**
 * Accounts for chain reactions: the messages that nodes send at once when they receive one from another node. A chain
 * may be long enough to flood the cluster. Longer ones, as when each acknowledgement releases the next entry of a
 * queue, must be paid for by requests, lost messages, or time.
 *
 * <p>Some storms have no long chain that counts: each timeout starts a new one, or a client waits all the time. They
 * show in messages that go in circles, which means that a question leads to the next one before it gets an answer.
 */
final class ChainAccount {

    /** Room for protocols with many rounds, in messages. */
    private static final int FREE_LENGTH = 100;

    /** About one second of ping-pong without latency, in messages. */
    private static final int MAX_DEBT = 3_000;

    /** Ten times what counts as congestion, beyond the messages that requests have paid for. */
    private static final int MAX_BACKLOG = 1_000;

    /** A request and its reply every 10 ms. */
    private static final int MESSAGES_PER_NODE_SECOND = 200;

    /** Beyond a way through all nodes and back. It leaves room for a few rounds of messages that get no reply. */
    private static final int FREE_DEPTH = 10;

    private final int nodes;
    private final Predicate<String> isReplyBody;

    /** A message and its reply between all pairs of nodes. */
    private final long floodMessages;

    private long debt;
    private long longest;

    /** The messages that have gone in circles while a client waited, since the last operation ended. */
    private long deferredDebt;

    /** The messages that have piled up in the network while others went in circles. */
    private long backlog;

    /** The messages that follow from one first message. */
    private static final class Chain {
        private final Set<Integer> contentHashes = new HashSet<>();
        private long length;

        /** Without the messages that were sent for a waiting client. */
        private long chargedLength;
    }

    /**
     * The place of a message in its chain.
     *
     * @param depth how many of the messages that led to it are still without a reply
     */
    record Link(Chain chain, int depth) {

        static Link first() {
            return new Link(new Chain(), 0);
        }
    }

    ChainAccount(int nodes, Predicate<String> isReplyBody) {
        this.isReplyBody = isReplyBody;
        this.nodes = nodes;
        this.floodMessages = 2L * nodes * nodes;
    }

    /** Adds a message to the chain of its cause. It is free if it is work for a client, unless that times out. */
    Link extend(Link cause, Event.Send send, boolean isForClient) {
        boolean isReply = isReplyBody.test(send.body());
        Link link = new Link(cause.chain, Math.max(0, cause.depth + (isReply ? -1 : 1)));
        longest = Math.max(longest, ++link.chain.length);
        if (isForClient) {
            deferredDebt += goesInCircles(link) ? 1 : 0;
        } else if (++link.chain.chargedLength > FREE_LENGTH + floodMessages) {
            debt += !isReply && isRepeated(link.chain, send) ? nodes : 1;
        }
        return link;
    }

    /** A message that the chain has had before costs more, because it makes no progress. Replies often look alike. */
    private static boolean isRepeated(Chain chain, Event.Send send) {
        return !chain.contentHashes.add(Objects.hash(send.src(), send.dest(), Message.withoutIds(send.body())));
    }

    private boolean goesInCircles(Link link) {
        return link.depth > FREE_DEPTH + 2 * nodes;
    }

    /**
     * A congested network slows every chain down, so that none gets long. While one goes in circles, requests must
     * pay for the messages in flight.
     *
     * @param piledUp the messages in flight as this one is sent; 0 if they are few, or if a fault explains them
     */
    void noteCongestion(Link sent, long piledUp) {
        backlog = goesInCircles(sent) ? piledUp : Math.min(backlog, piledUp);
    }

    /** The work for clients so far was of use, or a fault has prolonged it. */
    void forgiveDeferredDebt() {
        deferredDebt = 0;
    }

    void chargeDeferredDebt() {
        debt += deferredDebt;
        deferredDebt = 0;
    }

    void noteRequest() {
        debt -= floodMessages;
    }

    /** The message may be sent again, and answered. */
    void noteLoss() {
        debt -= 2;
    }

    /** Time pays off debt, but cannot be saved up. */
    void endWindow() {
        debt -= Math.clamp(debt, 0, nodes * MESSAGES_PER_NODE_SECOND / RunBudget.WINDOWS_PER_SECOND);
    }

    boolean isSuspect() {
        return debt + backlog > 0;
    }

    boolean isExhausted() {
        return debt > MAX_DEBT || backlog + Math.min(debt, 0) > MAX_BACKLOG;
    }

    long longest() {
        return longest;
    }
}
