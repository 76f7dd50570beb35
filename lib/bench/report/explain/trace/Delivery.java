package bench.report.explain.trace;

import module java.base;
import bench.check.Phrases;
import bench.history.Event;
import bench.report.html.Excerpt;

/**
 * A message that told a node something, and its fate.
 *
 * @param received when it first arrived, or null
 * @param loss     how it was lost, or null
 */
public record Delivery(long id, String src, String dest, String type, long sentNanos, Long received, Loss loss) {

    public record Loss(Event.Cause cause, long nanos) {
    }

    static Delivery of(long nanos, Event.Send send) {
        return new Delivery(send.id(), send.src(), send.dest(), Phrases.plain(Excerpt.type(send)), nanos, null, null);
    }

    public boolean arrived() {
        return received != null;
    }

    /** What became of a message that did not arrive, as words to follow "was". */
    public String fate() {
        return loss == null ? "still under way when the run ended" : lostBy(loss.cause(), dest);
    }

    /** How a message to this node was lost, as words to follow "was". */
    public static String lostBy(Event.Cause cause, String node) {
        return switch (cause) {
            case CUT -> "dropped by the partition";
            case LOSS -> "dropped by injected message loss";
            case DEAD -> "lost because %s was not running".formatted(node);
        };
    }

    /** Notes the fate of messages among these. */
    static void follow(Map<Long, Delivery> byId, long nanos, Event event) {
        switch (event) {
            case Event.Recv(long id, String _, String _) -> byId.computeIfPresent(id, (_, sent) -> sent.arrived() ? sent
                    : new Delivery(id, sent.src, sent.dest, sent.type, sent.sentNanos, nanos, sent.loss));
            case Event.Lost(long id, String _, String _, Event.Cause why) -> byId.computeIfPresent(id, (_, sent) ->
                    new Delivery(id, sent.src, sent.dest, sent.type, sent.sentNanos, sent.received,
                            new Loss(why, nanos)));
            default -> { }
        }
    }
}
