package bench.search.swarm;

import module java.base;
import bench.finding.Finding;
import bench.search.RecordedRun;
import bench.search.swarm.SwarmResult.Ending;
import bench.search.swarm.WorkBudget.Cost;

/**
 * What the search needs to count one randomized run. The run itself is kept only if the user may be shown it, because
 * histories take much memory.
 *
 * @param coverage what the run has tested, if it is valid
 * @param findings the warnings and notes that the test reports, if the run has not failed
 * @param failure the run, if it has failed
 * @param obstacle says what has prevented a verdict, if a cheaper run may get one
 * @param replacement present if the run had no verdict, and this is the outcome of a cheaper run in its place
 */
record RunOutcome(
        Ending ending,
        Cost cost,
        Coverage coverage,
        List<RunFinding> findings,
        Optional<RecordedRun> failure,
        Optional<Finding> obstacle,
        Optional<Replacement> replacement) {

    static final RunOutcome SKIPPED = withoutVerdict(Ending.SKIPPED, new Cost(0, 0), List.of());

    static RunOutcome withoutVerdict(Ending ending, Cost cost, List<RunFinding> findings) {
        return new RunOutcome(
                ending, cost, Coverage.NONE, findings, Optional.empty(), Optional.empty(), Optional.empty());
    }

    static RunOutcome failed(RecordedRun run, Cost cost) {
        return new RunOutcome(
                Ending.FAILED, cost, Coverage.NONE, List.of(), Optional.of(run), Optional.empty(), Optional.empty());
    }

    static RunOutcome valid(Ending ending, Cost cost, Coverage coverage, List<RunFinding> findings) {
        return new RunOutcome(ending, cost, coverage, findings, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns this outcome with the cost and the findings of an earlier attempt at the same run. */
    RunOutcome after(RunOutcome earlier) {
        Cost bothCosts = new Cost(earlier.cost.millis() + cost.millis(), earlier.cost.sizeMillis() + cost.sizeMillis());
        List<RunFinding> bothFindings = Stream.concat(earlier.findings.stream(), findings.stream()).toList();
        return new RunOutcome(ending, bothCosts, coverage, bothFindings, failure, obstacle, replacement);
    }

    RunOutcome withObstacle(Finding newObstacle) {
        return new RunOutcome(ending, cost, coverage, findings, failure, Optional.of(newObstacle), replacement);
    }

    RunOutcome with(Replacement newReplacement) {
        return new RunOutcome(ending, cost, coverage, findings, failure, obstacle, Optional.of(newReplacement));
    }
}
