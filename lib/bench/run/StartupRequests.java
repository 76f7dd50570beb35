package bench.run;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Header;
import bench.net.Message;

/**
 * Remembers the last request that each node has sent to a service or a peer while the bench waited for the node to
 * answer {@code init} or the workload's setup. If the node never answers, it probably still waits for the reply to that
 * request, so the error message names the request.
 */
final class StartupRequests implements Journal {

    private final Set<String> watchedNodes = new HashSet<>();
    private final Map<String, Request> latestByNode = new HashMap<>();

    record Request(String type, String dest) {}

    /** Forgets the node's earlier requests, and records those that follow. */
    void watch(String node) {
        latestByNode.remove(node);
        watchedNodes.add(node);
    }

    void stopWatching(String node) {
        watchedNodes.remove(node);
    }

    /** Returns the last request that the node has sent while it was watched; empty if it has sent none. */
    Optional<Request> latestOf(String node) {
        return Optional.ofNullable(latestByNode.get(node));
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Send send && watchedNodes.contains(send.src()) && !Message.isClient(send.dest())) {
            Header header = Header.of(send.body());
            boolean expectsReply = !header.isReply() && !header.msgId().isEmpty();
            if (expectsReply) {
                latestByNode.put(send.src(), new Request(header.type(), send.dest()));
            }
        }
    }
}
