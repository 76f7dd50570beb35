package bench.report.explain.source;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;

/**
 * Passes on the requests of a few operations, and nothing else. If a replay has stopped before such an operation, its
 * handler can still be found in the source text.
 */
public final class ClientEvents implements Journal {

    private final Set<Integer> operations;
    private final long afterNanos;
    private final Journal journal;
    /** By client, what has happened since its current operation began. */
    private final Map<String, List<Event>> current = new HashMap<>();

    /**
     * @param operations the indexes of their invocations or completions
     * @param afterNanos operations that have ended by then are left out
     */
    public ClientEvents(Set<Integer> operations, long afterNanos, Journal journal) {
        this.operations = operations;
        this.afterNanos = afterNanos;
        this.journal = journal;
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> add(send.src(), event);
            case Event.Recv recv -> add(recv.src(), event);
            case Event.Operation(var op, _, String client) when op.isInvoke() ->
                    current.put(client, new ArrayList<>(List.of(event)));
            case Event.Operation(var op, _, String client) -> {
                add(client, event);
                List<Event> events = current.remove(client);
                if (nanos > afterNanos && (operations.contains(op.index())
                        || operations.contains(((Event.Operation) events.getFirst()).op().index()))) {
                    events.forEach(each -> journal.record(nanos, each));
                }
            }
            default -> { }
        }
    }

    private void add(String sender, Event event) {
        if (Message.isClient(sender) && current.containsKey(sender)) {
            current.get(sender).add(event);
        }
    }
}
