package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Cause;

/** Follows which requests wait for their replies while a {@link Timeline} is read, and notes where they overlap. */
public final class OpenCalls {
    /** By a client's request, the call for whose reply its node was waiting when it came. */
    public final Map<Entry, MessageEntry> interrupted = new HashMap<>();

    /** Different requests of one node that had the same msg_id at the same time. */
    public final Set<Entry> withEqualIds = new HashSet<>();

    private final Map<String, MessageEntry> lastOfNode = new HashMap<>();
    private final Map<CallId, MessageEntry> lastWithId = new HashMap<>();

    /** By client, its request until that is answered, or the client gives up. */
    private final Map<String, MessageEntry> ofClients = new HashMap<>();

    /** By client, the last message that its node has sent for that request. */
    private final Map<String, MessageEntry> lastForClient = new HashMap<>();

    private record CallId(String node, String msgId) {}

    /** @param origin the client's request that the message serves */
    void note(MessageEntry message, Optional<MessageEntry> origin) {
        if (message.isClientRequest()) {
            ofClients.put(message.src, message);
            lastForClient.remove(message.src);
            if (lastOfNode.get(message.dest) instanceof MessageEntry call && isOpen(call) && call.loss().isEmpty()) {
                interrupted.put(message, call);
            }
        } else if (message.isOfClient()) {
            end(message.dest);
        } else {
            if (origin.isPresent() && isInDoubt(message, origin.get())) {
                message.hasDoubtfulOwner = true;
            } else if (origin.isPresent() && origin.get().dest.equals(message.src)) {
                lastForClient.put(origin.get().src, message);
            }
            if (message.wantsReply) {
                noteCall(message);
            }
        }
    }

    /** This client waits no longer. */
    void end(String client) {
        ofClients.remove(client);
    }

    private void noteCall(MessageEntry call) {
        lastOfNode.put(call.src, call);
        if (lastWithId.put(new CallId(call.src, call.linked.header().msgId()), call) instanceof MessageEntry earlier
                && isOpen(earlier)
                && (!earlier.content().equals(call.content()) || isForOtherClient(earlier, call))) {
            withEqualIds.addAll(List.of(earlier, call));
        }
    }

    private static boolean isForOtherClient(MessageEntry one, MessageEntry other) {
        return one.owner.request().isPresent() && other.owner.request().isPresent() && !one.owner.equals(other.owner);
    }

    private boolean isInDoubt(MessageEntry message, MessageEntry origin) {
        if (message.request.isPresent()) {
            return message.request.get().hasDoubtfulOwner;
        } else if (message.linked.attribution().task() != Cause.UNKNOWN || message.cause().isEmpty()) {
            return false;
        }
        MessageEntry cause = message.cause().get();
        return cause.hasDoubtfulOwner
                || !cause.isClientRequest()
                        && ofClients.values().stream()
                                .anyMatch(other ->
                                        other != origin && other.dest.equals(message.src) && waitsWithinNode(other));
    }

    private boolean waitsWithinNode(MessageEntry request) {
        return request.hasArrived() && !(lastForClient.get(request.src) instanceof MessageEntry last && isOpen(last));
    }

    private static boolean isOpen(MessageEntry call) {
        return call.reply.isEmpty() || !call.reply.get().hasArrived();
    }
}
