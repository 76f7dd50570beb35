package bench.run.closing;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;

/**
 * Records when nodes reply to operations whose clients have stopped waiting. Such an operation may take effect in the
 * middle of the closing audit, so that correct nodes give different answers. The audit ignores its keys.
 */
final class LateReplies implements Journal {

    private final Map<String, String> lastMsgIdByClient = new HashMap<>();

    /** The operations that have ended with an unknown outcome, by their client and then by their last msg_id. */
    private final Map<String, Map<String, Op>> abandonedOperations = new HashMap<>();

    /** When each abandoned operation got its reply after all. */
    private final Map<Op, Long> replyNanos = new HashMap<>();

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Send send) {
            if (Message.isClient(send.src())) {
                lastMsgIdByClient.put(send.src(), send.header().msgId());
            } else if (abandonedOperations.containsKey(send.dest())) {
                noteReply(nanos, send);
            }
        } else if (event instanceof Event.Operation(Op op, _, String client) && isAbandoned(op)) {
            String msgId = lastMsgIdByClient.get(client);
            abandonedOperations.computeIfAbsent(client, _ -> new HashMap<>()).put(msgId, op);
        }
    }

    /** Whether an operation has ended with a timeout, or with another error that leaves its outcome unknown. */
    private static boolean isAbandoned(Op op) {
        return op.type() == Op.Type.INFO && op.error() != null;
    }

    private void noteReply(long nanos, Event.Send reply) {
        String requestId = reply.header().inReplyTo();
        Op answered = abandonedOperations.get(reply.dest()).remove(requestId);
        if (answered != null) {
            replyNanos.put(answered, nanos);
        }
    }

    /** Returns the abandoned operations that have got their replies at this time or later. */
    List<Op> since(long nanos) {
        return replyNanos.keySet().stream().filter(op -> replyNanos.get(op) >= nanos).toList();
    }
}
