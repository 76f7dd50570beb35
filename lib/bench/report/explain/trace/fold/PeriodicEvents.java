package bench.report.explain.trace.fold;

import module java.base;
import bench.engine.replay.Turn;
import bench.report.explain.trace.choose.Selection;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.Shape;

/**
 * The heartbeats, timers and retries of a run that only repeat earlier ones. A trace does not show these periodic
 * events one by one, but counts them in a few summaries, such as {@code 39× beat seq=11…49, like those above}.
 *
 * <p>Every event is periodic, unless one of these rules applies:
 *
 * <ol>
 * <li>It is notable: it shows something new, as {@link NoveltyDetector} decides, or it is very near to the proof.
 * <li>It is among the causes of a notable event, or is the reply to a notable event or to such a cause.
 * <li>It is the turn in which a node goes on with a client's request that is shown.
 * <li>Too few events of its type are left to be worth a summary.
 * </ol>
 */
final class PeriodicEvents {

    /** The fewest events that are worth a summary. An interval with fewer shares the summary of its neighbour. */
    private static final int MIN_EVENTS = 6;

    /** The first interval begins after this position, which precedes all events. */
    private static final long BEFORE_FIRST_EVENT = -1;

    /** The periodic events, in the order of the run. */
    final Set<Entry> events;

    private final Selection selection;

    /**
     * Finds the periodic events among the entries of a selection.
     *
     * @param freshStartPosition from this position on, each type of event is shown once more; -1 for none
     */
    PeriodicEvents(Selection selection, long freshStartPosition) {
        this.selection = selection;
        this.events = new LinkedHashSet<>(selection.entries());

        Set<Long> shownRequests = new HashSet<>();
        for (Entry notable : findNotable(freshStartPosition)) {
            for (Entry shown : notable.causalChain()) {
                events.remove(shown);
                shown.reply().ifPresent(events::remove);
            }
            if (notable.isClientRequest()) {
                notable.owner.request().ifPresent(shownRequests::add);
            }
        }
        events.removeIf(entry -> isTurnCausedByAny(shownRequests, entry));

        Map<String, Long> countsByType =
                events.stream().collect(Collectors.groupingBy(entry -> entry.shape().type(), Collectors.counting()));
        events.removeIf(entry -> countsByType.get(entry.shape().type()) < MIN_EVENTS);
    }

    private List<Entry> findNotable(long freshStartPosition) {
        NoveltyDetector detector = new NoveltyDetector(selection.entries(), selection.turnEntries);
        List<Entry> notable = new ArrayList<>();
        long previousPosition = -1;
        for (Entry entry : selection.entries()) {
            boolean reachesFreshStart = previousPosition < freshStartPosition && freshStartPosition <= entry.position();
            if (reachesFreshStart) {
                detector.forgetExamples();
            }
            previousPosition = entry.position();

            boolean isNew = detector.recordAndCheckNew(entry);
            if (isNew || selection.needsOwnStep(entry)) {
                notable.add(entry);
            }
        }
        return notable;
    }

    /** Whether one of these messages has woken a task, for example an event loop to which a reader hands it over. */
    private static boolean isTurnCausedByAny(Set<Long> messages, Entry entry) {
        return entry instanceof Entry.Replayed replayed
                && replayed.activity instanceof Entry.Runs(Turn turn)
                && turn.message().stream().anyMatch(messages::contains);
    }

    /**
     * Returns the summaries, in the order of the run.
     *
     * <p>One summary for the whole run would hide when the events happened. So the run is divided into intervals, at
     * each operation, at each fault, and at the last change of a node's fields. For example, the heartbeats before a
     * partition get one summary, and those during the partition get another. A summary stands at its first event, and
     * only takes events of which an example stands above it.
     *
     * @param otherFolds the folds of all other events
     */
    List<Fold> summarize(List<Fold> otherFolds) {
        Map<Shape, Entry> firstExamples = new HashMap<>();
        selection.entries().forEach(entry -> firstExamples.putIfAbsent(entry.shape(), entry));

        List<Fold> summaries = new ArrayList<>();
        for (List<Entry> interval : splitAt(boundariesOf(otherFolds), withoutEventsOf(otherFolds))) {
            boolean beginsSummary = summaries.isEmpty() || areBothWorthASummary(summaries.getLast().entries, interval);
            for (Entry event : interval) {
                Entry example = firstExamples.get(event.shape());
                if (beginsSummary || Entry.IN_ORDER.compare(example, summaries.getLast().first()) > 0) {
                    summaries.add(Fold.withoutReplies(Fold.Form.PERIODIC, selection.turnEntries));
                    beginsSummary = false;
                }
                summaries.getLast().entries.add(event);
            }
        }
        return summaries;
    }

    private static boolean areBothWorthASummary(List<Entry> first, List<Entry> second) {
        return first.size() >= MIN_EVENTS && second.size() >= MIN_EVENTS;
    }

    /** Returns the events that none of these folds has. A fold already counts exact repetitions of its own event. */
    private Set<Entry> withoutEventsOf(List<Fold> folds) {
        Set<Entry> remaining = new LinkedHashSet<>(events);
        for (Fold fold : folds) {
            boolean includesReplies = fold.reply().isPresent();
            for (Entry entry : fold.entries) {
                remaining.remove(entry);
                if (includesReplies) {
                    entry.reply().ifPresent(remaining::remove);
                }
            }
        }
        return remaining;
    }

    /** Returns the positions after which an interval begins. */
    private static NavigableSet<Long> boundariesOf(List<Fold> folds) {
        NavigableSet<Long> boundaries = new TreeSet<>(Set.of(BEFORE_FIRST_EVENT));
        long lastChange = BEFORE_FIRST_EVENT;
        for (Fold fold : folds) {
            Entry first = fold.first();
            if (first.isFault() || first.beginsOperation()) {
                boundaries.add(first.position());
            } else if (!fold.effects().isEmpty()) {
                lastChange = Math.max(lastChange, first.position());
            }
        }
        boundaries.add(lastChange);
        return boundaries;
    }

    /** Returns the events of each interval that has any, in order. */
    private static Collection<List<Entry>> splitAt(NavigableSet<Long> boundaries, Set<Entry> events) {
        SortedMap<Long, List<Entry>> intervals = new TreeMap<>();
        for (Entry event : events) {
            intervals.computeIfAbsent(boundaries.lower(event.position()), _ -> new ArrayList<>()).add(event);
        }
        return intervals.values();
    }
}
