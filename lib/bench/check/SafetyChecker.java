package bench.check;

import module java.base;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;

/**
 * Checks one run of a workload for {@link Requirement#SAFETY}: acknowledged writes become visible, and nothing is read
 * that nobody wrote. As a {@link Journal}, the checker receives all events of the run before it is asked for a result.
 */
@FunctionalInterface
public interface SafetyChecker extends Journal {

    /** Finds nothing. For workloads to which the requirement does not apply. */
    SafetyChecker NONE = (_, _) -> List.of();

    /**
     * Returns the violations in a finished run.
     *
     * @param audited the violations that the audit has found. The audit consists of the reads that the bench itself
     *     sends after the test
     */
    List<Violation> violations(History history, List<Violation> audited);

    /** Ignores the event, because most checkers need only the history. */
    @Override
    default void record(long nanos, Event event) {}

    /** Returns a checker that finds the violations of this one, followed by those of the other. */
    default SafetyChecker and(SafetyChecker other) {
        SafetyChecker first = this;
        return new SafetyChecker() {
            @Override
            public void record(long nanos, Event event) {
                first.record(nanos, event);
                other.record(nanos, event);
            }

            @Override
            public List<Violation> violations(History history, List<Violation> audited) {
                List<Violation> all = new ArrayList<>(first.violations(history, audited));
                all.addAll(other.violations(history, audited));
                return all;
            }
        };
    }

    /** Adapts a check that needs only the history, and finds at most one violation. */
    static SafetyChecker of(Function<History, Optional<Violation>> check) {
        return (history, _) -> check.apply(history).stream().toList();
    }
}
