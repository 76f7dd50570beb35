package bench.report.explain.trace.choose;

import module java.base;
import bench.history.Cause;
import bench.report.explain.trace.timeline.MessageEntry;
import tools.jackson.databind.JsonNode;

/** Finds all calls to a store that a client's request has led to. */
final class StoreCalls {

    private StoreCalls() {}

    /**
     * A process does not say for which request it goes on after a sleep or a lock. Such a call counts if the request
     * was still open, and it has a key that the request has used, or follows from another call that counts.
     *
     * @param messages in the order of the run
     */
    static Set<MessageEntry> of(MessageEntry request, List<MessageEntry> messages) {
        long end = request.reply().map(reply -> reply.begin.position()).orElse(Long.MAX_VALUE);
        Set<MessageEntry> calls = new LinkedHashSet<>();
        Set<JsonNode> keys = new HashSet<>();
        for (MessageEntry call : messages) {
            if (!call.isToService() || call.begin.position() < request.position() || call.begin.position() > end) {
                continue;
            }
            boolean isOwn = call.owner.request().equals(OptionalLong.of(request.id()));
            boolean mayBeOwn =
                    call.src.equals(request.dest)
                            && call.linked.attribution().task() == Cause.UNKNOWN
                            && (call.owner.request().isEmpty() || call.hasDoubtfulOwner());
            if (isOwn
                    || mayBeOwn
                            && (keys.isEmpty()
                                    || keys.contains(call.body().path("key"))
                                    || call.cause()
                                            .flatMap(reply -> reply.request)
                                            .filter(calls::contains)
                                            .isPresent())) {
                calls.add(call);
                keys.add(call.body().path("key"));
            }
        }
        return calls;
    }
}
