package bench.verify.steps;

import module java.base;
import bench.base.Context;
import bench.base.TimeAndChance.Stopwatch;
import bench.base.io.FileTree;
import bench.base.io.TemporaryFolder;
import bench.base.os.BackgroundTask;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.engine.RunFlag;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Event;
import bench.report.RunExplainer;
import bench.report.RunReport;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.html.RunIdentity;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.run.storage.Provenance;
import bench.run.storage.Provenance.Role;
import bench.run.storage.Store;
import bench.run.storage.TestVerdict;
import bench.scenario.CommandWriter;
import bench.search.pool.SimulationPool;
import bench.verify.Counterexample;
import bench.verify.SearchResult;
import bench.verify.ShownRun;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.plan.TestPlan;

/**
 * Makes the runs of one test for its steps, and keeps the test's listener informed about them. It also holds what all
 * steps share: the plan, the engines, the parity gate, the explainer and the warnings.
 *
 * <p>A <i>fallback</i> is a finding that says that the nodes run in a weaker or slower way than the bench prefers, for
 * example in real time. Each fallback is reported once, and is also part of the test's result.
 *
 * <p>An engine is <i>repeatable</i> if a seed determines its runs. That holds only for the simulator.
 */
public final class TestRuns {

    final Engines engines;
    final Context context;
    final TestPlan plan;
    final TestListener listener;
    final ParityGate parity;
    final RunExplainer explainer;
    final TestWarnings warnings;

    /** How many runs may be in progress at the same time. */
    final int cores;

    private final Stopwatch stopwatch;
    private final Set<Finding> reportedFallbacks = new LinkedHashSet<>();

    /** The level that stored runs record as that of their test. */
    private Optional<String> recordedLevel;

    /** The name of the test's first stored run, which later runs record so that they are shown together with it. */
    private Optional<String> firstRun = Optional.empty();

    /** The runs that have been stored so far, oldest first. */
    private final List<Store> stored = new CopyOnWriteArrayList<>();

    /** Whether {@link #storeVerdict} follows the runs. Otherwise each run has only a verdict of its own. */
    private boolean awaitsVerdict;

    /** The actions that wait until the nodes of a run have started. The thread of that run may take them. */
    private final Queue<Runnable> waitingForStart = new ConcurrentLinkedQueue<>();

    /** The task that writes an HTML report in the background. It returns a finding if that fails. */
    private Optional<BackgroundTask<Optional<Finding>>> pendingHtmlReport = Optional.empty();

    public TestRuns(Engines engines, TestPlan plan, TestListener listener, ParityGate parity, int cores) {
        this.cores = cores;
        this.engines = engines;
        this.context = engines.context();
        this.stopwatch = context.timeAndChance().startStopwatch();
        this.plan = plan;
        this.listener = listener;
        this.parity = parity;
        this.explainer = new RunExplainer(engines.sim(), plan.request(), plan.spec().level());
        this.warnings = new TestWarnings(plan.spec(), explainer);
        this.recordedLevel = plan.spec().level();
    }

    /**
     * Marks the runs that are stored from now on as those of an unfinished test, until {@link #storeVerdict}. Until the
     * result is closed, a signal marks them as interrupted.
     */
    ShutdownHook beginTest() {
        awaitsVerdict = true;
        return ShutdownHook.onSignal(() -> stored.forEach(TestVerdict.INTERRUPTED::writeTo));
    }

    /** Ends the test: writes its verdict into its stored runs, and into their HTML reports. */
    void storeVerdict(TestResult result) {
        Optional<String> error = result.findings().errors().stream().findFirst().map(Explanation::oneLineSummary);
        TestVerdict verdict = new TestVerdict(Optional.of(result.ending()), error);
        stored.forEach(verdict::writeTo);
        updateHtmlReports();
    }

    /** Makes the runs that follow a part of the test that has stored this run. */
    void continueTestOf(StoredRun earlier) {
        RunSummary summary = new RunSummary(earlier);
        recordedLevel = summary.attemptedLevel();
        firstRun = Optional.of(summary.firstRun());
    }

    // ---- making runs ----

    /** Returns the request to run the test's program with other options. */
    Request requestWith(TestOptions options) {
        return plan.request().withOptions(options);
    }

    /** Returns a player that simulates runs with these options, and stores nothing. */
    Player player(TestOptions options) {
        return engines.sim().player(requestWith(options));
    }

    /** Returns a player for a run that the user has not asked for, which is cut short if it costs far too much. */
    Player limitedPlayer(TestOptions options) {
        return player(options).limitedTo(costs().limitFor(options));
    }

    /** Returns a pool whose threads simulate runs with these options. */
    SimulationPool newPool(int threads, TestOptions options) {
        return new SimulationPool(threads, () -> player(options));
    }

    /** Returns what the runs of the program cost. */
    CostModel costs() {
        return CostModel.of(plan.request().host());
    }

    /** Simulates and checks a run in a new folder of the store, but does not explain it. */
    RunResult simulate(TestOptions options) throws IOException, InterruptedException {
        return simulate(requestWith(options));
    }

    RunResult simulate(Request request) throws IOException, InterruptedException {
        return runInStore(engines.sim(), request.with(provenance(Role.OTHER, Optional.empty())));
    }

    /** Simulates and stores the run that has exactly the test's options. */
    RunResult simulateOfficial() throws IOException, InterruptedException {
        Request request = requestWith(plan.spec().options());
        return runInStore(engines.sim(), request.with(provenance(Role.OFFICIAL, Optional.empty())));
    }

    /**
     * Simulates and stores the scenario that a failing run was shrunk to.
     *
     * @param wholeRun that failing run, if it is stored
     */
    RunResult simulateShrunk(Request request, Optional<StoredRun> wholeRun) throws IOException, InterruptedException {
        return runInStore(engines.sim(), request.with(provenance(Role.SHRUNK, wholeRun.map(StoredRun::name))));
    }

    /** Returns what the next stored run records about this test. */
    private Provenance provenance(Role role, Optional<String> wholeRun) {
        TestOptions options = plan.request().options().reset(TestOption.SEED);
        boolean needsCommand = role != Role.OFFICIAL && !options.hasPlan();
        List<String> command = needsCommand ? CommandWriter.write(options, List.of(), List.of()) : List.of();
        return new Provenance(role, recordedLevel, command, firstRun, wholeRun);
    }

    private void noteStored(Store run) {
        stored.add(run);
        if (firstRun.isEmpty()) {
            firstRun = Optional.of(new StoredRun(run.folder()).name());
        }
        if (awaitsVerdict) {
            TestVerdict.UNFINISHED.writeTo(run);
        }
    }

    /** Makes and explains the quiet run in a temporary folder, so that it leaves no files. */
    RunReport makeQuietRun(Engine engine, Request request) throws IOException, InterruptedException {
        if (!engine.isRepeatable()) {
            prepareFor(engine, request);
        }
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers");
                var _ = context.activities().begin("sending one request at a time")) {
            RunResult run = engine.run(request, scratch.path(), (_, event) -> watchForStart(event));
            reportFallbacks(engine, request);
            RunReport report = explainer.explainWithoutReplay(run);
            warnings.add(report, engine.isRepeatable());
            return report;
        }
    }

    /**
     * Makes one official run, explains and stores it, and shows it to the user.
     *
     * @param onVerdict gets the run as soon as it has been checked, before the slower explanation
     * @return empty if the {@link ParityGate} does not admit the run, which is then deleted and not shown
     */
    Optional<TestResult> runAndShow(Engine engine, Request request, Consumer<RunResult> onVerdict)
            throws IOException, InterruptedException {
        listener.on(new TestEvent.RunBegan(engine, request));
        prepareFor(engine, request);
        boolean isAddedQuietRun = request.options().isQuietRun() && !plan.spec().options().isQuietRun();
        Role role = isAddedQuietRun ? Role.QUIET : Role.OFFICIAL;
        RunResult run = runInStore(engine, request.with(provenance(role, Optional.empty())));

        if (engine.isRepeatable()) {
            run = parity.adjustVerdict(run);

            // If a search follows, a passing run is not yet the verdict. The search asks the parity gate at its end.
            boolean givesVerdict = run.ending().isFailure() || !plan.hasStep(Step.Kind.SEARCH);
            if (givesVerdict && !parity.admits(run)) {
                FileTree.delete(run.store().orElseThrow().folder());
                return Optional.empty();
            }
        }
        onVerdict.accept(run);
        return Optional.of(show(engine, run));
    }

    /** Reports the engine's fallbacks. If the run must use real time, waits until no other work disturbs it. */
    private void prepareFor(Engine engine, Request request) {
        List<Finding> fallbacks = engine.fallbacks(request);
        fallbacks.forEach(this::reportFallbackWhenRelevant);
        if (fallbacks.stream().anyMatch(fallback -> fallback.is(Code.REAL_TIME))) {
            engines.beforeRealTime().run();
        }
    }

    private RunResult runInStore(Engine engine, Request request) throws IOException, InterruptedException {
        RunResult run = engine.run(request, context.absoluteFolder(), new RunObserver(request.isLogged()));
        run.store().ifPresent(this::noteStored);
        listener.on(new TestEvent.Idle());
        reportFallbacks(engine, request);

        // Upstream Maelstrom reports no events, so only a verdict shows that its nodes have started.
        if (run.ending().isJudged()) {
            runActionsWaitingForStart();
        }
        return run;
    }

    /** Passes the progress of a run on to the test's listener. */
    private final class RunObserver implements Engine.Observer {

        /** Whether the user wants to see the events of the journal as they happen. */
        private final boolean isLogged;

        RunObserver(boolean isLogged) {
            this.isLogged = isLogged;
        }

        @Override
        public void record(long nanos, Event event) {
            watchForStart(event);
            if (isLogged) {
                listener.on(new TestEvent.Recorded(nanos, event));
            }
        }

        @Override
        public void progress(String phase) {
            listener.on(new TestEvent.Running(phase));
        }

        @Override
        public void output(byte[] bytes) {
            listener.on(new TestEvent.UpstreamOutput(bytes));
        }
    }

    /** Explains a checked run, sends its report to the listener, and stores the report. */
    private TestResult show(Engine engine, RunResult run) throws IOException {
        listener.on(new TestEvent.Explaining(run));
        boolean getsShrunk = engine.isRepeatable() && Counterexample.shouldShrink(plan.spec(), run);
        RunReport report = explain(engine, run, getsShrunk).storeResults();
        warnings.add(report, engine.isRepeatable());

        boolean precedesSearch =
                engine.isRepeatable() && run.ending() == Status.VALID && plan.hasStep(Step.Kind.SEARCH);
        if (precedesSearch) {
            // The profile replays the nodes. Compute it now, because not every program can run beside the search.
            listener.on(new TestEvent.Profiling());
            report.profile().get();
            listener.on(new TestEvent.Idle());
        }

        // The HTML report comes last, so that the user need not wait for it to see the verdict.
        listener.on(new TestEvent.RunEnded(engine, report));
        if (getsShrunk || precedesSearch) {
            writeHtmlReportInBackground(report);
        } else {
            writeHtmlReport(report);
        }
        return TestResult.of(plan.spec(), ShownRun.of(engine, report));
    }

    /**
     * Explains a run, with source lines if anybody will see them. If a smaller run is printed in this run's place, only
     * a script that reads the JSON result sees this explanation.
     */
    private RunReport explain(Engine engine, RunResult run, boolean getsShrunk) throws IOException {
        boolean isReplaced = getsShrunk || plan.spec().testsElectionsAfter(run);
        boolean isSeen = !isReplaced || plan.request().has(RunFlag.JSON_RESULT);
        boolean isReplayed = engine.isRepeatable() && isSeen;
        return isReplayed ? explainer.explainOfficial(run) : explainer.explainWithoutReplay(run);
    }

    // ---- HTML reports ----

    /** Writes the HTML report of a run, with its profile and its explanations. */
    void writeHtmlReport(RunReport report) {
        try (var _ = context.activities().begin("writing the report")) {
            report.storeHtmlReport(context.installation()).ifPresent(this::reportFinding);
        }
    }

    /** Starts writing the HTML report of a run, so that shrinking or the search can go on meanwhile. */
    private void writeHtmlReportInBackground(RunReport report) throws IOException {
        awaitHtmlReports();
        pendingHtmlReport = Optional.of(BackgroundTask.start(() -> report.storeHtmlReport(context.installation())));
    }

    /** Waits until no report is being written in the background. */
    void awaitHtmlReports() throws IOException {
        if (pendingHtmlReport.isPresent()) {
            pendingHtmlReport.get().await().ifPresent(this::reportFinding);
            pendingHtmlReport = Optional.empty();
        }
    }

    /** Lets the test's HTML reports show its verdict, and link to each other. All of them must have been written. */
    void updateHtmlReports() {
        if (stored.isEmpty()) {
            return;
        }
        try {
            RunIdentity.updateAll(new StoredRun(stored.getLast().folder()));
        } catch (IOException e) {
            boolean hasFailedBefore = stored.stream().anyMatch(run -> run.trouble().isPresent());
            if (!hasFailedBefore) {
                reportFinding(Finding.of(Code.NOT_STORED).with("error", e));
            }
        }
    }

    // ---- informing the listener ----

    /** Sends a finding that belongs to no single run to the listener, unless it is a fallback that was sent before. */
    void reportFinding(Finding finding) {
        if (finding.kind() == Finding.Kind.FALLBACK) {
            boolean isNew = reportedFallbacks.add(finding);
            if (!isNew) {
                return;
            }
        }
        listener.on(new TestEvent.Noticed(finding));
    }

    /** Reports the simulator's fallbacks so far. Any run can add a fallback, if it turns out to need processes. */
    void reportFallbacks(Engine engine, Request request) {
        if (engine.isRepeatable()) {
            engine.fallbacks(request).forEach(this::reportFinding);
        }
    }

    /**
     * Reports a fallback. If the fallback says that the program cannot be simulated, it is held back until the nodes
     * have started, because it would only mislead the author of a program that starts on no engine at all.
     */
    void reportFallbackWhenRelevant(Finding fallback) {
        if (fallback.is(Code.REAL_TIME) || fallback.is(Code.UPSTREAM_ALONE)) {
            onceNodesHaveStarted(() -> reportFinding(fallback));
        } else {
            reportFinding(fallback);
        }
    }

    /** Runs an action as soon as the nodes of a run have started, perhaps on the thread of that run. */
    void onceNodesHaveStarted(Runnable action) {
        waitingForStart.add(action);
    }

    private void watchForStart(Event event) {
        if (event instanceof Event.Operation) { // clients begin only when the nodes have started
            runActionsWaitingForStart();
        }
    }

    private void runActionsWaitingForStart() {
        while (waitingForStart.poll() instanceof Runnable action) {
            action.run();
        }
    }

    // ---- results ----

    /** Returns the outcome of a step that has shown this result. A simulated failure may need a further step. */
    Outcome outcomeOf(TestResult shown) {
        Outcome outcome = Outcome.of(shown);
        if (outcome != Outcome.FAILED || !shown.ranOn(EngineKind.SIM)) {
            return outcome;
        }
        RunResult run = shown.run().orElseThrow();
        if (plan.spec().testsElectionsAfter(run)) {
            return Outcome.UNFINISHED;
        }
        return Counterexample.shouldShrink(plan.spec(), run) ? Outcome.FOUND : Outcome.FAILED;
    }

    /** Returns the result of a test that this simulated run decides, if it is neither the quiet nor an official run. */
    TestResult resultOf(RunReport report, ShownRun.Origin origin) {
        return TestResult.of(plan.spec(), new ShownRun(origin, engines.sim(), report, Optional.empty()));
    }

    /** Returns the result that a test has before its first run: valid, and without findings or metrics. */
    TestResult resultWithoutRun() {
        TestSpec spec = plan.spec();
        String engine = engines.sim().name();
        return new TestResult(spec.name(), spec.bin(), engine, Status.VALID, Explanations.NONE, Duration.ZERO);
    }

    /** Completes a result with the fallbacks, the duration of the test, and the size of its search. */
    TestResult finish(TestResult result, SearchResult search) {
        Duration elapsed = stopwatch.elapsed();
        TestResult.Search size = new TestResult.Search(plan.seed(), search.counts().ended());
        Optional<TestResult.Search> sizeIfAny = plan.hasStep(Step.Kind.SEARCH) ? Optional.of(size) : Optional.empty();
        return result.withFindings(List.copyOf(reportedFallbacks)).withTimeAndSearch(elapsed, sizeIfAny);
    }
}
