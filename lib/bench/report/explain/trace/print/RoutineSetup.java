package bench.report.explain.trace.print;

import module java.base;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Kind;
import bench.report.explain.trace.Trace.Step;

/**
 * Finds the steps of {@code init} and {@code topology} that say nothing about a failure. Every run begins with such
 * steps, so a brief trace leaves them out. A step of the setup is not routine if it has failed, belongs to the proof,
 * has changed a field, or follows a restart.
 */
final class RoutineSetup {

    private RoutineSetup() {}

    static Set<Step> stepsOf(Trace trace) {
        Set<Step> routine = new HashSet<>();
        for (Step step : trace.steps()) {
            if (isRestartOrCrash(step)) {
                break;
            }
            boolean hasChangedAField = !step.execution().changes().isEmpty();
            if (step.kind() == Kind.SETUP && !hasFailed(step, trace) && !step.role().isProof() && !hasChangedAField) {
                routine.add(step);
            }
        }
        return routine;
    }

    /** Whether a step is a fault of a node. The faults of the nemesis, such as partitions, have no actors. */
    private static boolean isRestartOrCrash(Step step) {
        return step.kind() == Kind.FAULT && !step.wording().actors().isEmpty();
    }

    /** Whether the node has crashed in a step, or has not acknowledged its request in the ordinary way. */
    private static boolean hasFailed(Step step, Trace trace) {
        boolean hasCrashed = trace.crashStep().equals(OptionalInt.of(trace.steps().indexOf(step)));
        boolean isFault = step.flow().filter(RoutineSetup::showsFault).isPresent();
        boolean isAcknowledged = step.wording().reply().equals("ok");
        return hasCrashed || isFault || !isAcknowledged;
    }

    private static boolean showsFault(Flow flow) {
        return flow.isFault() || flow.remarks().stream().anyMatch(Flow.Remark::isFault);
    }
}
