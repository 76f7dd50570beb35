package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Op;
import bench.report.graph.LinkedMessage;

/**
 * The client's request that an event serves.
 *
 * @param request   its number; empty for the work of a timer, and where the journal does not say
 * @param operation the invocation of the client's operation; empty for the requests of the bench, too
 */
public record Owner(OptionalLong request, Optional<Op> operation) {
    static final Owner NONE = new Owner(OptionalLong.empty(), Optional.empty());

    static Owner of(LinkedMessage message) {
        return new Owner(message.origin(), message.operation());
    }

    public boolean isOneOf(Collection<Op> operations) {
        return operation.isPresent() && operations.contains(operation.get());
    }
}
