package bench.report.index;

import module java.base;
import bench.history.Attribution;
import bench.history.Event;
import bench.history.Header;
import bench.history.Op;
import bench.net.Message;

/**
 * A message of a run: why it was sent, whom it serves, and what became of it. It is equal only to itself.
 *
 * <p>It has only a summary of its body, because the bodies of a run may not fit into memory. {@link RunIndex#bodies}
 * fetches them.
 */
public final class LinkedMessage {

    /** What became of a message. If the network has duplicated it, this is the fate of the most successful copy. */
    public sealed interface Fate {
        Fate IN_FLIGHT = new InFlight();
    }

    /** The run has ended first. */
    public record InFlight() implements Fate {}

    /** @param isOvertaken whether a later message from the same sender to the same receiver arrived first */
    public record Arrived(Moment moment, boolean isOvertaken) implements Fate {}

    /** @param fault empty if the receiver had simply left, as all nodes and clients do at the end of a run */
    public record Lost(Moment moment, Optional<Event.Loss> fault) implements Fate {}

    /** What is kept of a body. Consecutive messages with the same body share one summary. */
    record Summary(Header header, int bytes, long hash) {

        static Summary of(Event.Send send) {
            Header header = send.header();
            String withoutMsgId = withoutField(send.body().text(), "msg_id", header.msgId());
            String content = withoutField(withoutMsgId, "in_reply_to", header.inReplyTo());

            // Two independent hashes of 32 bits make a collision unlikely. The JVM has fast code for both.
            CRC32C checksum = new CRC32C();
            checksum.update(content.getBytes(StandardCharsets.UTF_8));
            long hash = ((long) content.hashCode() << Integer.SIZE) | checksum.getValue();
            return new Summary(header, send.bodyBytes(), hash);
        }

        /** Removes a field and its comma. {@link Message#withoutIds} is too slow for all messages of a run. */
        private static String withoutField(String body, String name, String value) {
            if (value.isEmpty()) {
                return body;
            }
            String field = '"' + name + "\":" + value;
            int start = body.indexOf(field);
            if (start < 0) {
                return body;
            }
            int end = start + field.length();
            boolean isFirst = body.charAt(start - 1) == '{';
            if (isFirst) {
                return body.substring(0, start) + body.substring(end + 1);
            }
            return body.substring(0, start - 1) + body.substring(end);
        }
    }

    private final long id;
    private final Moment sent;
    private final String src;
    private final String dest;
    private final Summary summary;
    private final Attribution attribution;

    // A run may have millions of messages, so an absent link is null, and not an Optional.
    private final LinkedMessage cause;
    private final LinkedMessage request;
    private final LinkedMessage origin;
    private final Op operation;

    // Only later events tell these. They do not change once the index has been read.
    LinkedMessage reply;
    Fate fate = Fate.IN_FLIGHT;
    List<Arrived> duplicates = List.of();
    Moment heldBack;

    /**
     * Creates a message. Each of the last four arguments may be null.
     *
     * @param parent        the earlier message whose work this one continues
     * @param openOperation if the sender is a client, the invocation for which it waits
     */
    LinkedMessage(
            Event.Send send,
            Moment sent,
            Summary summary,
            LinkedMessage cause,
            LinkedMessage request,
            LinkedMessage parent,
            Op openOperation) {
        this.id = send.id();
        this.sent = sent;
        this.src = send.src();
        this.dest = send.dest();
        this.summary = summary;
        this.attribution = send.attribution();
        this.cause = cause;
        this.request = request;
        if (parent != null) {
            this.origin = parent.origin;
            this.operation = parent.operation;
        } else {
            this.origin = Message.isClient(src) ? this : null;
            this.operation = openOperation;
        }
    }

    public long id() {
        return id;
    }

    public Moment sent() {
        return sent;
    }

    /** Returns when the message was sent. */
    public long nanos() {
        return sent.nanos();
    }

    public String src() {
        return src;
    }

    public String dest() {
        return dest;
    }

    public boolean isBetweenServers() {
        return Message.isBetweenServers(src, dest);
    }

    // ---- the body ----

    public Header header() {
        return summary.header;
    }

    public String type() {
        return summary.header.type();
    }

    /** Returns the size of the body in UTF-8. */
    public int bytes() {
        return summary.bytes;
    }

    /** Returns a hash that is equal for bodies that differ only in {@code msg_id} and {@code in_reply_to}. */
    public long contentHash() {
        return summary.hash;
    }

    // ---- the links ----

    /** Returns what had woken the sender, and which handler or timer sent the message. */
    public Attribution attribution() {
        return attribution;
    }

    /** Returns the message whose arrival had woken the sender. Empty if, for example, a timer did. */
    public Optional<LinkedMessage> cause() {
        return Optional.ofNullable(cause);
    }

    /** Returns the message that this one answers. */
    public Optional<LinkedMessage> request() {
        return Optional.ofNullable(request);
    }

    /** Returns the first reply that was sent, whether or not it arrived. */
    public Optional<LinkedMessage> reply() {
        return Optional.ofNullable(reply);
    }

    /**
     * Returns the client's request that this message serves, which may be the message itself. For example, a client
     * sends {@code add} to n1, which sends {@code cas} to a store, which replies. The {@code add} is the origin of all.
     */
    public Optional<LinkedMessage> origin() {
        return Optional.ofNullable(origin);
    }

    /** Returns the invocation of the origin's operation. Empty also for the bench's own requests, such as init. */
    public Optional<Op> operation() {
        return Optional.ofNullable(operation);
    }

    /** Whether this is a client's own request, as opposed to a message that serves or forwards one. */
    public boolean isClientRequest() {
        return origin == this;
    }

    // ---- the fate ----

    public Fate fate() {
        return fate;
    }

    /** Returns when the message first arrived. */
    public Optional<Moment> arrival() {
        return fate instanceof Arrived arrived ? Optional.of(arrived.moment) : Optional.empty();
    }

    /** Returns the arrivals after the first. */
    public List<Arrived> duplicates() {
        return duplicates;
    }

    /** Returns when a fault dropped the message. Empty if none did, or if a duplicate has arrived. */
    public Optional<Moment> loss() {
        return fate instanceof Lost lost && lost.fault.isPresent() ? Optional.of(lost.moment) : Optional.empty();
    }

    /** Returns when an injected fault began to hold the message back. Empty if none did. */
    public Optional<Moment> heldBack() {
        return Optional.ofNullable(heldBack);
    }
}
