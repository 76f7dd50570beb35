package bench.report.explain.trace;

import module java.base;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;

/**
 * The moment at which a node threw the exception that a finding reports, or else exited.
 *
 * <p>The step that a trace marks as failing can come seconds later, when a client gives up or the test is aborted. A
 * shortened trace needs this moment to keep the steps that led to the crash.
 *
 * @param nanos    the time since the start of the run
 * @param isLogged whether the node logged an exception at that time
 */
public record Crash(String node, long nanos, boolean isLogged) {

    /**
     * Returns the step with the logged exception, or else the last step up to the time of the crash. Empty if all steps
     * come later.
     */
    Optional<Fold> stepAmong(List<Fold> steps) {
        Optional<Fold> lastBeforeCrash = Optional.empty();
        for (Fold step : steps) {
            if (isLogged && step.entries().stream().anyMatch(this::isLoggedException)) {
                return Optional.of(step);
            }
            if (step.first().nanos() <= nanos) {
                lastBeforeCrash = Optional.of(step);
            }
        }
        return lastBeforeCrash;
    }

    private boolean isLoggedException(Entry entry) {
        boolean isErrorLog = entry instanceof Entry.Log && entry.isError();
        return isErrorLog && entry.src.equals(node) && entry.nanos() == nanos;
    }
}
