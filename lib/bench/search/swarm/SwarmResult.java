package bench.search.swarm;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.workload.larger.Sizes;

/**
 * What randomized runs have shown so far.
 *
 * @param played   how many runs have ended
 * @param unjudged how many of them came to no verdict
 * @param givenUp  how many of those the simulator gave up on
 * @param cutShort how many of those were stopped for their cost
 * @param remade   how many others it gave up on in the bench's JVM, and found valid on processes, without stalls
 * @param leftOut  how many runs of the plan were not made after large messages had spent their budget
 * @param reached  the largest sizes of the valid runs
 * @param failures the runs that failed, in the order of the plan
 * @param warnings the {@link LargerRuns} that failed, if they do not decide the test
 * @param excused  the first valid run with an exception that only its wording excuses
 * @param raftFindings the rules of Raft that valid runs have stopped checking, and their needless elections
 * @param hasTornWrites whether a valid run with {@code --power-loss} has tested torn writes
 * @param isChance whether a correct node can fail that often, too
 * @param shortIds evidence against the node that needs no failing run
 */
public record SwarmResult(
        int played,
        int unjudged,
        int givenUp,
        int cutShort,
        int remade,
        int leftOut,
        Sizes reached,
        List<Failure> failures,
        List<Failure> warnings,
        Optional<RunResult> excused,
        List<Finding> raftFindings,
        boolean hasTornWrites,
        boolean isChance,
        Optional<IdEntropyEstimator> shortIds) {

    /**
     * @param number which run it was, from 1
     * @param index  its index in the {@link SwarmPlan}, which also counts the runs that the budget left out
     */
    public record Failure(int number, int index, RecordedRun run) {

        boolean isOnlyLimits() {
            return run.result().cause().isOnlyLimits();
        }
    }

    /** How many runs got a verdict. */
    public int judged() {
        return played - unjudged;
    }

    public int valid() {
        return judged() - remade - failures.size() - warnings.size();
    }

    public boolean showsBug() {
        return failure().isPresent() || shortIds.filter(IdEntropyEstimator::areProven).isPresent();
    }

    /** The failure for which the node is to blame. */
    public Optional<Failure> failure() {
        return isChance || failures.isEmpty() ? Optional.empty() : Optional.of(failures.getLast());
    }

    /** The failure that may be chance. */
    public Optional<Failure> suspect() {
        return isChance ? failures.stream().findFirst() : Optional.empty();
    }

    /** The first failure that only a run beyond the test's sizes has shown, if such runs do not decide. */
    public Optional<Failure> warning() {
        return warnings.stream().findFirst();
    }

    /** What speaks most against the node. It is an error if it {@linkplain #showsBug shows a bug}. */
    public Optional<Finding> evidence() {
        return failure()
                .map(run -> Finding.of(Code.RANDOMIZED_RUN_FAILS).with("number", run.number))
                .or(() ->
                        suspect()
                                .map(run ->
                                        Finding.of(Code.SUSPECT_RUN)
                                                .with("number", run.number)
                                                .with("cause", run.run.result().cause())))
                .or(() -> shortIds.map(ids -> Finding.of(Code.SHORT_IDS).with("odds", ids.describe())))
                .or(() ->
                        warning()
                                .map(run ->
                                        Finding.of(Code.WIDE_RUN_FAILS)
                                                .with("number", run.number)
                                                .with("cause", run.run.result().cause())
                                                .with("sizes", run.run.result().describeSizes().orElse("other sizes"))))
                .or(() -> excused.map(run -> run.findings(Finding.Kind.EXCEPTION).getFirst()))
                .map(finding -> showsBug() ? finding.with(Finding.Severity.ERROR) : finding);
    }
}
