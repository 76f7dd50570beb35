package bench.net.nemesis;

import module java.base;

/**
 * Identifies a message by its cause, as DEMi does (Scott et al., NSDI 2016). Unlike its number on its link, this stays
 * the same when other operations are left out of the run.
 *
 * @param occurrence which of the messages with this link, type and cause it is, from 1
 */
public record Fingerprint(String src, String dest, String type, Cause cause, int occurrence) {

    /** What began the chain of messages that a message belongs to. */
    public sealed interface Cause {}

    /** A client's operation, by its index among the calls of a plan. */
    public record Operation(int call) implements Cause {}

    /** A timer that was due at this time, or anything else that woke a node. */
    public record Timer(long nanos) implements Cause {}

    public Fingerprint with(Cause other) {
        return new Fingerprint(src, dest, type, other, occurrence);
    }

    public Fingerprint renamed(UnaryOperator<String> newName) {
        return new Fingerprint(newName.apply(src), newName.apply(dest), type, cause, occurrence);
    }
}
