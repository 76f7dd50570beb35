package bench.run.log;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Thrown;

/** Keeps the first lines that the nodes of a run log in memory, for a run that has no log files. */
public final class LogHead implements Journal {

    /** Bounds the memory that the nodes can fill by logging. */
    private static final int MAX_CHARACTERS = 2_000_000;

    private final List<Event.Log> lines = new ArrayList<>();
    private long loggedCharacters;

    private record NodeException(String node, Supplier<Thrown> thrown) {

        boolean isRpcError() {
            return thrown.get().isRpcError();
        }

        String describe() {
            Thrown exception = thrown.get();
            String place = exception.place().isEmpty() ? "" : " at " + exception.place();
            return node + " had an exception" + place + ": " + exception.text();
        }
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Log log) {
            loggedCharacters += log.line().length() + 1; // with the line break
            if (loggedCharacters <= MAX_CHARACTERS) {
                lines.add(log);
            }
        }
    }

    public List<Event.Log> lines() {
        return lines;
    }

    /**
     * Describes the first exception, as in {@code n0 had an exception at node.java:12: …}. A timeout or an error reply
     * is chosen only if there is no other exception, because faults cause those in correct nodes, too.
     */
    public Optional<String> firstException() {
        List<NodeException> exceptions = readExceptions();
        for (NodeException exception : exceptions) {
            if (!exception.isRpcError()) {
                return Optional.of(exception.describe());
            }
        }
        return exceptions.isEmpty() ? Optional.empty() : Optional.of(exceptions.getFirst().describe());
    }

    private List<NodeException> readExceptions() {
        LogReader reader = new LogReader();
        List<NodeException> exceptions = new ArrayList<>();
        for (Event.Log log : lines) {
            Optional<Supplier<Thrown>> thrown = reader.read(/* nanos= */ 0, log, _ -> {});
            thrown.ifPresent(found -> exceptions.add(new NodeException(log.node(), found)));
        }
        return exceptions;
    }
}
