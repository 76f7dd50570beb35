package bench.report.explain.trace;

import module java.base;
import bench.check.raft.RaftChecker;
import bench.check.raft.RaftTable;
import bench.history.Event;
import bench.history.Journal;
import bench.report.explain.Run;

/**
 * Makes for each step of a trace a {@link RaftTable}: the role, term and log of every node after that step.
 *
 * <p>The run's journal is fed into a {@link RaftChecker}, which infers the nodes' state from their messages. Whenever
 * the journal has passed the end of a step, the checker's current table is saved for that step.
 */
final class RaftTables implements Journal {

    /**
     * What a node does within this time after a step still belongs to the step. The value is one millisecond, the
     * precision with which the times of steps are shown.
     */
    private static final long STEP_DURATION_NANOS = 1_000_000;

    private final RaftChecker checker;
    private final List<Trace.Step> steps;

    /** A table for each step that has ended so far. So the size of this list is the index of the current step. */
    private final List<RaftTable> tables = new ArrayList<>();

    /** The number of the journal's current event, from 0. */
    private long position;

    private RaftTables(List<String> nodes, List<Trace.Step> steps) {
        this.checker = new RaftChecker(nodes);
        this.steps = steps;
    }

    /** Returns a table for each step, or none if no node has sent a Raft request up to the last step. */
    static List<RaftTable> after(List<Trace.Step> steps, Run run, List<String> nodes) {
        RaftTables collector = run.index.replay(new RaftTables(nodes, steps));
        while (collector.hasStepsLeft()) {
            collector.endStep();
        }
        return collector.checker.requestCount() == 0 ? List.of() : collector.tables;
    }

    @Override
    public void record(long nanos, Event event) {
        while (hasStepsLeft() && isCurrentStepOver(nanos)) {
            endStep();
        }
        if (hasStepsLeft()) {
            checker.record(nanos, event);
        }
        position++;
    }

    private boolean hasStepsLeft() {
        return tables.size() < steps.size();
    }

    private void endStep() {
        tables.add(checker.table());
    }

    /** Whether the journal's current event, which happens at this time, comes after the current step. */
    private boolean isCurrentStepOver(long nanos) {
        int index = tables.size();
        Trace.Place place = steps.get(index).place();
        if (index == steps.size() - 1) {
            // The last step of a failure ends with its own event. The last step of a pass lasts until the run ends.
            return position > place.position() && hasFailingStep();
        }

        boolean hasNextStepBegun = position >= steps.get(index + 1).place().position();
        return hasNextStepBegun || nanos > place.nanos() + STEP_DURATION_NANOS;
    }

    private boolean hasFailingStep() {
        return steps.stream().anyMatch(step -> step.role() == Trace.Role.FAILURE);
    }
}
