package bench.net;

import module java.base;
import bench.history.Event;
import bench.history.Op;

/**
 * Counts the requests to services such as lin-kv during the <em>final operations</em> of a run, with which clients read
 * everything once more, and notes whether one of those operations has failed.
 *
 * <p>A run may have several rounds, each with final operations of its own. So an ordinary operation resets the count.
 */
final class FinalTraffic {

    private final Predicate<Op> beginsFinalPhase;

    /** Whether an operation has matched {@link #beginsFinalPhase}, so that all later ones count as final. */
    private boolean hasFinalPhaseBegun;

    private boolean isLatestOperationFinal;
    private long serviceRequests;
    private boolean hasFailure;

    /** @param beginsFinalPhase whether all operations from this one on are final, although they are not flagged so */
    FinalTraffic(Predicate<Op> beginsFinalPhase) {
        this.beginsFinalPhase = beginsFinalPhase;
    }

    void add(Event event) {
        if (event instanceof Event.Operation(Op op, _, _)) {
            addOperation(op);
        } else if (isLatestOperationFinal && event instanceof Event.Send send && Service.NAMES.contains(send.dest())) {
            serviceRequests++;
        }
    }

    private void addOperation(Op op) {
        hasFinalPhaseBegun |= beginsFinalPhase.test(op);
        isLatestOperationFinal = hasFinalPhaseBegun || op.isFinal();
        if (!isLatestOperationFinal) {
            serviceRequests = 0;
            hasFailure = false;
        } else if (op.error() != null) {
            hasFailure = true;
        }
    }

    /** Returns how many messages went to services during the current final operations, or 0 outside of them. */
    long serviceRequests() {
        return serviceRequests;
    }

    /** Whether one of the current final operations has ended with an error. */
    boolean hasFailure() {
        return hasFailure;
    }
}
