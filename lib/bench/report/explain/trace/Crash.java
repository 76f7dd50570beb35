package bench.report.explain.trace;

import module java.base;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;

/**
 * The moment at which a node threw the exception that a finding reports, or else exited. The failing step can come
 * seconds later, when a client gives up or the test is aborted.
 *
 * @param isLogged whether the node logged an exception at that moment
 */
public record Crash(String node, long nanos, boolean isLogged) {

    /** Returns the index of the step with the logged exception, or else of the last step up to this moment. */
    OptionalInt indexAmong(List<Fold> steps) {
        OptionalInt last = OptionalInt.empty();
        for (int i = 0; i < steps.size(); i++) {
            if (isLogged && steps.get(i).entries().stream().anyMatch(this::logsException)) {
                return OptionalInt.of(i);
            }
            if (steps.get(i).first().nanos() <= nanos) {
                last = OptionalInt.of(i);
            }
        }
        return last;
    }

    private boolean logsException(Entry entry) {
        return entry instanceof Entry.Log && entry.isError() && entry.src.equals(node) && entry.nanos() == nanos;
    }
}
