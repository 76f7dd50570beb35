package bench.report.explain.trace.choose;

import module java.base;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;

/**
 * Adds the calls to key-value stores that explain a failure to the {@link Slice} of events that a trace may show.
 *
 * <p>Nodes affect each other through a store without any message between them. For example, a client reads a counter
 * that is too low, because another node has earlier overwritten an increment. Only the writes of the key lead there.
 *
 * @param messages all messages up to the end of the slice, in order
 */
record StoreCauses(Timeline timeline, Slice slice, List<MessageEntry> messages) {

    /**
     * Adds the calls to key-value stores that nodes made for the proof's requests. For all chosen calls, also adds the
     * earlier writes of their keys, and the clients' requests that came in while a write was in flight.
     */
    void addToSlice(ProofEvents proof) {
        List<MessageEntry> lastRequests =
                MessageEntry.messagesIn(proof.namedEvents.reversed())
                        .filter(Entry::isClientRequest)
                        .limit(CauseFinder.FEW_OPERATIONS)
                        .toList();
        for (MessageEntry request : lastRequests) {
            for (MessageEntry call : StoreCalls.findForRequest(request, messages)) {
                slice.addEssential(call);
                call.reply().ifPresent(slice::addEssential);
            }
        }

        addEarlierWrites();
        addInterruptingRequests();
    }

    /** For each chosen request to a store, adds the last earlier write of its key, and the key's last conflict. */
    private void addEarlierWrites() {
        List<MessageEntry> chosen =
                messages.stream().filter(message -> slice.hasRoleAtLeast(message, Role.CAUSE)).toList();
        Set<Entry> visited = new HashSet<>();
        for (MessageEntry call : chosen) {
            slice.addIfPresent(call.lastWrite(), Role.CAUSE);
            addLastConflict(call, visited);
        }
    }

    /**
     * Walks back from a call through the writes of its key, up to the first request that destroyed a value or followed
     * an error, such as a failed compare-and-set. Adds that request and the write before it.
     *
     * @param visited the requests that earlier walks have passed. This walk stops at them, and adds its own
     */
    private void addLastConflict(MessageEntry call, Set<Entry> visited) {
        MessageEntry current = call;
        while (current.lastWrite().isPresent() && !visited.contains(current)) {
            visited.add(current);
            MessageEntry previousWrite = current.lastWrite().get();
            if (current.destroysUnseenValue() || CauseFinder.causalChainOf(current).stream().anyMatch(Entry::isError)) {
                CauseFinder.addWithCauses(slice, timeline, current);
                CauseFinder.addWithCauses(slice, timeline, previousWrite);
                return;
            }
            current = previousWrite;
        }
    }

    /** Adds the last few requests that clients sent to a node while it waited for a chosen write to a store. */
    private void addInterruptingRequests() {
        List<MessageEntry> requests = messages.stream().filter(this::interruptsChosenWrite).toList();
        requests.reversed().stream().limit(CauseFinder.MAX_CAUSES).forEach(request -> slice.add(request, Role.CAUSE));
    }

    private boolean interruptsChosenWrite(MessageEntry request) {
        Optional<MessageEntry> interrupted = timeline.openCalls().callInterruptedBy(request);
        if (interrupted.isEmpty()) {
            return false;
        }
        MessageEntry call = interrupted.get();
        boolean writesToStore = call.isToService() && !call.type().equals("read");
        return writesToStore && slice.hasRoleAtLeast(call, Role.CAUSE) && !request.hasNoPayload();
    }
}
