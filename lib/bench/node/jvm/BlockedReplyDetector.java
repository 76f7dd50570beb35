package bench.node.jvm;

import module java.base;
import bench.net.Header;
import bench.net.Message;
import bench.net.StdoutLine;

/**
 * Notices a {@code Thread.sleep} that keeps a node from reading a reply that it needs. That is so if the reply is
 * unread while the handler repeats its request, or while it sleeps for as long as an rpc waits.
 */
final class BlockedReplyDetector {

    /** The helper's default timeout of an rpc. */
    private static final Duration MAX_SLEEP = Duration.ofSeconds(2);

    /** Bounds the work for a handler that sends and sleeps for ever. */
    private static final int MAX_LINES = 100;

    private final List<StdoutLine> sent = new ArrayList<>();
    private Duration slept = Duration.ZERO;
    private boolean hasReported;

    /** The node reads its input again. */
    void reset() {
        sent.clear();
        slept = Duration.ZERO;
    }

    void noteSent(StdoutLine line) {
        if (sent.size() < MAX_LINES) {
            sent.add(line);
        }
    }

    /** Notes a sleep that has ended, and describes the mistake, at most once. */
    Optional<String> noteSleep(long nanos, Stream<Message> unread) {
        slept = slept.plusNanos(nanos);
        if (hasReported || unread.limit(MAX_LINES).noneMatch(this::isAwaited)) {
            return Optional.empty();
        }
        hasReported = true;
        return Optional.of(
                "Thread.sleep stops all handlers of the node, so the messages that arrive are not "
                        + "handled. Use node.sleep or node.rpc.");
    }

    private boolean isAwaited(Message message) {
        List<String> requests =
                sent.stream().filter(line -> message.src().equals(line.dest())).map(StdoutLine::text).toList();
        return slept.compareTo(MAX_SLEEP) < 0
                ? Set.copyOf(requests).size() < requests.size()
                : !requests.isEmpty() || Header.isReply(message.text());
    }
}
