package bench.report.explain.trace.fold;

import module java.base;
import bench.report.explain.trace.choose.CauseFinder;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Finds the heartbeats, timers and retries of a run that only repeat earlier ones. A trace does not show these periodic
 * events one by one, but counts them in a few {@link PeriodicSummaries}.
 *
 * <p>Every event is periodic, unless one of these rules applies:
 *
 * <ol>
 * <li>It is notable: it shows something new, as {@link NoveltyDetector} decides, or the caller wants it shown.
 * <li>It is among the causes of a notable event, or is the reply to a notable event or to such a cause.
 * <li>Too few events of its type are left to be worth a summary.
 * </ol>
 */
final class PeriodicEvents {

    private PeriodicEvents() {}

    /**
     * Returns the periodic events among these entries. Both are in the order of the run.
     *
     * @param mustBeShown        whether an event is notable even if it shows nothing new
     * @param freshStartPosition from this position on, each type of event is shown once more; -1 for none
     */
    static Set<Entry> find(
            List<Entry> entries, TurnEntries turnEntries, Predicate<Entry> mustBeShown, long freshStartPosition) {
        Set<Entry> periodic = new LinkedHashSet<>(entries);
        for (Entry notable : findNotable(entries, turnEntries, mustBeShown, freshStartPosition)) {
            for (Entry shown : CauseFinder.causalChainOf(notable)) {
                periodic.remove(shown);
                shown.reply().ifPresent(periodic::remove);
            }
        }
        return withoutRareTypes(periodic);
    }

    private static List<Entry> findNotable(
            List<Entry> entries, TurnEntries turnEntries, Predicate<Entry> mustBeShown, long freshStartPosition) {
        NoveltyDetector detector = new NoveltyDetector(Counters.find(entries, turnEntries), turnEntries);
        List<Entry> notable = new ArrayList<>();
        long previousPosition = -1;
        for (Entry entry : entries) {
            boolean reachesFreshStart = previousPosition < freshStartPosition && freshStartPosition <= entry.position();
            if (reachesFreshStart) {
                detector.forgetExamples();
            }
            previousPosition = entry.position();

            boolean isNew = detector.recordAndCheckNew(entry);
            if (isNew || mustBeShown.test(entry)) {
                notable.add(entry);
            }
        }
        return notable;
    }

    private static Set<Entry> withoutRareTypes(Set<Entry> events) {
        Map<String, Long> countsByType =
                events.stream().collect(Collectors.groupingBy(entry -> entry.shape().type(), Collectors.counting()));
        return events.stream()
                .filter(entry -> countsByType.get(entry.shape().type()) >= PeriodicSummaries.MIN_EVENTS)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
