package bench.run.budget;

import module java.base;
import bench.history.Event;
import bench.net.Message;

/**
 * Accounts for chain reactions: the messages that nodes send at once when they receive one from another node. A chain
 * may be long enough to flood the cluster. Longer ones, as when each acknowledgement releases the next entry of a
 * queue, must be paid for by requests, lost messages, or time.
 */
final class ChainAccount {

    /** Room for protocols with many rounds, in messages. */
    private static final int FREE_LENGTH = 100;
    /** About one second of ping-pong without latency, in messages. */
    private static final int MAX_DEBT = 3_000;
    /** A request and its reply every 10 ms. */
    private static final int MESSAGES_PER_NODE_SECOND = 200;

    private final int nodes;
    /** A message and its reply between all pairs of nodes. */
    private final long floodMessages;
    private long debt;
    private long longest;

    /** The messages that follow from one first message. */
    static final class Chain {
        private final Set<Integer> contentHashes = new HashSet<>();
        private long length;
    }

    ChainAccount(int nodes) {
        this.nodes = nodes;
        this.floodMessages = 2L * nodes * nodes;
    }

    /** A message that the chain has had before costs more, because it makes no progress. Replies often look alike. */
    void extend(Chain chain, Event.Send send) {
        longest = Math.max(longest, ++chain.length);
        if (chain.length > FREE_LENGTH + floodMessages) {
            boolean isRepeated = !Message.isReply(send.body())
                    && !chain.contentHashes.add(Objects.hash(send.src(), send.dest(), Message.withoutIds(send.body())));
            debt += isRepeated ? nodes : 1;
        }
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
        return debt > 0;
    }

    boolean isExhausted() {
        return debt > MAX_DEBT;
    }

    long longest() {
        return longest;
    }
}
