package bench.run;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Header;
import bench.net.Message;

/** Records what a node asks of services and other nodes while it owes an answer to {@code init} or the setup. */
final class StartupRequests implements Journal {

    private final Set<String> watched = new HashSet<>();
    private final Map<String, Request> latest = new HashMap<>();

    record Request(String type, String dest) {}

    /** Forgets the node's earlier requests, and records those that follow. */
    void watch(String node) {
        latest.remove(node);
        watched.add(node);
    }

    void stopWatching(String node) {
        watched.remove(node);
    }

    Optional<Request> latestOf(String node) {
        return Optional.ofNullable(latest.get(node));
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Send send && watched.contains(send.src()) && !Message.isClient(send.dest())) {
            Header header = Header.of(send.body());
            if (!header.isReply()) {
                latest.put(send.src(), new Request(header.type(), send.dest()));
            }
        }
    }
}
