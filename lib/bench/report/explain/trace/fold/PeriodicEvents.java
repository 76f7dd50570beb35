package bench.report.explain.trace.fold;

import module java.base;
import bench.report.explain.trace.choose.CauseFinder;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Finds the heartbeats, timers and retries of a run that only repeat earlier ones, and folds them into a few steps such
 * as {@code 39× beat seq=11…49, like those above}.
 *
 * <p>An event keeps its own step if it shows something new, as {@link NoveltyDetector} decides, or if it is among the
 * causes of such an event.
 */
final class PeriodicEvents {

    /**
     * The fewest events that are worth a summary. Fewer events of one type are shown one by one, and fewer events in
     * one stretch of the run share the summary of the neighbouring stretch.
     */
    private static final int MIN_EVENTS = 6;

    /** The periodic events, in the order of the run. */
    final Set<Entry> events;

    private final TurnEntries turnEntries;

    /**
     * Finds the periodic events among these entries, which are in order.
     *
     * @param needsOwnStep       whether an event must keep its step in any case
     * @param freshStartPosition from this position on, each type of event is shown once more; -1 for none
     */
    PeriodicEvents(
            List<Entry> entries, TurnEntries turnEntries, Predicate<Entry> needsOwnStep, long freshStartPosition) {
        this.turnEntries = turnEntries;
        this.events = new LinkedHashSet<>(entries);

        NoveltyDetector detector = new NoveltyDetector(entries, turnEntries);
        long previousPosition = -1;
        for (Entry entry : entries) {
            if (previousPosition < freshStartPosition && freshStartPosition <= entry.position()) {
                detector.forgetExamples();
            }
            previousPosition = entry.position();

            boolean isNew = detector.note(entry);
            if (isNew || needsOwnStep.test(entry)) {
                CauseFinder.chainOf(entry).forEach(this::excludeWithReply);
            }
        }
        excludeRareTypes();
    }

    private void excludeWithReply(Entry entry) {
        events.remove(entry);
        entry.reply().ifPresent(events::remove);
    }

    private void excludeRareTypes() {
        Map<String, Long> countsByType =
                events.stream().collect(Collectors.groupingBy(entry -> entry.shape().type(), Collectors.counting()));
        events.removeIf(entry -> countsByType.get(entry.shape().type()) < MIN_EVENTS);
    }

    /**
     * Returns the summaries that complete these steps: about one for each stretch of the run. Periodic events that one
     * of the steps already counts as exact repetitions are not counted again.
     */
    List<Fold> foldBeside(List<Fold> steps) {
        NavigableSet<Long> stretchStarts = stretchStarts(steps);
        SortedMap<Long, List<Entry>> stretches = new TreeMap<>();
        for (Entry event : eventsNotCountedBy(steps)) {
            stretches.computeIfAbsent(stretchStarts.lower(event.position()), _ -> new ArrayList<>()).add(event);
        }

        List<Fold> summaries = new ArrayList<>();
        for (List<Entry> stretch : stretches.values()) {
            if (summaries.isEmpty() || areBothWorthASummary(summaries.getLast().entries, stretch)) {
                summaries.add(Fold.withoutReplies(Fold.Form.PERIODIC, turnEntries));
            }
            summaries.getLast().entries.addAll(stretch);
        }
        return summaries;
    }

    private static boolean areBothWorthASummary(List<Entry> first, List<Entry> second) {
        return first.size() >= MIN_EVENTS && second.size() >= MIN_EVENTS;
    }

    private Set<Entry> eventsNotCountedBy(List<Fold> steps) {
        Set<Entry> remaining = new LinkedHashSet<>(events);
        for (Fold step : steps) {
            boolean includesReplies = step.reply().isPresent();
            for (Entry entry : step.entries) {
                remaining.remove(entry);
                if (includesReplies) {
                    entry.reply().ifPresent(remaining::remove);
                }
            }
        }
        return remaining;
    }

    /** Returns the positions after which a stretch begins: the start, each operation and fault, and the last change. */
    private static NavigableSet<Long> stretchStarts(List<Fold> steps) {
        long beforeFirstEvent = -1;
        NavigableSet<Long> starts = new TreeSet<>(Set.of(beforeFirstEvent));
        long lastChange = beforeFirstEvent;
        for (Fold step : steps) {
            Entry first = step.first();
            if (first.isFault() || NoveltyDetector.beginsOperation(first)) {
                starts.add(first.position());
            } else if (!step.effects().isEmpty()) {
                lastChange = Math.max(lastChange, first.position());
            }
        }
        starts.add(lastChange);
        return starts;
    }
}
