package bench.search.swarm;

import bench.engine.CostModel;
import bench.history.Event;
import bench.history.Journal;
import bench.search.swarm.WorkBudget.Cost;

/**
 * Adds up the cost of a run while its events happen, and aborts the run when that exceeds a limit. Otherwise, a node
 * that sends many messages could use up the budget of a whole search in one large run. Costs are estimated milliseconds
 * of processor time.
 */
final class CostMeter implements Journal {

    /**
     * The limit is this many times higher once a final read has succeeded. Such a run goes on only if values are
     * missing, and it is worth more work to find out whether they are lost.
     */
    private static final int CATCH_UP_FACTOR = 4;

    private final CostModel costs;
    private final double limitMillis;
    private double spentMillis;

    /** What messages have cost beyond their usual size, in this attempt at the run and in earlier ones. */
    private double sizeMillis;

    private boolean hasFinalRead;

    /** Thrown out of the simulator to abort a run that has cost too much. */
    static final class ExceededException extends RuntimeException {}

    CostMeter(CostModel costs, double limitMillis, double earlierSizeMillis) {
        this.costs = costs;
        this.limitMillis = limitMillis;
        this.sizeMillis = earlierSizeMillis;
    }

    /** Returns what the run has cost so far. */
    Cost cost() {
        return new Cost(spentMillis, sizeMillis);
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> {
                spentMillis += costs.messageMillis(send.body().length());
                sizeMillis += CostModel.extraSizeMillis(/* messages= */ 1, send.body().length());
            }
            // Nobody handles a lost message, so half of the usual cost of a message is refunded.
            case Event.Lost _ -> spentMillis -= costs.messageMillis(/* characters= */ 0) / 2;
            case Event.NodeChange change when change.state() == Event.State.STARTED ->
                    spentMillis += costs.startMillis();
            case Event.Operation operation -> hasFinalRead |= operation.op().isFinal() && operation.op().isOk();
            // The limit is checked only at arrivals. These are recorded on the simulator's own thread, where no script
            // can catch the exception.
            case Event.Recv _ -> abortIfOverLimit();
            default -> {}
        }
    }

    private void abortIfOverLimit() {
        int factor = hasFinalRead ? CATCH_UP_FACTOR : 1;
        if (spentMillis > limitMillis * factor) {
            throw new ExceededException();
        }
    }
}
