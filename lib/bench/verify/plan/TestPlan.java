package bench.verify.plan;

import module java.base;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.finding.Finding;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.verify.FailureMemory;
import bench.verify.TestSpec;

/**
 * A test whose node is built, with the steps that it takes if all of them pass.
 *
 * @param omissions             why it has fewer steps than the bench prefers
 * @param memory                present if it replays and remembers failures
 * @param rememberedOfficialRun a failure that differs from the official run only in its seed, and so serves as that
 */
public record TestPlan(
        TestSpec spec,
        Request request,
        List<Step> steps,
        List<Finding> omissions,
        Optional<FailureMemory> memory,
        Optional<FailureMemory.Entry> rememberedOfficialRun) {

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
        return steps.reversed().stream()
                .filter(step -> step.kind() == Step.Kind.OFFICIAL_RUN)
                .findFirst()
                .orElseThrow()
                .engine();
    }

    /** Whether the official run is made on the simulator first, and then by upstream Maelstrom. */
    public boolean isConfirmedUpstream() {
        return steps.stream().filter(step -> step.kind() == Step.Kind.OFFICIAL_RUN).count() > 1;
    }

    /** Whether a step makes runs of the search. The official run on the simulator does: it has the search's seed. */
    public boolean isPartOfSearch(Step step) {
        return switch (step.kind()) {
            case REMEMBERED_RUNS, EARLY_RUNS, SEARCH, RACE_CHECK -> true;
            case OFFICIAL_RUN -> has(Step.Kind.SEARCH) && step.engine().isRepeatable();
            default -> false;
        };
    }

    /** Whether a failure in the search is only a warning, because upstream Maelstrom decides. */
    public boolean onlyWarnsOfSearch() {
        return step(Step.Kind.SEARCH).filter(search -> !search.decides()).isPresent();
    }

    /** Decides the official run and the search. */
    public long seed() {
        return request.options().seed();
    }

    public List<Finding> omissions(Finding.Kind kind) {
        return omissions.stream().filter(finding -> finding.kind() == kind).toList();
    }

    public TestOptions quietRun() {
        TestOptions test = spec.options().withoutFaults().withoutLimits().with(TestOption.QUIET_RUN, true);
        return test.withSeed(QUIET_SEED)
                .withClients(Math.max(test.settings().ownClients(), test.get(TestOption.NODE_COUNT)));
    }

    /** The same steps for another run of the node. */
    public TestPlan withOptions(TestOptions options) {
        return with(request.withOptions(options));
    }

    /** The same steps for another request, such as one with another build of the node. */
    public TestPlan with(Request other) {
        return new TestPlan(
                spec.withOptions(other.options()).withDifference(other.difference()),
                other,
                steps,
                omissions,
                memory,
                rememberedOfficialRun);
    }
}
