package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Event;
import bench.history.Header;
import bench.history.format.Json;
import bench.history.format.ValueText;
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
 * second entry for its second arrival. An entry never changes. What only later events tell, such as its reply, it
 * looks up in its timeline.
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

    /** Whether an injected fault has held this message back. */
    public final boolean isLate;

    private final Timeline timeline;
    private final Optional<MessageEntry> cause;

    /** What has become of the message when the timeline ends. */
    private final Fate fate;

    /**
     * A single value in the body of a message.
     *
     * @param name the type of the message and the path to the value, without array indexes, such as {@code push.values}
     */
    public record Field(String name, String value) {}

    /** Creates the entry of a message that is being sent. The timeline must have all earlier events. */
    MessageEntry(Timeline timeline, Event.Send send, LinkedMessage linked) {
        super(send.src(), send.dest(), linked.sent(), Owner.of(linked));
        this.timeline = timeline;
        this.linked = linked;
        this.bodyText = send.body().text();
        this.fate = timeline.includes(momentOf(linked.fate())) ? linked.fate() : Fate.IN_FLIGHT;
        this.isLate = linked.heldBack().filter(timeline::includes).isPresent();
        this.cause = timeline.lastArrivalOf(linked.attribution().cause());
        this.request = timeline.message(send.request());
        this.isSetup = request.isPresent() ? request.get().isSetup : isSetupRequest(linked);
        this.isDuplicate = false;
        this.wantsReply = wantsReply(send, linked);
    }

    /** Creates the entry for the second arrival of a message. */
    MessageEntry(MessageEntry original, Arrived arrival) {
        super(original.src, original.dest, original.begin, original.owner);
        this.timeline = original.timeline;
        this.linked = original.linked;
        this.bodyText = original.bodyText;
        this.fate = arrival;
        this.isLate = false;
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
        return momentOf(fate);
    }

    private Moment momentOf(Fate decided) {
        return switch (decided) {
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
        return isDuplicate ? Optional.empty() : linked.reply().flatMap(reply -> timeline.message(reply.id()));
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

    /** For a request to a key-value store, returns what it has met there. */
    public StoreModel.Outcome storeOutcome() {
        return timeline.storeOutcomeOf(this);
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
