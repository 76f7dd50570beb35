package bench.verify.plan;

import static bench.verify.plan.Step.Kind.COUNTEREXAMPLE;
import static bench.verify.plan.Step.Kind.EARLY_QUIET_RUN;
import static bench.verify.plan.Step.Kind.ELECTION_CHECK;
import static bench.verify.plan.Step.Kind.OFFICIAL_RUN;
import static bench.verify.plan.Step.Kind.QUIET_RUN;
import static bench.verify.plan.Step.Kind.REAL_TIME_RUN;
import static bench.verify.plan.Step.Kind.REMEMBERED_RUNS;
import static bench.verify.plan.Step.Kind.SEARCH;
import static bench.verify.plan.Step.Kind.TRAFFIC_CHECK;

import module java.base;
import bench.engine.Engine;
import bench.engine.EngineKind;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/**
 * Chooses the next steps of a test from the outcome of the last one. It runs nothing, and has no state.
 *
 * @param live the bench's real-time engine, which takes over if another engine cannot run the test
 */
public record Transitions(TestPlan plan, Engine live) {

    /**
     * Returns the steps that remain after a step has ended. An empty list ends the test.
     *
     * @param rest the steps that would follow if the step had passed
     */
    public List<Step> next(Step step, Outcome outcome, List<Step> rest) {
        return switch (outcome) {
            case PASSED -> rest;
            case FOUND -> Stream.concat(counterexample(step).stream(), rest.stream()).toList();
            case OVER_LIMITS, UNDECIDED -> mayFindWrongAnswer(rest);
            case STOPPED_AT_LIMIT -> afterStopAtLimit(rest);
            case UNFINISHED -> List.of(step.withKind(ELECTION_CHECK));
            case STOPPED -> afterStop(step);
            case REFUSED -> afterRefusal(step);
            case FAILED, DISTURBED, DIFFERS -> List.of();
        };
    }

    /**
     * Returns the step that shrinks a failing run. If the search has found that run, the search follows again: it goes
     * on where it has paused if the counterexample only exceeds a limit.
     */
    private static List<Step> counterexample(Step step) {
        Step counterexample = step.withKind(COUNTEREXAMPLE);
        return step.kind() == SEARCH ? List.of(counterexample, step) : List.of(counterexample);
    }

    /** Returns the steps that may still fail the test with a wrong answer, once it can no longer pass. */
    private static List<Step> mayFindWrongAnswer(List<Step> rest) {
        return rest.stream().filter(later -> !later.isUpstream()).toList(); // only a pass needs a confirmation
    }

    /**
     * Returns the steps after an official run that was stopped at its limit on messages or bytes. Randomized runs of
     * such a node would take long, and no other engine need confirm the count. The remembered runs and the quiet run
     * are short, so they remain: a wrong answer in one of them still replaces the verdict.
     */
    private static List<Step> afterStopAtLimit(List<Step> rest) {
        Set<Step.Kind> remainingKinds = EnumSet.of(REMEMBERED_RUNS, QUIET_RUN);
        return rest.stream().filter(later -> remainingKinds.contains(later.kind())).toList();
    }

    /**
     * Returns the steps after a run that had to be stopped. The traffic is checked first. If that check does not
     * fail the test, the run is repeated in real time where allowed.
     */
    private List<Step> afterStop(Step step) {
        if (step.kind() != TRAFFIC_CHECK) {
            return List.of(step.withKind(TRAFFIC_CHECK));
        }

        TestSpec spec = plan.spec();
        boolean wasSimulated = step.engine().isRepeatable();
        boolean mustBeSimulated = spec.engine().equals(Optional.of(EngineKind.SIM)) || spec.policy() == Policy.SEEDED;
        if (!wasSimulated || mustBeSimulated) {
            return List.of();
        }
        Engine realTime = plan.engine().isRepeatable() ? live : plan.engine();
        return List.of(new Step(REAL_TIME_RUN, realTime));
    }

    /**
     * Returns the steps after upstream Maelstrom has refused a test, as it lacks some of the faults. The bench then
     * runs a level itself, unless the user has named the engine.
     */
    private List<Step> afterRefusal(Step step) {
        if (step.kind() == REAL_TIME_RUN) {
            return List.of(new Step(OFFICIAL_RUN, live));
        }
        // Only a level has an early quiet run, and that step is always on one of the bench's own engines.
        Optional<Step> earlyQuietRun = plan.step(EARLY_QUIET_RUN);
        if (earlyQuietRun.isEmpty() || plan.spec().engine().isPresent()) {
            return List.of();
        }
        return List.of(earlyQuietRun.get().withKind(OFFICIAL_RUN));
    }
}
