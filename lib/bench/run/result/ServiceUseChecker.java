package bench.run.result;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Requirement;
import bench.check.Violation;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Service;

/**
 * Finds the first request that a node sends to a service such as {@code lin-kv}. Such a request violates {@link
 * Requirement#NO_SERVICES}, with which a test demands that the nodes solve the problem by themselves.
 */
public final class ServiceUseChecker implements Journal {

    /** The name of the anomaly. */
    static final String SERVICE_USED = "service-used";

    private Optional<Violation> violation = Optional.empty();

    @Override
    public void record(long nanos, Event event) {
        if (violation.isEmpty() && event instanceof Event.Send send && Service.NAMES.contains(send.dest())) {
            Violation.Proof proof = _ -> List.of(describe(nanos, send));
            violation = Optional.of(new Violation(SERVICE_USED, List.of(send), List.of(), proof));
        }
    }

    private static String describe(long nanos, Event.Send request) {
        return "%s used the service %s at %s: %s"
                .formatted(request.src(), request.dest(), Times.seconds(nanos), Phrases.plain(request.body().text()));
    }

    /** Whether any node has used a service so far. */
    public boolean hasSeenServiceUse() {
        return violation.isPresent();
    }

    /** Returns the first request to a service as a violation; empty if there was none. */
    Optional<Violation> violation() {
        return violation;
    }
}
