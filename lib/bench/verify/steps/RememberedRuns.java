package bench.verify.steps;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.shrink.ScenarioRepair;
import bench.search.swarm.SwarmSearch;
import bench.search.swarm.WarningObserver;
import bench.verify.Counterexample;
import bench.verify.FailureMemory;
import bench.verify.FailureMemory.Entry;
import bench.verify.TestResult;

/**
 * Saves a test's failing runs in its {@link FailureMemory}, and finds out whether the failures that earlier tests have
 * saved are fixed. If the test has no such memory, nothing is saved.
 *
 * <p>A saved failure has up to two parts, which are replayed in this order: the original run, and the scenario to which
 * that run was shrunk. The failure is forgotten only if both parts pass. A replay without a verdict is not enough, and
 * neither is the pass of a failure that only another simulator has seen. If the sessions of a scenario take another
 * course than it shows, a search must pass, too.
 */
record RememberedRuns(TestRuns runs) {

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

    /** A change to the files of the memory. */
    private interface Change {
        void applyTo(FailureMemory memory) throws IOException;
    }

    // ---- saving ----

    /** Saves a run if it has failed. A run with {@code --stall-at} is not saved, because an edit moves those lines. */
    void saveIfFailed(RunResult run) {
        if (isFaultOfNode(run) && run.test().stallAt().isEmpty()) {
            changeMemory(Code.NOT_REMEMBERED, memory -> memory.saveRun(run.test()));
        }
    }

    /**
     * Adds a shrunk scenario to the saved run from which it was made. An earlier scenario of that run stays if it still
     * fails: the run may now fail for another bug, and that scenario may be the only witness of the first one.
     */
    void saveScenario(Counterexample counterexample) {
        TestOptions original = counterexample.original().test();
        Optional<Entry> earlier = savedFailures().stream().filter(entry -> entry.matches(original)).findFirst();
        if (earlier.isPresent() && scenarioStillFails(earlier.get())) {
            changeMemory(Code.NOT_REMEMBERED, memory -> memory.saveScenarioAgain(earlier.get(), nodeArgs()));
        } else if (counterexample.shrinking().toRemember().isPresent()) {
            TestOptions scenario = counterexample.shrinking().toRemember().get();
            changeMemory(Code.NOT_REMEMBERED, memory -> memory.saveScenario(original, scenario, nodeArgs()));
        }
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
    private static boolean isFaultOfNode(RunResult run) {
        return run.ending().isFailure() && !run.simulatorGaveUp();
    }

    private List<String> nodeArgs() {
        return runs.plan.spec().args();
    }

    // ---- checking a fix ----

    /** Returns the saved failures, except for the one that the official run replays. */
    List<Entry> savedFailuresExceptOfficial() {
        Optional<Entry> official = runs.plan.rememberedOfficialRun();
        return savedFailures().stream().filter(entry -> !official.equals(Optional.of(entry))).toList();
    }

    private List<Entry> savedFailures() {
        return runs.plan.memory().map(FailureMemory::savedFailures).orElse(List.of());
    }

    /** Replays both parts of a saved failure, and forgets it if it is fixed. */
    Replay replay(Entry entry) {
        Optional<RecordedRun> original = entry.run().map(this::simulate);
        Result ofOriginal = original.map(this::classify).orElse(Result.PASSES);
        if (ofOriginal == Result.FAILS) {
            changeMemory(Code.NOT_REMEMBERED, memory -> memory.saveRunAgain(entry));
            return new Replay(stillFails(entry.commandFile()), original);
        }
        return checkScenario(entry, ofOriginal);
    }

    /**
     * Takes the official run as the replay of the original run, whose seed it has used. If it passes, replays the
     * scenario, and forgets the failure if it is fixed. If it was stopped at its limit on bytes, only the scenario can
     * show that the failure still occurs.
     *
     * @return empty if a repetition with another seed has failed before the saved seed got its turn
     */
    Optional<Replay> checkAfterOfficialRun(Entry entry, TestResult official) {
        RunResult run = official.run().orElseThrow();
        if (official.isValid()) {
            return Optional.of(checkScenario(entry, /* ofOriginal= */ Result.PASSES));
        }
        if (!entry.matches(run.test())) {
            return Optional.empty();
        }
        if (run.ending() == Status.UNKNOWN && run.limitStop().isPresent()) {
            return Optional.of(checkScenario(entry, /* ofOriginal= */ Result.UNDECIDED));
        }
        Finding finding = isFaultOfNode(run) ? stillFails(entry.commandFile()) : undecided(entry);
        return Optional.of(new Replay(finding, Optional.empty())); // the official run itself shows the failure
    }

    /** Replays the scenario to which a failure was shrunk, and returns whether it fails. False if there is none. */
    boolean scenarioStillFails(Entry entry) {
        return replayScenario(entry).filter(this::fails).isPresent();
    }

    /**
     * Replays the scenario of a failure whose original run no longer fails.
     *
     * <p>The scenario was shrunk to fit the old code, and may leave new code too little time. So it fails the test only
     * if it also fails when the nodes may be slow. Otherwise its failure is a warning.
     */
    private Replay checkScenario(Entry entry, Result ofOriginal) {
        Optional<RecordedRun> replay = replayScenario(entry);
        Result ofScenario = replay.map(this::classify).orElse(Result.PASSES);
        boolean bothPass = ofOriginal == Result.PASSES && ofScenario == Result.PASSES;
        if (bothPass && replay.filter(RememberedRuns::deviates).isPresent()) {
            Finding note = Finding.of(Code.REMEMBERED_REPLAY_DEVIATES);
            return new Replay(note.with(new Detail.Remembered(entry.scenarioFile())), Optional.empty());
        }
        if (ofScenario != Result.FAILS) {
            return new Replay(reportAndForgetIfFixed(entry, ofOriginal, ofScenario), Optional.empty());
        }

        changeMemory(Code.NOT_REMEMBERED, memory -> memory.saveScenarioAgain(entry, nodeArgs()));
        RecordedRun withTime = simulate(replay.get().test().withoutLimits().allowingSlow());
        if (fails(withTime)) {
            return new Replay(stillFails(entry.scenarioFile()), Optional.of(withTime));
        }
        Finding warning = Finding.of(Code.REMEMBERED_SCENARIO_FAILS).with(new Detail.Remembered(entry.scenarioFile()));
        return new Replay(warning, Optional.empty());
    }

    /** Whether the sessions of a replay have taken another course, so that its pass may only have missed the bug. */
    private static boolean deviates(RecordedRun replay) {
        return replay.result().findings().stream().anyMatch(finding -> finding.is(Code.REPLAY_DEVIATES));
    }

    /** Returns what a finding about a saved failure becomes when the test's search has passed. */
    Finding confirmAfterSearch(Finding finding) {
        if (!finding.is(Code.REMEMBERED_REPLAY_DEVIATES)) {
            return finding;
        }
        Path file = finding.detail(Detail.Remembered.class).orElseThrow().file();
        Entry entry = savedFailures().stream().filter(it -> it.scenarioFile().equals(file)).findFirst().orElseThrow();
        return reportAndForgetIfFixed(entry, Result.PASSES, Result.PASSES);
    }

    /** Returns the finding about a failure of which no part fails any more. Forgets the failure if it is fixed. */
    private Finding reportAndForgetIfFixed(Entry entry, Result ofOriginal, Result ofScenario) {
        if (ofOriginal == Result.UNDECIDED || ofScenario == Result.UNDECIDED) {
            return undecided(entry);
        }
        if (!runs.parity.singleNodeMatchesProcess()) {
            return undecided(entry); // the program behaves differently as a process, so the replays prove nothing
        }
        if (!entry.hasFailedOnThisSimulator()) {
            return Finding.of(Code.REMEMBERED_BY_OTHER_SIMULATOR).with("files", nameFiles(entry));
        }
        changeMemory(Code.NOT_FORGOTTEN, memory -> memory.forget(entry));
        if (entry.misfit().isPresent()) { // no later test could replay it, either
            return Finding.of(Code.REMEMBERED_WORKLOAD_CHANGED).with("reason", entry.misfit().get());
        }
        return Finding.of(Code.REMEMBERED_FAILURE_FIXED);
    }

    /**
     * Replays the scenario of a saved failure, if it has one. If that fails, and shrinking has removed nodes, a second
     * replay with those nodes decides. For example, a bug in a test of five nodes was shrunk to one node, but the fixed
     * program needs a peer. A correct program need not work with fewer nodes than its test has.
     */
    private Optional<RecordedRun> replayScenario(Entry entry) {
        if (entry.scenario().isEmpty()) {
            return Optional.empty();
        }
        TestOptions scenario = entry.scenario().get();
        RecordedRun replay = simulate(scenario);

        List<String> allNodes = entry.run().orElse(scenario).settings().nodes();
        boolean lacksNodes = allNodes.size() > scenario.settings().nodes().size();
        if (fails(replay) && lacksNodes) {
            return Optional.of(simulate(ScenarioRepair.withAllNodes(scenario, allNodes)));
        }
        return Optional.of(replay);
    }

    private boolean fails(RecordedRun replay) {
        return classify(replay) == Result.FAILS;
    }

    private RecordedRun simulate(TestOptions options) {
        try (var _ = runs.context.activities().begin("replaying a failure")) {
            WarningObserver warnings = new WarningObserver(options);
            RecordedRun replay = RecordedRun.of(options, runs.limitedPlayer(options), warnings);
            // A scenario that passes is deleted, so no command could show its warnings.
            if (!options.hasPlan() && classify(replay) == Result.PASSES) {
                runs.warnings.add(warnings.warningsOf(replay.result()), replay.result().succeededTypes());
            }
            return replay;
        }
    }

    /** Judges a replay by the standard of the search, which is more lenient than that of an official run. */
    private Result classify(RecordedRun replay) {
        Status status = SwarmSearch.status(replay.result(), runs.plan.spec().options());
        if (status.isFailure()) {
            return Result.FAILS;
        }
        return status == Status.VALID ? Result.PASSES : Result.UNDECIDED;
    }

    private static Finding stillFails(Path file) {
        return Finding.of(Code.REMEMBERED_RUN_FAILS).with(new Detail.Remembered(file));
    }

    private Finding undecided(Entry entry) {
        return Finding.of(Code.REMEMBERED_RUN_UNDECIDED).with("files", nameFiles(entry));
    }

    /** Names the files that the user must delete to forget a failure. */
    private String nameFiles(Entry entry) {
        Stream<Path> existing = Stream.of(entry.commandFile(), entry.scenarioFile()).filter(Files::exists);
        return Nouns.list(existing.map(file -> runs.context.shown(file).toString()).toList());
    }
}
