package bench.check;

import module java.base;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;

/** Checks one run of a workload for {@link Requirement#SAFETY}. It first gets all events of that run. */
@FunctionalInterface
public interface SafetyChecker extends Journal {

    SafetyChecker NONE = (_, _) -> List.of();

    /** @param audited what the closing audit has found already */
    List<Violation> violations(History history, List<Violation> audited);

    /** Most checkers need only the history. */
    @Override
    default void record(long nanos, Event event) {}

    static SafetyChecker of(Function<History, Optional<Violation>> check) {
        return (history, _) -> check.apply(history).stream().toList();
    }
}
