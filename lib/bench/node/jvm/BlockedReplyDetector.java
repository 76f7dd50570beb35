package bench.node.jvm;

import module java.base;
import bench.net.Message;
import bench.net.StdoutLine;

/**
 * Detects a {@code Thread.sleep} that keeps a script from reading a reply that it is waiting for.
 *
 * <p>The typical bug is a retry loop, {@code while (!acked) { send(request); Thread.sleep(100); }}. The sleep blocks
 * the whole node, so the handler that would set {@code acked} never runs. Sleeping is often harmless, though, so this
 * class only warns if an unread message looks like an awaited reply.
 */
final class BlockedReplyDetector {

    /** The default timeout of {@code node.rpc}. A node that sleeps this long has missed the reply. */
    private static final Duration RPC_TIMEOUT = Duration.ofSeconds(2);

    /** How many sent and unread messages are examined. Bounds the work for a handler that sends and sleeps forever. */
    private static final int MAX_MESSAGES = 100;

    private static final String WARNING =
            "Thread.sleep stops all handlers of the node, so the messages that arrive are not "
                    + "handled. Use node.sleep or node.rpc.";

    // What the node has sent, and how long it has slept, since it last asked for input.
    private final List<StdoutLine> sent = new ArrayList<>();
    private Duration slept = Duration.ZERO;

    private boolean hasWarned;

    /** Starts over, because the node reads its input again. */
    void reset() {
        sent.clear();
        slept = Duration.ZERO;
    }

    void noteSent(StdoutLine line) {
        if (sent.size() < MAX_MESSAGES) {
            sent.add(line);
        }
    }

    /** Records a sleep that has just ended. Returns a warning if it is the node's first sleep to block a reply. */
    Optional<String> noteSleep(long nanos, Stream<Message> unread) {
        slept = slept.plusNanos(nanos);
        if (hasWarned || unread.limit(MAX_MESSAGES).noneMatch(this::isAwaitedReply)) {
            return Optional.empty();
        }
        hasWarned = true;
        return Optional.of(WARNING);
    }

    /**
     * Whether the node seems to be waiting for this unread message. If the node has slept for less than the RPC
     * timeout, it must have sent the same request to the message's sender twice. If it has slept longer, it is enough
     * that the node has sent anything to that sender, or that the message is a reply.
     */
    private boolean isAwaitedReply(Message message) {
        List<String> requestsToSender =
                sent.stream().filter(line -> message.src().equals(line.dest())).map(StdoutLine::text).toList();
        if (slept.compareTo(RPC_TIMEOUT) < 0) {
            return hasDuplicates(requestsToSender);
        }
        return !requestsToSender.isEmpty() || message.body().header().isReply();
    }

    private static boolean hasDuplicates(List<String> lines) {
        return Set.copyOf(lines).size() < lines.size();
    }
}
