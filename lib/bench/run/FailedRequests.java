package bench.run;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Header;
import bench.net.Message;

/** Records the last request of each type that each node has failed. */
final class FailedRequests implements Journal {

    /** The body of each client's latest request. */
    private final Map<String, String> latest = new HashMap<>();
    private final Map<List<String>, Request> byNodeAndType = new LinkedHashMap<>();

    /** @param end the end of the operation that it belonged to */
    record Request(String node, String body, Op end) {

        String type() {
            return Header.of(body).type();
        }
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Send send && Message.isClient(send.src())) {
            latest.put(send.src(), send.body());
        } else if (event instanceof Event.Operation(Op op, String node, String client) && op.error() != null
                && !RegisterCall.isNegativeAnswer(op)) {
            Request failed = new Request(node, latest.get(client), op);
            byNodeAndType.put(List.of(node, failed.type()), failed);
        }
    }

    List<Request> all() {
        return List.copyOf(byNodeAndType.values());
    }
}
