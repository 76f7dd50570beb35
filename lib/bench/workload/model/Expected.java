package bench.workload.model;

import module java.base;
import bench.history.format.Json;

/**
 * The reply that a model expects, by the one field that matters.
 *
 * @param field     null for a bare acknowledgement
 * @param shown     what is expected, as a value of JSON or as a {@link Description}
 * @param accepts   whether a value of the field is right
 * @param tolerates whether a whole reply that is not right deserves only a warning
 * @param form      what the field must be like for Maelstrom's checker to give any verdict; null if anything will do
 */
public record Expected(
        Kind kind,
        String field,
        Object shown,
        Predicate<Object> accepts,
        Predicate<Map<?, ?>> tolerates,
        Expected form) {

    static final Expected ACKNOWLEDGED_CHANGE = value(Kind.CHANGE, null, null);

    /** What sort of request the reply belongs to. */
    enum Kind {

        /** It may change the model, and its first reply must be right. */
        CHANGE,

        /** Its first reply must be right. */
        READ,

        /** Its reply may be out of date for a while. */
        LAGGING_READ
    }

    /** Stands for the many values that are right, as in "any id". */
    record Description(String text) {}

    static Expected value(Kind kind, String field, Object value) {
        return like(kind, field, value, actual -> Objects.equals(value, actual));
    }

    static Expected like(Kind kind, String field, Object shown, Predicate<Object> accepts) {
        return new Expected(kind, field, shown, accepts, _ -> false, null);
    }

    static Expected error(Kind kind, long code) {
        return value(kind, "code", code);
    }

    Expected warningOf(Predicate<Map<?, ?>> tolerated) {
        return new Expected(kind, field, shown, accepts, tolerated, form);
    }

    Expected inForm(Description description, Predicate<Object> isUsable) {
        return new Expected(kind, field, shown, accepts, tolerates, like(kind, field, description, isUsable));
    }

    boolean isChange() {
        return kind == Kind.CHANGE;
    }

    /** Whether the reply has the field, but in a form that Maelstrom cannot check. */
    boolean isUnusable(Exchange exchange) {
        return form != null && exchange.reply().containsKey(field) && !form.accepts.test(exchange.reply().get(field));
    }

    boolean isMetBy(Exchange exchange) {
        Map<?, ?> reply = exchange.reply();
        return type(exchange).equals(reply.get("type"))
                && !isUnusable(exchange)
                && (field == null || reply.containsKey(field) && accepts.test(reply.get(field)));
    }

    String describe(Exchange exchange) {
        if (isUnusable(exchange)) {
            return form.describe(exchange);
        }
        return type(exchange)
                + (field == null
                        ? ""
                        : " {\"%s\":%s}"
                                .formatted(
                                        field,
                                        shown instanceof Description(String text) ? " " + text : Json.write(shown)));
    }

    private String type(Exchange exchange) {
        return "code".equals(field) ? "error" : exchange.request().type() + "_ok";
    }
}
