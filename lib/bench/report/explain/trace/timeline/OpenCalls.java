package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Cause;

/**
 * Tracks which requests wait for their replies while a {@link Timeline} is read, and notes where they overlap.
 *
 * <p>A call is a request that a node sends to another node or to a service. The call is open until its reply arrives.
 * Overlaps are a common cause of bugs, and three kinds are noted: a client's request that is sent while its node has an
 * open call, two open calls with the same {@code msg_id}, and a message that could serve more than one client.
 */
public final class OpenCalls {
    private final Map<Entry, MessageEntry> interruptedCalls = new HashMap<>();
    private final Set<MessageEntry> callsWithSharedId = new HashSet<>();
    private final Set<Entry> withDoubtfulOwner = new HashSet<>();

    private final Map<String, MessageEntry> lastCallByNode = new HashMap<>();
    private final Map<CallId, MessageEntry> lastCallById = new HashMap<>();

    /** By client, its request until that is answered or the client gives up. */
    private final Map<String, MessageEntry> pendingRequests = new HashMap<>();

    /** By client, the last message that the client's node has sent for the pending request. */
    private final Map<String, MessageEntry> lastSentForClient = new HashMap<>();

    /** The position at which the latest message was sent. What takes effect after it has not happened yet. */
    private long now;

    private record CallId(String node, String msgId) {}

    /** For a client's request, returns the call that the receiving node was waiting for when the request was sent. */
    public Optional<MessageEntry> callInterruptedBy(Entry request) {
        return Optional.ofNullable(interruptedCalls.get(request));
    }

    /** Whether the sender of a call had a different call with the same {@code msg_id} open at the same time. */
    public boolean hasSharedId(MessageEntry call) {
        return callsWithSharedId.contains(call);
    }

    /**
     * Whether an entry is a message that may serve another request than its {@link Entry#owner} says.
     *
     * <p>If a node does not report its tasks, a message gets the owner of whatever woke the node. But the reply for one
     * request may also resume another request, which has waited for a lock or in a queue.
     */
    public boolean hasDoubtfulOwner(Entry entry) {
        return withDoubtfulOwner.contains(entry);
    }

    /**
     * Notes that a message is sent.
     *
     * @param origin the client's request that the message serves, if any
     */
    void noteSent(MessageEntry message, Optional<MessageEntry> origin) {
        now = message.begin.position();
        if (message.isClientRequest()) {
            noteClientRequest(message);
        } else if (message.involvesClient()) {
            endRequestOf(message.dest);
        } else {
            origin.ifPresent(request -> noteWorkFor(request, message));
            if (message.wantsReply) {
                noteCall(message);
            }
        }
    }

    /** Notes that a client no longer waits for a reply. */
    void endRequestOf(String client) {
        pendingRequests.remove(client);
    }

    private void noteClientRequest(MessageEntry request) {
        pendingRequests.put(request.src, request);
        lastSentForClient.remove(request.src);

        MessageEntry call = lastCallByNode.get(request.dest);
        if (call != null && isOpen(call) && !isLostByNow(call)) {
            interruptedCalls.put(request, call);
        }
    }

    /** Notes a message between servers that, according to the journal, serves a client's request. */
    private void noteWorkFor(MessageEntry request, MessageEntry message) {
        if (mayServeAnotherRequest(message, request)) {
            withDoubtfulOwner.add(message);
        } else if (request.dest.equals(message.src)) {
            lastSentForClient.put(request.src, message);
        }
    }

    private void noteCall(MessageEntry call) {
        lastCallByNode.put(call.src, call);
        MessageEntry earlier = lastCallById.put(new CallId(call.src, call.linked.header().msgId()), call);
        if (earlier == null || !isOpen(earlier)) {
            return;
        }

        boolean isRetry =
                earlier.repetitionKey().equals(call.repetitionKey()) && !serveDifferentRequests(earlier, call);
        if (!isRetry) {
            callsWithSharedId.add(earlier);
            callsWithSharedId.add(call);
        }
    }

    private static boolean serveDifferentRequests(MessageEntry first, MessageEntry second) {
        boolean areOwnersKnown = first.owner.request().isPresent() && second.owner.request().isPresent();
        return areOwnersKnown && !first.owner.equals(second.owner);
    }

    /**
     * Whether a message may serve another client's request than the origin that the journal gives it. That happens if
     * the node does not report its tasks, is woken by a server's message, and holds another request that this message
     * may have resumed. The doubt passes on to replies, and to whatever a doubtful message causes.
     */
    private boolean mayServeAnotherRequest(MessageEntry message, MessageEntry origin) {
        if (message.request.isPresent()) {
            return hasDoubtfulOwner(message.request.get());
        }
        boolean isTaskKnown = message.linked.attribution().task() != Cause.UNKNOWN;
        if (isTaskKnown || message.cause().isEmpty()) {
            return false;
        }

        MessageEntry cause = message.cause().get();
        if (hasDoubtfulOwner(cause)) {
            return true;
        }
        return !cause.isClientRequest() && holdsAnotherRequest(message.src, origin);
    }

    private boolean holdsAnotherRequest(String node, MessageEntry origin) {
        return pendingRequests.values().stream()
                .anyMatch(other -> other != origin && other.dest.equals(node) && waitsInsideNode(other));
    }

    /** Whether a client's request has arrived, and waits for something other than a reply, such as a lock. */
    private boolean waitsInsideNode(MessageEntry request) {
        MessageEntry lastSent = lastSentForClient.get(request.src);
        boolean waitsForReply = lastSent != null && isOpen(lastSent);
        return hasArrivedByNow(request) && !waitsForReply;
    }

    private boolean isOpen(MessageEntry call) {
        return call.reply().filter(this::hasArrivedByNow).isEmpty();
    }

    private boolean hasArrivedByNow(MessageEntry message) {
        return message.hasArrived() && message.position() < now;
    }

    private boolean isLostByNow(MessageEntry message) {
        return message.loss().isPresent() && message.position() < now;
    }
}
