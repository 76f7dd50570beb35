package bench.run.closing;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Header;
import bench.net.Message;

/** Records when nodes finish the operations whose clients have stopped waiting. */
public final class LateReplies implements Journal {

    /** The body of each client's latest request. */
    private final Map<String, String> latest = new HashMap<>();

    /** By client and {@code msg_id}. */
    private final Map<String, Map<String, Op>> pending = new HashMap<>();

    private final Map<Op, Long> replyNanos = new HashMap<>();

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Send send && Message.isClient(send.src())) {
            latest.put(send.src(), send.body());
        } else if (event instanceof Event.Send send
                && pending.containsKey(send.dest())
                && pending.get(send.dest()).remove(Header.of(send.body()).inReplyTo()) instanceof Op op) {
            replyNanos.put(op, nanos);
        } else if (event instanceof Event.Operation(Op op, _, String client)
                && op.type() == Op.Type.INFO
                && op.error() != null) {
            pending.computeIfAbsent(client, _ -> new HashMap<>()).put(Header.of(latest.get(client)).msgId(), op);
        }
    }

    /** The operations that have got their replies at this time or later. */
    public List<Op> since(long nanos) {
        return replyNanos.keySet().stream().filter(op -> replyNanos.get(op) >= nanos).toList();
    }
}
