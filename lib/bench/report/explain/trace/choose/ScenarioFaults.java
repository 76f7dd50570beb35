package bench.report.explain.trace.choose;

import module java.base;
import bench.history.Event;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;

/**
 * Finds the faults that a trace must show, even if the trace is shortened. In a scenario, the user or the shrinker has
 * chosen each fault, so the outcome probably depends on all of them.
 */
final class ScenarioFaults {

    /** A scenario with more faults than this has not been shrunk, so few of them matter. */
    private static final int MAX_NEEDED_FAULTS = 40;

    private ScenarioFaults() {}

    /** Returns the faults of a shrunk or hand-written scenario, including its message faults. Other runs have none. */
    static List<Entry> findEssential(Timeline timeline) {
        List<Entry> injected = timeline.entries.stream().filter(Entry::isInjected).toList();
        if (!timeline.isScenario || injected.size() > MAX_NEEDED_FAULTS) {
            return List.of();
        }
        return injected.stream().filter(entry -> !isPointlessDelay(entry, injected)).toList();
    }

    /**
     * Whether the delay of a message has made no difference. A delay matters if it makes the message run into a
     * partition that begins while the message is in flight. If the partition had begun before, it drops the message
     * with or without a delay.
     */
    private static boolean isPointlessDelay(Entry entry, List<Entry> injected) {
        if (!(entry instanceof MessageEntry message && message.isLostTo(Event.Loss.CUT))) {
            return false;
        }
        return injected.stream()
                .filter(Entry::isFault)
                .mapToLong(Entry::position)
                .noneMatch(faultStart -> message.begin.position() < faultStart && faultStart < message.position());
    }
}
