package bench.net;

import module java.base;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;

/**
 * Adds causes and requests to a journal that lacks them: that of an earlier release, or of upstream Maelstrom. Work
 * takes no virtual time, so what a node does in the nanosecond in which a message has reached it has that cause. Any
 * other cause stays unknown. Events that have a cause pass unchanged.
 */
public final class CauseInferrer implements Journal {
    private final Journal journal;
    private final Journal linker;
    private Optional<Event.Recv> lastArrival = Optional.empty();
    private long lastArrivalNanos;

    public CauseInferrer(Journal journal) {
        this.journal = journal;
        this.linker = new ReplyLinker(journal);
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send when send.attribution().equals(Attribution.UNRECORDED) ->
                    linker.record(nanos, send.with(infer(send.src(), nanos)));
            case Event.Log(String node, String line, Attribution by, _) when by.equals(Attribution.UNRECORDED) ->
                    journal.record(nanos, new Event.Log(node, line, infer(node, nanos)));
            case Event.Recv arrival -> {
                lastArrival = Optional.of(arrival);
                lastArrivalNanos = nanos;
                journal.record(nanos, event);
            }
            default -> journal.record(nanos, event);
        }
    }

    private Attribution infer(String actor, long nanos) {
        boolean followsArrival =
                lastArrival.isPresent()
                        && nanos == lastArrivalNanos
                        && lastArrival.get().dest().equals(actor)
                        && !Message.isClient(actor);
        return followsArrival ? Attribution.of(new Cause.Arrival(lastArrival.get().id())) : Attribution.UNKNOWN;
    }
}
