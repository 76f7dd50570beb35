package bench.report.explain.trace;

import module java.base;
import bench.check.raft.RaftChecker;
import bench.check.raft.RaftTable;
import bench.history.Event;
import bench.history.Journal;
import bench.report.explain.Run;

/** Works out the {@link RaftTable} after each step of a trace. */
public final class RaftTables implements Journal {

    /** What a node does at once belongs to a step. The times of steps are shown in milliseconds. */
    private static final long AT_ONCE_NANOS = 1_000_000;

    private final RaftChecker checker;
    private final List<Trace.Step> steps;
    private final List<RaftTable> tables = new ArrayList<>();
    private long position;

    private RaftTables(List<String> nodes, List<Trace.Step> steps) {
        this.checker = new RaftChecker(nodes);
        this.steps = steps;
    }

    /** Adds the tables, unless the run has no message of Raft up to the last step. */
    public static Trace addTo(Trace trace, Run run, List<String> nodes) {
        RaftTables all = run.replay(new RaftTables(nodes, trace.steps()));
        while (all.tables.size() < trace.steps().size()) {
            all.tables.add(all.checker.table());
        }
        return all.checker.requests() == 0 ? trace : trace.with(all.tables);
    }

    @Override
    public void record(long nanos, Event event) {
        while (tables.size() < steps.size() && isOver(tables.size(), nanos)) {
            tables.add(checker.table());
        }
        if (tables.size() < steps.size()) {
            checker.record(nanos, event);
        }
        position++;
    }

    /** The last step of a failure ends with its own event, and that of a pass with the run. */
    private boolean isOver(int index, long nanos) {
        Trace.Step step = steps.get(index);
        if (index == steps.size() - 1) {
            return position > step.place().position()
                    && steps.stream().anyMatch(each -> each.role() == Trace.Role.FAILURE);
        }
        return position >= steps.get(index + 1).place().position() || nanos > step.place().nanos() + AT_ONCE_NANOS;
    }
}
