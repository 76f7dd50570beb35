package bench.verify.steps;

import module java.base;
import bench.base.Deadline;
import bench.base.io.TemporaryFolder;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.Engine;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.trace.print.TraceFile;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.run.storage.OwnedRun;
import bench.run.storage.Store;
import bench.scenario.Scenario;
import bench.scenario.Steps;
import bench.search.RecordedRun;
import bench.search.exhaustive.Exhaustive;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.pool.SimulationPool;
import bench.search.shrink.CandidatePool;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkBudget;
import bench.search.shrink.ShrinkResult;
import bench.search.shrink.StallRemover;
import bench.search.why.NoReturn;
import bench.search.why.RaceDiagnosis;
import bench.verify.Counterexample;
import bench.verify.Counterexample.Shrinking;
import bench.verify.DecisiveStep;
import bench.verify.SearchResult;
import bench.verify.ShownRun;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * Turns a failing simulated run into a {@link Counterexample}: shrinks the run, replays the result, and explains that
 * replay. Every command does this through {@link #explain}. The commands differ only in their budget for shrinking, and
 * in what they keep:
 *
 * <pre>
 * command              budget               the replay        scenario file
 * a test               a search's work      is stored
 * --shrink             a time               is deleted        shrunk.scenario, in the folder of the whole run
 * --seeds, a scenario  none                 is deleted        failing.scenario, in the folder of the whole run
 * --exhaustive         none                 is stored         failing.scenario
 * why                  a time, or none      is stored         shrunk.scenario
 * </pre>
 */
public final class Investigation {

    /** A counterexample with more operations than this is worth a larger budget. */
    private static final int FEW_OPERATIONS = 5;

    /** If threads may stall, this fraction of the budget is kept for finding the few stalls that a race needs. */
    private static final double STALLS_BUDGET_FRACTION = 0.3;

    /** A variant of a failing run may cost this many times as much as that run, even beyond the usual limit. */
    private static final int MAX_VARIANT_COST_FACTOR = 2;

    /**
     * A counterexample that has been saved as a scenario, which the user can edit and replay. This is what {@code
     * --shrink}, {@code --seeds}, {@code --exhaustive} and {@code why} make of a failing run.
     *
     * @param file      where the scenario is saved
     * @param traceFile where the whole trace belongs, if only a part of it is printed
     * @param report    the HTML report of the counterexample; empty if its replay was not stored
     */
    public record SavedScenario(
            Counterexample counterexample, Scenario scenario, Path file, TraceFile traceFile, Optional<Path> report) {}

    /** The answer of {@code maelstrom why}: a small failing run, and the step that decides it. */
    public record Why(SavedScenario saved, DecisiveStep step) {}

    /** Makes the replay of a counterexample, in the store or in a temporary folder. */
    private interface Replayer {
        RunResult replay(Engine.Request request) throws IOException, InterruptedException;
    }

    private final TestRuns runs;
    private final TestSpec spec;

    public Investigation(TestRuns runs) {
        this.runs = runs;
        this.spec = runs.plan.spec();
    }

    // ---- what the commands ask for ----

    /** Simulates the run that the plan's options describe, and records its schedule for shrinking. */
    public RecordedRun recordRun() {
        TestOptions options = runs.plan.request().options();
        return RecordedRun.of(options, runs.player(options));
    }

    /** Simulates, explains and stores the run that the plan's options describe. */
    public RunReport storeRun() throws IOException, InterruptedException {
        RunReport report = runs.explainer.explain(runs.simulateOfficial()).storeResults();
        runs.writeHtmlReport(report);
        return report;
    }

    /** Returns the counterexample of a test, with a stored replay. The caller writes the HTML report. */
    Counterexample explainInStore(RecordedRun failed) throws IOException, InterruptedException {
        Shrinking shrinking = shrinkIf(Counterexample.shouldShrink(spec, failed.result()), failed);
        Optional<StoredRun> wholeRun = failed.result().store().map(store -> new StoredRun(store.folder()));
        return explain(failed, shrinking, inStore(shrinking, wholeRun));
    }

    /** Explains a failing run as it is, and leaves no files. */
    public Counterexample explainWithoutStoring(RecordedRun failed) throws IOException, InterruptedException {
        return explainInScratchFolder(failed, Shrinking.NONE);
    }

    /**
     * Saves a failing run as a scenario, which is shrunk if the user has asked for that.
     *
     * @param wholeRun the folder in which the run is stored, and which gets the scenario. If the run is not stored yet,
     *                 it is stored as it is
     */
    public SavedScenario saveScenario(RecordedRun failed, Optional<Path> wholeRun)
            throws IOException, InterruptedException {
        if (wholeRun.isEmpty()) {
            return saveWithReplay(explain(failed, Shrinking.NONE, runs::simulate), failed);
        }
        boolean shrinks = spec.asksForShrink();
        Counterexample counterexample = explainInScratchFolder(failed, shrinkIf(shrinks, failed));
        Scenario scenario = scenarioOf(counterexample, failed);
        TraceFile traceFile = shrinks ? TraceFile.ofShrunkRunIn(wholeRun.get()) : TraceFile.in(wholeRun.get());
        return new SavedScenario(counterexample, scenario, save(scenario, wholeRun.get()), traceFile, Optional.empty());
    }

    /**
     * Shrinks a failing run, finds the step after which it is bound to fail, and stores both. A run that is a scenario
     * already is not shrunk, because the user asks about exactly that run.
     *
     * @param stored the stored run that the failing run repeats, if any. The new run becomes a part of its test
     */
    public Why explainWhy(RecordedRun failed, Optional<StoredRun> stored) throws IOException, InterruptedException {
        stored.ifPresent(runs::continueTestOf);
        Shrinking shrinking = shrinkIf(!failed.test().hasPlan(), failed);
        Counterexample counterexample = explain(failed, shrinking, inStore(shrinking, stored));
        DecisiveStep step = findDecisiveStep(replayedScenario(counterexample, failed), failed.result());
        step.write(counterexample.replay().folder()); // the HTML report reads this file
        SavedScenario saved = saveWithReplay(counterexample, failed);
        runs.updateHtmlReports();
        return new Why(saved, step);
    }

    /** Tries all runs of the scenario in which at most this many messages are lost or late, within the given time. */
    public ExhaustiveResult searchExhaustively(int messages, Duration time, Consumer<ExhaustiveResult.Level> progress)
            throws InterruptedException {
        try (SimulationPool pool = runs.newPool(runs.context.processors(), runs.plan.request().options())) {
            Deadline deadline = runs.context.timeAndChance().deadlineIn(time);
            return new Exhaustive(pool, spec.options(), deadline, runs.costs(), progress).explore(messages);
        }
    }

    /** Returns the result of the whole command, with this status and with the run that the user was shown, if any. */
    public TestResult finalResult(Status ending, Optional<RunReport> shown) {
        Optional<ShownRun> deciding = shown.map(report -> ShownRun.of(runs.engines.sim(), report));
        TestResult result = deciding.map(run -> TestResult.of(spec, run)).orElseGet(runs::resultWithoutRun);
        return runs.finish(result.withEnding(ending), SearchResult.EMPTY);
    }

    // ---- shrink, replay, explain ----

    private Shrinking shrinkIf(boolean isWanted, RecordedRun failed) {
        return isWanted ? shrink(failed) : Shrinking.NONE;
    }

    private Counterexample explain(RecordedRun failed, Shrinking shrinking, Replayer replayer)
            throws IOException, InterruptedException {
        RunResult original = failed.result();
        RunResult replay;
        if (shrinking.result().isPresent()) {
            replay = replayer.replay(requestFor(shrinking.result().get().after(), original));
        } else if (original.store().isPresent()) {
            runs.awaitHtmlReports(); // the original's report is about to be replaced
            replay = original;
        } else {
            replay = replayer.replay(requestFor(original.test(), original));
        }
        if (original.failsLike(replay)) {
            replay = withNoteOnSizes(replay, shrinking);
        }

        Optional<RaceDiagnosis.Race> race = findRace(replay, original);
        RunReport report = runs.explainer.explainShrunk(original, replay, race.isPresent()).storeResults();

        // A stale read is no race: without stalls, requests reach the store in another order, and it may answer with
        // the newest value by chance.
        return new Counterexample(original, shrinking, report, report.failsByStaleRead() ? Optional.empty() : race);
    }

    /** Returns a replayer that stores its run, which records whether it is shrunk, and from which stored run. */
    private Replayer inStore(Shrinking shrinking, Optional<StoredRun> wholeRun) {
        if (shrinking.result().isEmpty()) {
            return runs::simulate;
        }
        return request -> runs.simulateShrunk(request, wholeRun);
    }

    private Counterexample explainInScratchFolder(RecordedRun failed, Shrinking shrinking)
            throws IOException, InterruptedException {
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers")) {
            Replayer inScratchFolder = request -> runs.engines.sim().run(request, scratch.path(), Engine.Observer.NONE);
            Counterexample counterexample = explain(failed, shrinking, inScratchFolder);
            if (counterexample.replay().failsByCost()) {
                counterexample.replay().profile().get(); // compute the lazy profile while the journal still exists
            }
            return counterexample;
        }
    }

    /**
     * Shrinks a run within the command's budget, and then tries to give it small values and few stalls. If the user has
     * asked for shrinking, the budget is a time. A test that shrinks by itself gets an amount of work instead, so that
     * it shows the same run on every machine.
     */
    private Shrinking shrink(RecordedRun failed) {
        runs.listener.on(new TestEvent.ShrinkingBegan(failed.result()));
        ShrinkBudget budget = newBudget();
        boolean mayNeedStalls = RaceDiagnosis.mayBeRace(runs.requestWith(failed.test()));
        ShrinkBudget forSteps = mayNeedStalls ? budget.fractionOfRest(1 - STALLS_BUDGET_FRACTION) : budget;

        Function<TestOptions, Player> players = test -> runs.engines.sim().player(requestFor(test, failed.result()));
        try (CandidatePool pool = new CandidatePool(failed.result(), players, runs.cores)) {
            CounterexampleSearch search = new CounterexampleSearch(failed, pool, forSteps, progressOf(failed));
            Optional<ShrinkResult> shrunk = search.shrink();
            boolean isBudgetUsedUp = search.isBudgetUsedUp();
            boolean wasOutOfTime = budget.isOutOfTime();
            if (!wasOutOfTime) {
                shrunk = shrunk.map(search::withSmallNumbers);
            }
            Optional<ShrinkResult> smallest = shrunk.map(result -> withFewStalls(result, failed, pool, budget));
            runs.listener.on(new TestEvent.Idle());

            boolean isSmallEnough = smallest.isPresent() && smallest.get().operationsAfter() <= FEW_OPERATIONS;
            boolean mayBeSmaller = isBudgetUsedUp && !isSmallEnough;
            return new Shrinking(smallest, shrunk.map(ShrinkResult::after), mayBeSmaller, wasOutOfTime);
        }
    }

    private ShrinkBudget newBudget() {
        Optional<Deadline> deadline = spec.timeLimitOfShrinking().map(runs.context.timeAndChance()::deadlineIn);
        if (spec.asksForShrink()) {
            return ShrinkBudget.until(deadline.orElseThrow(), runs.costs());
        }
        return ShrinkBudget.ofWork(runs.costs(), deadline);
    }

    /**
     * Reduces a race to the few stalls that it needs, and then shrinks it once more. While the seed draws the stalls,
     * each operation that is left out changes them, so that unrelated operations seem to be needed.
     */
    private ShrinkResult withFewStalls(
            ShrinkResult shrunk, RecordedRun failed, CandidatePool pool, ShrinkBudget budget) {
        Engine.Request request = requestFor(shrunk.after(), failed.result());
        ShrinkBudget forStalls = budget.fractionOfRest(0.5); // the other half is for the operations
        Optional<RecordedRun> race = StallRemover.withFewStalls(runs.engines.sim(), request, pool, forStalls);
        if (race.isEmpty()) {
            return shrunk;
        }

        TestOptions scenario = race.get().test();
        CounterexampleSearch.Listener noProgress = (_, _) -> {};
        CounterexampleSearch search = new CounterexampleSearch(race.get(), pool, budget, noProgress);
        ShrinkResult unchanged =
                new ShrinkResult(scenario, scenario, shrunk.retries(), /* runs= */ 0, shrunk.isOnSmallCluster());
        return shrunk.followedBy(search.shrink().map(search::withSmallNumbers).orElse(unchanged));
    }

    /**
     * Returns the request for a repetition or a variant of a failing run. Its limit lets the failure repeat, but cuts
     * the run short if the nodes then go on working without end.
     */
    private Engine.Request requestFor(TestOptions test, RunResult original) {
        CostModel costs = runs.costs();
        double usualMillis = costs.maxMillis(test, CostModel.USUAL_EXCESS);
        double maxMillis = Math.max(usualMillis, MAX_VARIANT_COST_FACTOR * costs.workMillis(original));
        return runs.requestWith(test).limitedTo(costs.limitOf(maxMillis));
    }

    /** Returns a listener that passes the progress of shrinking on to the test's listener. */
    private CounterexampleSearch.Listener progressOf(RecordedRun failed) {
        return new CounterexampleSearch.Listener() {
            @Override
            public void trying(long fewestOperations, int run) {
                runs.listener.on(new TestEvent.Shrinking(failed.result(), fewestOperations, run));
            }

            @Override
            public void foundSmaller(ShrinkResult soFar, RunResult run) {
                runs.listener.on(new TestEvent.FoundSmaller(soFar, run));
            }
        };
    }

    /**
     * Adds a note on the sizes that a failure needs, such as the number of overlapping requests. There is none for a
     * run whose shrinking does not reduce these sizes.
     */
    private static RunResult withNoteOnSizes(RunResult replay, Shrinking shrinking) {
        Optional<String> sizes = replay.test().rules().shrinksSizes() ? replay.describeSizes() : Optional.empty();
        if (sizes.isEmpty()) {
            return replay;
        }
        boolean isMinimal = shrinking.result().isPresent() && !shrinking.mayBeSmaller();
        String placeholder = isMinimal ? "needed" : "so-far"; // selects the note's sentence in findings.txt
        return replay.with(Finding.of(Code.NEEDED_SIZES).with(placeholder, sizes.get()));
    }

    /** Returns the race behind a failure, if the run fails only when its threads stall. */
    private Optional<RaceDiagnosis.Race> findRace(RunResult run, RunResult original) {
        if (run.isRunaway()) {
            return Optional.empty();
        }
        return RaceDiagnosis.diagnose(runs.engines.sim(), requestFor(run.test(), original));
    }

    /** Continues a scenario from each moment in many ways, and counts how often it fails like the original run. */
    private DecisiveStep findDecisiveStep(TestOptions scenario, RunResult original) throws InterruptedException {
        Steps steps = new Steps();
        runs.player(scenario).play(scenario, steps);

        // A run of a script on the helper's scheduler is so short that a second core does not pay off.
        boolean isHelperScript = runs.costs() == CostModel.IN_JVM;
        int threads = isHelperScript ? 1 : runs.context.processors();
        // A probe fails only after two simulated minutes, so each continuation of such a failure is a long run.
        boolean areRunsCheap = isHelperScript && !original.hasFailedProbe();
        NoReturn.Effort effort = areRunsCheap ? NoReturn.Effort.IN_JVM : NoReturn.Effort.FOR_PROCESSES;
        try (SimulationPool pool = runs.newPool(threads, scenario);
                var _ = runs.context.activities().begin("looking for the decisive step")) {
            return new DecisiveStep(new NoReturn(scenario, steps, pool, original::failsLike, effort).find(), steps);
        }
    }

    // ---- scenario files ----

    /** Writes the scenario and the HTML report into the folder of a stored replay. */
    private SavedScenario saveWithReplay(Counterexample counterexample, RecordedRun failed) throws IOException {
        Path folder = counterexample.replay().folder();
        Scenario scenario = scenarioOf(counterexample, failed);
        Path file = save(scenario, folder);
        runs.writeHtmlReport(counterexample.replay());
        return new SavedScenario(counterexample, scenario, file, TraceFile.in(folder), Store.findReport(folder));
    }

    /** Returns the replay as a scenario, whose title is its first error, and which expects its verdict. */
    private Scenario scenarioOf(Counterexample counterexample, RecordedRun failed) {
        RunReport replay = counterexample.replay();
        List<Explanation> errors = replay.findings().errors();
        String title = errors.isEmpty() ? "" : String.join("\n", errors.getFirst().text());
        String verdict = replay.run().reason().toString();
        return new Scenario(title, replayedScenario(counterexample, failed), spec.args(), verdict);
    }

    /** Returns the options of the replay with a plan, which a run that was not shrunk may lack. */
    private static TestOptions replayedScenario(Counterexample counterexample, RecordedRun failed) {
        return counterexample.shrunk().isPresent() ? counterexample.replay().run().test() : failed.scenario();
    }

    /** Writes a scenario into the folder of a run, and returns its file. */
    private Path save(Scenario scenario, Path folder) throws IOException {
        Path file = folder.resolve(spec.asksForShrink() ? "shrunk.scenario" : "failing.scenario");
        Files.writeString(file, scenario.write());
        OwnedRun.writeManifest(folder);
        return file;
    }
}
