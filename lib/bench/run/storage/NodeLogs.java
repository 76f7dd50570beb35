package bench.run.storage;

import module java.base;
import bench.history.Event;
import bench.history.Journal;

/**
 * Writes each node's log to a file in the run's folder {@code node-logs/}. Each line begins with the run's time, as
 * in {@code 1.234 s}. If a file cannot be written, the test goes on, because that is not the node's fault.
 */
public final class NodeLogs implements Journal, AutoCloseable {

    /** Milliseconds are written as seconds with three decimal places. */
    private static final int DECIMAL_PLACES = 3;

    private final Store store;
    private final Map<String, Writer> writersByNode = new LinkedHashMap<>();
    private boolean isClosed;

    // The last line's time and its text. Many nodes log every message, so the next line often has the same time.
    private long cachedMillis = -1;
    private String cachedTimestamp;

    public NodeLogs(Store store) {
        this.store = store;
    }

    @Override
    public synchronized void record(long nanos, Event event) {
        if (isClosed || !(event instanceof Event.Log log)) {
            return;
        }
        try {
            writerOf(log.node()).append(timestamp(nanos)).append(log.line()).append('\n');
        } catch (IOException e) {
            store.note(e);
        }
    }

    /** Returns the writer of a node's file, which is created at the node's first line. */
    private Writer writerOf(String node) throws IOException {
        if (!writersByNode.containsKey(node)) {
            Path file = Store.nodeLog(store.folder(), node);
            writersByNode.put(node, Store.newWriter(file));
        }
        return writersByNode.get(node);
    }

    private String timestamp(long nanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        if (millis != cachedMillis) {
            cachedMillis = millis;
            cachedTimestamp = BigDecimal.valueOf(millis, DECIMAL_PLACES) + " s  ";
        }
        return cachedTimestamp;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        for (Writer writer : writersByNode.values()) {
            try {
                writer.close();
            } catch (IOException e) {
                store.note(e);
            }
        }
    }
}
