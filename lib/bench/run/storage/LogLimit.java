package bench.run.storage;

import module java.base;
import bench.history.Event;
import bench.history.Journal;

/**
 * Passes events on to another journal, but drops a node's log lines once the node has logged too much. A node that
 * floods its log must not fill the disk.
 */
public final class LogLimit implements Journal {

    private static final long CHARACTERS_PER_MEGABYTE = 1_000_000;

    /** What a line costs in the files besides its text. Empty lines can fill a disk, too. */
    private static final int LINE_OVERHEAD_CHARACTERS = 80;

    private final Journal journal;
    private final int megabytesPerNode;

    /** Concurrent, because the log lines of processes come from other threads. */
    private final Map<String, Long> charactersByNode = new ConcurrentHashMap<>();

    public LogLimit(Journal journal, int megabytesPerNode) {
        this.journal = journal;
        this.megabytesPerNode = megabytesPerNode;
    }

    @Override
    public void record(long nanos, Event event) {
        if (!(event instanceof Event.Log log)) {
            journal.record(nanos, event);
            return;
        }
        long maxCharacters = megabytesPerNode * CHARACTERS_PER_MEGABYTE;
        long lineCharacters = LINE_OVERHEAD_CHARACTERS + log.line().length();
        long totalAfter = charactersByNode.merge(log.node(), lineCharacters, Long::sum);
        long totalBefore = totalAfter - lineCharacters;

        if (totalAfter <= maxCharacters) {
            journal.record(nanos, event);
        } else if (totalBefore <= maxCharacters) { // the first line that is dropped
            String notice = "(the node logged more than " + megabytesPerNode + " MB; the rest is left out)";
            journal.record(nanos, new Event.Log(log.node(), notice));
        }
    }
}
