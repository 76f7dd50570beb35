package bench.check;

import module java.base;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/** Quotes a node's values and errors in the sentences of checkers and explanations. */
public final class Phrases {

    private static final String UNKNOWN_CODE =
            " (the bench does not know this code, so it counts as an unknown outcome; to refuse, send error 11)";

    /** The longest value that is quoted whole: one line of a terminal. */
    private static final int MAX_VALUE_LENGTH = 120;

    /** The longest text that is quoted whole. An error's reason often comes late, after the name of its class. */
    private static final int MAX_TEXT_LENGTH = 200;

    private Phrases() {
    }

    /** A value as JSON. Long text, such as the elements of a set, is cut. */
    public static String brief(Object value) {
        return cut(Json.write(value), MAX_VALUE_LENGTH);
    }

    /** Text from a node, without quotes, on one line and not too long. */
    public static String plain(Object text) {
        if (!(text instanceof String whole)) {
            return brief(text);
        }
        String quoted = Json.write(cut(whole, MAX_TEXT_LENGTH));
        return quoted.substring(1, quoted.length() - 1).replace("\\\"", "\"");
    }

    private static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length) + "…";
    }

    /** The type of an operation's first request. A node never sees Kafka's {@code assign} under that name. */
    public static String requestType(Op op) {
        boolean isAssign = op.f().equals("assign") && !FileOperation.matches(op.value());
        return isAssign ? "list_committed_offsets" : op.f();
    }

    /** Why an operation did not succeed, as a clause to append to its name; empty if the reason is unknown. */
    public static String because(Op op) {
        return because(op.error());
    }

    public static String because(OpError failure) {
        return switch (failure) {
            case null -> "";
            case OpError.Timeout _ -> ", which got no answer in time";
            case OpError.Malformed(String reason) -> ", which got a malformed reply: " + plain(reason);
            case OpError.Reply reply when isUnknownNumber(reply) -> ", which got " + describe(reply) + UNKNOWN_CODE;
            case OpError.Reply reply -> ", which got " + describe(reply);
            case OpError.Other _ when failure.isStillOpen() -> ", which was still waiting at the end";
            case OpError.Other(Object error) -> ", which ended with " + brief(error);
        };
    }

    private static boolean isUnknownNumber(OpError.Reply error) {
        return !error.isKnown() && error.code() != OpError.UNKNOWN_CODE;
    }

    /** An error by its code and its text, such as {@code error 20: no such key}. */
    public static String describe(OpError.Reply error) {
        return (error.code() == OpError.UNKNOWN_CODE ? "an error without a numeric code that Maelstrom knows"
                : "error " + error.code()) + (error.text().isEmpty() ? "" : ": " + plain(error.text()));
    }
}
