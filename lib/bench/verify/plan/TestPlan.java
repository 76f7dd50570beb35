package bench.verify.plan;

import module java.base;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.finding.Finding;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.Testbed;
import bench.verify.FailureMemory;
import bench.verify.TestSpec;

/**
 * A test that is ready to run: its program is built, and the steps that it takes if all of them pass are chosen.
 *
 * @param request               the built program with the options of the test, as an engine takes them
 * @param omissions             findings that say why the test has fewer steps than it usually would
 * @param memory                present if the test saves its failures, and replays those of earlier tests
 * @param rememberedOfficialRun a saved failure that differs from the official run only in its seed. Its replay then
 *                              serves as the official run
 */
public record TestPlan(
        TestSpec spec,
        Request request,
        List<Step> steps,
        List<Finding> omissions,
        Optional<FailureMemory> memory,
        Optional<FailureMemory.Entry> rememberedOfficialRun) {

    /** Returns the first step of this kind. */
    public Optional<Step> step(Step.Kind kind) {
        return steps.stream().filter(step -> step.kind() == kind).findFirst();
    }

    public boolean hasStep(Step.Kind kind) {
        return step(kind).isPresent();
    }

    /** Returns the engine of the last official run. */
    public Engine engine() {
        return officialRuns().getLast().engine();
    }

    /** Whether the official run is made on the simulator first, and then again by upstream Maelstrom. */
    public boolean isConfirmedUpstream() {
        return officialRuns().size() > 1;
    }

    private List<Step> officialRuns() {
        return steps.stream().filter(step -> step.kind() == Step.Kind.OFFICIAL_RUN).toList();
    }

    /** Whether a step belongs to the search for failures. A simulated official run does, as it shares the seed. */
    public boolean isPartOfSearch(Step step) {
        return switch (step.kind()) {
            case REMEMBERED_RUNS, EARLY_RUNS, SEARCH, RACE_CHECK -> true;
            case OFFICIAL_RUN -> hasStep(Step.Kind.SEARCH) && step.engine().isRepeatable();
            default -> false;
        };
    }

    /** Returns the seed that determines the official run and the search. */
    public long seed() {
        return request.options().seed();
    }

    public List<Finding> omissions(Finding.Kind kind) {
        return omissions.stream().filter(finding -> finding.kind() == kind).toList();
    }

    /**
     * Returns the options of the official run, skipping each seed whose first partition separates no nodes. Such a run
     * may not test what a level requires, and would have to be repeated. A test without requirements keeps its seed.
     */
    public TestOptions officialRunWithRealPartition() {
        TestOptions options = spec.options();
        boolean needsRealPartition = !options.required().isEmpty() && options.get(TestOption.NODE_COUNT) > 1;
        while (needsRealPartition && Testbed.beginsWithEmptyPartition(options)) {
            options = options.withSeed(options.seed() + 1);
        }
        return options;
    }

    /** Returns a plan with the same steps and the same program, but other options. */
    public TestPlan withOptions(TestOptions options) {
        return with(request.withOptions(options));
    }

    /** Returns a plan with the same steps for another request, such as one with another build of the program. */
    public TestPlan with(Request newRequest) {
        TestSpec newSpec = spec.withOptions(newRequest.options()).withDifference(newRequest.difference());
        return new TestPlan(newSpec, newRequest, steps, omissions, memory, rememberedOfficialRun);
    }
}
