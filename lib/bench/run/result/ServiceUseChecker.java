package bench.run.result;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Requirement;
import bench.check.Violation;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Service;

/** Finds the first request to a service, for {@link Requirement#NO_SERVICES}. */
public final class ServiceUseChecker implements Journal {

    static final String SERVICE_USED = "service-used";

    private Optional<Violation> violation = Optional.empty();

    @Override
    public void record(long nanos, Event event) {
        if (violation.isEmpty() && event instanceof Event.Send send && Service.NAMES.contains(send.dest())) {
            violation =
                    Optional.of(
                            new Violation(
                                    SERVICE_USED,
                                    List.of(send),
                                    List.of(),
                                    _ ->
                                            List.of(
                                                    "%s used the service %s at %s: %s"
                                                            .formatted(
                                                                    send.src(),
                                                                    send.dest(),
                                                                    Times.seconds(nanos),
                                                                    Phrases.plain(send.body())))));
        }
    }

    public boolean areUsed() {
        return violation.isPresent();
    }

    Optional<Violation> violation() {
        return violation;
    }
}
