package bench.report.explain.trace.choose;

import module java.base;
import bench.history.Op;
import bench.net.Service;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.Timeline;

/**
 * Adds to a {@link Slice} the events around one operation of a client: all that the operation has caused, the requests
 * that its node got meanwhile, and the messages by which other nodes could have learned of it.
 *
 * <p>The bench does not know what a message means, so the last part goes by who could have known. At first, only the
 * node that got the request is informed. Any message that an informed node sends may carry the operation, and informs
 * its receiver in turn. Such a message is called a carrier. For example, a broadcast to n0 may reach n2 through the
 * gossip n0 → n1 and a later n1 → n2.
 */
final class OperationCauses {
    private final Timeline timeline;
    private final ProofEvents proof;
    private final Slice slice;
    private final Op operation;

    /** The client's request. */
    private final Entry request;

    /** The reply to the request, or else the event with which the operation ended. */
    private final Entry end;

    /** By informed node, the first message that could have told it of the operation. */
    private final Map<String, Entry> informedBy = new HashMap<>();

    /** The links that have had a carrier so far. A link is a sender, a receiver and a kind of message. */
    private final Set<Shape.Link> usedLinks = new HashSet<>();

    OperationCauses(Timeline timeline, ProofEvents proof, Slice slice, Op operation) {
        this.timeline = timeline;
        this.proof = proof;
        this.slice = slice;
        this.operation = operation;

        List<Entry> exchange = proof.exchangeOf(operation);
        this.request = exchange.getFirst();
        this.end = exchange.getLast();
        informedBy.put(request.dest, request);
    }

    /** Adds the events to the slice, given all messages of the slice in order. */
    void addToSlice(List<MessageEntry> messages) {
        for (Entry entry : proof.entriesByOperation.get(operation)) {
            slice.add(entry, roleOf(entry));
        }
        Optional<MessageEntry> interruptedCall = timeline.openCalls().callInterruptedBy(request);
        slice.addIfPresent(interruptedCall.filter(call -> call.reply().isPresent()), Role.CAUSE);

        for (MessageEntry message : messages) {
            if (isConcurrentRequest(message)) {
                slice.add(message, Role.CONTEXT);
            }
            if (mayCarryOperation(message)) {
                addCarrier(message);
                informReceiver(message);
            }
        }
    }

    /**
     * Returns the role of one of the operation's events. Traffic with clients and messages to services are causes. So
     * is whatever reaches a node of the proof, except for replies.
     */
    private Role roleOf(Entry entry) {
        boolean isReply = entry instanceof MessageEntry message && message.request.isPresent();
        boolean tellsNodeOfProof = slice.proofNodes.contains(entry.dest) && !isReply;
        boolean isCause = entry.involvesClient() || Service.NAMES.contains(entry.dest) || tellsNodeOfProof;
        return isCause ? Role.CAUSE : Role.CONTEXT;
    }

    /** Whether this is another client's request that reached the operation's node before that node replied. */
    private boolean isConcurrentRequest(MessageEntry message) {
        boolean isDuringOperation =
                message.position() > request.position() && message.position() < end.begin.position();
        return message.isClientRequest() && message.dest.equals(request.dest) && isDuringOperation;
    }

    /** Whether an informed node sends this message to another server, and the message could tell of the operation. */
    private boolean mayCarryOperation(MessageEntry message) {
        Entry senderInformedBy = informedBy.get(message.src);
        boolean isSenderInformed = senderInformedBy != null && senderInformedBy.position() <= message.begin.position();
        if (!isSenderInformed || message.involvesClient()) {
            return false;
        }

        Optional<Op> served = message.owner.operation();
        boolean servesOtherOperation = served.isPresent() && !served.get().equals(operation);
        return !servesOtherOperation && !onlyAcknowledgesUnchosenRequest(message);
    }

    private boolean onlyAcknowledgesUnchosenRequest(MessageEntry message) {
        boolean answersUnchosenRequest = message.request.isPresent() && !slice.roles.containsKey(message.request.get());
        return answersUnchosenRequest && message.hasNoPayload();
    }

    /** Notes that a carrier has used its link, and adds the carrier to the slice if it is worth showing. */
    private void addCarrier(MessageEntry message) {
        boolean isFromOperationsNode = informedBy.get(message.src) == request;
        boolean isFirstOnLink = usedLinks.add(message.linkKey());
        if (isWorthShowing(message, isFromOperationsNode, isFirstOnLink)) {
            slice.add(message, isFromOperationsNode ? roleOf(message) : Role.CONTEXT);
        }
    }

    private boolean isWorthShowing(MessageEntry carrier, boolean isFromOperationsNode, boolean isFirstOnLink) {
        if (isFromOperationsNode && carrier.begin.position() < end.position()) {
            return true; // the node sent it while it worked on the operation
        }
        if (!isFirstOnLink) {
            return false; // an earlier message on this link had the same chance to carry the operation
        }
        if (!proof.namesMessages()) {
            return true; // any message may be the one that matters
        }
        // The finding names the messages that matter, so only a direct message to a node of the proof adds anything.
        return isFromOperationsNode && slice.proofNodes.contains(carrier.dest);
    }

    /** Marks the receiver of a carrier as informed. For a node of the proof, adds the whole route from the request. */
    private void informReceiver(MessageEntry message) {
        if (!message.hasArrived() || message.isToService() || informedBy.containsKey(message.dest)) {
            return;
        }
        informedBy.put(message.dest, message);

        if (slice.proofNodes.contains(message.dest)) {
            for (Entry hop = message; hop != request; hop = informedBy.get(hop.src)) {
                slice.add(hop, Role.CAUSE);
            }
        }
    }
}
