package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
import bench.history.Event.Send;

/**
 * Tracks the terms that one Raft node must refuse. A node that takes part in a term, by sending or accepting a request
 * of that term, <i>promises</i> to refuse all requests of earlier terms.
 *
 * <p>A promise is <i>durable</i>, and must survive a restart, only if the node has granted a vote in its term, has led
 * it, or has accepted one of its entries, because nothing else relies on it. For example:
 *
 * <ol>
 * <li>n1, in term 1, accepts a heartbeat of term 2 that names only entries of term 1.
 * <li>n1 is killed, and restarts in term 1.
 * <li>n1 accepts a request of term 1. That breaks no promise.
 * </ol>
 *
 * <p>Such a request still must not replace entries that the later leader has sent; {@link Replication} checks that.
 */
final class Promises {

    /** The obligation to refuse all requests of terms before this one, with the messages that created it. */
    record Promise(long term, List<Send> evidence) {}

    /** Starts as a promise for term 0, which obliges the node to nothing. */
    private Promise latest = new Promise(0, List.of());

    private Promise latestDurable = latest;

    /** Returns the promise with the highest term that the node must keep now. */
    Promise latest() {
        return latest;
    }

    /** Notes that the node has accepted this request. */
    void noteAccepted(Request request, List<Send> evidence) {
        boolean namesEntryOfItsTerm = request.end().term() == request.term();
        if (request instanceof RequestVote || namesEntryOfItsTerm) {
            addDurable(request.term(), evidence);
        } else {
            addUntilKill(request.term(), evidence);
        }
    }

    /** Adds a promise that the node need not save to disk. */
    void addUntilKill(long term, List<Send> evidence) {
        if (term > latest.term) {
            latest = new Promise(term, evidence);
        }
    }

    /** Adds a promise that the node must keep after a restart, too. */
    void addDurable(long term, List<Send> evidence) {
        Promise given = new Promise(term, evidence);
        if (term > latest.term) {
            latest = given;
        }
        if (term > latestDurable.term) {
            latestDurable = given;
        }
    }

    /** Releases a killed node from the promises that it need not have saved to disk. */
    void forgetUnlessDurable() {
        latest = latestDurable;
    }
}
