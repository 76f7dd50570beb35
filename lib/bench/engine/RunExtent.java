package bench.engine;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.net.Message;

/** Reads a journal to find out how much of its run a replay must cover. Logs do not count as events. */
final class RunExtent implements Journal {

    /** A node that takes requests, and writes to no other server for this long, has fallen silent. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Set<Long> decisiveMessages;
    private final Map<String, Long> lastServerMessages = new HashMap<>();
    private final Map<String, Long> lastRequests = new HashMap<>();
    private int events;
    private int eventsUntilDecisive;
    private long messages;
    private boolean hasTimeout;
    private boolean hasDeafNode;

    RunExtent(Set<Long> decisiveMessages) {
        this.decisiveMessages = decisiveMessages;
    }

    @Override
    public void record(long nanos, Event event) {
        events += event instanceof Event.Log ? 0 : 1;
        switch (event) {
            case Event.Send send -> {
                messages++;
                eventsUntilDecisive = decisiveMessages.contains(send.id()) ? events : eventsUntilDecisive;
                if (Message.isBetweenServers(send.src(), send.dest())) {
                    lastServerMessages.put(send.src(), nanos);
                }
            }
            case Event.Operation(Op op, String node, _) -> {
                hasTimeout |= op.error() instanceof OpError.Timeout;
                if (!op.isFinal()) {
                    lastRequests.put(node, nanos);
                }
            }
            case Event.NodeChange change when change.state() == Event.State.DEAF && !hasDeafNode -> {
                hasDeafNode = true;
                eventsUntilDecisive = events;
            }
            default -> { }
        }
    }

    int events() {
        return events;
    }

    long messages() {
        return messages;
    }

    /** The events up to the last decisive message, or up to the first node that went deaf if that is later. */
    int eventsUntilDecisive() {
        return eventsUntilDecisive;
    }

    /** Whether a node has left a request unanswered or has fallen silent, and not because it is deaf. */
    boolean mayBeStuck() {
        return !hasDeafNode && (hasTimeout || lastServerMessages.entrySet().stream()
                .anyMatch(last -> lastRequests.getOrDefault(last.getKey(), 0L) > last.getValue() + SILENCE_NANOS));
    }
}
