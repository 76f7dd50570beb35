package bench.net.nemesis;

import module java.base;

/**
 * What happened to a message that is known by its {@link Fingerprint}. Only the candidates of the shrinker have these.
 * A scenario numbers its messages instead.
 *
 * @param nanos        when the message arrived, if it was delayed, and otherwise when it was sent
 * @param transitNanos how long a delayed message was under way
 */
public record MessageFault(Fingerprint message, Kind kind, long nanos, long transitNanos) {

    public enum Kind {
        LOSS,
        DUPLICATION,
        /** Later messages of its link wait behind it. */
        DELAY,
        /** Later messages of its link may overtake it. */
        REORDERING
    }

    public MessageFault with(Fingerprint other) {
        return new MessageFault(other, kind, nanos, transitNanos);
    }

    public MessageFault retimed(LongUnaryOperator newTime) {
        Fingerprint moved =
                message.cause() instanceof Fingerprint.Timer(long due)
                        ? message.with(new Fingerprint.Timer(newTime.applyAsLong(due)))
                        : message;
        return new MessageFault(moved, kind, newTime.applyAsLong(nanos), transitNanos);
    }
}
