package bench.report.explain.trace.choose;

import module java.base;
import bench.history.Cause;
import bench.report.explain.trace.timeline.MessageEntry;
import tools.jackson.databind.JsonNode;

/**
 * Finds the calls to a key-value store that a node has made for one request of a client.
 *
 * <p>The journal usually says which request a call serves. But a node that runs as a separate process does not report
 * which request it resumes after a sleep or a lock. Such a call is counted if the request was still open, and the call
 * looks like a continuation of the request's earlier calls.
 */
final class StoreCalls {
    private final MessageEntry request;

    /** The calls found so far, in order. */
    private final Set<MessageEntry> calls = new LinkedHashSet<>();

    /** The keys in the store that these calls use. */
    private final Set<JsonNode> keys = new HashSet<>();

    private StoreCalls(MessageEntry request) {
        this.request = request;
    }

    /** Returns the calls for a client's request among these messages, which are in the order of the run. */
    static Set<MessageEntry> findForRequest(MessageEntry request, List<MessageEntry> messages) {
        StoreCalls finder = new StoreCalls(request);
        messages.forEach(finder::consider);
        return finder.calls;
    }

    private void consider(MessageEntry message) {
        if (!message.isToService() || !isSentWhileRequestIsOpen(message)) {
            return;
        }

        boolean isKnownToServeRequest = message.owner.request().equals(OptionalLong.of(request.id()));
        if (isKnownToServeRequest || (mayServeRequest(message) && continuesEarlierCalls(message))) {
            calls.add(message);
            keys.add(keyOf(message));
        }
    }

    private boolean isSentWhileRequestIsOpen(MessageEntry call) {
        long replyPosition = request.reply().map(reply -> reply.begin.position()).orElse(Long.MAX_VALUE);
        return request.position() <= call.begin.position() && call.begin.position() <= replyPosition;
    }

    /** Whether the request's node makes this call, and the journal does not reliably say for which request. */
    private boolean mayServeRequest(MessageEntry call) {
        boolean isTaskUnknown = call.linked.attribution().task() == Cause.UNKNOWN;
        boolean isOwnerUncertain = call.owner.request().isEmpty() || call.hasDoubtfulOwner();
        return call.src.equals(request.dest) && isTaskUnknown && isOwnerUncertain;
    }

    /** Whether this call would be the first, has the key of an earlier call, or was caused by the reply to one. */
    private boolean continuesEarlierCalls(MessageEntry call) {
        if (keys.isEmpty() || keys.contains(keyOf(call))) {
            return true;
        }
        Optional<MessageEntry> previousCall = call.cause().flatMap(reply -> reply.request);
        return previousCall.isPresent() && calls.contains(previousCall.get());
    }

    private static JsonNode keyOf(MessageEntry call) {
        return call.body().path("key");
    }
}
