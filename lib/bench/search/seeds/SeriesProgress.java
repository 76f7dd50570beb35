package bench.search.seeds;

import module java.base;
import bench.search.SearchProgress;

/**
 * Counts the runs of a series for the progress display. A series reports either all of its runs at once, or all of them
 * in order.
 *
 * <p>A series that stops at its first failure needs the order. Suppose run 5 ends before run 4, which then fails. Run 5
 * does not count, so it must not have been shown.
 *
 * <p>Any thread may call {@link #expectInOrder} at any time. The caller must serialize the calls of the other methods.
 */
final class SeriesProgress {

    private final SearchProgress display;

    /** The runs that have begun and are not yet reported, in order. */
    private final Queue<Long> unreportedRuns = new ConcurrentLinkedQueue<>();

    /** Those of the unreported runs that have ended, and wait for an earlier run. */
    private final Set<Long> endedRuns = new HashSet<>();

    private long reportedRuns;
    private int reportedFailures;

    SeriesProgress(SearchProgress display) {
        this.display = display;
    }

    /** Reports a run that has ended, without waiting for earlier runs. */
    void reportAtOnce(Tally run) {
        reportedRuns++;
        if (run.worst().ending().isFailure()) {
            reportedFailures++;
        }
        display.update(reportedRuns, reportedFailures);
    }

    /** Notes that the runs of this piece come next in the order. */
    void expectInOrder(Seeds piece) {
        piece.stream().forEach(unreportedRuns::add);
    }

    /**
     * Notes that a run has ended, and reports all runs that no longer wait for an earlier one.
     *
     * @param firstFailure the lowest number of a failed run so far, or {@link Long#MAX_VALUE}. Later runs are left out
     */
    void reportInOrder(long endedRun, long firstFailure) {
        endedRuns.add(endedRun);
        while (!unreportedRuns.isEmpty()) {
            long number = unreportedRuns.element();
            if (number > firstFailure || !endedRuns.contains(number)) {
                return;
            }
            unreportedRuns.remove();
            endedRuns.remove(number);
            reportedRuns++;
            display.update(reportedRuns, number == firstFailure ? 1 : 0);
        }
    }
}
