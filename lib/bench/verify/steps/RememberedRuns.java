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

/** Decides what a test's {@link FailureMemory} keeps and forgets. If the test has none, nothing is kept. */
record RememberedRuns(TestRuns runs) {

    /**
     * What has become of a remembered failure.
     *
     * @param failure its run, if that still fails
     */
    record Replay(Finding finding, Optional<RecordedRun> failure) {}

    /** A change of the memory's files. */
    private interface Change {
        void applyTo(FailureMemory memory) throws IOException;
    }

    /** Those that the official run does not replay. */
    List<Entry> others() {
        return runs.test.memory().stream()
                .flatMap(memory -> memory.recalled().stream())
                .filter(entry -> !runs.test.rememberedOfficialRun().equals(Optional.of(entry)))
                .toList();
    }

    /** Replays a failure, and forgets it if it is fixed. */
    Replay replay(Entry entry) {
        Optional<RecordedRun> run = entry.run().map(this::play);
        if (run.filter(this::fails).isPresent()) {
            return new Replay(stillFails(entry), run);
        }
        return new Replay(settle(entry, run.filter(RememberedRuns::isUndecided).isPresent()), Optional.empty());
    }

    /** What the official run says about the failure that it has replayed. Empty if another seed has failed first. */
    Optional<Finding> afterOfficialRun(Entry entry, TestResult official) {
        RunResult run = official.run().orElseThrow();
        if (official.isValid()) {
            return Optional.of(settle(entry, false));
        } else if (!entry.isOf(run.test())) {
            return Optional.empty();
        }
        return Optional.of(run.ending().isFailure() && !run.gaveUp() ? stillFails(entry) : undecided(entry));
    }

    /**
     * Forgets a failure whose run no longer fails, unless a replay had no verdict, or its scenario still fails. The
     * latter is only a warning: a scenario was shrunk to fit the old code, and may leave new code too little time.
     */
    private Finding settle(Entry entry, boolean isRunUndecided) {
        Optional<RecordedRun> scenario = entry.scenario().map(this::play);
        if (scenario.filter(this::fails).isPresent() && !failsOnlyForItsSize(entry)) {
            return Finding.of(Code.REMEMBERED_SCENARIO_FAILS).with(new Detail.Remembered(entry.scenarioFile()));
        } else if (isRunUndecided
                || scenario.filter(RememberedRuns::isUndecided).isPresent()
                || !runs.parity.admitsPass()) {
            return undecided(entry);
        }
        change(Code.NOT_FORGOTTEN, memory -> memory.forget(entry));
        return Finding.of(Code.REMEMBERED_FAILURE_FIXED);
    }

    /** A program need not work with fewer nodes than its test has, even if its buggy version did. */
    private boolean failsOnlyForItsSize(Entry entry) {
        TestOptions small = entry.scenario().orElseThrow();
        List<String> nodes = entry.run().orElse(small).settings().nodes();
        return nodes.size() > small.settings().nodes().size()
                && !fails(play(ScenarioRepair.withAllNodes(small, nodes)));
    }

    /** Remembers a run that has failed alone. Not so for stalls: an edit moves their lines. */
    void keep(RunResult run) {
        if (run.ending().isFailure() && !run.gaveUp() && run.test().stallAt().isEmpty()) {
            change(Code.NOT_REMEMBERED, memory -> memory.keep(run.test()));
        }
    }

    /** Adds the scenario to a run that is remembered, once its shrinking has ended. */
    void keepScenario(Counterexample small) {
        small.shrunk()
                .ifPresent(shrunk ->
                        change(
                                Code.NOT_REMEMBERED,
                                memory ->
                                        memory.keepScenario(
                                                small.original().test(), shrunk.after(), runs.test.spec().args())));
    }

    private void change(Code ifItFails, Change change) {
        try {
            if (runs.test.memory().isPresent()) {
                change.applyTo(runs.test.memory().get());
            }
        } catch (IOException e) {
            runs.notice(Finding.of(ifItFails).with("error", e));
        }
    }

    private RecordedRun play(TestOptions test) {
        try (var _ = runs.context.activities().begin("replaying a failure")) {
            return RecordedRun.of(test, runs.player(test));
        }
    }

    private boolean fails(RecordedRun run) {
        return SwarmSearch.status(run.result(), runs.test.spec().options()).isFailure();
    }

    /** Once its bug is fixed, a short run may give the checkers too little to judge. That is no doubt about the fix. */
    private static boolean isUndecided(RecordedRun recorded) {
        RunResult run = recorded.result().asVariant();
        return run.gaveUp() || run.ending() == Status.UNKNOWN && !run.test().hasPlan() && !run.hasNothingToJudge();
    }

    private static Finding stillFails(Entry entry) {
        return Finding.of(Code.REMEMBERED_RUN_FAILS).with(new Detail.Remembered(entry.commandFile()));
    }

    private static Finding undecided(Entry entry) {
        return Finding.of(Code.REMEMBERED_RUN_UNDECIDED).with(new Detail.Remembered(entry.stem().getParent()));
    }
}
