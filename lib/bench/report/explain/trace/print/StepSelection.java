package bench.report.explain.trace.print;

import module java.base;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Kind;
import bench.report.explain.trace.Trace.Rank;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;

/**
 * The steps of a stored trace that are printed. They keep their numbers, so the numbering can have gaps.
 *
 * <p>Steps are selected by their {@link Rank}, and by whether they belong to the proof, which is what the checker has
 * named as evidence. A step is essential if its rank is {@link Rank#ESSENTIAL} or better.
 *
 * @param marksGaps whether each gap gets a row such as {@code 12 steps left out}
 * @param skipped   unselected steps that no reader would miss. They make no gap, and the trace counts as whole
 */
record StepSelection(Set<Step> steps, boolean marksGaps, Set<Step> skipped) {

    /** The usual number of steps for a large run, most of whose steps are far from the failure. */
    private static final int MIN_SELECTED_STEPS = 15;

    /** Beside the essential steps, there is room for this many that led to them, such as a competing write. */
    private static final int MIN_CAUSES = 3;

    /** Enough steps to follow a missed write to a majority and out of it again, with a change of leader in between. */
    private static final int MIN_TRAIL_STEPS = 30;

    /** If the step that causes a failure is not in its proof, it is mostly among this many before the failure. */
    private static final int LAST_STEPS = 10;

    /** Steps of these kinds are printed among the {@link #LAST_STEPS}, but do not count towards their number. */
    private static final Set<Kind> UNCOUNTED = EnumSet.of(Kind.LOG, Kind.SETUP, Kind.SERIES, Kind.PERIODIC);

    private static StepSelection withMarkedGaps(Set<Step> steps) {
        return new StepSelection(steps, true, Set.of());
    }

    private static StepSelection withoutMarkedGaps(Set<Step> steps) {
        return new StepSelection(steps, false, Set.of());
    }

    static StepSelection all(Trace trace) {
        return withoutMarkedGaps(Set.copyOf(trace.steps()));
    }

    /** Returns this selection without the steps of the {@link RoutineSetup}, unless it has no other steps. */
    StepSelection skippingRoutineSetup(Trace trace) {
        Set<Step> routine = RoutineSetup.stepsOf(trace);
        Set<Step> remaining = new HashSet<>(steps);
        remaining.removeAll(routine);
        return remaining.isEmpty() ? this : new StepSelection(remaining, marksGaps, routine);
    }

    /** Whether a step is missing in a way that the reader must be told of. */
    boolean leavesGapAt(Step step) {
        return !steps.contains(step) && !skipped.contains(step);
    }

    /** Selects every step of a small run, and the failing and the most important steps of a large run. */
    static StepSelection byRank(Trace trace) {
        Comparator<Step> failuresFirst = Comparator.comparing(step -> step.role() != Role.FAILURE);
        Stream<Step> mostImportantFirst = trace.stepsByRank().stream().sorted(failuresFirst);
        return withoutMarkedGaps(mostImportantFirst.limit(maxSteps(trace)).collect(Collectors.toSet()));
    }

    private static int maxSteps(Trace trace) {
        long essentialSteps = trace.steps().stream().filter(step -> step.rank() <= Rank.ESSENTIAL).count();
        int forMissedWrite = Math.clamp(essentialSteps, MIN_TRAIL_STEPS, Trace.MAX_WHOLE_STEPS);
        int forLargeRun = Math.clamp(essentialSteps + MIN_CAUSES, MIN_SELECTED_STEPS, Trace.MAX_WHOLE_STEPS);
        return switch (trace.extent()) {
            case WHOLE -> Trace.MAX_WHOLE_STEPS;
            case LONG -> trace.namesStoringSteps() ? forMissedWrite : Trace.MAX_WHOLE_STEPS;
            case SELECTION -> trace.trail().isPresent() ? forMissedWrite : forLargeRun;
        };
    }

    /**
     * Selects the steps for a failure that is too long to print: those of its proof, every fault and restart, and the
     * last steps up to the failure.
     *
     * <p>The proof includes the failing step, and the steps that the sentences about a missed write name. If the proof
     * is very long, only its last steps rank high enough to be selected.
     */
    static StepSelection aroundProof(Trace trace) {
        Set<Step> steps = new HashSet<>(lastStepsUpToFailure(trace));
        byRank(trace).steps.stream()
                .filter(step -> step.role().isProof() || step.rank() <= Rank.TRAIL)
                .forEach(steps::add);
        trace.steps().stream().filter(step -> step.kind() == Kind.FAULT).forEach(steps::add);
        return withMarkedGaps(steps);
    }

    private static List<Step> lastStepsUpToFailure(Trace trace) {
        List<Step> steps = trace.steps();
        int end = indexOfFailure(trace) + 1;
        int start = end;
        int counted = 0;
        while (start > 0 && counted < LAST_STEPS) {
            start--;
            if (!UNCOUNTED.contains(steps.get(start).kind())) {
                counted++;
            }
        }
        return steps.subList(start, end);
    }

    /**
     * Returns the index of the step in which the reported failure happened. After a crash or a logged exception, the
     * failing step only shows who noticed. A failed assertion may have no failing step, and is about the last one.
     */
    private static int indexOfFailure(Trace trace) {
        if (trace.crashStep().isPresent()) {
            return trace.crashStep().getAsInt();
        }
        int lastFailing = trace.steps().stream().map(Step::role).toList().lastIndexOf(Role.FAILURE);
        return lastFailing < 0 ? trace.steps().size() - 1 : lastFailing;
    }
}
