package bench.history;

import module java.base;

/**
 * Why a client's operation has failed, or why its outcome is unknown. {@link #of} and {@link #value} convert to and
 * from the field {@code :error} of an operation in a Jepsen history.
 */
public sealed interface OpError {

    /** Stands for an error code that upstream Maelstrom does not know, and therefore does not record. */
    int UNKNOWN_CODE = -1;

    // Maelstrom's error codes, as far as the bench tells them apart.

    /** The node itself reports a timeout, as the helper does. */
    int TIMED_OUT = 0;

    /** The node has no handler for the request, or none yet. */
    int NOT_SUPPORTED = 10;

    /** The node cannot serve the request now, as when it is a Raft follower. */
    int TEMPORARILY_UNAVAILABLE = 11;

    int MALFORMED_REQUEST = 12;

    /** Something unexpected has happened, as when a handler throws an exception. */
    int CRASH = 13;

    int ABORT = 14;
    int KEY_DOES_NOT_EXIST = 20;
    int KEY_ALREADY_EXISTS = 21;

    /** A compare-and-set has found another value. */
    int PRECONDITION_FAILED = 22;

    int TXN_CONFLICT = 30;

    /** The codes which say that an operation certainly did not happen. Source: Maelstrom's list of errors. */
    Set<Integer> DEFINITE_CODES = Set.of(1, 10, 11, 12, 14, 20, 21, 22, 30);

    /** The codes with which libraries report a missing or failed handler. A correct node may reply with any other. */
    Set<Integer> HANDLER_ERROR_CODES = Set.of(NOT_SUPPORTED, MALFORMED_REQUEST, CRASH);

    /** How a history names a {@link Timeout}. */
    String TIMEOUT = "net-timeout";

    /** How a history names a {@link Malformed} reply. */
    String MALFORMED = "malformed-rpc-response";

    /** How a history says that a request, which may wait for another client, was still waiting at the end. */
    String STILL_OPEN = "still-open";

    /** No reply came in time. */
    record Timeout() implements OpError {}

    /** The node replied with an error. */
    record Reply(int code, String text) implements OpError {
        /** Whether the code says that the operation certainly did not happen. */
        public boolean isDefinite() {
            return DEFINITE_CODES.contains(code);
        }

        /** Whether the code is in Maelstrom's list of errors. Any other counts as indefinite. */
        public boolean isKnown() {
            return isDefinite() || code == TIMED_OUT || code == CRASH;
        }

        /** Returns the body of the reply, as far as a history knows it: its type, code and text. */
        public Map<String, Object> body() {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("type", "error");
            body.put("code", (long) code);
            body.put("text", text);
            return body;
        }
    }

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

    /** Whether the node has replied that it has waited in vain. */
    default boolean isTimeoutOfNode() {
        return this instanceof Reply(int code, _) && code == TIMED_OUT;
    }

    default boolean isStillOpen() {
        return this instanceof Other(Object value) && STILL_OPEN.equals(value);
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
