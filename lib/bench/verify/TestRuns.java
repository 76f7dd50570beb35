package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.base.os.BackgroundTask;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.Engines;
import bench.engine.sim.ProcessParityCheck;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.report.explain.Run;
import bench.report.explain.source.CostSampler;
import bench.report.explain.source.SourceLocator;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.shrink.CounterexampleSearch;
import bench.search.why.RaceDiagnosis;
import bench.verify.TestSpec.Policy;

/** Makes, explains and stores the runs of a test that a user gets to see. */
final class TestRuns {

    /** On two nodes, half of all partitions separate nothing. This many such runs in a row are one in a million. */
    private static final int MAX_INCONCLUSIVE_RUNS = 20;

    final Engines engines;
    final Context context;
    final TestPlan test;
    final TestListener listener;

    private final long beginNanos = System.nanoTime();
    private final Set<Finding> fallbacks = new LinkedHashSet<>();
    private final Queue<Finding> untilStarted = new ConcurrentLinkedQueue<>();

    /** The last run that was shown, if its explanation waits until it has been shrunk. */
    private Optional<RunResult> unshrunk = Optional.empty();
    /** Writes the report of that run meanwhile. */
    private Optional<BackgroundTask<Optional<Finding>>> unshrunkPage = Optional.empty();

    TestRuns(Engines engines, TestPlan test, TestListener listener) {
        this.engines = engines;
        this.context = engines.context();
        this.test = test;
        this.listener = listener;
    }

    /** Tells the listener. A fallback is told once, and is part of the result. */
    void notice(Finding finding) {
        if (finding.kind() != Finding.Kind.FALLBACK || fallbacks.add(finding)) {
            listener.on(new TestEvent.Noticed(finding));
        }
    }

    /** A program that cannot start on any engine is not told that it lacks virtual time. */
    void noticeOnceStarted(Finding fallback) {
        if (fallback.is(Code.REAL_TIME) || fallback.is(Code.UPSTREAM_ALONE)) {
            untilStarted.add(fallback);
        } else {
            notice(fallback);
        }
    }

    private void nodesHaveStarted() {
        while (untilStarted.poll() instanceof Finding fallback) {
            notice(fallback);
        }
    }

    /** Makes the official run as often as the test asks, until one is not valid. */
    TestResult official(Step step, long seed) throws IOException, InterruptedException {
        int count = test.isConfirmedUpstream() && step.engine().isRepeatable() ? 1 : test.spec().testCount();
        for (int ran = 1; true; ran++) {
            // With a search, the last run has its seed.
            int offset = test.spec().policy().searches() ? count - ran : ran - 1;
            TestResult result = conclusive(step, seed + offset);
            if (ran == count || !result.isValid()) {
                return result;
            }
            listener.on(TestEvent.Restart.REPETITION);
        }
    }

    /**
     * Tries further seeds until a run has tested what its level is about, or has failed. A test without requirements
     * gets one run, as on upstream Maelstrom, and so does one whose simulated run was conclusive.
     */
    private TestResult conclusive(Step step, long seed) throws IOException, InterruptedException {
        boolean getsOneRun = test.spec().options().required().isEmpty()
                || step.isUpstream() && test.isConfirmedUpstream();
        for (int runs = 1; true; runs++) {
            TestResult result = single(step.engine(), test.request().withSeed(seed + runs - 1));
            if (getsOneRun || result.ending().isFailure() || result.findings().with(Finding.Kind.UNTESTED).isEmpty()) {
                return result;
            } else if (runs == MAX_INCONCLUSIVE_RUNS) {
                Finding why = Finding.of(Code.NEVER_CONCLUSIVE).with("runs", runs);
                notice(why);
                return result.and(List.of(why)).withEnding(Status.UNKNOWN);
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
                var _ = context.activities().begin("making the quiet run")) {
            RunResult run = engine.run(request, scratch.path(), Engine.Observer.NONE);
            if (run.operations() > 0) {
                nodesHaveStarted();
            }
            return explainWithoutReplay(run);
        }
    }

    TestResult single(Engine engine, Request request) throws IOException, InterruptedException {
        listener.on(new TestEvent.RunBegan(engine, request));
        announce(engine, request);
        if (!engine.isRepeatable() || !needsParityCheck()) {
            return show(engine, run(engine, request, Journal.NOBODY));
        }
        try (ProcessParityCheck parity = beginParityCheck(request)) {
            RunResult run = run(engine, request, request.options().isQuietRun() ? Journal.NOBODY : parity.journal());
            if (!test.has(Step.Kind.SEARCH) || run.failure().isPresent()) {
                return show(engine, parity.confirm(run)).and(parity.gaps());
            }
            return confirmed(show(engine, run), parity); // this verdict is not final, so it need not wait
        }
    }

    private RunResult run(Engine engine, Request request, Journal also) throws IOException, InterruptedException {
        boolean isLogged = request.isLogged();
        RunResult run = engine.run(request, context.absoluteFolder(), new Engine.Observer() {
            @Override
            public void record(long nanos, Event event) {
                also.record(nanos, event);
                if (event instanceof Event.Operation) {
                    nodesHaveStarted();
                }
                if (isLogged) {
                    listener.on(new TestEvent.Recorded(nanos, event));
                }
            }

            @Override
            public void progress(String phase, long seconds, int operations) {
                listener.on(new TestEvent.Running(phase, seconds));
            }

            @Override
            public void output(byte[] bytes, boolean isError) {
                listener.on(new TestEvent.UpstreamOutput(bytes, isError));
            }
        });
        listener.on(new TestEvent.Idle());
        if (run.ending().isJudged()) { // upstream Maelstrom tells no events
            nodesHaveStarted();
        }
        return run;
    }

    private TestResult show(Engine engine, RunResult run) throws IOException {
        unshrunk = Optional.of(run).filter(_ -> engine.isRepeatable() && getsShrunk(run));
        boolean getsReplay = engine.isRepeatable() && unshrunk.isEmpty();
        RunReport report = (getsReplay ? explain(run) : explainWithoutReplay(run))
                .atLevel(test.spec().level().filter(_ -> !run.test().isQuietRun())).storeResults();
        listener.on(new TestEvent.RunEnded(report, unshrunk.isPresent()));
        if (unshrunk.isPresent()) {
            unshrunkPage = Optional.of(BackgroundTask.start(() -> report.storePage(context.installation())));
        } else {
            storePage(report); // last, so that the verdict does not wait for it
        }
        return TestResult.of(test.spec(), engine, report);
    }

    /** Somebody who names a run by its seed or its scenario gets to see that run, except at a level. */
    private boolean getsShrunk(RunResult run) {
        TestSpec spec = test.spec();
        boolean isNamed = run.test().hasPlan() || spec.policy() == Policy.SEEDED && spec.level().isEmpty();
        return !isNamed && spec.policy() != Policy.DEBUG && spec.shrinkTime().isEmpty() && run.ending().isFailure()
                && !run.cause().isOnlyLimits() && Counterexample.canBeShrunk(run);
    }

    /** The run of this result, if it waits to be shrunk. Each run is returned only once. */
    Optional<RecordedRun> takeUnshrunk(TestResult result) {
        Optional<RunResult> run = unshrunk.filter(each -> each == result.run().orElse(null));
        unshrunk = Optional.empty();
        return run.map(each -> each.store().orElseThrow().recording().failure().isEmpty() ? RecordedRun.ofStored(each)
                : RecordedRun.of(each.test(), engines.sim().player(test.request())));
    }

    Counterexample shrink(RecordedRun run) {
        Counterexample small = Counterexample.of(run.result(), CounterexampleSearch.withWork(run,
                engines.sim().player(test.request().withOptions(run.test())), this::showShrinking,
                CostModel.of(engines.sim(), test.request())));
        listener.on(new TestEvent.Idle());
        return small;
    }

    void showShrinking(long operations, int candidates) {
        listener.on(new TestEvent.Shrinking(operations, candidates));
    }

    /** Waits until all files of the runs that were shown are written. */
    void awaitPages() throws IOException {
        if (unshrunkPage.isPresent()) {
            unshrunkPage.get().await().ifPresent(this::notice);
            unshrunkPage = Optional.empty();
        }
    }

    /** Runs and checks a variant of the test on the simulator. */
    RunResult simulate(TestOptions options) throws IOException, InterruptedException {
        return run(engines.sim(), test.request().withOptions(options), Journal.NOBODY);
    }

    /** Explains a simulated run, and replays it for the lines of its trace, or else for those of its profile. */
    RunReport explain(RunResult run) throws IOException {
        RunReport report = explainWithoutReplay(run);
        Request request = test.request().withOptions(run.test());
        RunReport located = report.failsByCost() && run.failure().isEmpty() ? report : report.with(
                new SourceLocator(engines.sim(), request, report.explainer()).locate(report.findings(), run));
        return run.ending().isFailure() && !report.failsByCost() ? located : located.withProfile(() -> {
            Run known = report.explainer().run;
            return known.profiler()
                    .profile(CostSampler.of(engines.sim(), request, known::replay, known.profiler().examples()));
        });
    }

    private RunReport explainWithoutReplay(RunResult run) throws IOException {
        return RunReport.of(run, test.request().program(), context);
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
     * Whether a simulated failure needs goroutines that stall. A stale read of a store does not count: without stalls,
     * requests reach the store in another order, and it may answer with the newest value by chance.
     */
    boolean isRace(RunReport report) {
        RunResult run = report.run();
        return run.test().stallAt().isEmpty() && !run.isRunaway() && !report.failsByStaleRead()
                && RaceDiagnosis.isRace(engines.sim(), test.request().withOptions(run.test()));
    }

    private boolean needsParityCheck() {
        return engines.sim().sharesJvm(test.request()) && !test.spec().options().hasPlan() && !context.isDebugged();
    }

    private ProcessParityCheck beginParityCheck(Request request) {
        return ProcessParityCheck.begin(engines.builder(), request, engines.sim().player(request));
    }

    /** A verdict on a script in this JVM does not count if the script behaves differently as a process. */
    TestResult confirmed(TestResult result) {
        if (!needsParityCheck()) {
            return result;
        }
        try (ProcessParityCheck parity = beginParityCheck(test.request())) {
            return confirmed(result, parity);
        }
    }

    private TestResult confirmed(TestResult result, ProcessParityCheck parity) {
        return parity.difference().map(difference -> {
            Finding finding = Finding.of(Code.DIFFERS_AS_PROCESS).at(List.of(difference.node()), OptionalLong.empty())
                    .with("reason", difference.reason());
            notice(finding);
            return result.brokenBy(difference, finding);
        }).orElse(result.and(parity.gaps()));
    }

    /** The result of a test that a simulated run decides. */
    TestResult resultOf(RunReport report) {
        return TestResult.of(test.spec(), engines.sim(), report);
    }

    /** The result of a test as long as no run has been stored. */
    TestResult withoutRun() {
        return new TestResult(test.spec().name(), test.spec().bin(), engines.sim().name(), Status.VALID,
                Explanations.NONE, Duration.ZERO);
    }

    /** Adds what belongs to the test as a whole. */
    TestResult finish(TestResult result, SearchResult search) {
        return result.and(List.copyOf(fallbacks)).finished(Duration.ofNanos(System.nanoTime() - beginNanos),
                test.step(Step.Kind.SEARCH).map(_ -> new TestResult.Search(search.seed(), search.runs())));
    }
}
