package bench.verify;

import module java.base;
import bench.report.RunReport;

/**
 * What the steps of a test have found so far. Each step gets it, and returns a changed copy.
 *
 * @param result   the verdict, if the test ended here
 * @param quietRun present once it has been made
 */
record TestState(TestResult result, SearchResult search, Optional<RunReport> quietRun) {

    /** What a step returns. */
    record After(Outcome outcome, TestState state) { }

    TestState with(TestResult other) {
        return new TestState(other, search, quietRun);
    }

    TestState with(SearchResult other) {
        return new TestState(result, other, quietRun);
    }

    TestState withQuietRun(RunReport run) {
        return new TestState(result, search, Optional.of(run));
    }

    After after(Outcome outcome) {
        return new After(outcome, this);
    }
}
