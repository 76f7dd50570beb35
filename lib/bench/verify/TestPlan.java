package bench.verify;

import module java.base;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.finding.Finding;
import bench.run.TestOption;
import bench.run.TestOptions;

/**
 * A test whose node is built, with the steps that it takes, in order.
 *
 * @param fallbacks why it has fewer steps than the bench prefers
 */
public record TestPlan(TestSpec spec, Request request, List<Step> steps, List<Finding> fallbacks) {

    /** The quiet run is the same in every test, so its failure need not be remembered. */
    private static final long QUIET_SEED = 1;

    public Optional<Step> step(Step.Kind kind) {
        return steps.stream().filter(step -> step.kind() == kind).findFirst();
    }

    public boolean has(Step.Kind kind) {
        return step(kind).isPresent();
    }

    /** The engine of the last official run. */
    public Engine engine() {
        return steps.reversed().stream().filter(step -> step.kind() == Step.Kind.OFFICIAL_RUN).findFirst()
                .orElseThrow().engine();
    }

    /** Whether the official run is made on the simulator first, and then by upstream Maelstrom. */
    boolean isConfirmedUpstream() {
        return steps.stream().filter(step -> step.kind() == Step.Kind.OFFICIAL_RUN).count() > 1;
    }

    TestOptions quietRun() {
        TestOptions test = spec.options().withoutFaults().withoutLimits().with(TestOption.QUIET_RUN, true);
        return test.withSeed(QUIET_SEED)
                .withClients(Math.max(test.settings().concurrency(), test.get(TestOption.NODE_COUNT)));
    }

    /** The same steps for another run of the node. */
    public TestPlan withOptions(TestOptions options) {
        return new TestPlan(spec.withOptions(options), request.withOptions(options), steps, fallbacks);
    }
}
