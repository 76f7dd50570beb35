package bench.cli.print;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.FindingText;
import bench.run.result.RunResult;
import bench.scenario.SeedText;
import bench.search.races.RaceResult;
import bench.verify.RetainedRuns;
import bench.verify.SearchResult;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * Says which part of a failed test has found the failure: the quiet run, the official run, the check of Raft's
 * elections, or the search.
 *
 * <p>The <i>deciding run</i> is the run that has failed the test. It may be a shrunk version of the <i>original
 * run</i>, in which the failure was found.
 */
final class FailureOrigin {

    private final TestSpec spec;
    private final TestResult result;
    private final RetainedRuns runs;

    FailureOrigin(TestSpec spec, TestResult result) {
        this.spec = spec;
        this.result = result;
        this.runs = result.runs();
    }

    /** Whether the search has found the failure, and not the quiet run or the official run. */
    boolean wasFoundBySearch() {
        return runs.finder().isPresent();
    }

    /** Returns which run of the test has found the failure, such as {@code the official run}. */
    String describe() {
        if (wasFoundBySearch()) {
            boolean isRemembered = searchError().isEmpty();
            return isRemembered ? "a remembered failure" : labelOfSearchError() + ", --search-seed " + searchSeed();
        }
        RunResult original = originalRun();
        if (original.upstream().isPresent()) {
            return "the official run, on upstream Maelstrom";
        }
        if (runBeforeElectionCheck().isPresent()) {
            return "a run without clients";
        }
        return original.test().isQuietRun() ? "the quiet run" : "the official run";
    }

    /** Returns the deciding run as it was before shrinking. */
    RunResult originalRun() {
        if (runs.shrunk().isPresent()) {
            return runs.shrunk().get().counterexample().original();
        }
        return result.run().orElseThrow();
    }

    /**
     * Returns the run that has led to the election check, if that check has decided the test. When the clients of an
     * unfinished Raft get error 10 (not supported), a level goes on to test the elections alone, without clients.
     */
    Optional<RunResult> runBeforeElectionCheck() {
        if (runs.shrunk().isPresent()) {
            return Optional.empty();
        }
        return result.wholeRun().flatMap(TestResult::run).filter(spec::testsElectionsAfter);
    }

    /** Whether the search has failed the test, with an error of this code. */
    boolean searchHasFound(Code code) {
        Optional<Finding> error = searchError();
        return error.isPresent() && error.get().is(code);
    }

    /** Returns the short name of the error. Only for a test that the search has failed with an error. */
    String labelOfSearchError() {
        return FindingText.of(searchError().orElseThrow()).label();
    }

    /** Returns the value for {@code --search-seed}. Only for a test that the search has failed. */
    String searchSeed() {
        return SeedText.of(runs.finder().orElseThrow().seed());
    }

    /** Returns what the race detector has found. Only for a test that the search has failed with a data race. */
    RaceResult dataRaces() {
        return runs.finder().orElseThrow().races().orElseThrow();
    }

    private Optional<Finding> searchError() {
        return runs.finder().flatMap(SearchResult::error);
    }
}
