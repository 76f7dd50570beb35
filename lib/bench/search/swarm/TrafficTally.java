package bench.search.swarm;

import module java.base;
import bench.base.text.Nouns;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.run.budget.Work;

/** Finds out what the nodes of a run spend their work on, to tell the user why the run was cut short. */
final class TrafficTally implements Journal {

    /** Bounds the memory that a node can fill by making up types. */
    private static final int MAX_TYPES = 100;

    private static final double BYTES_PER_MEGABYTE = 1e6;

    private final Map<String, Long> charactersByType = new LinkedHashMap<>();
    private long lastNanos;

    @Override
    public void record(long nanos, Event event) {
        lastNanos = nanos;
        if (event instanceof Event.Send send) {
            String type = send.header().type();
            if (charactersByType.size() < MAX_TYPES || charactersByType.containsKey(type)) {
                charactersByType.merge(type, (long) send.body().length(), Long::sum);
            }
        }
    }

    /** Adds to a finding the work that the run had done when it was cut short. */
    Finding describe(Finding finding, Work work) {
        Optional<String> largestType =
                charactersByType.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
        return finding.with("stopped", lastNanos)
                .with("messages", Nouns.count(work.messages(), "message"))
                .with("megabytes", work.characters() / BYTES_PER_MEGABYTE)
                .with("timers", Nouns.times(work.wakeUps()))
                .with("type", largestType.orElse(""));
    }
}
