package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.node.stack.Stall;

/** Finds where each turn of a replay stands among the entries of a timeline. */
final class TurnPlaces {

    private final Timeline timeline;
    private final Map<Long, List<Entry.Log>> logsByTime;

    /** A joined turn has the trigger of its first part. */
    private final Map<Turn.Trigger, Place> places = new IdentityHashMap<>();

    /** @param order rises from turn to turn, and leaves one number free for the end of each */
    private record Place(Entry.Moment begin, Entry.Moment end, int order) {}

    /** A turn stands before its output, or else behind its cause and what its node did last. */
    TurnPlaces(Timeline timeline, List<Turn> turns) {
        this.timeline = timeline;
        this.logsByTime =
                timeline.entries.stream()
                        .filter(Entry.Log.class::isInstance)
                        .map(Entry.Log.class::cast)
                        .collect(Collectors.groupingBy(Entry::nanos));
        Map<String, Long> nextPositions = new HashMap<>();
        for (Turn turn : turns) {
            List<Entry> output = outputOf(turn);
            long earliest =
                    Math.max(
                            nextPositions.getOrDefault(turn.node(), 0L),
                            deliveredIn(turn)
                                    .map(it -> it.position() + 1)
                                    .orElseGet(() -> timeline.positionAt(turn.nanos())));
            Entry.Moment begin = output.isEmpty() ? new Entry.Moment(earliest, turn.nanos()) : output.getFirst().begin;
            long next = output.isEmpty() ? earliest : output.getLast().begin.position() + 1;
            nextPositions.put(turn.node(), next);
            places.put(turn.trigger(), new Place(begin, new Entry.Moment(next, begin.nanos()), 2 * places.size()));
        }
    }

    Entry.Replayed entryOf(Turn turn) {
        Place place = places.get(turn.trigger());
        return new Entry.Replayed(turn.node(), place.begin, place.order, ownerOf(turn), new Entry.Runs(turn));
    }

    /** An entry for the wait or the stall with which a turn ends. */
    Entry.Replayed entryAfter(Turn turn, Entry.Activity pause) {
        Place place = places.get(turn.trigger());
        return new Entry.Replayed(turn.node(), place.end, place.order + 1, ownerOf(turn), pause);
    }

    /** The stall of a goroutine belongs to no turn, and follows all those of its moment. */
    Entry.Replayed entryOf(Stall stall, int number) {
        Entry.Moment begin = new Entry.Moment(timeline.positionAt(stall.beginNanos() + 1), stall.beginNanos());
        return new Entry.Replayed(
                stall.node(),
                begin,
                2 * places.size() + number,
                timeline.ownerOf(stall.origin()),
                new Entry.Stalls(stall));
    }

    Owner ownerOf(Turn turn) {
        return timeline.ownerOf(turn.attribution().owner());
    }

    List<Entry> outputOf(Turn turn) {
        Stream<Entry.Log> logs =
                logsByTime.getOrDefault(turn.nanos(), List.of()).stream()
                        .filter(log -> log.src.equals(turn.node()) && turn.logged().containsKey(log.event.line()));
        return Stream.<Entry>concat(logs, turn.sent().stream().flatMap(id -> timeline.message(id).stream()))
                .sorted(Comparator.comparingLong(entry -> entry.begin.position()))
                .toList();
    }

    /** The message, or its duplicate, whose arrival has led to a turn at once. */
    Optional<MessageEntry> deliveredIn(Turn turn) {
        return !turn.trigger().isDelivery()
                ? Optional.empty()
                : timeline.message(turn.cause())
                        .filter(first -> !timeline.endsWith(first))
                        .map(first -> first.duplicate.filter(copy -> copy.nanos() <= turn.nanos()).orElse(first));
    }
}
