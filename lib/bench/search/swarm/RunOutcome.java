package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Finding;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.swarm.WorkBudget.Cost;
import bench.workload.larger.Sizes;

/**
 * How one randomized run ended, reduced to what the search needs to count it.
 *
 * @param status the verdict as the search counts it. {@code UNKNOWN} means that the run says nothing about the node
 * @param gaveUp whether the simulator could not go on. If the status is valid, that happened only in-process, and the
 *     status is that of a second attempt with separate processes
 * @param isCutShort whether the run was stopped for its cost
 * @param sizes the sizes that the run has reached
 * @param findings the warnings and notes that the search reports, if the run is valid
 * @param run the whole run, if it failed, or is valid and has something to report. Other runs are dropped, because
 *     their histories take much memory
 */
record RunOutcome(
        Status status,
        boolean gaveUp,
        boolean isCutShort,
        Cost cost,
        Sizes sizes,
        List<RunFinding> findings,
        Optional<RecordedRun> run) {

    /** Returns the outcome of a run that was not stopped for its cost. */
    static RunOutcome of(RecordedRun run, Status status, Cost cost, Sizes sizes) {
        boolean gaveUp = status == Status.UNKNOWN && run.result().failure().isPresent();
        boolean isNeededLater = status.isFailure() || (status == Status.VALID && hasSomethingToReport(run.result()));
        Optional<RecordedRun> kept = isNeededLater ? Optional.of(run) : Optional.empty();
        List<RunFinding> findings = status == Status.VALID ? RunFinding.allIn(run.result()) : List.of();
        return new RunOutcome(status, gaveUp, /* isCutShort= */ false, cost, sizes, findings, kept);
    }

    /** Returns the outcome of a run that was stopped for its cost. */
    static RunOutcome cutShort(Cost cost) {
        return new RunOutcome(
                Status.UNKNOWN,
                /* gaveUp= */ false,
                /* isCutShort= */ true,
                cost,
                Sizes.NONE,
                List.of(),
                Optional.empty());
    }

    /** Returns this outcome of a retry, with the cost of the large messages in the earlier attempt added. */
    RunOutcome afterAttempt(RunOutcome earlier) {
        Cost combined = new Cost(cost.millis(), cost.sizeMillis() + earlier.cost.sizeMillis());
        return new RunOutcome(status, gaveUp, isCutShort, combined, sizes, findings, run);
    }

    /** Returns this outcome of a run with separate processes, and notes that an in-process attempt was given up. */
    RunOutcome afterFallbackToProcesses() {
        return new RunOutcome(status, gaveUp || status == Status.VALID, isCutShort, cost, sizes, findings, run);
    }

    RunOutcome withFinding(RunFinding added) {
        List<RunFinding> all = Stream.concat(findings.stream(), Stream.of(added)).toList();
        return new RunOutcome(status, gaveUp, isCutShort, cost, sizes, all, run);
    }

    private static boolean hasSomethingToReport(RunResult validRun) {
        return hasExcusedException(validRun) || hasTestedTornWrites(validRun);
    }

    /** Whether a run is valid although a node threw an exception, because the exception's text suggests a timeout. */
    static boolean hasExcusedException(RunResult validRun) {
        return !validRun.findings(Finding.Kind.EXCEPTION).isEmpty();
    }

    /** Whether a run has tested torn writes. A run with power failures that has not done so has a note on them. */
    static boolean hasTestedTornWrites(RunResult run) {
        return run.test().losesPower() && run.findings().stream().noneMatch(note -> note.is(Code.TORN_WRITES));
    }
}
