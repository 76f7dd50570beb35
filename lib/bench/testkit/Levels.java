package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.node.jvm.NodeConsole;
import bench.report.explain.Explanation;
import bench.report.explain.SourceExcerpt;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/**
 * JUnit assertions that run the same test as {@code maelstrom challenge}, in the simulator. For example,
 * {@code Levels.assertPasses("3c", "broadcast.java")}.
 */
public final class Levels {

    private Levels() {}

    /** Asserts that a program passes a level such as {@code 3c} in the simulator, with the seed 1. */
    public static void assertPasses(String level, String program) {
        assertPasses(level, program, 1);
    }

    /**
     * Asserts that a program passes the official run and the randomized runs that this seed decides, and keeps these
     * invariants in all of them.
     */
    public static void assertPasses(String level, String program, long seed, Invariant... invariants) {
        NodeConsole.install();
        Context context = Context.ofProcess();
        TestResult result = run(context, Catalogue.require(level), program, seed, List.of(invariants));
        if (!result.isValid()) {
            String explanation = explain(result, context);
            String report = result.report().map(path -> "\nReport: " + context.shown(path)).orElse("");
            throw new AssertionError("%s does not pass level %s.\n%s%s".formatted(program, level, explanation, report));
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

    private static TestResult run(
            Context context, Catalogue.Challenge level, String program, long seed, List<Invariant> invariants) {
        try {
            TestSpec spec = level.benchSpec(context, program, seed).withEngine(EngineKind.SIM).with(Policy.STATELESS);
            Engines engines = new TestService(context).engines().checking(Invariant.conditions(invariants));
            return new TestService(engines).run(spec, TestListener.NONE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }
}
