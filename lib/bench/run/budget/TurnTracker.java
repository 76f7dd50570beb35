package bench.run.budget;

import module java.base;
import bench.history.Event;
import bench.net.EventLoop;
import bench.run.budget.ChainAccount.Link;

/**
 * Knows what has begun the current turn of a node: a timer, or a message of a chain. A <i>turn</i> is one event of the
 * loop, so all that a node sends during that event has the same cause.
 */
final class TurnTracker {

    private final EventLoop loop;

    /** The place in its chain of each message in flight that belongs to a chain. */
    private final Map<Long, Link> linksByMessageId = new HashMap<>();

    /** The number of the loop's latest event in which a timer fired; -1 before the first. */
    private long timerTurn = -1;

    /** The number of the loop's latest event in which a message of a chain arrived; -1 before the first. */
    private long chainTurn = -1;

    /** The place in its chain of the message that arrived in {@link #chainTurn}. */
    private Link chainCause = Link.first();

    TurnTracker(EventLoop loop) {
        this.loop = loop;
    }

    void noteWakeUp() {
        timerTurn = loop.handled();
    }

    /** Notes the place in its chain of a message that is being sent. */
    void noteSend(Event.Send send, Link link) {
        linksByMessageId.put(send.id(), link);
    }

    /** Lets a message to or from a service carry on the chain of the current turn, without making the chain longer. */
    void passChainOn(Event.Send send) {
        if (isChainTurn()) {
            linksByMessageId.put(send.id(), chainCause);
        }
    }

    void noteArrival(Event.Recv recv) {
        Link link = linksByMessageId.remove(recv.id());
        if (link != null) {
            chainCause = link;
            chainTurn = loop.handled();
        }
    }

    void noteLoss(Event.Lost lost) {
        linksByMessageId.remove(lost.id());
    }

    boolean isTimerTurn() {
        return timerTurn == loop.handled();
    }

    boolean isChainTurn() {
        return chainTurn == loop.handled();
    }

    /** Returns the place in its chain of the message that has begun this turn. Valid only if {@link #isChainTurn}. */
    Link chainCause() {
        return chainCause;
    }
}
