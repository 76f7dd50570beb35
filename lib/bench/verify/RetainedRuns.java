package bench.verify;

import module java.base;
import bench.report.RunReport;

/**
 * The runs behind a {@link TestResult}, kept in memory so that they can be printed in detail. They are not serialized,
 * so a result that comes from another process has none.
 *
 * @param deciding the run that decided the verdict
 * @param shrunk   present if the deciding run is the replay of a counterexample
 * @param finder   the state of the search when it found the failure; empty if the official or the quiet run found it
 * @param official the official run, if the test got that far
 * @param search   the state of the search at the end of the test
 */
public record RetainedRuns(
        Optional<RunReport> deciding,
        Optional<TestEvent.Shrunk> shrunk,
        Optional<SearchResult> finder,
        Optional<RunReport> official,
        Optional<SearchResult> search) {

    static final RetainedRuns NONE = of(Optional.empty(), Optional.empty());

    public static RetainedRuns of(Optional<RunReport> deciding, Optional<TestEvent.Shrunk> shrunk) {
        return new RetainedRuns(deciding, shrunk, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns a copy with this search as the {@link #finder}, provided that the search shows a bug. */
    RetainedRuns withFinder(SearchResult searchSoFar) {
        if (!searchSoFar.showsBug()) {
            return this;
        }
        return new RetainedRuns(deciding, shrunk, Optional.of(searchSoFar), official, search);
    }

    /** Returns a copy with the official run and the search as they are at the end of the test. */
    public RetainedRuns withFinalState(Optional<RunReport> officialRun, SearchResult finalSearch) {
        return new RetainedRuns(deciding, shrunk, finder, officialRun, Optional.of(finalSearch));
    }
}
