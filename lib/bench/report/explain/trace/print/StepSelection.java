package bench.report.explain.trace.print;

import module java.base;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Kind;
import bench.report.explain.trace.Trace.Rank;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;

/**
 * The steps of a trace that are printed. They keep their numbers.
 *
 * @param marksGaps whether each gap gets a row that counts its steps
 */
record StepSelection(Set<Step> steps, boolean marksGaps) {

    /** Of a large run, most steps are far from the failure. */
    private static final int MIN_SELECTED_STEPS = 15;

    /** Beside the essential steps, there is room for a few that led to them, such as a competing write. */
    private static final int MIN_CAUSES = 3;

    /** The way of a write to a majority and out of it again, with a change of the leader in between. */
    private static final int MIN_TRAIL_STEPS = 30;

    /** If the step that causes a failure is not in its proof, it is mostly among this many before the failure. */
    private static final int LAST_STEPS = 10;

    /** Among the last steps, these are printed, but do not count. */
    private static final Set<Kind> UNCOUNTED = EnumSet.of(Kind.LOG, Kind.SETUP, Kind.SERIES, Kind.PERIODIC);

    static StepSelection all(Trace trace) {
        return new StepSelection(Set.copyOf(trace.steps()), false);
    }

    /** Every step of a small run, and the most important ones of a large run. */
    static StepSelection byRank(Trace trace) {
        return new StepSelection(
                trace.byRank().stream()
                        .sorted(Comparator.comparing(step -> step.role() != Role.FAILURE))
                        .limit(room(trace))
                        .collect(Collectors.toSet()),
                false);
    }

    private static int room(Trace trace) {
        long essential = trace.steps().stream().filter(step -> step.rank() <= Rank.ESSENTIAL).count();
        int ofTrail = Math.clamp(essential, MIN_TRAIL_STEPS, Trace.MAX_WHOLE_STEPS);
        return switch (trace.extent()) {
            case WHOLE -> Trace.MAX_WHOLE_STEPS;
            case LONG -> trace.namesStoringSteps() ? ofTrail : Trace.MAX_WHOLE_STEPS;
            case SELECTION ->
                    trace.trail().isPresent()
                            ? ofTrail
                            : Math.clamp(essential + MIN_CAUSES, MIN_SELECTED_STEPS, Trace.MAX_WHOLE_STEPS);
        };
    }

    /**
     * For a long failure: the steps of its proof, every fault and restart, and the last ten up to the failure. The
     * proof includes the failing step, and those that its sentences name. Of a very long proof, only the last steps
     * rank high enough.
     */
    static StepSelection ofProof(Trace trace) {
        Set<Step> steps = new HashSet<>(lastSteps(trace));
        byRank(trace).steps.stream()
                .filter(step -> step.role().isProof() || step.rank() <= Rank.TRAIL)
                .forEach(steps::add);
        trace.steps().stream().filter(step -> step.kind() == Kind.FAULT).forEach(steps::add);
        return new StepSelection(steps, true);
    }

    private static List<Step> lastSteps(Trace trace) {
        List<Step> steps = trace.steps();
        int end = indexOfFailure(trace) + 1;
        int first = end;
        int counted = 0;
        while (first > 0 && counted < LAST_STEPS) {
            first--;
            counted += UNCOUNTED.contains(steps.get(first).kind()) ? 0 : 1;
        }
        return steps.subList(first, end);
    }

    /**
     * Returns the index of the step in which the reported failure happened. After a crash or a logged exception, the
     * failing step only shows who noticed. A failed assertion may have no failing step, and is about the last one.
     */
    private static int indexOfFailure(Trace trace) {
        if (trace.crashStep().isPresent()) {
            return trace.crashStep().getAsInt();
        }
        int failing = trace.steps().stream().map(Step::role).toList().lastIndexOf(Role.FAILURE);
        return failing < 0 ? trace.steps().size() - 1 : failing;
    }
}
