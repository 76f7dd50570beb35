package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Op;
import bench.report.index.LinkedMessage;

/**
 * The client's request on whose behalf an event happens. For example, if a node asks {@code lin-kv} in order to answer
 * a client's read, that read is the owner of the node's call and of the service's reply.
 *
 * @param request   the number of the request in the journal. Empty for the work of a timer, and where the journal does
 *                  not say
 * @param operation the invocation of the client's operation. Also empty for the bench's own requests, such as init
 */
public record Owner(OptionalLong request, Optional<Op> operation) {
    static final Owner NONE = new Owner(OptionalLong.empty(), Optional.empty());

    static Owner of(LinkedMessage message) {
        Optional<LinkedMessage> origin = message.origin();
        OptionalLong request = origin.isPresent() ? OptionalLong.of(origin.get().id()) : OptionalLong.empty();
        return new Owner(request, message.operation());
    }

    /** Whether the request belongs to an operation with one of these invocations. */
    public boolean belongsToAnyOf(Collection<Op> invocations) {
        return operation.isPresent() && invocations.contains(operation.get());
    }
}
