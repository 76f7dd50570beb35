package bench.run.storage;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.LineWriter;

/** What a run writes down while it goes on: what nodes log. */
public final class RunLogs {

    private RunLogs() {}

    /** Writes what nodes log to {@code node-logs/}, each line with its time in the history. */
    public static final class NodeLogs implements Journal, AutoCloseable {

        private final Store store;
        private final Map<String, LineWriter> writers = new LinkedHashMap<>();
        private boolean closed;

        /** The time of the last line. Many nodes log every message, so the next line often has the same. */
        private long millis = -1;

        private String time;

        public NodeLogs(Store store) {
            this.store = store;
        }

        @Override
        public synchronized void record(long nanos, Event event) {
            if (!closed && event instanceof Event.Log(String node, String line, _, _)) {
                long nowMillis = TimeUnit.NANOSECONDS.toMillis(nanos);
                if (nowMillis != millis) {
                    millis = nowMillis;
                    time = BigDecimal.valueOf(millis, 3) + " s  ";
                }
                write(node, line);
            }
        }

        /** Writes a line. If that fails, the test goes on, because it is not the node's fault. */
        private void write(String node, String text) {
            try {
                if (!writers.containsKey(node)) {
                    writers.put(node, new LineWriter(Files.newOutputStream(Store.nodeLog(store.folder(), node))));
                }
                LineWriter writer = writers.get(node);
                writer.line().append(time).append(text);
                writer.endLine();
            } catch (IOException e) {
                store.note(e);
            }
        }

        @Override
        public synchronized void close() {
            closed = true;
            for (LineWriter writer : writers.values()) {
                try {
                    writer.close();
                } catch (IOException e) {
                    store.note(e);
                }
            }
        }
    }

    /** Passes everything on, but limits what a node logs: a node that floods its log must not fill the disk. */
    public static final class LogLimit implements Journal {

        private static final long MEGA = 1_000_000;

        /** What a line costs in the files besides its text. Empty lines can fill a disk, too. */
        private static final int LINE_CHARACTERS = 80;

        private final Journal journal;
        private final long maxCharacters;
        private final Map<String, Long> lengths = new ConcurrentHashMap<>();

        public LogLimit(Journal journal, int megabytes) {
            this.maxCharacters = megabytes * MEGA;
            this.journal = journal;
        }

        @Override
        public void record(long nanos, Event event) {
            if (!(event instanceof Event.Log(String node, String line, _, _))) {
                journal.record(nanos, event);
                return;
            }
            long length = LINE_CHARACTERS + line.length();
            long all = lengths.merge(node, length, Long::sum);
            if (all <= maxCharacters) {
                journal.record(nanos, event);
            } else if (all - length <= maxCharacters) {
                journal.record(
                        nanos,
                        new Event.Log(
                                node,
                                "(the node logged more than " + maxCharacters / MEGA + " MB; the rest is left out)"));
            }
        }
    }
}
