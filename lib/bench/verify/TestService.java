package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.check.Status;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.history.format.EdnMap;
import bench.program.BuildException;
import bench.program.BuildMemo;
import bench.report.FinishedRun;
import bench.run.TestOptions;
import bench.verify.EngineSequence.Outcome;
import bench.verify.TestEvent.Notice;
import bench.verify.TestSpec.Rule;

/**
 * Runs tests: builds the node, chooses the engine, makes the official run, and searches for failures.
 *
 * <p>A service runs any number of tests, one at a time. An interrupt of the calling thread cancels the test. The
 * engines print each run that they store to the context's output; all other progress goes to the listener.
 */
public record TestService(Engines engines) {

    private static final Duration DEFAULT_SHRINK_TIME = Duration.ofSeconds(30);

    /** A test whose node is built, and whose engine is known to accept it. */
    public record Prepared(TestSpec spec, Request request, Engine engine) {

        /** Another run of the same node. */
        public Prepared withOptions(TestOptions options) {
            return new Prepared(spec.withOptions(options), request.withOptions(options), engine);
        }
    }

    public TestService(Context context) {
        this(context, BuildMemo.NONE, () -> { });
    }

    /** @param beforeRealTime is called before a test falls back to real time, where other work would disturb it */
    public TestService(Context context, BuildMemo builds, Runnable beforeRealTime) {
        this(Engines.of(context, builds, beforeRealTime));
    }

    /** Prepares and runs a test. */
    public TestResult run(TestSpec spec, TestListener listener) throws IOException, InterruptedException {
        return run(prepare(spec), listener);
    }

    /**
     * Builds the node, and chooses the engine.
     *
     * @throws BuildException if the node does not build
     * @throws UsageException if the engine cannot run this test
     */
    public Prepared prepare(TestSpec spec) throws IOException {
        engines.fallbacks().reset();
        Request request = Request.of(spec.bin(), engines.builder(), spec.args(), spec.options()).with(spec.flags());
        if (spec.has(Rule.DEBUGGED) && !request.usesHelper()) {
            return new Prepared(spec, request.forDebugger(), engines.debugged());
        }
        boolean needsSimulator = spec.options().hasPlan() || spec.options().stress()
                || spec.shrinkTime().isPresent();
        TestSpec complete = !needsSimulator ? spec
                : spec.withEngine(spec.engine().orElse(EngineKind.SIM)).with(Rule.ONCE);
        boolean avoidsUpstream = spec.has(Rule.NO_UPSTREAM) || !spec.options().without().isEmpty();
        Engine engine = complete.engine().map(engines::get)
                .orElseGet(() -> avoidsUpstream ? engines.quickest(request) : engines.preferred(request));
        UsageException.require(!needsSimulator || engine.isRepeatable(), "Scenarios, stress and shrinking need sim");
        engine.refusal(request).ifPresent(why -> {
            throw new UsageException(why);
        });
        return new Prepared(complete, request, engine);
    }

    public TestResult run(Prepared test, TestListener listener) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Outcome last = new EngineSequence(engines, test.spec(), listener).run(test.request(), test.engine());
        TestResult result = result(test.spec(), last, begin);
        listener.on(new TestEvent.Finished(result));
        if (last.result().official().isEmpty()) {
            followUp(test.withOptions(last.request().options()), last, listener);
        }
        return result;
    }

    /** A search has already shrunk and shown its own failure, so this is only for an official run. */
    private void followUp(Prepared test, Outcome last, TestListener listener) throws IOException {
        Engine.Result result = last.result();
        if (test.spec().shrinkTime().isPresent() && result.ending() != Status.VALID && result.store().isPresent()) {
            investigate(test, listener).shrink(result.store().get());
        } else if (result.onlyLimits()) {
            listener.on(Notice.ONLY_LIMITS_EXCEEDED);
        } else if (result.ending() == Status.INVALID && last.engine().isRepeatable()
                && !test.spec().options().hasPlan()) {
            result.checked().filter(run -> run.outcome().broken() == null)
                    .ifPresent(run -> listener.on(new TestEvent.Explainable(run.test().seed())));
        }
    }

    /** Shrinks the official run on the simulator, and finds the step at which it went wrong. */
    public TestResult explain(Prepared test, TestListener listener) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Engine.Result explained = investigate(test, listener).explain();
        return result(test.spec(), new Outcome(test.request(), engines.sim(), explained, Optional.empty()), begin);
    }

    public Investigation investigate(Prepared test, TestListener listener) {
        return new Investigation(new FailureDisplay(engines, test.spec(), test.request(), listener),
                test.spec().shrinkTime().orElse(DEFAULT_SHRINK_TIME));
    }

    private TestResult result(TestSpec spec, Outcome outcome, long beginNanos) {
        Engine.Result result = outcome.result();
        return new TestResult(spec.name(), spec.bin(), outcome.engine().name(), result.ending(), result.findings(),
                Duration.ofNanos(System.nanoTime() - beginNanos), result.store(),
                result.run().map(FinishedRun::results).orElse(EdnMap.NONE), result.figures(), outcome.search(),
                result.cases(), engines.fallbacks().notes());
    }
}
