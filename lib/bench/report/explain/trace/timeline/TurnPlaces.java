package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.node.stack.Stall;
import bench.report.index.Moment;

/**
 * Finds the place of each turn of a replay among the entries of a {@link Timeline}, and makes entries at those places.
 *
 * <p>A turn has a time, but no position in the journal, and many events can have the same time. So a turn is placed
 * just before its output, which is what it sends and logs. A turn without output is placed after the message that
 * caused it, and after its node's previous turn.
 */
final class TurnPlaces {

    /** Each turn takes two order numbers: one for itself, and one for the wait or the stall with which it may end. */
    private static final int ORDERS_PER_TURN = 2;

    private final Timeline timeline;
    private final Map<Long, List<Entry.Log>> logsByTime;

    /**
     * The place of each turn, by the turn's trigger. Turns that are later joined into one keep the trigger of the
     * first, and therefore its place.
     */
    private final Map<Turn.Trigger, Place> places = new IdentityHashMap<>();

    /**
     * Where a turn begins and ends in the journal.
     *
     * @param order rises from turn to turn, and breaks the tie between entries at the same moment
     */
    private record Place(Moment begin, Moment end, int order) {}

    /** Finds the places of these turns, which are in the order of time. */
    TurnPlaces(Timeline timeline, List<Turn> turns) {
        this.timeline = timeline;
        this.logsByTime =
                timeline.entries.stream()
                        .filter(Entry.Log.class::isInstance)
                        .map(Entry.Log.class::cast)
                        .collect(Collectors.groupingBy(Entry::nanos));

        Map<String, Long> lastEndByNode = new HashMap<>();
        for (Turn turn : turns) {
            Place place = findPlace(turn, lastEndByNode.getOrDefault(turn.node(), 0L));
            lastEndByNode.put(turn.node(), place.end.position());
            places.put(turn.trigger(), place);
        }
    }

    /** @param previousEnd the position at which the previous turn of the same node has ended */
    private Place findPlace(Turn turn, long previousEnd) {
        List<Entry> output = outputOf(turn);
        if (!output.isEmpty()) {
            Moment begin = output.getFirst().begin;
            Moment end = new Moment(output.getLast().begin.position() + 1, begin.nanos());
            return new Place(begin, end, nextOrder());
        }

        Optional<MessageEntry> cause =
                messageDeliveredIn(turn).or(() -> timeline.message(turn.cause()).filter(MessageEntry::hasArrived));
        long afterCause = cause.isPresent() ? cause.get().position() + 1 : 0;
        long earliest = Math.max(afterCause, timeline.positionAt(turn.nanos()));
        Moment moment = new Moment(Math.max(previousEnd, earliest), turn.nanos());
        return new Place(moment, moment, nextOrder());
    }

    /** Returns the first order number that no turn has taken. */
    private int nextOrder() {
        return ORDERS_PER_TURN * places.size();
    }

    Entry.Replayed entryOf(Turn turn) {
        Place place = places.get(turn.trigger());
        return new Entry.Replayed(turn.node(), place.begin, place.order, ownerOf(turn), new Entry.Runs(turn));
    }

    /** Returns an entry for the wait or the stall with which a turn ends. */
    Entry.Replayed entryAfter(Turn turn, Entry.Activity waitOrStall) {
        Place place = places.get(turn.trigger());
        return new Entry.Replayed(turn.node(), place.end, place.order + 1, ownerOf(turn), waitOrStall);
    }

    /**
     * Returns an entry for the stall of a goroutine. The stall belongs to no turn, and follows all turns of its time.
     *
     * @param sequenceNumber orders the stalls that begin at the same time
     */
    Entry.Replayed entryOf(Stall stall, int sequenceNumber) {
        Moment begin = new Moment(timeline.positionAt(stall.beginNanos() + 1), stall.beginNanos());
        Owner owner = timeline.ownerOf(stall.origin());
        return new Entry.Replayed(stall.node(), begin, nextOrder() + sequenceNumber, owner, new Entry.Stalls(stall));
    }

    /** Returns the client's request that a turn serves. */
    Owner ownerOf(Turn turn) {
        return timeline.ownerOf(turn.attribution().owner());
    }

    /** Returns the entries of what a turn has logged and sent, in the order in which it did so. */
    List<Entry> outputOf(Turn turn) {
        Stream<Entry.Log> logged =
                logsByTime.getOrDefault(turn.nanos(), List.of()).stream()
                        .filter(log -> log.src.equals(turn.node()) && turn.logged().containsKey(log.event.line()));
        Stream<MessageEntry> sent = turn.sent().stream().flatMap(id -> timeline.message(id).stream());
        return Stream.<Entry>concat(logged, sent)
                .sorted(Comparator.comparingLong(entry -> entry.begin.position()))
                .toList();
    }

    /**
     * Returns the message, or its duplicate, whose arrival has started a turn at once. Empty if the turn has another
     * cause, or if the message had to wait in the node's inbox.
     */
    Optional<MessageEntry> messageDeliveredIn(Turn turn) {
        if (!turn.trigger().isDelivery()) {
            return Optional.empty();
        }
        Optional<MessageEntry> original = timeline.message(turn.cause());
        if (original.isEmpty() || timeline.endsWith(original.get())) {
            return Optional.empty();
        }

        MessageEntry lastCopy = timeline.lastCopyOf(original.get());
        return lastCopy.nanos() <= turn.nanos() ? Optional.of(lastCopy) : original;
    }
}
