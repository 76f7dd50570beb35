package bench.verify.plan;

import static bench.verify.plan.Step.Kind.COUNTEREXAMPLE;
import static bench.verify.plan.Step.Kind.EARLY_QUIET_RUN;
import static bench.verify.plan.Step.Kind.ELECTION_CHECK;
import static bench.verify.plan.Step.Kind.OFFICIAL_RUN;
import static bench.verify.plan.Step.Kind.REAL_TIME_RUN;
import static bench.verify.plan.Step.Kind.SEARCH;
import static bench.verify.plan.Step.Kind.SUMMARY;
import static bench.verify.plan.Step.Kind.TRAFFIC_CHECK;

import module java.base;
import bench.engine.Engine;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/**
 * Chooses the next steps of a test from the outcome of the last one. It runs nothing, and has no state.
 *
 * @param live the engine that can take over from any other
 */
public record Transitions(TestPlan plan, Engine live) {

    /**
     * The steps that remain after one has ended.
     *
     * @param rest those that would follow if it had passed
     */
    public List<Step> next(Step step, Outcome outcome, List<Step> rest) {
        return switch (outcome) {
            case PASSED -> rest;
            case FOUND -> concat(summary(step, rest), counterexample(step), rest);
            case OVER_LIMITS -> afterExceededLimit(step, rest);
            case UNFINISHED ->
                    concat(summary(step, rest), List.of(step.then(ELECTION_CHECK)), afterFailure(step, rest));
            case FAILED -> concat(summary(step, rest), afterFailure(step, rest));
            case STOPPED -> concat(summary(step, rest), afterStop(step, rest));
            case REFUSED -> afterRefusal(step);
            case DISTURBED, DIFFERS -> List.of();
        };
    }

    /** A search that ends early still reports what it has done. */
    private List<Step> summary(Step step, List<Step> rest) {
        return plan.isPartOfSearch(step) ? only(SUMMARY, rest) : List.of();
    }

    /** If the counterexample only exceeds a limit, the search goes on where it has paused. */
    private static List<Step> counterexample(Step step) {
        Step counterexample = step.then(COUNTEREXAMPLE);
        return step.kind() == SEARCH ? List.of(counterexample, step) : List.of(counterexample);
    }

    /** A wrong answer matters more than an exceeded limit, so the steps that may fail the test with one go on. */
    private List<Step> afterExceededLimit(Step step, List<Step> rest) {
        boolean searchesOn = rest.stream().anyMatch(plan::isPartOfSearch);
        return rest.stream()
                .filter(later ->
                        switch (later.kind()) {
                            case SUMMARY -> searchesOn;
                            case QUIET_RUN -> later.decides();
                            default -> !later.isUpstream() || !step.decides(); // upstream has no failure to confirm
                        })
                .toList();
    }

    /** After a step that only warns, upstream Maelstrom has the say. */
    private static List<Step> afterFailure(Step step, List<Step> rest) {
        return step.decides() ? List.of() : rest.stream().filter(Step::decides).toList();
    }

    private List<Step> afterStop(Step step, List<Step> rest) {
        List<Step> anyway = afterFailure(step, rest);
        if (!anyway.isEmpty()) {
            return anyway;
        } else if (step.kind() != TRAFFIC_CHECK) {
            return List.of(step.then(TRAFFIC_CHECK));
        }
        TestSpec spec = plan.spec();
        boolean mayLeaveSimulator =
                step.engine().isRepeatable() && spec.engine().isEmpty() && spec.policy() != Policy.SEEDED;
        Engine realTime = plan.engine().isRepeatable() ? live : plan.engine();
        return mayLeaveSimulator ? List.of(new Step(REAL_TIME_RUN, realTime, true)) : List.of();
    }

    /** Upstream Maelstrom lacks some of the faults. Unless it was asked for by name, the bench runs such a level. */
    private List<Step> afterRefusal(Step step) {
        if (step.kind() == REAL_TIME_RUN) {
            return List.of(new Step(OFFICIAL_RUN, live, true));
        }
        return plan.step(EARLY_QUIET_RUN)
                .filter(_ -> plan.spec().engine().isEmpty())
                .map(quiet -> List.of(quiet.then(OFFICIAL_RUN)))
                .orElse(List.of());
    }

    private static List<Step> only(Step.Kind kind, List<Step> steps) {
        return steps.stream().filter(step -> step.kind() == kind).toList();
    }

    @SafeVarargs
    private static List<Step> concat(List<Step>... parts) {
        List<Step> all = new ArrayList<>();
        for (List<Step> part : parts) {
            all.addAll(part);
        }
        return List.copyOf(all);
    }
}
