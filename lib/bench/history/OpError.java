package bench.history;

import module java.base;

/**
 * Why a client's operation has failed, or why its outcome is unknown. {@link #of} and {@link #value} convert to and
 * from the field {@code :error} of an operation in a Jepsen history.
 */
public sealed interface OpError {

    /** Stands for an error code that upstream Maelstrom does not know, and therefore does not record. */
    int UNKNOWN_CODE = -1;

    /** The error code with which a node itself reports a timeout, as the helper does. */
    int TIMED_OUT = 0;

    /** The error code for a request for which the node has no handler, or none yet. */
    int NOT_SUPPORTED = 10;

    /** The error code with which a node says that it cannot serve a request now, as a Raft follower does. */
    int TEMPORARILY_UNAVAILABLE = 11;

    /** How a history names a {@link Timeout}. */
    String TIMEOUT = "net-timeout";

    /** How a history names a {@link Malformed} reply. */
    String MALFORMED = "malformed-rpc-response";

    /** No reply came in time. */
    record Timeout() implements OpError {}

    /** The node replied with an error. */
    record Reply(int code, String text) implements OpError {}

    /** The node's reply violates the protocol, for this reason. */
    record Malformed(String reason) implements OpError {}

    /** Any other error that Jepsen has recorded, as its EDN value. */
    record Other(Object value) implements OpError {}

    /** Reads the error of an operation in a history. Returns null if the value is null, which means no error. */
    static OpError of(Object value) {
        return switch (value) {
            case null -> null;
            case String text when text.equals(TIMEOUT) -> new Timeout();
            case List<?> parts when parts.size() == 2 && parts.getFirst() instanceof Number code ->
                    new Reply(code.intValue(), String.valueOf(parts.getLast()));
            case List<?> parts when parts.size() == 2 && parts.getFirst().equals(MALFORMED) ->
                    new Malformed(String.valueOf(parts.getLast()));
            default -> new Other(value);
        };
    }

    default boolean isUnavailable() {
        return this instanceof Reply(int code, _) && code == TEMPORARILY_UNAVAILABLE;
    }

    default boolean isNotSupported() {
        return this instanceof Reply(int code, _) && code == NOT_SUPPORTED;
    }

    /** Returns this error as a history records it, such as {@code [11 "not the leader"]}. */
    default Object value() {
        return switch (this) {
            case Timeout _ -> TIMEOUT;
            case Reply(int code, String text) -> List.of(code, text);
            case Malformed(String reason) -> List.of(MALFORMED, reason);
            case Other(Object value) -> value;
        };
    }
}
