package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Event;
import bench.history.format.Json;
import bench.history.format.ValueText;
import bench.net.Header;
import bench.net.Message;
import bench.net.Service;
import bench.report.index.LinkedMessage;
import bench.report.index.LinkedMessage.Arrived;
import bench.report.index.LinkedMessage.Fate;
import bench.report.index.LinkedMessage.InFlight;
import bench.report.index.LinkedMessage.Lost;
import bench.report.index.Moment;
import tools.jackson.databind.JsonNode;

/**
 * The entry of a message on a {@link Timeline}. It adds the body to a {@link LinkedMessage}.
 *
 * <p>The entry's position is where the message arrived or was lost. A message that the network has duplicated has a
 * second entry for its second arrival. The mutable fields need later entries, and do not change once the timeline is
 * complete.
 */
public final class MessageEntry extends Entry {
    private static final Set<String> SETUP_TYPES = Set.of("init", "topology");

    /** The most characters of a value that is quoted in a remark. */
    private static final int MAX_BRIEF_LENGTH = 30;

    public final LinkedMessage linked;

    /** The body, as JSON text. */
    public final String bodyText;

    /** The request that this message answers; empty if this is not a reply. */
    public final Optional<MessageEntry> request;

    /** Whether this is init, the workload's setup, or a reply to one of these. */
    public final boolean isSetup;

    /** Whether this is the second arrival of a message that the network has duplicated. */
    public final boolean isDuplicate;

    /** Whether this is a request with a {@code msg_id}, and not one that a node forwards in a client's name. */
    public final boolean wantsReply;

    private final Optional<MessageEntry> cause;
    private final Fate fate;

    // The timeline fills in these fields.
    boolean isLate;
    Optional<MessageEntry> reply = Optional.empty();
    Optional<MessageEntry> duplicate = Optional.empty();

    // OpenCalls fills in these fields.
    boolean hasDoubtfulOwner;
    boolean hasSharedId;
    Optional<MessageEntry> interruptedCall = Optional.empty();

    // StoreModel fills in these fields of a request to a key-value store.
    Optional<MessageEntry> lastWrite = Optional.empty();
    String storeRemark = "";
    boolean destroysUnseenValue;

    /**
     * A single value in the body of a message.
     *
     * @param name the type of the message and the path to the value, without array indexes, such as {@code push.values}
     */
    public record Field(String name, String value) {}

    /** @param fate what has become of the message when the timeline ends */
    MessageEntry(
            Event.Send send,
            LinkedMessage linked,
            Fate fate,
            Optional<MessageEntry> cause,
            Optional<MessageEntry> request) {
        super(send.src(), send.dest(), linked.sent(), Owner.of(linked));
        this.linked = linked;
        this.bodyText = send.body();
        this.fate = fate;
        this.cause = cause;
        this.request = request;
        this.isSetup = request.isPresent() ? request.get().isSetup : isSetupRequest(linked);
        this.isDuplicate = false;
        this.wantsReply = wantsReply(send, linked);
    }

    /** Creates the entry for the second arrival of a message. */
    MessageEntry(MessageEntry original, Arrived arrival) {
        super(original.src, original.dest, original.begin, original.owner);
        this.linked = original.linked;
        this.bodyText = original.bodyText;
        this.fate = arrival;
        this.cause = Optional.empty();
        this.request = original.request;
        this.isSetup = false;
        this.isDuplicate = true;
        this.wantsReply = false;
    }

    private static boolean isSetupRequest(LinkedMessage message) {
        boolean isFromBench = message.isClientRequest() && message.operation().isEmpty();
        return isFromBench && SETUP_TYPES.contains(message.type());
    }

    private static boolean wantsReply(Event.Send send, LinkedMessage message) {
        if (message.header().msgId().isEmpty() || message.header().isReply()) {
            return false;
        }
        return message.isClientRequest() || !Message.isClient(send.claimedSrc());
    }

    /** Returns the messages among these entries. */
    public static Stream<MessageEntry> messagesIn(List<Entry> entries) {
        return entries.stream().filter(MessageEntry.class::isInstance).map(MessageEntry.class::cast);
    }

    @Override
    Moment moment() {
        return switch (fate) {
            case InFlight _ -> begin;
            case Arrived arrived -> arrived.moment();
            case Lost lost -> lost.moment();
        };
    }

    @Override
    public Optional<MessageEntry> cause() {
        return cause;
    }

    @Override
    public Optional<MessageEntry> reply() {
        return reply;
    }

    @Override
    public boolean isError() {
        return linked.header().isError();
    }

    @Override
    public boolean isDisturbance() {
        return loss().isPresent() || isDuplicate || !storeRemark.isEmpty();
    }

    @Override
    public boolean isInit() {
        return isSetup && type().equals("init");
    }

    @Override
    public boolean isClientRequest() {
        return linked.isClientRequest();
    }

    /** Returns the number of the message in the journal. This is not its {@code msg_id}. */
    public long id() {
        return linked.id();
    }

    public String type() {
        return linked.type();
    }

    /** Parses the body. */
    public JsonNode body() {
        return Json.tree(bodyText);
    }

    /** Returns each single value of the payload, which is the body without its type and its ids. */
    public List<Field> fields() {
        return body().propertyStream()
                .filter(field -> !Header.NAMES.contains(field.getKey()))
                .flatMap(field -> flatten(type() + "." + field.getKey(), field.getValue()))
                .toList();
    }

    private static Stream<Field> flatten(String name, JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().flatMap(element -> flatten(name, element));
        }
        if (value.isObject()) {
            return value.propertyStream().flatMap(field -> flatten(name + "." + field.getKey(), field.getValue()));
        }
        return Stream.of(new Field(name, value.toString()));
    }

    /** Returns a value of a message as JSON text, shortened for a remark. */
    public static String abbreviate(JsonNode value) {
        return ValueText.abbreviate(value, MAX_BRIEF_LENGTH);
    }

    /** Whether the body has nothing but a type and ids, as a plain acknowledgement does. */
    public boolean hasNoPayload() {
        return !linked.header().hasPayload();
    }

    /** Whether an injected fault has held this message back. */
    public boolean isLate() {
        return isLate;
    }

    /**
     * Whether this message may serve another request than its {@link #owner} says.
     *
     * <p>If a node does not report its tasks, a message gets the owner of whatever woke the node. But the reply for one
     * request may also resume another request, which has waited for a lock or in a queue.
     */
    public boolean hasDoubtfulOwner() {
        return hasDoubtfulOwner;
    }

    /** Whether the sender of this call had a different call with the same {@code msg_id} open at the same time. */
    public boolean hasSharedId() {
        return hasSharedId;
    }

    /** For a client's request, returns the call that the receiving node was waiting for when the request was sent. */
    public Optional<MessageEntry> interruptedCall() {
        return interruptedCall;
    }

    /** For a request to a store, returns the last earlier request that wrote the same key. */
    public Optional<MessageEntry> lastWrite() {
        return lastWrite;
    }

    /**
     * Returns a note on what the sender of this request did not know about the store, such as {@code stale: the newest
     * is 7} or {@code overwrites 5}. Empty if there is nothing to note.
     */
    public String storeRemark() {
        return storeRemark;
    }

    /** Whether this write has replaced a value that its sender had not seen with a different value. */
    public boolean destroysUnseenValue() {
        return destroysUnseenValue;
    }

    /** Whether the receiver is one of Maelstrom's services, such as {@code lin-kv}. */
    public boolean isToService() {
        return Service.NAMES.contains(dest);
    }

    public boolean hasArrived() {
        return fate instanceof Arrived;
    }

    /** Whether this message was held back, or was overtaken by a later one. */
    public boolean isDelayed() {
        return isLate || (fate instanceof Arrived arrived && arrived.isOvertaken());
    }

    /** Returns the kind of fault that lost this message; empty if none did. */
    public Optional<Event.Loss> loss() {
        return fate instanceof Lost lost ? lost.fault() : Optional.empty();
    }

    public boolean isLostTo(Event.Loss reason) {
        return loss().equals(Optional.of(reason));
    }

    /** Returns a key that is equal for messages with the same sender, receiver and {@link Shape}. */
    public Shape.Link linkKey() {
        return new Shape.Link(src, dest, shape());
    }
}
