package bench.run.budget;

import module java.base;
import bench.history.Event;
import bench.net.Message;

/**
 * Detects message storms: messages between nodes that keep causing further messages.
 *
 * <p>A <i>chain</i> is a first message and all messages that follow from it, because a node sends them at once when it
 * receives one of the chain. A chain may be long enough to flood the cluster once. Each further message adds to a
 * <i>debt</i>, which client requests, lost messages and time pay off. The account is <i>exhausted</i> when the debt
 * gets too high. So a queue in which each acknowledgement releases the next entry is fine, but two nodes that send a
 * value back and forth for ever exhaust the account.
 *
 * <p>Some storms have no long chain that counts: each timeout starts a new chain, or a client waits all the time, which
 * makes messages free. Such storms show in messages that <i>go in circles</i>: a request leads to the next request
 * before it gets a reply, many times in a row. An example is two nodes that each forward a request to the other.
 */
final class ChainAccount {

    /** A chain may have this many messages beyond one flood, which leaves room for protocols with many rounds. */
    private static final int FREE_LENGTH = 100;

    /** The highest debt that is tolerated, in messages: about one second of ping-pong without latency. */
    private static final int MAX_DEBT = 3_000;

    /** The highest {@link #backlog} beyond what requests have paid for: ten times what counts as congestion. */
    private static final int MAX_BACKLOG = 1_000;

    /** How fast time pays off debt: each node may have a request and its reply every 10 ms. */
    private static final int MESSAGES_PER_NODE_SECOND = 200;

    /**
     * A message goes in circles if its {@link Link#depth} exceeds a path through all nodes and back by more than this.
     * The margin leaves room for a few rounds of messages that get no reply.
     */
    private static final int FREE_DEPTH = 10;

    /** A lost message may be sent again, and answered. */
    private static final int MESSAGES_PER_LOSS = 2;

    private final int nodes;

    /** The size of one flood: a message and its reply between all pairs of nodes. */
    private final long floodMessages;

    /** The number of unpaid messages. Negative if requests and losses have paid for more than was charged. */
    private long debt;

    /**
     * The messages that have gone in circles while a client waited, since the last operation ended. They become debt
     * only if an operation times out.
     */
    private long deferredDebt;

    /** The messages that have piled up in the network while others went in circles. */
    private long backlog;

    private long longestChain;

    private static final class Chain {
        /** The hashes of the messages that were charged as debt, to recognize a repeated one. */
        private final Set<Integer> contentHashes = new HashSet<>();

        private long length;

        /** The length without the messages that were sent for a waiting client. */
        private long chargedLength;
    }

    /**
     * The place of a message in its chain.
     *
     * @param depth how many of the messages that led to this message are still without a reply
     */
    record Link(Chain chain, int depth) {

        /** Returns the place of a message that begins a new chain. */
        static Link first() {
            return new Link(new Chain(), 0);
        }
    }

    ChainAccount(int nodes) {
        this.nodes = nodes;
        this.floodMessages = 2L * nodes * nodes;
    }

    /**
     * Adds a message to the chain of its cause, charges for it, and returns its place.
     *
     * @param isForClient whether a client is waiting. The message is then free, unless the client times out
     */
    Link extendChain(Link cause, Event.Send send, boolean isForClient) {
        boolean isReply = send.header().isReply();
        int depth = isReply ? Math.max(0, cause.depth - 1) : cause.depth + 1;
        Chain chain = cause.chain;
        Link link = new Link(chain, depth);
        chain.length++;
        longestChain = Math.max(longestChain, chain.length);

        if (!isForClient) {
            charge(chain, send, isReply);
        } else if (goesInCircles(link)) {
            deferredDebt++;
        }
        return link;
    }

    /**
     * Adds to the debt if the chain has used up its free messages. A message that the chain has had before costs more,
     * because it makes no progress. That does not hold for replies, which often look alike.
     */
    private void charge(Chain chain, Event.Send send, boolean isReply) {
        chain.chargedLength++;
        if (chain.chargedLength <= FREE_LENGTH + floodMessages) {
            return;
        }
        if (isReply) {
            debt++;
            return;
        }
        int contentHash = Objects.hash(send.src(), send.dest(), Message.withoutIds(send.body().text()));
        boolean isNew = chain.contentHashes.add(contentHash);
        debt += isNew ? 1 : nodes;
    }

    private boolean goesInCircles(Link link) {
        return link.depth > FREE_DEPTH + 2 * nodes;
    }

    /**
     * Updates the backlog as a message is sent. A congested network slows every chain down, so that none gets long
     * enough to run into debt. So while a chain goes in circles, requests must also pay for the messages in flight.
     *
     * @param piledUp the number of messages in flight; 0 if they are few, or if a fault explains them
     */
    void noteCongestion(Link sent, long piledUp) {
        backlog = goesInCircles(sent) ? piledUp : Math.min(backlog, piledUp);
    }

    /** Forgets the deferred debt, because the work for clients so far was of use, or a fault has prolonged it. */
    void forgiveDeferredDebt() {
        deferredDebt = 0;
    }

    /** Turns the deferred debt into real debt, because an operation has timed out without a fault. */
    void chargeDeferredDebt() {
        debt += deferredDebt;
        deferredDebt = 0;
    }

    /** Notes a client's request, which pays for one flood. */
    void noteRequest() {
        debt -= floodMessages;
    }

    void noteLoss() {
        debt -= MESSAGES_PER_LOSS;
    }

    /** Reduces the debt at the end of a window of time. Unlike a request, this never makes the debt negative. */
    void endWindow() {
        int messagesPerWindow = nodes * MESSAGES_PER_NODE_SECOND / RunBudget.WINDOWS_PER_SECOND;
        debt -= Math.clamp(debt, 0, messagesPerWindow);
    }

    /** Whether there are unpaid messages, so that a storm may have begun. */
    boolean isSuspect() {
        return debt + backlog > 0;
    }

    /** Whether the run must be stopped as a message storm. */
    boolean isExhausted() {
        long credit = Math.max(0, -debt);
        return debt > MAX_DEBT || backlog - credit > MAX_BACKLOG;
    }

    /** Returns the length of the longest chain so far, in messages. */
    long longestChain() {
        return longestChain;
    }
}
