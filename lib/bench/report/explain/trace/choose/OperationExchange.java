package bench.report.explain.trace.choose;

import module java.base;
import bench.history.Op;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;

/** Picks the two events that show a client's operation in a trace: what the client asked, and what it got. */
final class OperationExchange {

    private OperationExchange() {}

    /**
     * Returns the request of an operation, followed by its reply, or by the operation's end if no reply came in time.
     * If the timeline has no messages of the operation, returns its invocation and its completion.
     *
     * @param entries all events of the operation, in order
     */
    static List<Entry> eventsOf(Op operation, List<Entry> entries) {
        List<Entry> startAndEnd = entries.stream().filter(Entry.Operation.class::isInstance).toList();
        List<MessageEntry> requests = MessageEntry.messagesIn(entries).filter(Entry::isClientRequest).toList();
        if (requests.isEmpty()) {
            return startAndEnd;
        }

        Entry.Operation end = (Entry.Operation) startAndEnd.getLast();
        MessageEntry request = end.op.isOk() ? requestNamedLike(operation, requests) : requests.getLast();
        boolean isAnswered = request.reply().isPresent() && !end.isTimeout();
        return List.of(request, isAnswered ? request.reply().get() : end);
    }

    /** An operation may send several requests. Returns the first whose type is the operation's name, or the last. */
    private static MessageEntry requestNamedLike(Op operation, List<MessageEntry> requests) {
        return requests.stream()
                .filter(request -> request.type().equals(operation.f()))
                .findFirst()
                .orElse(requests.getLast());
    }
}
