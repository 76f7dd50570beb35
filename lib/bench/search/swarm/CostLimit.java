package bench.search.swarm;

import module java.base;
import bench.engine.CostModel;
import bench.history.Event;
import bench.history.Journal;

/** Stops a run once it has cost too much. It counts events, so a run stops at the same one on every machine. */
final class CostLimit implements Journal {

    /** A run that gets to its final reads goes on only if values are missing. That is worth more work. */
    private static final int CATCH_UP_FACTOR = 4;

    private final CostModel costs;
    private final double limitMillis;
    private double millis;
    private boolean hasFinalRead;

    /** Thrown out of the run. */
    static final class ExceededException extends RuntimeException {
    }

    CostLimit(CostModel costs, double limitMillis) {
        this.costs = costs;
        this.limitMillis = limitMillis;
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> millis += costs.messageMillis(send.body().length());
            case Event.Lost _ -> millis -= costs.messageMillis(0) / 2; // nobody handles it
            case Event.NodeChange change when change.state() == Event.State.STARTED -> millis += costs.startMillis();
            case Event.Operation end -> hasFinalRead |= end.op().isFinal() && end.op().isOk();
            // Only an arrival is recorded on the simulator's own thread, where no script can catch the exception.
            case Event.Recv _ when millis > limitMillis * (hasFinalRead ? CATCH_UP_FACTOR : 1) ->
                    throw new ExceededException();
            default -> { }
        }
    }

    /** What the run has cost so far. */
    double millis() {
        return millis;
    }
}
