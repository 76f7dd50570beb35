package bench.verify;

import module java.base;
import bench.engine.Engine;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.RunReport;
import bench.run.result.RunResult;

/**
 * A run that has been explained and stored for the user, with the part of the test that it comes from.
 *
 * @param report         the run with its findings. After shrinking, this is the replay of the counterexample
 * @param counterexample present if the report is the replay of a counterexample
 */
public record ShownRun(Origin origin, Engine engine, RunReport report, Optional<Counterexample> counterexample) {

    /** The part of a test that has made a run, or has found its failure. */
    public sealed interface Origin {}

    /** The origins that need no further data. */
    public enum Part implements Origin {
        QUIET_RUN,
        OFFICIAL_RUN,
        /** The official run has overloaded the simulator, and was repeated without its faults. */
        OFFICIAL_RUN_WITHOUT_FAULTS,
        /** The replay of a failure that an earlier test has saved. */
        REMEMBERED_FAILURE
    }

    /**
     * The randomized runs or the race detector have found this error. An error such as a data race on a map needs no
     * failing run, so the report may be that of a run which has passed.
     */
    public record Search(Finding error) implements Origin {}

    /** The test of Raft's elections, which has followed this run of a Raft that does not serve clients yet. */
    public record Elections(RunResult unfinished) implements Origin {}

    /** Returns a quiet run or an official run as it was made. */
    public static ShownRun of(Engine engine, RunReport report) {
        Origin origin = report.run().test().isQuietRun() ? Part.QUIET_RUN : Part.OFFICIAL_RUN;
        return new ShownRun(origin, engine, report, Optional.empty());
    }

    /** Returns the run as it was before shrinking. */
    public RunResult original() {
        return counterexample.isPresent() ? counterexample.get().original() : report.run();
    }

    /** Whether the search has found the failure, with an error of this code. */
    public boolean isFoundBySearchAs(Code code) {
        return origin instanceof Search(Finding error) && error.is(code);
    }
}
