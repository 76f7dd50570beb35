package bench.report.explain.trace.fold;

import module java.base;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Counts the {@link PeriodicEvents} of a run in a few summaries, such as {@code 39× beat seq=11…49, like those above}.
 *
 * <p>One summary for the whole run would hide when the events happened. So the run is divided into intervals, at each
 * operation, at each fault, and at the last change of a node's fields. For example, the heartbeats before a partition
 * get one summary, and those during the partition get another.
 */
final class PeriodicSummaries {

    /** The fewest events that are worth a summary. An interval with fewer shares the summary of its neighbour. */
    static final int MIN_EVENTS = 6;

    /** The first interval begins after this position, which precedes all events. */
    private static final long BEFORE_FIRST_EVENT = -1;

    private PeriodicSummaries() {}

    /**
     * Returns the summaries, in the order of the run.
     *
     * @param periodicEvents in the order of the run
     * @param otherFolds     the folds of all other events
     */
    static List<Fold> summarize(Set<Entry> periodicEvents, List<Fold> otherFolds, TurnEntries turnEntries) {
        Set<Entry> uncounted = withoutEventsOf(otherFolds, periodicEvents);

        List<Fold> summaries = new ArrayList<>();
        for (List<Entry> interval : splitAt(boundariesOf(otherFolds), uncounted)) {
            if (summaries.isEmpty() || areBothWorthASummary(summaries.getLast().entries, interval)) {
                summaries.add(Fold.withoutReplies(Fold.Form.PERIODIC, turnEntries));
            }
            summaries.getLast().entries.addAll(interval);
        }
        return summaries;
    }

    private static boolean areBothWorthASummary(List<Entry> first, List<Entry> second) {
        return first.size() >= MIN_EVENTS && second.size() >= MIN_EVENTS;
    }

    /** Returns the events that none of these folds has. A fold already counts exact repetitions of its own event. */
    private static Set<Entry> withoutEventsOf(List<Fold> folds, Set<Entry> events) {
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
            if (first.isFault() || NoveltyDetector.beginsOperation(first)) {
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
