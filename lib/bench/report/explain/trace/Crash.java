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
 * @param nanos the time since the start of the run
 */
public record Crash(String node, long nanos, Sign sign) {

    /** What shows the crash at that time. */
    public enum Sign {
        LOGGED_EXCEPTION,
        EXIT
    }

    /**
     * Returns the step with the logged exception, or else the last step up to the time of the crash. Empty if all steps
     * come later.
     */
    Optional<Fold> stepAmong(List<Fold> steps) {
        Optional<Fold> lastBeforeCrash = Optional.empty();
        for (Fold step : steps) {
            if (sign == Sign.LOGGED_EXCEPTION && step.entries().stream().anyMatch(this::isLoggedException)) {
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
