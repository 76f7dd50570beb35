package bench.net;

import module java.base;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;

/**
 * Works out why each message was sent and each line was logged, in a journal that does not record this: one of an
 * earlier release, or of upstream Maelstrom. It passes all events on to another journal.
 *
 * <p>Work takes no virtual time. So if a node acts in the nanosecond in which a message has reached it, that message is
 * the cause. Any other cause stays unknown. Such a journal also lacks the links from replies to their requests, which a
 * {@link ReplyLinker} adds. Events whose cause is recorded pass unchanged.
 */
public final class CauseInferrer implements Journal {

    private final Journal journal;

    /** Leads to the same journal, and links each reply to its request on the way. */
    private final Journal replyLinker;

    /** The latest arrival of a message at any receiver. Empty before the first. */
    private Optional<Event.Recv> lastArrival = Optional.empty();

    private long lastArrivalNanos;

    public CauseInferrer(Journal journal) {
        this.journal = journal;
        this.replyLinker = new ReplyLinker(journal);
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send when isUnrecorded(send.attribution()) ->
                    replyLinker.record(nanos, send.with(inferCause(send.src(), nanos)));
            case Event.Log(String node, String line, Attribution attribution, _) when isUnrecorded(attribution) ->
                    journal.record(nanos, new Event.Log(node, line, inferCause(node, nanos)));
            case Event.Recv arrival -> {
                lastArrival = Optional.of(arrival);
                lastArrivalNanos = nanos;
                journal.record(nanos, event);
            }
            default -> journal.record(nanos, event);
        }
    }

    private static boolean isUnrecorded(Attribution attribution) {
        return attribution.equals(Attribution.UNRECORDED);
    }

    /** Returns the cause of what a node or a service does at this time. The cause is always unknown for a client. */
    private Attribution inferCause(String actor, long nanos) {
        if (lastArrival.isEmpty() || Message.isClient(actor)) {
            return Attribution.UNKNOWN;
        }
        Event.Recv arrival = lastArrival.get();
        boolean hasJustReceived = nanos == lastArrivalNanos && arrival.dest().equals(actor);
        return hasJustReceived ? Attribution.of(new Cause.Arrival(arrival.id())) : Attribution.UNKNOWN;
    }
}
