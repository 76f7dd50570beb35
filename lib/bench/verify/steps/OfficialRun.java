package bench.verify.steps;

import module java.base;
import bench.check.Status;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.NodeFailure;
import bench.run.budget.EarlyStops;
import bench.run.result.RunResult;
import bench.verify.FailureMemory;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.verify.TestState;
import bench.verify.TestState.StepResult;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.steps.RememberedRuns.Replay;

/**
 * The steps that make the official run of a test, which is the run with exactly the test's options. The run is repeated
 * with other seeds if {@code --test-count} asks for that, or if it is <i>inconclusive</i>: it has passed without
 * testing what its level is about, for example because no partition separated any nodes.
 */
record OfficialRun(TestRuns runs, RememberedRuns remembered, FailureSearch search) {

    /**
     * How many inconclusive runs in a row end a test without a verdict. On two nodes, half of all partitions separate
     * nothing, so this happens by chance in one test of a million.
     */
    private static final int MAX_INCONCLUSIVE_RUNS = 20;

    /** The last of the runs that {@code --test-count} asks for, or the first that is not valid. They count from 1. */
    private record LastRun(int number, TestResult result) {}

    /** Makes the official run on the step's engine. */
    StepResult run(Step step, TestState state) throws IOException, InterruptedException {
        if (runs.plan.isPartOfSearch(step)) {
            return runAsPartOfSearch(step, state);
        }
        Optional<LastRun> admitted = repeatAsRequested(step, runs.plan.seed(), _ -> {});
        if (admitted.isEmpty()) {
            return state.endStep(Outcome.DIFFERS);
        }

        TestResult result = admitted.get().result();
        boolean isOnlyConfirmation = runs.plan.isConfirmedUpstream() && runs.plan.spec().engine().isEmpty();
        if (result.ending() == Status.REFUSED && isOnlyConfirmation) {
            // Upstream Maelstrom lacks one of the test's faults, so the simulator's verdict stands.
            return state.endStep(Outcome.PASSED);
        }
        return replaceVerdict(state, admitted.get());
    }

    /** Makes the simulated official run of a test with a search. It may replay a saved failure, or become one. */
    private StepResult runAsPartOfSearch(Step step, TestState state) throws IOException, InterruptedException {
        Optional<FailureMemory.Entry> savedFailure = runs.plan.rememberedOfficialRun();
        long seed = savedFailure.isPresent() ? runs.plan.seed() : runs.plan.officialRunWithRealPartition().seed();
        boolean isLikelyToFail = savedFailure.isPresent() || !state.result().isValid();
        if (!isLikelyToFail) {
            search.beginEarlySearch();
        }

        Optional<LastRun> admitted = repeatAsRequested(step, seed, this::onVerdictInSearch);
        if (admitted.isEmpty()) {
            return state.endStep(Outcome.DIFFERS);
        }
        TestResult result = admitted.get().result();

        Optional<Replay> replay = savedFailure.flatMap(saved -> remembered.checkAfterOfficialRun(saved, result));
        TestState next = state.withOfficialRun(result, admitted.get().number());
        if (replay.isPresent() && replay.get().failure().isPresent()) {
            return search.failBy(replay.get(), next.with(result));
        }
        if (replay.isPresent()) {
            next = next.with(state.search().withSavedFailureFinding(replay.get().finding()));
        }
        if (state.result().isValid()) {
            return replaceVerdict(next, admitted.get());
        }

        // The replay of a saved failure has exceeded a limit. That stays the verdict, unless the official run fails.
        TestResult verdict = result.ending().isFailure() ? result : state.result().withMetricsOf(result);
        return next.with(verdict).endStep(runs.outcomeOf(result));
    }

    /** Stops the early search and saves the failure as soon as a run is known to fail, before it is explained. */
    private void onVerdictInSearch(RunResult run) {
        if (run.ending() != Status.VALID) {
            search.cancelEarlySearch();
        }
        remembered.saveIfFailed(run);
    }

    /** Repeats the official run in real time, after the simulator has given up on it. */
    StepResult restartInRealTime(Step step, TestState state) throws IOException, InterruptedException {
        runs.listener.on(TestEvent.Restart.REAL_TIME);
        NodeFailure failure = state.result().run().flatMap(RunResult::failure).orElseThrow();
        Engine engine = step.isUpstream() ? step.engine() : runs.engines.liveBecause(whyRealTime(failure));

        Step inRealTime = new Step(step.kind(), engine);
        return replaceVerdict(state, repeatAsRequested(inRealTime, runs.plan.seed(), _ -> {}).orElseThrow());
    }

    private static Finding whyRealTime(NodeFailure failure) {
        return Finding.of(Code.REAL_TIME)
                .at(List.of(failure.node()), OptionalLong.empty())
                .with("failure", failure.firstClause());
    }

    /**
     * Makes as many official runs as {@code --test-count} asks for, but stops at the first that is not valid. If
     * upstream Maelstrom will make them all, the simulator makes only one.
     *
     * @param onVerdict gets each run as soon as it has been checked
     * @return empty if the {@link ParityGate} has not admitted a run
     */
    private Optional<LastRun> repeatAsRequested(Step step, long seed, Consumer<RunResult> onVerdict)
            throws IOException, InterruptedException {
        TestSpec spec = runs.plan.spec();
        boolean leavesRepetitionsToUpstream = runs.plan.isConfirmedUpstream() && step.engine().isRepeatable();
        int count = leavesRepetitionsToUpstream ? 1 : spec.testCount();

        Set<Long> usedSeeds = new HashSet<>();
        for (int number = 1; true; number++) {
            // With a search, the seeds count down, so that the last run has the seed of the search.
            int seedOffset = spec.policy().searches() ? count - number : number - 1;
            LongSupplier seeds = () -> takeUnusedSeed(seed + seedOffset, usedSeeds);
            Optional<TestResult> result = repeatUntilConclusive(step, seeds, onVerdict);
            if (number == count || result.isEmpty() || !result.get().isValid()) {
                return result.isPresent() ? Optional.of(new LastRun(number, result.get())) : Optional.empty();
            }
            runs.listener.on(TestEvent.Restart.REPETITION);
        }
    }

    /**
     * Returns the first unused seed from this one on, and marks it as used. An inconclusive run is repeated with the
     * next seed, and another repetition must not count the run of that seed again.
     */
    private static long takeUnusedSeed(long firstSeed, Set<Long> usedSeeds) {
        long seed = firstSeed;
        while (usedSeeds.contains(seed)) {
            seed++;
        }
        usedSeeds.add(seed);
        return seed;
    }

    /**
     * Tries one seed after another until a run has failed, or has tested what its level is about. A test without
     * requirements gets only one run, as on upstream Maelstrom. So does the upstream run that confirms a simulated one.
     */
    private Optional<TestResult> repeatUntilConclusive(Step step, LongSupplier seeds, Consumer<RunResult> onVerdict)
            throws IOException, InterruptedException {
        boolean hasRequirements = !runs.plan.spec().options().required().isEmpty();
        boolean isConfirmation = step.isUpstream() && runs.plan.isConfirmedUpstream();
        boolean mustBeConclusive = hasRequirements && !isConfirmation;

        Request official = officialRequest(step.engine());
        for (int attempt = 1; true; attempt++) {
            Request request = official.withSeed(seeds.getAsLong());
            Optional<TestResult> admitted = runs.runAndShow(step.engine(), request, onVerdict);
            if (admitted.isEmpty() || !mustBeConclusive || isConclusive(admitted.get())) {
                return admitted;
            }
            if (attempt == MAX_INCONCLUSIVE_RUNS) {
                Finding neverConclusive = Finding.of(Code.NEVER_CONCLUSIVE).with("runs", attempt);
                return Optional.of(admitted.get().withFindings(List.of(neverConclusive)));
            }
            runs.listener.on(TestEvent.Restart.INCONCLUSIVE);
        }
    }

    /** Returns the request for the official run, which is the only run of a test that may be stopped at a limit. */
    private Request officialRequest(Engine engine) {
        Request request = runs.plan.request();
        EarlyStops stops = request.stops();
        if (runs.plan.spec().stopsAtByteLimit()) {
            stops = stops.alsoAtByteLimit();
        }
        if (runs.plan.spec().stopsAtMessageLimit() && engine.isRepeatable() && !replaysUnfixedFailure()) {
            stops = stops.alsoAtMessageLimit();
        }
        return request.with(stops);
    }

    /** Whether the run replays a saved wrong answer that is not fixed. The limit on messages would hide that answer. */
    private boolean replaysUnfixedFailure() {
        Optional<FailureMemory.Entry> savedFailure = runs.plan.rememberedOfficialRun();
        return savedFailure.isPresent() && remembered.scenarioStillFails(savedFailure.get());
    }

    private static boolean isConclusive(TestResult result) {
        return result.ending().isFailure() || result.findings().with(Finding.Kind.UNTESTED).isEmpty();
    }

    /** Makes the result of an official run the verdict of the test. */
    private StepResult replaceVerdict(TestState state, LastRun last) {
        TestResult result = last.result();
        return state.withOfficialRun(result, last.number()).with(result).endStep(runs.outcomeOf(result));
    }
}
