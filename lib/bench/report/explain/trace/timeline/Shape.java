package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Event;

/**
 * The type and the outcome of an event, without its nodes and values. Shapes are used as keys, to find similar events.
 *
 * <p>For example, all {@code gossip} messages that a partition has dropped have one shape, and all that arrived and got
 * a {@code gossip_ok} have another. The components after {@code type} apply only to messages.
 *
 * @param type           the type of a message, the name of a fault, or whatever else tells events of one class apart
 * @param loss           the kind of fault that lost the message; empty if none did
 * @param isDelayed      whether the message was held back or overtaken
 * @param hasStoreRemark whether the message is a stale read from a store, or a write over a value it had not seen
 * @param replyType      empty if the message got no reply
 */
public record Shape(
        Class<? extends Entry> entryClass,
        String type,
        boolean hasArrived,
        Optional<Event.Loss> loss,
        boolean isDelayed,
        boolean isDuplicate,
        boolean hasStoreRemark,
        Optional<String> replyType) {

    /** A key that is equal for messages with the same sender, receiver and shape. */
    public record Link(String src, String dest, Shape shape) {}

    static Shape ofMessage(MessageEntry message) {
        return new Shape(
                message.getClass(),
                message.type(),
                message.hasArrived(),
                message.loss(),
                message.isDelayed(),
                message.isDuplicate,
                message.storeOutcome().hasRemark(),
                message.reply().map(MessageEntry::type));
    }

    /** Returns the shape of an event that is not a message, and so has only a class and a type. */
    static Shape ofOtherEvent(Entry entry, String type) {
        return new Shape(entry.getClass(), type, false, Optional.empty(), false, false, false, Optional.empty());
    }
}
