package bench.report.explain.trace.fold;

import module java.base;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Decides whether a reply shares the step of its request in a trace, as in {@code read key=1 ⇒ ok value=5}.
 *
 * <p>That moves the reply up to where the request arrived, so it is allowed only if the reply's own place tells a
 * reader nothing. For example, if a node handles another message while it waits for a reply, the order may be the bug,
 * and the reply gets its own step.
 *
 * @param chosen      the events that get steps, in order
 * @param activity    what each node has sent and received, including what the trace leaves out
 * @param turnEntries what each event has changed in its node
 */
record ReplyFolding(NavigableSet<Entry> chosen, NodeActivity activity, TurnEntries turnEntries) {

    /** Returns the reply to an event if that reply can share the event's step. */
    Optional<MessageEntry> foldableReplyTo(Entry entry) {
        return entry.reply().filter(reply -> canFold(entry, reply));
    }

    private boolean canFold(Entry entry, MessageEntry reply) {
        if (!reply.hasArrived() || reply.isDelayed() || reply.position() < entry.position()) {
            return false;
        }
        if (!(entry instanceof MessageEntry request)) {
            return true; // the entry is a restart, and the "reply" is the init that follows
        }

        SortedSet<Entry> stepsBetween = chosen.subSet(request, false, reply, false);
        if (request.involvesClient()) {
            return request.isSetup || canFoldReplyToClient(request, reply, stepsBetween);
        }
        return isUninformative(request, reply, stepsBetween) && isCallerIdleMeanwhile(request, reply);
    }

    /** A reply to a client is folded if it comes from the node that was asked, and at once or as the next step. */
    private static boolean canFoldReplyToClient(
            MessageEntry request, MessageEntry reply, SortedSet<Entry> stepsBetween) {
        if (!reply.src.equals(request.dest)) {
            return false;
        }
        if (stepsBetween.isEmpty()) {
            return true;
        }

        // An error must stay below the log line that explains it.
        boolean isErrorAfterLog = reply.isError() && stepsBetween.getFirst() instanceof Entry.Log;
        return isSentAtOnce(request, reply) && !isErrorAfterLog;
    }

    /**
     * Whether a server's reply says too little to need a step of its own. A node's reply that changes a field always
     * needs a step.
     */
    private boolean isUninformative(MessageEntry request, MessageEntry reply, SortedSet<Entry> stepsBetween) {
        if (request.isToService()) {
            return stepsBetween.isEmpty() || hasNoEffects(reply);
        }
        return isSentAtOnce(request, reply) && hasNoEffects(reply) && (stepsBetween.isEmpty() || reply.hasNoPayload());
    }

    private static boolean isSentAtOnce(MessageEntry request, MessageEntry reply) {
        return reply.cause().equals(Optional.of(request)) && reply.begin.nanos() == request.nanos();
    }

    /** Whether the sender of a request has sent nothing until the reply, and got only equal replies from others. */
    private boolean isCallerIdleMeanwhile(MessageEntry request, MessageEntry reply) {
        String caller = reply.dest;
        if (activity.hasSentBetween(caller, request, reply)) {
            return false;
        }
        return activity.inputsBetween(caller, request, reply).stream()
                .allMatch(input -> isEqualReplyFromOtherServer(input, request, reply));
    }

    /** Whether an event is the same answer to the same request from another server, and has no effect. */
    private boolean isEqualReplyFromOtherServer(Entry input, MessageEntry request, MessageEntry reply) {
        if (!(input instanceof MessageEntry other) || other.request.isEmpty() || other.src.equals(reply.src)) {
            return false;
        }
        return other.repetitionKey().equals(reply.repetitionKey())
                && hasNoEffects(other)
                && other.request.get().repetitionKey().equals(request.repetitionKey());
    }

    private boolean hasNoEffects(MessageEntry message) {
        return turnEntries.effectsAt(message).isEmpty();
    }
}
