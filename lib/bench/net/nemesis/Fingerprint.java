package bench.net.nemesis;

import module java.base;

/**
 * Identifies a message by what caused it, so that the shrinker can find the same message in a run with fewer
 * operations. The idea is that of DEMi (Scott et al., NSDI 2016).
 *
 * <p>A position such as "the 7th message from n0 to n1" shifts when an earlier operation is left out. A fingerprint
 * such as "the first gossip from n0 to n1 that was caused by this broadcast" does not.
 *
 * @param type       the field {@code type} of the message's body
 * @param occurrence which of the messages with the same sender, receiver, type and cause it is, counted from 1
 */
public record Fingerprint(String src, String dest, String type, Cause cause, int occurrence) {

    /** What began the chain of messages that a message belongs to. */
    public sealed interface Cause {}

    /** A client's operation, by its index in the list of all operations that the run replays. */
    public record Operation(int call) implements Cause {}

    /** A timer that was due at this time, or anything else that woke a node. */
    public record Timer(long nanos) implements Cause {}

    /** Returns a copy with another cause. */
    public Fingerprint with(Cause newCause) {
        return new Fingerprint(src, dest, type, newCause, occurrence);
    }

    /** Returns a copy in which the sender and the receiver have their new names. */
    public Fingerprint renamed(UnaryOperator<String> newName) {
        return new Fingerprint(newName.apply(src), newName.apply(dest), type, cause, occurrence);
    }
}
