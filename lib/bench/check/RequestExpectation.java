package bench.check;

import module java.base;
import bench.history.History;
import bench.history.Op;

/**
 * A request that a scenario spells out in JSON, with the answers that it expects.
 *
 * @param body         the body of the request
 * @param expected     the acceptable answers, or {@link #SAME}; empty if any answer will do
 * @param isInAnyOrder whether the lists in an answer may have their items in any order
 */
public record RequestExpectation(Object body, List<?> expected, boolean isInAnyOrder) {

    /** The name ({@code f}) of such an operation in a history. */
    public static final String REQUEST = "request";

    /** A placeholder for an answer: equal requests in a row must get the same answer, and not an error. */
    public static final String SAME = "same";

    // The keys of the map that stands for an expectation in a history.
    private static final String BODY = "body";
    private static final String EXPECTED = "expected";
    private static final String IN_ANY_ORDER = "in-any-order";

    public static RequestExpectation withAnyAnswer(Object body) {
        return new RequestExpectation(body, List.of(), false);
    }

    /** Parses the value of an invocation. This is the inverse of {@link #value}. */
    public static RequestExpectation of(Object value) {
        Map<?, ?> fields = (Map<?, ?>) value;
        List<?> expected = fields.get(EXPECTED) instanceof List<?> answers ? answers : List.of();
        return new RequestExpectation(fields.get(BODY), expected, fields.containsKey(IN_ANY_ORDER));
    }

    /** Returns the type in the body of an operation that is a raw request, and otherwise the operation's name. */
    public static String typeOf(History history, Op op) {
        if (!op.f().equals(REQUEST)) {
            return op.f();
        }
        Object body = of(history.invocationOf(op).value()).body();
        return body instanceof Map<?, ?> fields ? String.valueOf(fields.get("type")) : op.f();
    }

    /** Returns this expectation as the value of an invocation in a history. */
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

    boolean expectsSameAnswerEverywhere() {
        return expected.contains(SAME);
    }
}
