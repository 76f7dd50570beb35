package bench.run.log;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Thrown;

/** Keeps the first lines that the nodes of a run log, for a run that is not stored. */
public final class LogHead implements Journal {

    /** Bounds the memory that a node can fill by logging. */
    private static final int MAX_CHARACTERS = 2_000_000;

    private final List<Event.Log> lines = new ArrayList<>();
    private long characters;

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Log line) {
            characters += line.line().length() + 1;
            if (characters <= MAX_CHARACTERS) {
                lines.add(line);
            }
        }
    }

    public List<Event.Log> lines() {
        return lines;
    }

    /**
     * Describes the first exception, as in {@code n0 had an exception at node.java:12: …}. Faults cause timeouts and
     * error replies in correct nodes too, so any other exception comes before those.
     */
    public Optional<String> firstException() {
        LogReader reader = new LogReader();
        List<Map.Entry<String, Supplier<Thrown>>> found = new ArrayList<>();
        for (Event.Log line : lines) {
            reader.read(0, line, _ -> {}).ifPresent(thrown -> found.add(Map.entry(line.node(), thrown)));
        }
        return found.stream()
                .min(Comparator.comparing(each -> each.getValue().get().isRpcError()))
                .map(first -> describe(first.getKey(), first.getValue().get()));
    }

    private static String describe(String node, Thrown thrown) {
        String place = thrown.place().isEmpty() ? "" : " at " + thrown.place();
        return node + " had an exception" + place + ": " + thrown.text();
    }
}
