package bench.workload.model;

import module java.base;

/**
 * Reads the fields of the requests and replies of the workload {@code kafka}, for {@link LogModel}. A request may come
 * from an edited scenario, and a reply from a buggy node, so a malformed field counts as an empty one.
 */
final class LogMessages {

    private LogMessages() {}

    /** Returns the keys that a request names, or none if it is malformed or of an unknown type. */
    static List<String> keysOf(Request request) {
        Object named =
                switch (request.type()) {
                    case "send" -> Collections.singleton(request.get("key"));
                    case "poll", "commit_offsets" -> offsetsOf(request).keySet();
                    case "list_committed_offsets" -> request.get("keys");
                    default -> null;
                };
        if (named instanceof Collection<?> keys && keys.stream().allMatch(String.class::isInstance)) {
            return keys.stream().map(String.class::cast).toList();
        }
        return List.of();
    }

    /** Returns the offsets of a poll or a commit by key, or none if any of them is malformed. */
    static Map<String, Long> offsetsOf(Request request) {
        Map<String, Long> offsets = new TreeMap<>();
        if (request.get("offsets") instanceof Map<?, ?> given
                && given.values().stream().allMatch(LogMessages::isOffset)) {
            given.forEach((key, offset) -> offsets.put((String) key, (Long) offset));
        }
        return offsets;
    }

    private static boolean isOffset(Object value) {
        return value instanceof Long offset && offset >= 0;
    }

    /**
     * Returns the pairs {@code [offset, message]} that a poll has returned for a key.
     *
     * @param msgs the field {@code msgs} of the reply, such as {@code {"k1": [[0, 101], [1, 102]]}}
     */
    static List<?> pairsOf(Object msgs, String key) {
        if (msgs instanceof Map<?, ?> byKey && byKey.get(key) instanceof List<?> pairs) {
            return pairs;
        }
        return List.of();
    }

    /**
     * Returns the offset after the last message that a poll has returned for a key, or empty if it has returned none.
     *
     * @param msgs the field {@code msgs} of a reply that is known to be correct
     */
    static OptionalLong nextOffset(Object msgs, String key) {
        List<?> pairs = pairsOf(msgs, key);
        if (pairs.isEmpty()) {
            return OptionalLong.empty();
        }
        List<?> lastPair = (List<?>) pairs.getLast();
        return OptionalLong.of((Long) lastPair.getFirst() + 1);
    }
}
