package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.node.jvm.NodeConsole;
import bench.report.explain.SourceExcerpt;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/** The tests of {@code maelstrom challenge} as assertions. */
public final class Levels {

    private Levels() {}

    /** Asserts that a program passes a level such as {@code 3c} in the simulator, with the seed 1. */
    public static void assertPasses(String level, String program) {
        assertPasses(level, program, 1);
    }

    /** Asserts that a program passes the official run and the randomized runs that this seed decides. */
    public static void assertPasses(String level, String program, long seed) {
        assertPasses(level, program, seed, new Invariant[0]);
    }

    /** Asserts that a program passes a level, and keeps these invariants in all of its runs. */
    public static void assertPasses(String level, String program, long seed, Invariant... invariants) {
        NodeConsole.install();
        Context context = Context.ofProcess();
        TestResult result = run(context, Catalogue.require(level), program, seed, List.of(invariants));
        if (!result.isValid()) {
            List<String> ofSteps =
                    result.findings().trace().steps().stream()
                            .flatMap(step -> step.execution().source().stream())
                            .map(SourceExcerpt::text)
                            .toList(); // the trace names these lines at their steps
            String story =
                    result.story().stream().filter(line -> !ofSteps.contains(line)).collect(Collectors.joining("\n"));
            String text =
                    result.findings()
                            .traced()
                            .map(traced -> TraceMessage.of(story, story, traced, result.store().orElseThrow(), context))
                            .orElse(story);
            throw new AssertionError(
                    "%s does not pass level %s.\n%s%s"
                            .formatted(
                                    program,
                                    level,
                                    text,
                                    result.report().map(report -> "\nReport: " + context.shown(report)).orElse("")));
        }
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
