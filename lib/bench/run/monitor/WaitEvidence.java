package bench.run.monitor;

import module java.base;
import bench.history.Event;
import bench.net.Message;
import bench.run.log.ClientRequests;

/**
 * Collects the signs that a node was waiting for something, and so may have had a good reason to give up on a client's
 * request. The bench cannot see a node's own timeouts, so it looks at faults, at the node's messages, and at the clock.
 */
final class WaitEvidence {

    /** A request that has waited this long may have run into a timeout of its node. */
    private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ClientRequests requests;

    /** The message ids of the error replies that have not arrived yet. */
    private final Set<Long> errorsInFlight = new HashSet<>();

    /** By the id of a node's unanswered request, or of the reply in flight, the node that waits for the reply. */
    private final Map<Long, String> waitingNodesByMessageId = new HashMap<>();

    private final Map<String, Long> lastErrorNanosByReceiver = new HashMap<>();
    private final Map<String, Long> lastReplyNanosByReceiver = new HashMap<>();
    private boolean hasHadFault;

    WaitEvidence(ClientRequests requests) {
        this.requests = requests;
    }

    /** Takes each event of the run. */
    void noteEvent(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> noteSend(send);
            case Event.Recv recv -> noteArrival(nanos, recv);
            case Event.Lost _, Event.Fault _ -> hasHadFault = true;
            default -> {}
        }
    }

    private void noteSend(Event.Send send) {
        if (send.header().isError()) {
            errorsInFlight.add(send.id());
        }
        if (!Message.isClient(send.dest())) {
            noteWhoWaits(send);
        }
    }

    /** Keeps track of the nodes that wait for a reply from a peer or a service. */
    private void noteWhoWaits(Event.Send send) {
        boolean isReply = send.request().isPresent();
        if (isReply) {
            waitingNodesByMessageId.remove(send.request().getAsLong());
            waitingNodesByMessageId.put(send.id(), send.dest());
        } else if (!Message.isClient(send.src()) && !send.header().msgId().isEmpty()) {
            waitingNodesByMessageId.put(send.id(), send.src());
        }
    }

    private void noteArrival(long nanos, Event.Recv recv) {
        boolean isError = errorsInFlight.remove(recv.id());
        if (isError) {
            lastErrorNanosByReceiver.put(recv.dest(), nanos);
        }
        boolean isAwaitedReply = waitingNodesByMessageId.remove(recv.id(), recv.dest());
        if (isAwaitedReply) {
            lastReplyNanosByReceiver.put(recv.dest(), nanos);
        }
    }

    /** Whether the run has had a fault or a lost message so far. */
    boolean hasHadFault() {
        return hasHadFault;
    }

    /** Whether some client has waited so long that a node's timeout may have expired. */
    boolean hasClientWaitedLong(long nowNanos) {
        return nowNanos - requests.oldestWaitStartNanos(nowNanos) >= LONG_WAIT_NANOS;
    }

    /** Whether the node has got an error reply since the oldest waiting request began. */
    boolean hasGotErrorReply(String node, long nowNanos) {
        return isWhileClientWaits(lastErrorNanosByReceiver.get(node), nowNanos);
    }

    /** Whether there is any sign at all, even one as weak as a request to a peer that was answered in time. */
    boolean hasAnySignOfWaiting(String node, long nowNanos) {
        return hasHadFault
                || hasClientWaitedLong(nowNanos)
                || hasGotErrorReply(node, nowNanos)
                || hasAskedOthers(node, nowNanos);
    }

    /** Whether the node waits for a reply, or has got a reply while a client has been waiting. */
    private boolean hasAskedOthers(String node, long nowNanos) {
        return isWhileClientWaits(lastReplyNanosByReceiver.get(node), nowNanos)
                || waitingNodesByMessageId.containsValue(node);
    }

    /** Whether a time, which is null for "never", is not before the start of the oldest waiting request. */
    private boolean isWhileClientWaits(Long nanos, long nowNanos) {
        return nanos != null && nanos >= requests.oldestWaitStartNanos(nowNanos);
    }
}
