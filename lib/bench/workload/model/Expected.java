package bench.workload.model;

import module java.base;
import bench.history.format.Json;

/**
 * The reply that a {@link Model} expects to a request: a reply of the right type, in which one field has an acceptable
 * value. For example, the reply to a read of a counter must be a {@code read_ok} whose {@code value} is the sum.
 *
 * @param kind what sort of request the reply belongs to
 * @param field the field that matters; null for a bare acknowledgement, and {@code code} for an error
 * @param displayValue what a report shows as the expected value: a JSON value, or a {@link Description}
 * @param accepts whether a value of the field is right
 * @param tolerates whether a whole reply that is not right deserves only a warning
 * @param requiredFormat what the field must be like for Maelstrom's checker to give any verdict, such as an id that can
 *     be sorted. A reply that breaks this is <em>unusable</em>. Null if any form will do
 */
public record Expected(
        Kind kind,
        String field,
        Object displayValue,
        Predicate<Object> accepts,
        Predicate<Map<?, ?>> tolerates,
        Expected requiredFormat) {

    private static final String ERROR_CODE_FIELD = "code";

    /** The {@link #field} of a bare acknowledgement, in which only the type of the reply matters. */
    private static final String NO_FIELD = null;

    private static final Expected ANY_FORM = null;

    /** A bare acknowledgement of a change, such as {@code write_ok}. */
    static final Expected ACKNOWLEDGED_CHANGE = exactly(Kind.CHANGE, NO_FIELD, null);

    /** What sort of request a reply belongs to. */
    enum Kind {

        /** A request that may change the state. Its first reply must be right. */
        CHANGE,

        /** A read whose first reply must be right. */
        READ,

        /** A read whose reply may be out of date for a while, so that the client repeats it. */
        LAGGING_READ
    }

    /** Words that stand for many right values, such as "an unused id". */
    record Description(String text) {}

    /** Expects the field to have exactly this value. */
    static Expected exactly(Kind kind, String field, Object value) {
        return matching(kind, field, value, actual -> Objects.equals(value, actual));
    }

    /** Expects the field to have any value that the predicate accepts. */
    static Expected matching(Kind kind, String field, Object shown, Predicate<Object> accepts) {
        Predicate<Map<?, ?>> toleratesNothing = _ -> false;
        return new Expected(kind, field, shown, accepts, toleratesNothing, ANY_FORM);
    }

    /** Expects an error with this code. */
    static Expected error(Kind kind, long code) {
        return exactly(kind, ERROR_CODE_FIELD, code);
    }

    /** Returns a copy for which these wrong replies deserve only a warning. */
    Expected tolerating(Predicate<Map<?, ?>> isTolerated) {
        return new Expected(kind, field, displayValue, accepts, isTolerated, requiredFormat);
    }

    /** Returns a copy for which a reply is unusable unless the value of its field passes this test. */
    Expected requiringForm(Description description, Predicate<Object> isUsable) {
        Expected requiredForm = matching(kind, field, description, isUsable);
        return new Expected(kind, field, displayValue, accepts, tolerates, requiredForm);
    }

    boolean isChange() {
        return kind == Kind.CHANGE;
    }

    /** Whether the reply has the field, but in a form that Maelstrom cannot check. */
    boolean isUnusable(Exchange exchange) {
        if (requiredFormat == null) {
            return false;
        }
        Map<?, ?> reply = exchange.reply();
        return reply.containsKey(field) && !requiredFormat.accepts.test(reply.get(field));
    }

    /** Whether the reply is right. */
    boolean isMetBy(Exchange exchange) {
        Map<?, ?> reply = exchange.reply();
        boolean hasRightType = replyType(exchange).equals(reply.get("type"));
        if (!hasRightType || isUnusable(exchange)) {
            return false;
        }
        if (field == null) {
            return true;
        }
        return reply.containsKey(field) && accepts.test(reply.get(field));
    }

    /** Returns a text such as {@code read_ok {"value":3}}. If the reply is unusable, it describes the form instead. */
    String describe(Exchange exchange) {
        if (isUnusable(exchange)) {
            return requiredFormat.describe(exchange);
        }
        if (field == null) {
            return replyType(exchange);
        }
        String value = displayValue instanceof Description(String text) ? " " + text : Json.write(displayValue);
        return replyType(exchange) + " {\"%s\":%s}".formatted(field, value);
    }

    private String replyType(Exchange exchange) {
        return ERROR_CODE_FIELD.equals(field) ? "error" : exchange.request().type() + "_ok";
    }
}
