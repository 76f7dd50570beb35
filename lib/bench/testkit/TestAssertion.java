package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.node.jvm.NodeConsole;
import bench.program.Builder;
import bench.report.explain.Explanation;
import bench.report.explain.SourceExcerpt;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/** Runs a whole test in the simulator, and turns its failure into that of a JUnit test. */
final class TestAssertion {

    private TestAssertion() {}

    interface SpecFactory {
        TestSpec create(Builder builder) throws IOException;
    }

    /** @param headline the first line of the message if the test does not pass */
    static void assertPasses(SpecFactory factory, List<Invariant> invariants, String headline) {
        NodeConsole.install();
        Context context = Context.ofProcess();
        TestResult result = run(context, factory, invariants);
        if (!result.isValid()) {
            String report = result.report().map(path -> "\nReport: " + context.shown(path)).orElse("");
            throw new AssertionError(headline + "\n" + explain(result, context) + report);
        }
    }

    /** Returns what went wrong in a failed test, with the trace if there is one. */
    private static String explain(TestResult result, Context context) {
        // The trace shows these source lines at their steps, so the text above the trace leaves them out.
        List<String> excerptsInTrace =
                result.findings().firstTrace().steps().stream()
                        .flatMap(step -> step.execution().source().stream())
                        .map(SourceExcerpt::text)
                        .toList();
        List<String> lines =
                result.explanationLines().stream().filter(line -> !excerptsInTrace.contains(line)).toList();
        String text = String.join("\n", lines);

        Optional<Explanation> traced = result.findings().firstWithTrace();
        if (traced.isEmpty()) {
            return text;
        }
        return TraceMessage.of(text, text, traced.get(), result.store().orElseThrow(), context);
    }

    private static TestResult run(Context context, SpecFactory factory, List<Invariant> invariants) {
        try {
            Engines engines = new TestService(context).engines().checking(Invariant.conditions(invariants));
            TestSpec spec = factory.create(engines.builder()).withEngine(EngineKind.SIM).with(Policy.STATELESS);
            return new TestService(engines).run(spec, TestListener.NONE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }
}
