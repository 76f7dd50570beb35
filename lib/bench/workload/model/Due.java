package bench.workload.model;

import module java.base;
import bench.history.format.Json;

/**
 * The reply that a model expects, by the one field that matters.
 *
 * @param field     null if a bare acknowledgement is due
 * @param shown     what is due, as a value of JSON or as a {@link Description}
 * @param accepts   whether a value of the field is right
 * @param tolerates whether a whole reply that is not right deserves only a warning
 * @param form      what the field must be like for Maelstrom's checker to give any verdict; null if anything will do
 */
public record Due(String field, Object shown, Predicate<Object> accepts, Predicate<Map<?, ?>> tolerates, Due form) {

    public static final Due OK = value(null, null);

    /** Stands for the many values that are right, as in "any id". */
    public record Description(String text) {
    }

    public static Due value(String field, Object value) {
        return like(field, value, actual -> Objects.equals(value, actual));
    }

    public static Due like(String field, Object shown, Predicate<Object> accepts) {
        return new Due(field, shown, accepts, _ -> false, null);
    }

    static Due error(long code) {
        return value("code", code);
    }

    Due warningOf(Predicate<Map<?, ?>> tolerated) {
        return new Due(field, shown, accepts, tolerated, form);
    }

    public Due inForm(Description description, Predicate<Object> isUsable) {
        return new Due(field, shown, accepts, tolerates, like(field, description, isUsable));
    }

    /** Whether the reply has the field, but in a form that Maelstrom cannot check. */
    boolean isUnusable(Exchange exchange) {
        return form != null && exchange.reply().containsKey(field) && !form.accepts.test(exchange.reply().get(field));
    }

    boolean isMetBy(Exchange exchange) {
        Map<?, ?> reply = exchange.reply();
        return type(exchange).equals(reply.get("type")) && !isUnusable(exchange)
                && (field == null || reply.containsKey(field) && accepts.test(reply.get(field)));
    }

    String describe(Exchange exchange) {
        if (isUnusable(exchange)) {
            return form.describe(exchange);
        }
        return type(exchange) + (field == null ? "" : " {\"%s\":%s}".formatted(field,
                shown instanceof Description(String text) ? " " + text : Json.write(shown)));
    }

    private String type(Exchange exchange) {
        return "code".equals(field) ? "error" : exchange.request().get("type") + "_ok";
    }
}
