package bench.report.explain.trace.timeline;

import module java.base;
import bench.base.text.Printable;
import bench.history.Event;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import bench.net.Service;
import bench.report.graph.LinkedMessage;
import tools.jackson.databind.JsonNode;

/** A message on a {@link Timeline}, which fills in what becomes of it. It stands where it arrived or was lost. */
public final class MessageEntry extends Entry {
    private static final Set<String> SETUP = Set.of("init", "topology");
    private static final int MAX_BRIEF_LENGTH = 30;

    public final LinkedMessage linked;
    public final String text;

    /** The message that it answers. */
    public final Optional<MessageEntry> request;

    /** Whether it is init, the workload's setup, or a reply to one of these. */
    public final boolean isSetup;

    /** Whether this is the second arrival of a message that the network has duplicated. */
    public final boolean isCopy;

    public final boolean wantsReply;

    Fate fate = new UnderWay();
    boolean isLate;

    /**
     * Whether it may serve another request than its cause does. If a node does not report its tasks, the reply for one
     * request may let another one go on, which has waited for a lock or in a queue.
     */
    boolean hasDoubtfulOwner;

    Optional<MessageEntry> reply = Optional.empty();
    Optional<MessageEntry> duplicate = Optional.empty();

    /** For a request to a store, the last one before it that changed its key. */
    Optional<MessageEntry> lastWrite = Optional.empty();

    /** What its sender did not know of the store: see {@link StoreModel}. */
    String surprise = "";

    /** Whether it has replaced a value that its sender had not seen with a different one. */
    boolean destroys;

    private final Optional<MessageEntry> cause;

    /** A single value in a body. Its name has the message's type and the path, without indexes. */
    public record Field(String name, String value) {}

    public sealed interface Fate {}

    record UnderWay() implements Fate {}

    /** @param isOvertaken whether a later message between the same two has arrived before it */
    record Arrived(Moment moment, boolean isOvertaken) implements Fate {}

    /** @param why empty if the bench has stopped the receiver at the end of the run, which is no fault */
    record Lost(Moment moment, Optional<Event.Loss> why) implements Fate {}

    MessageEntry(
            Event.Send send,
            LinkedMessage linked,
            Moment sent,
            Optional<MessageEntry> cause,
            Optional<MessageEntry> request) {
        super(send.src(), send.dest(), sent, Owner.of(linked));
        this.linked = linked;
        this.text = send.body();
        this.cause = cause;
        this.request = request;
        this.isSetup =
                request.isPresent()
                        ? request.get().isSetup
                        : linked.isClientRequest() && linked.operation().isEmpty() && SETUP.contains(linked.type());
        this.isCopy = false;
        this.wantsReply =
                !linked.header().msgId().isEmpty()
                        && !linked.header().isReply()
                        && (linked.isClientRequest() || !Message.isClient(send.claimedSrc()));
    }

    /** Makes the duplicate of a message. */
    MessageEntry(MessageEntry original) {
        super(original.src, original.dest, original.begin, original.owner);
        this.linked = original.linked;
        this.text = original.text;
        this.cause = Optional.empty();
        this.request = original.request;
        this.isSetup = false;
        this.isCopy = true;
        this.wantsReply = false;
    }

    public static Stream<MessageEntry> among(List<Entry> entries) {
        return entries.stream().filter(MessageEntry.class::isInstance).map(MessageEntry.class::cast);
    }

    @Override
    Moment moment() {
        return switch (fate) {
            case UnderWay _ -> begin;
            case Arrived arrived -> arrived.moment;
            case Lost lost -> lost.moment;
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
    public boolean isMishap() {
        return loss().isPresent() || isCopy || !surprise.isEmpty();
    }

    @Override
    public boolean isInit() {
        return isSetup && type().equals("init");
    }

    @Override
    public boolean isClientRequest() {
        return linked.isClientRequest();
    }

    public long id() {
        return linked.id();
    }

    public String type() {
        return linked.type();
    }

    public JsonNode body() {
        return Json.tree(text);
    }

    /** All values but those of the protocol. */
    public List<Field> fields() {
        return body().propertyStream()
                .filter(field -> !Header.NAMES.contains(field.getKey()))
                .flatMap(field -> fieldsOf(type() + "." + field.getKey(), field.getValue()))
                .toList();
    }

    private static Stream<Field> fieldsOf(String name, JsonNode value) {
        return value.isArray()
                ? value.valueStream().flatMap(item -> fieldsOf(name, item))
                : !value.isObject()
                        ? Stream.of(new Field(name, value.toString()))
                        : value.propertyStream()
                                .flatMap(field -> fieldsOf(name + "." + field.getKey(), field.getValue()));
    }

    /** A value of a message, shortened for a remark. */
    public static String brief(JsonNode value) {
        return Printable.shortened(value.toString(), MAX_BRIEF_LENGTH);
    }

    /** Whether it has only the fields of the protocol. */
    public boolean isBare() {
        return Header.NAMES.containsAll(body().propertyNames());
    }

    public boolean isLate() {
        return isLate;
    }

    public boolean hasDoubtfulOwner() {
        return hasDoubtfulOwner;
    }

    public Optional<MessageEntry> lastWrite() {
        return lastWrite;
    }

    public String surprise() {
        return surprise;
    }

    public boolean destroys() {
        return destroys;
    }

    public boolean isToService() {
        return Service.NAMES.contains(dest);
    }

    public boolean hasArrived() {
        return fate instanceof Arrived;
    }

    /** Whether it is late, or was overtaken. */
    public boolean isDelayed() {
        return isLate || fate instanceof Arrived arrived && arrived.isOvertaken;
    }

    public Optional<Event.Loss> loss() {
        return fate instanceof Lost lost ? lost.why : Optional.empty();
    }

    public Shape.Link link() {
        return new Shape.Link(src, dest, shape());
    }
}
