package bench.net.nemesis;

import module java.base;

/**
 * The loss, duplication or delay of one message, which is identified by its {@link Fingerprint}.
 *
 * <p>Only the shrinker's candidate runs use this form, because it still finds its message after operations have been
 * removed. A scenario file instead names a message by its position on its link, as in {@code lose n0 -> n1 #3}.
 *
 * @param nanos        when the message arrived, if it was delayed or reordered, and otherwise when it was sent
 * @param transitNanos how long a delayed or reordered message was in flight; 0 for the other kinds
 */
public record MessageFault(Fingerprint message, Kind kind, long nanos, long transitNanos) {

    /** What happens to the message. */
    public enum Kind {
        LOSS,
        DUPLICATION,
        /** The message is late, and later messages of its link wait behind it. */
        DELAY,
        /** The message is late, and later messages of its link may overtake it. */
        REORDERING
    }

    /** Returns the same fault for another message. */
    public MessageFault with(Fingerprint otherMessage) {
        return new MessageFault(otherMessage, kind, nanos, transitNanos);
    }

    /** Returns this fault for a run whose times have been moved. A timer that caused the message moves, too. */
    public MessageFault retimed(LongUnaryOperator newTime) {
        Fingerprint retimedMessage = message;
        if (message.cause() instanceof Fingerprint.Timer(long dueNanos)) {
            retimedMessage = message.with(new Fingerprint.Timer(newTime.applyAsLong(dueNanos)));
        }
        return new MessageFault(retimedMessage, kind, newTime.applyAsLong(nanos), transitNanos);
    }
}
