package bench.search.swarm;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.swarm.SwarmResult.Ending;
import bench.search.swarm.WorkBudget.Cost;
import bench.workload.larger.Sizes;

/**
 * What the search needs to count one randomized run. The run itself is kept only if the user may be shown it, because
 * histories take much memory.
 *
 * @param sizes the sizes that the run has reached, if it is valid
 * @param findings the warnings and notes that the search reports, if the run is valid or was cut short
 * @param failure the run, if it has failed
 * @param withToleratedException the run, if it is valid although a node threw an exception, because the exception's
 *     text suggests a timeout
 * @param hasTestedTornWrites whether the run is valid, and has tested torn writes
 */
record RunOutcome(
        Ending ending,
        Cost cost,
        Sizes sizes,
        List<RunFinding> findings,
        Optional<RecordedRun> failure,
        Optional<RunResult> withToleratedException,
        boolean hasTestedTornWrites) {

    static final RunOutcome SKIPPED = withoutVerdict(Ending.SKIPPED, new Cost(0, 0));

    static RunOutcome withoutVerdict(Ending ending, Cost cost) {
        return new RunOutcome(ending, cost, Sizes.NONE, List.of(), Optional.empty(), Optional.empty(), false);
    }

    /** Returns the outcome of a usual run that has used up its budget. Its finding leads the user to the run. */
    static RunOutcome cutShort(RunResult run, Cost cost) {
        List<RunFinding> findings = List.of(new RunFinding(Finding.of(Code.RUNS_CUT_SHORT), run.test()));
        return new RunOutcome(Ending.CUT_SHORT, cost, Sizes.NONE, findings, Optional.empty(), Optional.empty(), false);
    }

    static RunOutcome failed(RecordedRun run, Cost cost) {
        return new RunOutcome(Ending.FAILED, cost, Sizes.NONE, List.of(), Optional.of(run), Optional.empty(), false);
    }

    static RunOutcome valid(RunResult run, Ending ending, Cost cost, Sizes sizes, Optional<RunFinding> raftFinding) {
        List<RunFinding> findings = Stream.concat(RunFinding.allIn(run).stream(), raftFinding.stream()).toList();
        boolean hasException = !run.findings(Finding.Kind.EXCEPTION).isEmpty();
        Optional<RunResult> withException = hasException ? Optional.of(run) : Optional.empty();

        // A run with power failures that has not tested torn writes has a note on them.
        boolean hasTestedTornWrites =
                run.test().losesPower() && run.findings().stream().noneMatch(note -> note.is(Code.TORN_WRITES));
        return new RunOutcome(ending, cost, sizes, findings, Optional.empty(), withException, hasTestedTornWrites);
    }
}
