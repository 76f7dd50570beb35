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
import bench.verify.Counterexample;
import bench.verify.FailureMemory;
import bench.verify.FailureMemory.Entry;
import bench.verify.TestResult;

/**
 * Decides which failing runs a test saves in its {@link FailureMemory}, replays the saved ones, and forgets those that
 * are fixed. If the test has no such memory, nothing is saved.
 */
record RememberedRuns(TestRuns runs) {

    /**
     * The result of replaying a saved failure.
     *
     * @param finding tells the user whether the failure is fixed, still occurs, or could not be judged
     * @param failure the replayed run, if it still fails
     */
    record Replay(Finding finding, Optional<RecordedRun> failure) {}

    /** A change to the files of the memory. */
    private interface Change {
        void applyTo(FailureMemory memory) throws IOException;
    }

    /** Returns the saved failures, except for the one that the official run replays. */
    List<Entry> besidesOfficialRun() {
        List<Entry> saved = runs.plan.memory().map(FailureMemory::recalled).orElse(List.of());
        Optional<Entry> official = runs.plan.rememberedOfficialRun();
        return saved.stream().filter(entry -> !official.equals(Optional.of(entry))).toList();
    }

    /** Replays a saved failure, and forgets it if it is fixed. */
    Replay replay(Entry entry) {
        Optional<RecordedRun> run = entry.run().map(this::simulate);
        if (run.isPresent() && fails(run.get())) {
            return new Replay(stillFails(entry), run);
        }
        boolean isRunUndecided = run.isPresent() && isUndecided(run.get());
        return new Replay(forgetIfFixed(entry, isRunUndecided), Optional.empty());
    }

    /**
     * Returns what the official run says about the saved failure whose seed it has used, and forgets that failure if it
     * is fixed. Returns empty if a repetition with another seed has failed before the saved seed got its turn.
     */
    Optional<Finding> afterOfficialRun(Entry entry, TestResult official) {
        RunResult run = official.run().orElseThrow();
        if (official.isValid()) {
            return Optional.of(forgetIfFixed(entry, /* isRunUndecided= */ false));
        }
        if (!entry.isOf(run.test())) {
            return Optional.empty();
        }
        return Optional.of(isFaultOfNode(run) ? stillFails(entry) : undecided(entry));
    }

    /**
     * Replays the scenario of a failure whose original run no longer fails, and forgets the failure if that passes,
     * too. The failure stays if either replay had no verdict, or if the {@link ParityGate} does not admit a pass. A
     * scenario that still fails is only a warning: it was shrunk to fit the old code, and may leave new code too little
     * time.
     *
     * @param isRunUndecided whether the replay of the original run had no verdict
     * @return the finding that tells the user which of these happened
     */
    private Finding forgetIfFixed(Entry entry, boolean isRunUndecided) {
        Optional<RecordedRun> scenario = entry.scenario().map(this::simulate);
        if (scenario.isPresent() && fails(scenario.get())) {
            boolean failsOnlyForItsSize = passesWithAllNodes(entry);
            if (!failsOnlyForItsSize) {
                return Finding.of(Code.REMEMBERED_SCENARIO_FAILS).with(new Detail.Remembered(entry.scenarioFile()));
            }
        }

        boolean lacksVerdict = isRunUndecided || (scenario.isPresent() && isUndecided(scenario.get()));
        if (lacksVerdict || !runs.parity.admitsPass()) {
            return undecided(entry);
        }
        changeMemory(Code.NOT_FORGOTTEN, memory -> memory.forget(entry));
        return Finding.of(Code.REMEMBERED_FAILURE_FIXED);
    }

    /**
     * Whether shrinking has removed nodes from a scenario, and it no longer fails once they are back. A correct program
     * need not work with fewer nodes than its test has, even if its buggy version did.
     */
    private boolean passesWithAllNodes(Entry entry) {
        TestOptions scenario = entry.scenario().orElseThrow();
        List<String> allNodes = entry.run().orElse(scenario).settings().nodes();
        if (allNodes.size() <= scenario.settings().nodes().size()) {
            return false;
        }
        RecordedRun withAllNodes = simulate(ScenarioRepair.withAllNodes(scenario, allNodes));
        return !fails(withAllNodes);
    }

    /** Saves a run if it has failed. A run with {@code --stall-at} is not saved, because an edit moves those lines. */
    void keep(RunResult run) {
        if (isFaultOfNode(run) && run.test().stallAt().isEmpty()) {
            changeMemory(Code.NOT_REMEMBERED, memory -> memory.keep(run.test()));
        }
    }

    /** Adds the shrunk scenario, if there is one, to the saved run from which it was made. */
    void keepScenario(Counterexample counterexample) {
        if (counterexample.shrunk().isEmpty()) {
            return;
        }
        TestOptions original = counterexample.original().test();
        TestOptions scenario = counterexample.shrunk().get().after();
        changeMemory(Code.NOT_REMEMBERED, memory -> memory.keepScenario(original, scenario, runs.plan.spec().args()));
    }

    /** Changes the memory, if the test has one. An I/O error does not end the test, but is reported with this code. */
    private void changeMemory(Code codeOfError, Change change) {
        Optional<FailureMemory> memory = runs.plan.memory();
        if (memory.isEmpty()) {
            return;
        }
        try {
            change.applyTo(memory.get());
        } catch (IOException e) {
            runs.notice(Finding.of(codeOfError).with("error", e));
        }
    }

    private RecordedRun simulate(TestOptions options) {
        try (var _ = runs.context.activities().begin("replaying a failure")) {
            return RecordedRun.of(options, runs.player(options));
        }
    }

    /** Whether a run has failed, and not merely because the simulator gave up. */
    private static boolean isFaultOfNode(RunResult run) {
        return run.ending().isFailure() && !run.gaveUp();
    }

    /** Whether a replay fails by the standard of the search, which is more lenient than that of an official run. */
    private boolean fails(RecordedRun replay) {
        return SwarmSearch.status(replay.result(), runs.plan.spec().options()).isFailure();
    }

    /** Whether a replay that did not fail still leaves it open whether the bug is fixed. */
    private static boolean isUndecided(RecordedRun replay) {
        RunResult run = replay.result().asVariant();
        if (run.gaveUp()) {
            return true;
        }
        // Once its bug is fixed, a short run may give the checkers too little to judge. That casts no doubt on the fix.
        boolean isTooShortToJudge = run.test().hasPlan() || run.hasNothingToJudge();
        return run.ending() == Status.UNKNOWN && !isTooShortToJudge;
    }

    private static Finding stillFails(Entry entry) {
        return Finding.of(Code.REMEMBERED_RUN_FAILS).with(new Detail.Remembered(entry.commandFile()));
    }

    private static Finding undecided(Entry entry) {
        return Finding.of(Code.REMEMBERED_RUN_UNDECIDED).with(new Detail.Remembered(entry.stem().getParent()));
    }
}
