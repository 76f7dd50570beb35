package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.finding.Code;
import bench.run.result.RunResult;
import bench.search.swarm.SwarmResult.Failure;
import bench.workload.larger.Sizes;

/**
 * Adds up the outcomes of a search's randomized runs. It must get them in the order of the search's plan, and from one
 * thread at a time. The counters and lists become the components of a {@link SwarmResult}, and are documented there.
 */
final class SwarmTally {
    private final Optional<IdEntropyEstimator> shortIds;
    private final Supplier<Boolean> hasLongRandomIds;

    private final List<Failure> failures = new ArrayList<>();
    private final List<RunFinding> runFindings = new ArrayList<>();
    private int endedRuns;
    private int unjudged;
    private int givenUp;
    private int cutShort;
    private int runsRepeatedAsProcesses;
    private int skippedRuns;
    private Sizes reached = Sizes.NONE;
    private Optional<RunResult> runWithToleratedException = Optional.empty();
    private boolean hasTornWrites;

    /**
     * @param shortIds the evidence that the node's random ids are too short, if there is any
     * @param hasLongRandomIds see {@link SwarmSearch#hasLongRandomIds}
     */
    SwarmTally(Optional<IdEntropyEstimator> shortIds, Supplier<Boolean> hasLongRandomIds) {
        this.shortIds = shortIds;
        this.hasLongRandomIds = hasLongRandomIds;
    }

    /** Counts the run with this index in the plan. */
    void add(int index, RunOutcome outcome) {
        endedRuns++;
        if (outcome.status() == Status.VALID) {
            addValid(outcome);
            return;
        }
        if (outcome.status() == Status.UNKNOWN) {
            addUnjudged(outcome);
        }
        outcome.run().ifPresent(run -> addFailure(new Failure(endedRuns, index, run)));
    }

    /** Counts a run that was skipped because large messages had used up their part of the budget. */
    void addSkipped() {
        skippedRuns++;
    }

    private void addValid(RunOutcome outcome) {
        if (outcome.gaveUp()) {
            runsRepeatedAsProcesses++;
        }
        reached = reached.max(outcome.sizes());
        outcome.findings().forEach(this::addUnlessRepeated);
        if (outcome.run().isEmpty()) {
            return; // the run has nothing more to report
        }

        RunResult run = outcome.run().get().result();
        if (runWithToleratedException.isEmpty() && RunOutcome.hasExcusedException(run)) {
            runWithToleratedException = Optional.of(run);
        }
        hasTornWrites |= RunOutcome.hasTestedTornWrites(run);
    }

    private void addUnlessRepeated(RunFinding found) {
        if (runFindings.stream().noneMatch(found::repeats)) {
            runFindings.add(found);
        }
    }

    private void addUnjudged(RunOutcome outcome) {
        unjudged++;
        if (outcome.gaveUp()) {
            givenUp++;
        }
        if (outcome.isCutShort()) {
            cutShort++;
        }
    }

    /** Adds a failed run. A run that only exceeds a limit is dropped if there is an earlier failure. */
    private void addFailure(Failure failure) {
        if (!failure.isOnlyLimits() || failures.isEmpty()) {
            failures.add(failure);
        }
    }

    /** Returns a snapshot of what the runs have shown so far. */
    SwarmResult result() {
        return new SwarmResult(
                endedRuns,
                unjudged,
                givenUp,
                cutShort,
                runsRepeatedAsProcesses,
                skippedRuns,
                reached,
                List.copyOf(failures),
                runWithToleratedException,
                List.copyOf(runFindings),
                hasTornWrites,
                mayBeChance(),
                shortIds);
    }

    /** Whether a valid run has broken a rule of Raft, which is only a warning without {@code --invariants raft}. */
    boolean hasBrokenRaftRule() {
        return runFindings.stream().anyMatch(found -> found.finding().is(Code.RAFT_RULE_BROKEN));
    }

    /** Whether there is a single failure, and a correct node could have had it by chance. */
    boolean mayBeChance() {
        return failures.size() == 1
                && SwarmSearch.isSingleDuplicate(failures.getFirst().run().result())
                && hasLongRandomIds.get();
    }
}
