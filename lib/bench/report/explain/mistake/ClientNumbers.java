package bench.report.explain.mistake;

import module java.base;
import tools.jackson.databind.JsonNode;

/**
 * Collects the whole numbers in the requests of clients. A node may use them as the keys of a map that a replay does
 * not show, because the map is in none of the node's fields.
 */
final class ClientNumbers {

    private final Set<String> numbers = new HashSet<>();
    private final Set<String> strings = new HashSet<>();

    void addRequest(JsonNode body) {
        body.forEachEntry((field, value) -> {
            if (!field.equals("msg_id")) {
                add(value);
            }
        });
    }

    private void add(JsonNode value) {
        if (value.isIntegralNumber()) {
            numbers.add(value.asString());
        } else if (value.isString()) {
            strings.add(value.asString());
        }
        strings.addAll(value.propertyNames());
        value.forEach(this::add);
    }

    /** Whether clients have sent these digits as a number, and never as a string, such as the key of a Kafka log. */
    boolean wasSentOnlyAsNumber(String digits) {
        return numbers.contains(digits) && !strings.contains(digits);
    }
}
