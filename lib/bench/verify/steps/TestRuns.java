package bench.verify.steps;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.io.TemporaryFolder;
import bench.base.os.BackgroundTask;
import bench.check.Status;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.engine.RunFlag;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.report.RunReport;
import bench.report.cost.Sample;
import bench.report.explain.Explanations;
import bench.report.explain.Run;
import bench.report.explain.source.CostSampler;
import bench.report.explain.source.SourceLocator;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;
import bench.search.why.RaceDiagnosis;
import bench.verify.Counterexample;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.plan.TestPlan;

/** Makes, explains and stores the runs of a test that a user gets to see. */
public final class TestRuns {

    /** On two nodes, half of all partitions separate nothing. This many such runs in a row are one in a million. */
    private static final int MAX_INCONCLUSIVE_RUNS = 20;

    /** A scenario with more requests is not read step by step, and its replay would take longer than its run. */
    private static final int MAX_REPLAYED_REQUESTS = 50;

    final Engines engines;
    final Context context;
    final TestPlan test;
    final TestListener listener;
    final ParityGate parity;

    private final long beginNanos = System.nanoTime();
    private final Set<Finding> fallbacks = new LinkedHashSet<>();
    private final Queue<Runnable> untilStarted = new ConcurrentLinkedQueue<>();

    /** Writes the report of a whole run while that is being shrunk, or while the search goes on. */
    private Optional<BackgroundTask<Optional<Finding>>> pendingPage = Optional.empty();

    public TestRuns(Engines engines, TestPlan test, TestListener listener) {
        this(engines, test, listener, ParityGate.open(engines.sim(), test));
    }

    TestRuns(Engines engines, TestPlan test, TestListener listener, ParityGate parity) {
        this.engines = engines;
        this.context = engines.context();
        this.test = test;
        this.listener = listener;
        this.parity = parity;
    }

    /** Tells the listener. A fallback is told once, and is part of the result. */
    void notice(Finding finding) {
        if (finding.kind() != Finding.Kind.FALLBACK || fallbacks.add(finding)) {
            listener.on(new TestEvent.Noticed(finding));
        }
    }

    /** Tells the simulator's fallbacks, as far as they are known. Each run can add one, by needing processes. */
    void noticeFallbacks(Engine engine, Request request) {
        if (engine.isRepeatable()) {
            engine.fallbacks(request).forEach(this::notice);
        }
    }

    /** A program that cannot start on any engine is not told that it lacks virtual time. */
    void noticeOnceStarted(Finding fallback) {
        if (fallback.is(Code.REAL_TIME) || fallback.is(Code.UPSTREAM_ALONE)) {
            onceStarted(() -> notice(fallback));
        } else {
            notice(fallback);
        }
    }

    /** Does something as soon as the nodes of a run have started, perhaps on the thread of that run. */
    void onceStarted(Runnable action) {
        untilStarted.add(action);
    }

    private void noteStart(Event event) {
        if (event instanceof Event.Operation) {
            nodesHaveStarted();
        }
    }

    private void nodesHaveStarted() {
        while (untilStarted.poll() instanceof Runnable action) {
            action.run();
        }
    }

    /**
     * Makes the official run as often as the test asks, until one is not valid.
     *
     * @param checked gets each run as soon as it has its verdict
     * @return empty if the {@link ParityGate} has not admitted a run
     */
    Optional<TestResult> official(Step step, long seed, Consumer<RunResult> checked)
            throws IOException, InterruptedException {
        int count = test.isConfirmedUpstream() && step.engine().isRepeatable() ? 1 : test.spec().testCount();
        for (int ran = 1; true; ran++) {
            // With a search, the last run has its seed.
            int offset = test.spec().policy().searches() ? count - ran : ran - 1;
            Optional<TestResult> result = conclusive(step, seed + offset, checked);
            if (ran == count || result.isEmpty() || !result.get().isValid()) {
                return result;
            }
            listener.on(TestEvent.Restart.REPETITION);
        }
    }

    /**
     * Tries further seeds until a run has tested what its level is about, or has failed. A test without requirements
     * gets one run, as on upstream Maelstrom, and so does one whose simulated run was conclusive.
     */
    private Optional<TestResult> conclusive(Step step, long seed, Consumer<RunResult> checked)
            throws IOException, InterruptedException {
        boolean getsOneRun =
                test.spec().options().required().isEmpty() || step.isUpstream() && test.isConfirmedUpstream();
        for (int runs = 1; true; runs++) {
            Optional<TestResult> admitted = single(step.engine(), test.request().withSeed(seed + runs - 1), checked);
            if (!(admitted.orElse(null) instanceof TestResult result)
                    || getsOneRun
                    || result.ending().isFailure()
                    || result.findings().with(Finding.Kind.UNTESTED).isEmpty()) {
                return admitted;
            } else if (runs == MAX_INCONCLUSIVE_RUNS) {
                Finding why = Finding.of(Code.NEVER_CONCLUSIVE).with("runs", runs);
                notice(why);
                return Optional.of(result.and(List.of(why)).withEnding(Status.UNKNOWN));
            }
            listener.on(TestEvent.Restart.INCONCLUSIVE);
        }
    }

    /** Says where the engine falls short, and waits for a quiet machine if it must use real time. */
    private void announce(Engine engine, Request request) {
        List<Finding> weaker = engine.fallbacks(request);
        weaker.forEach(this::noticeOnceStarted);
        if (weaker.stream().anyMatch(each -> each.is(Code.REAL_TIME))) {
            engines.beforeRealTime().run();
        }
    }

    /** Makes and explains a run that leaves no files. */
    RunReport unstored(Engine engine, Request request) throws IOException, InterruptedException {
        if (!engine.isRepeatable()) {
            announce(engine, request);
        }
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers");
                var _ = context.activities().begin("running the quiet run")) {
            RunResult run = engine.run(request, scratch.path(), (_, event) -> noteStart(event));
            noticeFallbacks(engine, request);
            return RunReport.of(run, test.request(), context);
        }
    }

    /** Makes one run, and shows it if it is admitted. The consumer gets it as soon as it has its verdict. */
    Optional<TestResult> single(Engine engine, Request request, Consumer<RunResult> checked)
            throws IOException, InterruptedException {
        listener.on(new TestEvent.RunBegan(engine, request));
        announce(engine, request);
        RunResult run = run(engine, request);
        if (engine.isRepeatable()) {
            run = parity.confirm(run);
            boolean decides = run.ending().isFailure() || !test.has(Step.Kind.SEARCH); // or the search asks later
            if (decides && !parity.admits(run)) {
                FileTree.delete(run.store().orElseThrow().folder());
                return Optional.empty();
            }
        }
        return Optional.of(show(engine, run, checked));
    }

    private RunResult run(Engine engine, Request request) throws IOException, InterruptedException {
        boolean isLogged = request.isLogged();
        RunResult run =
                engine.run(
                        request,
                        context.absoluteFolder(),
                        new Engine.Observer() {
                            @Override
                            public void record(long nanos, Event event) {
                                noteStart(event);
                                if (isLogged) {
                                    listener.on(new TestEvent.Recorded(nanos, event));
                                }
                            }

                            @Override
                            public void progress(String phase) {
                                listener.on(new TestEvent.Running(phase));
                            }

                            @Override
                            public void output(byte[] bytes, boolean isError) {
                                listener.on(new TestEvent.UpstreamOutput(bytes, isError));
                            }
                        });
        listener.on(new TestEvent.Idle());
        noticeFallbacks(engine, request);
        if (run.ending().isJudged()) { // upstream Maelstrom tells no events
            nodesHaveStarted();
        }
        return run;
    }

    /** The explanation of a run that another replaces is not printed, so it has source lines only for programs. */
    private TestResult show(Engine engine, RunResult run, Consumer<RunResult> checked) throws IOException {
        checked.accept(run);
        listener.on(new TestEvent.Explaining(run));
        boolean getsShrunk = engine.isRepeatable() && Counterexample.getsShrunk(test.spec(), run);
        boolean isReplaced = getsShrunk || test.spec().testsElectionsAfter(run);
        boolean getsReplay = engine.isRepeatable() && (!isReplaced || test.request().has(RunFlag.JSON_RESULT));
        RunReport report =
                (getsReplay ? withStepsOfPass(explain(run)) : explainWithoutReplay(run))
                        .atLevel(test.spec().level().filter(_ -> !run.test().isQuietRun()))
                        .storeResults();
        boolean precedesSearch = engine.isRepeatable() && run.ending() == Status.VALID && test.has(Step.Kind.SEARCH);
        if (precedesSearch) {
            listener.on(new TestEvent.Profiling());
            report.profile().get(); // it replays the nodes, and only those with a head start can run side by side
            listener.on(new TestEvent.Idle());
        }
        listener.on(new TestEvent.RunEnded(engine, report, getsShrunk));
        if (getsShrunk || precedesSearch) {
            storePageInBackground(report);
        } else {
            storePage(report); // last, so that the verdict does not wait for it
        }
        return TestResult.of(test.spec(), engine, report);
    }

    private RunReport withStepsOfPass(RunReport report) {
        RunResult run = report.run();
        RunReport plain = report.withStepsOfPass();
        if (plain.pass().isEmpty()) {
            return plain;
        }
        if (run.history().invocations().count() > MAX_REPLAYED_REQUESTS) {
            Finding why =
                    Finding.of(Code.NO_SOURCE_LINES)
                            .with(
                                    "reason",
                                    "this scenario passes, and has more than " + MAX_REPLAYED_REQUESTS + " requests");
            return plain.with(plain.findings().and(Explanations.of(List.of(why))));
        }
        try (var _ = context.activities().begin("replaying the run for its source lines")) {
            SourceLocator.Annotated annotated =
                    new SourceLocator(engines.sim(), test.request().withOptions(run.test()), report.explainer())
                            .annotate(plain.pass().get(), run.store().orElseThrow().recording()::replay);
            return plain.withPass(annotated.traced()).with(plain.findings().and(annotated.notes()));
        }
    }

    /** The outcome of a step that has made and shown the run of this result. */
    Outcome outcomeOf(TestResult shown) {
        Outcome outcome = Outcome.of(shown);
        if (outcome != Outcome.FAILED || !shown.ranOn(EngineKind.SIM)) {
            return outcome;
        }
        RunResult run = shown.run().orElseThrow();
        if (test.spec().testsElectionsAfter(run)) {
            return Outcome.UNFINISHED;
        }
        return Counterexample.getsShrunk(test.spec(), run) ? Outcome.FOUND : outcome;
    }

    /** What simulates a variant of the test, and stores nothing. */
    Player player(TestOptions options) {
        return engines.sim().player(test.request().withOptions(options));
    }

    /** Whether a run that has failed beside others does so again while no other one goes on. */
    boolean failsAlone(RunResult run) {
        try (var _ = context.activities().begin("repeating the failing run")) {
            return run.failsLike(player(run.test()).play(run.test(), Journal.NOBODY));
        }
    }

    /** Passes the progress of shrinking on to the listener. */
    CounterexampleSearch.Listener shrinkListener(RunResult original) {
        return new CounterexampleSearch.Listener() {
            @Override
            public void trying(long fewestOperations, int run) {
                listener.on(new TestEvent.Shrinking(original, fewestOperations, run));
            }

            @Override
            public void foundSmaller(ShrinkResult soFar, RunResult run) {
                listener.on(new TestEvent.FoundSmaller(soFar, run));
            }
        };
    }

    private void storePageInBackground(RunReport report) throws IOException {
        awaitPages();
        pendingPage = Optional.of(BackgroundTask.start(() -> report.storePage(context.installation())));
    }

    /** Waits until all files of the runs that were shown are written. */
    void awaitPages() throws IOException {
        if (pendingPage.isPresent()) {
            pendingPage.get().await().ifPresent(this::notice);
            pendingPage = Optional.empty();
        }
    }

    /** Runs and checks a variant of the test on the simulator. */
    RunResult simulate(TestOptions options) throws IOException, InterruptedException {
        return run(engines.sim(), test.request().withOptions(options));
    }

    /** Explains a simulated run, and replays it for the lines of its trace, or else for those of its profile. */
    RunReport explain(RunResult run) throws IOException {
        return withSource(explainWithoutReplay(run));
    }

    /** Explains a shrunk run. If its leading finding is only due to the shrinking, the next one gets the trace. */
    RunReport explainAsPartOf(RunResult original, RunResult shrunk) throws IOException {
        RunReport all = explain(shrunk);
        RunReport rest = all.asPartOf(original);
        return rest.findings().trace().equals(all.findings().trace()) ? rest : withSource(rest.withTrace());
    }

    private RunReport withSource(RunReport report) {
        RunResult run = report.run();
        Request request = test.request().withOptions(run.test());
        RunReport located = report.failsByCost() && run.failure().isEmpty() ? report : locate(report, request);
        return run.ending().isFailure() && !report.failsByCost()
                ? located
                : located.withProfile(() -> {
                    Run known = report.explainer().run;
                    List<Long> wanted = new ArrayList<>(known.profiler().examples());
                    wanted.addAll(report.failsByCost() ? known.profiler().slowHops() : List.of());
                    Sample sample = CostSampler.of(engines.sim(), request, known, wanted);
                    return run.failure().isEmpty()
                            ? known.profiler().profile(sample)
                            : known.profiler().profileOfStorm(sample);
                });
    }

    private RunReport locate(RunReport report, Request request) {
        try (var _ = context.activities().begin("replaying the run for its source lines")) {
            return report.withReplayed(
                    new SourceLocator(engines.sim(), request, report.explainer())
                            .locate(report.findings(), report.run()));
        }
    }

    private RunReport explainWithoutReplay(RunResult run) throws IOException {
        try (var _ = context.activities().begin("explaining the run")) {
            return RunReport.of(run, test.request(), context);
        }
    }

    RunReport store(RunReport report) throws IOException {
        RunReport stored = report.storeResults();
        storePage(stored);
        return stored;
    }

    void storePage(RunReport report) {
        try (var _ = context.activities().begin("writing the report")) {
            report.storePage(context.installation()).ifPresent(this::notice);
        }
    }

    /**
     * Present if a simulated failure needs stalls. A stale read of a store does not count: without stalls,
     * requests reach the store in another order, and it may answer with the newest value by chance.
     */
    Optional<RaceDiagnosis.Race> race(RunReport report) {
        RunResult run = report.run();
        return !run.isRunaway() && !report.failsByStaleRead()
                ? RaceDiagnosis.of(engines.sim(), test.request().withOptions(run.test()))
                : Optional.empty();
    }

    /** The result of a test that a simulated run decides. */
    TestResult resultOf(RunReport report) {
        return TestResult.of(test.spec(), engines.sim(), report);
    }

    /** The result of a test as long as no run has been stored. */
    TestResult withoutRun() {
        return new TestResult(
                test.spec().name(),
                test.spec().bin(),
                engines.sim().name(),
                Status.VALID,
                Explanations.NONE,
                Duration.ZERO);
    }

    /** Adds what belongs to the test as a whole. */
    TestResult finish(TestResult result, SearchResult search) {
        return result.and(List.copyOf(fallbacks))
                .finished(
                        Duration.ofNanos(System.nanoTime() - beginNanos),
                        test.step(Step.Kind.SEARCH)
                                .map(_ -> new TestResult.Search(search.seed(), search.counts().ended())));
    }
}
