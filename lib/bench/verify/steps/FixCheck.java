package bench.verify.steps;

import module java.base;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.shrink.ScenarioRepair;
import bench.search.swarm.SwarmSearch;
import bench.verify.FailureMemory.Entry;
import bench.verify.TestResult;

/**
 * Finds out whether a failure that an earlier test has saved is fixed, and if so, deletes its files.
 *
 * <p>A saved failure has up to two parts, which are replayed in this order: the original run, and the scenario to which
 * that run was shrunk. The failure is forgotten only if both parts pass. A replay without a verdict is not enough.
 */
record FixCheck(TestRuns runs, RememberedRuns remembered) {

    /**
     * The result of replaying a saved failure.
     *
     * @param finding tells the user whether the failure is fixed, still occurs, or could not be judged
     * @param failure the replayed run, if it still fails
     */
    record Replay(Finding finding, Optional<RecordedRun> failure) {}

    /** What the replay of one part of a saved failure says about the fix. */
    private enum Result {
        /** The part passes, or the saved failure has no such part. */
        PASSES,
        UNDECIDED,
        FAILS
    }

    /** Replays both parts of a saved failure, and forgets it if it is fixed. */
    Replay replay(Entry entry) {
        Optional<RecordedRun> original = entry.run().map(this::simulate);
        Result ofOriginal = original.map(this::classify).orElse(Result.PASSES);
        if (ofOriginal == Result.FAILS) {
            return new Replay(stillFails(entry), original);
        }
        Result ofScenario = replayScenario(entry);
        return new Replay(reportAndForgetIfFixed(entry, ofOriginal, ofScenario), Optional.empty());
    }

    /**
     * Takes the official run as the replay of the original run, whose seed it has used. If it passes, replays the
     * scenario, and forgets the failure if it is fixed.
     *
     * @return empty if a repetition with another seed has failed before the saved seed got its turn
     */
    Optional<Finding> checkAfterOfficialRun(Entry entry, TestResult official) {
        RunResult run = official.run().orElseThrow();
        if (official.isValid()) {
            Result ofScenario = replayScenario(entry);
            return Optional.of(reportAndForgetIfFixed(entry, /* ofOriginal= */ Result.PASSES, ofScenario));
        }
        if (!entry.matches(run.test())) {
            return Optional.empty();
        }
        return Optional.of(RememberedRuns.isFaultOfNode(run) ? stillFails(entry) : undecided(entry));
    }

    /** Replays the scenario to which a failure was shrunk, and returns whether it fails. False if there is none. */
    boolean scenarioStillFails(Entry entry) {
        return replayScenario(entry) == Result.FAILS;
    }

    /** Returns the finding about a failure whose original run no longer fails. Forgets the failure if it is fixed. */
    private Finding reportAndForgetIfFixed(Entry entry, Result ofOriginal, Result ofScenario) {
        if (ofScenario == Result.FAILS) {
            // Only a warning: the scenario was shrunk to fit the old code, and may leave new code too little time.
            return Finding.of(Code.REMEMBERED_SCENARIO_FAILS).with(new Detail.Remembered(entry.scenarioFile()));
        }
        if (ofOriginal == Result.UNDECIDED || ofScenario == Result.UNDECIDED) {
            return undecided(entry);
        }
        if (!runs.parity.singleNodeMatchesProcess()) {
            return undecided(entry); // the program behaves differently as a process, so the replays prove nothing
        }
        remembered.forget(entry);
        return Finding.of(Code.REMEMBERED_FAILURE_FIXED);
    }

    /**
     * Replays the scenario of a saved failure. If the scenario fails, it may get a second run with more nodes. That run
     * can only excuse the failure: the first run still decides between {@code PASSES} and {@code UNDECIDED}.
     */
    private Result replayScenario(Entry entry) {
        if (entry.scenario().isEmpty()) {
            return Result.PASSES;
        }
        RecordedRun replay = simulate(entry.scenario().get());
        if (fails(replay)) {
            boolean failsOnlyForItsSize = passesReplayWithAllNodes(entry);
            if (!failsOnlyForItsSize) {
                return Result.FAILS;
            }
        }
        return isUndecided(replay) ? Result.UNDECIDED : Result.PASSES;
    }

    /**
     * Replays a scenario with the nodes that shrinking has removed, and returns whether it passes then. Returns false
     * if none were removed. For example, a bug in a test of five nodes was shrunk to one node, but the fixed program
     * needs a peer. A correct program need not work with fewer nodes than its test has.
     */
    private boolean passesReplayWithAllNodes(Entry entry) {
        TestOptions scenario = entry.scenario().orElseThrow();
        List<String> allNodes = entry.run().orElse(scenario).settings().nodes();
        if (allNodes.size() <= scenario.settings().nodes().size()) {
            return false;
        }
        RecordedRun withAllNodes = simulate(ScenarioRepair.withAllNodes(scenario, allNodes));
        return !fails(withAllNodes);
    }

    private RecordedRun simulate(TestOptions options) {
        try (var _ = runs.context.activities().begin("replaying a failure")) {
            return RecordedRun.of(options, runs.player(options));
        }
    }

    private Result classify(RecordedRun replay) {
        if (fails(replay)) {
            return Result.FAILS;
        }
        return isUndecided(replay) ? Result.UNDECIDED : Result.PASSES;
    }

    /** Whether a replay fails by the standard of the search, which is more lenient than that of an official run. */
    private boolean fails(RecordedRun replay) {
        return SwarmSearch.status(replay.result(), runs.plan.spec().options()).isFailure();
    }

    /** Whether a replay has no verdict, and so leaves it open whether the bug is fixed. */
    private static boolean isUndecided(RecordedRun replay) {
        RunResult run = replay.result().asVariant();
        if (run.simulatorGaveUp()) {
            return true;
        }
        // Once its bug is fixed, a short run may give the checkers too little to judge. That casts no doubt on the fix.
        boolean isTooShortToJudge = run.test().hasPlan() || run.hasNothingToCheck();
        return run.ending() == Status.UNKNOWN && !isTooShortToJudge;
    }

    private static Finding stillFails(Entry entry) {
        return Finding.of(Code.REMEMBERED_RUN_FAILS).with(new Detail.Remembered(entry.commandFile()));
    }

    private static Finding undecided(Entry entry) {
        return Finding.of(Code.REMEMBERED_RUN_UNDECIDED).with(new Detail.Remembered(entry.stem().getParent()));
    }
}
