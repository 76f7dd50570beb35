package bench.check;

import module java.base;

/**
 * A request that a scenario spells out in JSON, with the answers that it expects.
 *
 * @param expected     the answers of which one must come; none if any will do
 * @param isInAnyOrder whether lists in them may have another order
 */
public record RequestExpectation(Object body, List<?> expected, boolean isInAnyOrder) {

    /** What such an operation is called in a history. */
    public static final String REQUEST = "request";

    /** Stands in place of an expected answer: all steps with this request must get the same one, and no error. */
    public static final String SAME = "same";

    private static final String BODY = "body";
    private static final String EXPECTED = "expected";
    private static final String IN_ANY_ORDER = "in-any-order";

    /** Reads the value of an invocation. */
    public static RequestExpectation of(Object value) {
        Map<?, ?> parts = (Map<?, ?>) value;
        return new RequestExpectation(
                parts.get(BODY),
                parts.get(EXPECTED) instanceof List<?> answers ? answers : List.of(),
                parts.containsKey(IN_ANY_ORDER));
    }

    /** The same in the notation of the history. */
    public Map<String, Object> value() {
        Map<String, Object> value = new LinkedHashMap<>(Map.of(BODY, body));
        if (!expected.isEmpty()) {
            value.put(EXPECTED, expected);
        }
        if (isInAnyOrder) {
            value.put(IN_ANY_ORDER, true);
        }
        return value;
    }

    boolean expectsTheSame() {
        return expected.contains(SAME);
    }
}
