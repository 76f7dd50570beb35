package bench.report.explain.trace.choose;

import module java.base;
import bench.history.Op;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.Timeline;

/**
 * Finds the events that led to the proof of a finding, and adds them to the {@link Slice} of events that a trace may
 * show. The proof consists of the events that the checker has named as evidence. The search follows three kinds of
 * link:
 *
 * <ul>
 * <li>from a client's operation to the messages that were sent for it,
 * <li>from a message to the earlier message that caused it,
 * <li>from a request to a key-value store to the earlier writes of the same key.
 * </ul>
 *
 * <p>{@link StoreCauses} follows the last kind.
 */
public final class CauseFinder {

    /** A run with at most this many operations has been shrunk, or nearly so, and each of them may matter. */
    static final int FEW_OPERATIONS = 10;

    /** Enough causes to get from a reply through a leader and its quorum back to the request. */
    static final int MAX_CAUSES = 6;

    private final Timeline timeline;
    private final ProofEvents proof;
    private final Slice slice;

    /** All messages up to the end of the slice, in order. */
    private final List<MessageEntry> messages;

    private CauseFinder(Timeline timeline, ProofEvents proof, Slice slice) {
        this.timeline = timeline;
        this.proof = proof;
        this.slice = slice;
        this.messages = MessageEntry.messagesIn(slice.entries).toList();
    }

    /** Adds the causes of a proof to a slice that already has the proof's own events. */
    static void addCausesTo(Slice slice, Timeline timeline, ProofEvents proof) {
        CauseFinder finder = new CauseFinder(timeline, proof, slice);

        // Each kind of link starts from what the earlier kinds have added.
        finder.addOperations();
        finder.addMessages();
        new StoreCauses(timeline, slice, finder.messages).addToSlice(proof);
    }

    /** Returns an event, the message that caused it, the cause of that message, and so on, up to a limit. */
    public static List<Entry> causalChainOf(Entry effect) {
        List<Entry> chain = new ArrayList<>();
        Optional<? extends Entry> next = Optional.of(effect);
        while (next.isPresent() && chain.size() < MAX_CAUSES) {
            chain.add(next.get());
            next = causeOf(next.get());
        }
        return chain;
    }

    /** Returns the message that caused an event. For a reply that a timer has sent, that is the request. */
    private static Optional<MessageEntry> causeOf(Entry entry) {
        if (entry.cause().isEmpty() && entry instanceof MessageEntry message) {
            return message.request;
        }
        return entry.cause();
    }

    /** Adds the events of the proof's last operations, and those of all other operations if the run has few. */
    private void addOperations() {
        proof.operations.reversed().stream().limit(FEW_OPERATIONS).forEach(this::addOperation);

        List<Op> beforeFinalReads = proof.entriesByOperation.keySet().stream().filter(op -> !op.isFinal()).toList();
        boolean proofHasOnlyFinalReads = !proof.operations.isEmpty() && proof.operations.stream().allMatch(Op::isFinal);
        if (beforeFinalReads.size() <= FEW_OPERATIONS) {
            beforeFinalReads.forEach(this::addOperation);
        } else if (proofHasOnlyFinalReads) {
            // Final reads alone lead to no cause, so the operation with the most irregular events is the sample.
            beforeFinalReads.stream()
                    .filter(op -> op.value() != null)
                    .max(Comparator.comparingLong(this::countIrregularEvents))
                    .ifPresent(this::addOperation);
        }
    }

    private void addOperation(Op operation) {
        new OperationCauses(timeline, proof, slice, operation).addToSlice(messages);
    }

    private long countIrregularEvents(Op operation) {
        return proof.entriesByOperation.get(operation).stream().filter(this::isIrregular).count();
    }

    /** Whether an event is a disturbance, an error, or a request that overlaps with an open call of its node. */
    private boolean isIrregular(Entry entry) {
        return entry.isDisturbance() || entry.isError() || timeline.openCalls().callInterruptedBy(entry).isPresent();
    }

    /** Adds the messages that led to the events of the proof, and those that show what the nodes knew there. */
    private void addMessages() {
        proof.namedEvents.forEach(event -> addWithCauses(slice, timeline, event));
        if (!proof.namesMessages()) {
            addLastInputs(proof.lastNode(), proof.lastEvent().position());
        }

        Optional<MessageEntry> lastLost =
                MessageEntry.messagesIn(proof.namedEvents.reversed())
                        .filter(message -> message.loss().isPresent())
                        .findFirst();
        lastLost.ifPresent(this::addInputsAfterLoss);
    }

    /** Adds an event with its chain of causes, its reply, and the exchange with the client that it serves. */
    static void addWithCauses(Slice slice, Timeline timeline, Entry event) {
        causalChainOf(event).forEach(entry -> slice.add(entry, Role.CAUSE));
        slice.addIfPresent(event.reply(), Role.CAUSE);

        Optional<MessageEntry> clientRequest = timeline.clientRequestOf(event);
        slice.addIfPresent(clientRequest, Role.CAUSE);
        slice.addIfPresent(clientRequest.flatMap(Entry::reply), Role.CAUSE);
    }

    /** Adds the last message of each type and outcome that each server has sent to a node before a position. */
    private void addLastInputs(String node, long beforePosition) {
        Map<Shape.Link, MessageEntry> lastInputs = new LinkedHashMap<>();
        for (MessageEntry message : messages.reversed()) {
            if (isFromServerTo(node, message) && message.position() < beforePosition) {
                lastInputs.putIfAbsent(message.linkKey(), message);
            }
        }

        for (MessageEntry input : lastInputs.values()) {
            slice.addIfPresent(input.request, Role.CONTEXT);
            slice.add(input, Role.CONTEXT);
            slice.addIfPresent(input.reply(), Role.CONTEXT);
        }
    }

    /**
     * Adds the first message of each type and outcome that the sender of a lost message received afterwards. One of
     * these may be why the sender did not try again.
     */
    private void addInputsAfterLoss(MessageEntry lost) {
        Map<Shape, MessageEntry> nextInputs = new LinkedHashMap<>();
        for (MessageEntry message : messages) {
            boolean arrivesLater = message.hasArrived() && message.position() > lost.begin.position();
            if (isFromServerTo(lost.src, message) && arrivesLater) {
                nextInputs.putIfAbsent(message.shape(), message);
            }
        }

        for (MessageEntry input : nextInputs.values()) {
            slice.addIfPresent(input.request, Role.CONTEXT);
            slice.add(input, Role.CONTEXT);
        }
    }

    private static boolean isFromServerTo(String node, MessageEntry message) {
        return message.dest.equals(node) && !message.involvesClient();
    }
}
