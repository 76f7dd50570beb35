package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.engine.jepsen.RealMaelstrom;
import bench.finding.Code;
import bench.finding.Finding;
import bench.program.BuildException;
import bench.program.BuildMemo;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.verify.TestSpec.Policy;

/**
 * Runs tests, one at a time, and prints nothing. {@link #run} shows the steps of a test. An interrupt of the calling
 * thread cancels it.
 *
 * @param cores how many runs of a search go on at the same time
 */
public record TestService(Engines engines, int cores) {

    /** What the search for failures means for a test. */
    public enum SearchRole {
        NONE,
        /** A failure fails the test. The official run is simulated, too. */
        DECIDES,
        /** A failure is a warning, because upstream Maelstrom decides. */
        ADVISES
    }

    /** A test whose node is built, and whose engine is known to accept it. */
    public record Prepared(TestSpec spec, Request request, Engine engine, SearchRole search, List<Finding> fallbacks) {

        /** Another run of the same node. */
        public Prepared withOptions(TestOptions options) {
            return new Prepared(spec.withOptions(options), request.withOptions(options), engine, search, fallbacks);
        }
    }

    public TestService(Context context) {
        this(context, BuildMemo.NONE, () -> { });
    }

    /** @param beforeRealTime is called before a test falls back to real time, where other work would disturb it */
    public TestService(Context context, BuildMemo builds, Runnable beforeRealTime) {
        this(Engines.of(context, builds, beforeRealTime));
    }

    public TestService(Engines engines) {
        this(engines, engines.context().processors());
    }

    /** Runs a whole test. The first failure ends it. */
    public TestResult run(TestSpec spec, TestListener listener) throws IOException, InterruptedException {
        // Build.
        Prepared test = prepare(spec);
        listener.on(new TestEvent.Built(test));
        TestRuns runs = new TestRuns(engines, test, listener);
        test.fallbacks().forEach(runs::notice);

        // Compare with the model.
        QuietCheck quiet = new QuietCheck(runs);
        Optional<TestResult> mismatch = quiet.beforeOtherRuns();
        if (mismatch.isPresent()) {
            return conclude(runs, quiet, mismatch.get(), SearchResult.empty(spec.options().seed(), 0));
        }

        // Run, check and search. Short runs that may fail sooner come before the official one.
        FailureSearch search = new FailureSearch(runs, cores);
        SearchResult found = search.beforeOfficialRun();
        TestResult official = runs.withoutRun();
        if (!found.showsBug()) {
            official = switch (test.search()) {
                case NONE -> runs.official(test.engine(), found.seed());
                case DECIDES -> runs.official(engines.sim(), search.officialSeed());
                case ADVISES -> official;
            };
            found = search.afterOfficialRun(official);
        }

        // Shrink, explain and store the run in which the search has found a bug.
        TestResult result;
        if (found.failure().isPresent()) {
            Counterexample small = search.shrink(found.failure().get());
            RunResult replay = runs.simulate(small.test());
            RunReport report = runs.store(runs.explain(replay));
            if (!small.isShownBy(replay) && cores > 1) { // correct nodes may use a fixed file or port
                listener.on(TestEvent.Restart.SERIAL);
                return new TestService(engines, 1).run(spec, listener);
            }
            listener.on(new TestEvent.Searched(found));
            listener.on(new TestEvent.Shrunk(small, report, runs.isRace(report)));
            result = search.conclude(found, small, runs.resultOf(report).withFiguresOf(official));
        } else {
            listener.on(new TestEvent.Searched(found));
            result = quiet.afterOtherRuns(official.and(found.problems()));
        }

        return conclude(runs, quiet, result, found);
    }

    /** Lets upstream Maelstrom or real time take over, where the simulator does not have the last word. */
    private static TestResult conclude(TestRuns runs, QuietCheck quiet, TestResult simulated, SearchResult found)
            throws IOException, InterruptedException {
        TestResult result = new Handover(runs, found.seed()).settle(simulated);
        return runs.finish(result.isValid() ? result.and(BlindSpots.of(runs, result, found, quiet)) : result, found);
    }

    /**
     * Builds the node, and chooses the engine.
     *
     * @throws BuildException if the node does not build
     * @throws UsageException if the engine cannot run this test
     */
    public Prepared prepare(TestSpec spec) throws IOException {
        Request request = Request.of(spec.bin(), engines.builder(), spec.args(), spec.options()).with(spec.flags());
        if (spec.policy() == Policy.DEBUG && !request.usesHelper()) {
            return new Prepared(spec, request.forDebugger(), engines.debugged(), SearchRole.NONE, List.of());
        }
        boolean needsSimulator = spec.options().hasPlan() || spec.options().stress()
                || spec.shrinkTime().isPresent();
        TestSpec single = spec.policy().searches() ? spec.with(Policy.ONCE) : spec;
        TestSpec complete = needsSimulator ? single.withEngine(spec.engine().orElse(EngineKind.SIM)) : spec;
        complete = spec.options().isQuietRun() ? complete.with(single.policy()).avoidingUpstream() : complete;
        List<Finding> fallbacks = new ArrayList<>();
        Engine engine = chooseEngine(complete, request, fallbacks::add);
        UsageException.require(!needsSimulator || engine.isRepeatable(), "Scenarios, stress and shrinking need sim");
        engine.refusal(request).ifPresent(why -> {
            throw new UsageException(why);
        });
        SearchRole search = searchRole(complete, request, engine, fallbacks::add);
        return new Prepared(complete, request, engine, search, fallbacks);
    }

    /** By default upstream Maelstrom where it is installed, or else the quickest engine. */
    private Engine chooseEngine(TestSpec spec, Request request, Consumer<Finding> fallbacks) {
        if (spec.engine().isPresent()) {
            return engines.get(spec.engine().get());
        }
        if (engines.maelstrom().isPresent() && !spec.avoidsUpstream() && spec.options().without().isEmpty()) {
            Optional<String> missing = RealMaelstrom.needs(engines.context());
            if (missing.isEmpty()) {
                return engines.jepsen();
            }
            fallbacks.accept(Finding.of(Code.BENCH_ALONE).with("reason", missing.get()));
        }
        return engines.quickest(request);
    }

    private SearchRole searchRole(TestSpec spec, Request request, Engine engine, Consumer<Finding> fallbacks) {
        if (!spec.policy().searches()) {
            return SearchRole.NONE;
        } else if (!engine.hasOwnCheckers()) {
            return engine.isRepeatable() ? SearchRole.DECIDES : SearchRole.NONE;
        }
        Optional<String> whyNot = engines.sim().whyNotSimulated(request);
        if (whyNot.isPresent()) {
            fallbacks.accept(Finding.of(Code.UPSTREAM_ALONE).with("reason", whyNot.get()));
            return SearchRole.NONE;
        }
        return spec.isGraded() && spec.engine().isEmpty() ? SearchRole.DECIDES : SearchRole.ADVISES;
    }
}
