package bench.verify.steps;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.verify.Counterexample;
import bench.verify.FailureMemory;
import bench.verify.FailureMemory.Entry;

/**
 * Saves a test's failing runs in its {@link FailureMemory}, so that later tests can replay them with a {@link
 * FixCheck}. If the test has no such memory, nothing is saved.
 */
record RememberedRuns(TestRuns runs) {

    /** A change to the files of the memory. */
    private interface Change {
        void applyTo(FailureMemory memory) throws IOException;
    }

    /** Returns the saved failures, except for the one that the official run replays. */
    List<Entry> savedFailuresExceptOfficial() {
        Optional<Entry> official = runs.plan.rememberedOfficialRun();
        return savedFailures().stream().filter(entry -> !official.equals(Optional.of(entry))).toList();
    }

    /** Returns the failure with this run, if an earlier test has saved it. */
    Optional<Entry> savedFailureOf(TestOptions run) {
        return savedFailures().stream().filter(entry -> entry.matches(run)).findFirst();
    }

    private List<Entry> savedFailures() {
        return runs.plan.memory().map(FailureMemory::savedFailures).orElse(List.of());
    }

    /** Saves a run if it has failed. A run with {@code --stall-at} is not saved, because an edit moves those lines. */
    void saveIfFailed(RunResult run) {
        if (isFaultOfNode(run) && run.test().stallAt().isEmpty()) {
            changeMemory(Code.NOT_REMEMBERED, memory -> memory.saveRun(run.test()));
        }
    }

    /** Adds the shrunk scenario, if there is one, to the saved run from which it was made. */
    void saveScenario(Counterexample counterexample) {
        if (counterexample.toRemember().isEmpty()) {
            return;
        }
        TestOptions original = counterexample.original().test();
        TestOptions scenario = counterexample.toRemember().get();
        changeMemory(Code.NOT_REMEMBERED, memory -> memory.saveScenario(original, scenario, runs.plan.spec().args()));
    }

    /** Notes that the run of a saved failure has failed on this simulator. */
    void saveRunAgain(Entry entry) {
        changeMemory(Code.NOT_REMEMBERED, memory -> memory.saveRunAgain(entry));
    }

    /** Notes that the scenario of a saved failure has failed on this simulator. */
    void saveScenarioAgain(Entry entry) {
        changeMemory(Code.NOT_REMEMBERED, memory -> memory.saveScenarioAgain(entry, runs.plan.spec().args()));
    }

    /** Deletes a saved failure. */
    void forget(Entry entry) {
        changeMemory(Code.NOT_FORGOTTEN, memory -> memory.forget(entry));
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
            runs.reportFinding(Finding.of(codeOfError).with("error", e));
        }
    }

    /** Whether a run has failed, and not merely because the simulator gave up. */
    static boolean isFaultOfNode(RunResult run) {
        return run.ending().isFailure() && !run.simulatorGaveUp();
    }
}
