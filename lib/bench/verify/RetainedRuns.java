package bench.verify;

import module java.base;
import bench.report.RunReport;
import bench.verify.steps.TestState;

/**
 * The runs behind a {@link TestResult}. Only the process that has made them has them.
 *
 * @param deciding the run that decided the verdict
 * @param shrunk   present if that run is a counterexample
 * @param finder   the search as it was when it found the failure; empty if the official or the quiet run did
 * @param official the official run, if the test got that far
 * @param search   the search at the end of the test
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

    RetainedRuns foundBy(SearchResult found) {
        return found.showsBug() ? new RetainedRuns(deciding, shrunk, Optional.of(found), official, search) : this;
    }

    public RetainedRuns endingWith(TestState last) {
        return new RetainedRuns(deciding, shrunk, finder, last.official(), Optional.of(last.search()));
    }

    /** Of the messages between servers in the official run; 0 without one. */
    public double bytesPerOperation() {
        return official.map(report -> report.explainer().run.bytesPerOperation()).orElse(0.0);
    }
}
