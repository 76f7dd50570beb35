package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.history.Cause;

/**
 * Attaches each turn of a replay to the message that it handles, and to what it has sent and logged. A turn is what a
 * task (a handler, a timer or a thread) does from waking until it waits or ends.
 */
final class TurnLinks {

    /** By message, the turn in which its receiver handled it on arrival. */
    final Map<MessageEntry, Turn> deliveries = new HashMap<>();

    /** By message or log entry, the turn that sent or logged it. */
    final Map<Entry, Turn> producers = new HashMap<>();

    /** In order, the turns that neither handle a message which has just arrived nor start their node. */
    final List<Turn> unattached = new ArrayList<>();

    private final TurnPlaces places;

    private TurnLinks(TurnPlaces places) {
        this.places = places;
    }

    /** Attaches these turns, which are in the order of time. */
    static TurnLinks find(List<Turn> turns, TurnPlaces places) {
        TurnLinks links = new TurnLinks(places);
        turns.forEach(links::attach);
        return links;
    }

    private void attach(Turn turn) {
        places.outputOf(turn).forEach(entry -> producers.put(entry, turn));

        Optional<MessageEntry> delivered = places.messageDeliveredIn(turn);
        if (delivered.isPresent() && handles(turn, delivered.get())) {
            deliveries.merge(delivered.get(), turn, Turn::followedBy);
        } else if (turn.cause() != Cause.START) {
            unattached.add(turn);
        }
    }

    /**
     * Whether a turn handles the message that woke its node. That is not so if the message's real handler has only
     * woken the task of this turn, for example by releasing a lock.
     */
    private boolean handles(Turn turn, MessageEntry message) {
        Turn firstHandler = deliveries.get(message);
        if (firstHandler == null || firstHandler.attribution().equals(turn.attribution())) {
            return true;
        }
        boolean isReply = message.request.isPresent();
        return isReply && places.ownerOf(turn).equals(message.owner);
    }
}
