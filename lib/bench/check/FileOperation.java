package bench.check;

import module java.base;
import bench.history.Op;

/**
 * An operation of a user's workload file, as the value of an {@link Op}. Such an operation is named after the type of
 * its request. That may be a name such as {@code read} or {@code txn}, which then lacks its built-in meaning.
 *
 * @param request the body of the request, with its type
 * @param reply the body of the reply without its message ids; null unless the operation has succeeded
 */
public record FileOperation(Map<?, ?> request, Map<?, ?> reply) {

    private static final String REQUEST = "request";
    private static final String REPLY = "reply";

    public static FileOperation ofRequest(Map<?, ?> request) {
        return new FileOperation(request, /* reply= */ null);
    }

    /** Whether this is the value of an operation of a workload file. */
    public static boolean matches(Object value) {
        return value instanceof Map<?, ?> parts && parts.get(REQUEST) instanceof Map<?, ?>;
    }

    /** Parses a value that {@link #matches}. This is the inverse of {@link #value}. */
    public static FileOperation of(Object value) {
        Map<?, ?> parts = (Map<?, ?>) value;
        return new FileOperation((Map<?, ?>) parts.get(REQUEST), (Map<?, ?>) parts.get(REPLY));
    }

    /** Returns the name of the operation. */
    public String type() {
        return String.valueOf(request.get("type"));
    }

    public Map<String, Object> value() {
        Map<String, Object> value = new LinkedHashMap<>(Map.of(REQUEST, request));
        if (reply != null) {
            value.put(REPLY, reply);
        }
        return value;
    }
}
