package bench.history;

import module java.base;

/** Why an operation did not succeed, or why its outcome is unknown. */
public sealed interface OpError {

    /** Maelstrom does not keep the code of an error that it does not know. */
    int UNKNOWN_CODE = -1;

    /** The code of a request that a node has no handler for, or none yet. */
    int NOT_SUPPORTED = 10;

    /** The code with which a node says that it cannot serve now, as a follower does. */
    int TEMPORARILY_UNAVAILABLE = 11;

    String TIMEOUT = "net-timeout";
    String MALFORMED = "malformed-rpc-response";

    /** No answer came in time. */
    record Timeout() implements OpError {}

    /** The node answered with an error. */
    record Reply(int code, String text) implements OpError {}

    /** The node's answer breaks the protocol, for this reason. */
    record Malformed(String reason) implements OpError {}

    /** What else Jepsen noted. */
    record Other(Object value) implements OpError {}

    /** Reads the error of an operation in a history; null if there is none. */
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

    /** The same in the notation of the history. */
    default Object value() {
        return switch (this) {
            case Timeout _ -> TIMEOUT;
            case Reply(int code, String text) -> List.of(code, text);
            case Malformed(String reason) -> List.of(MALFORMED, reason);
            case Other(Object value) -> value;
        };
    }
}
