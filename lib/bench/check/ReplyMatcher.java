package bench.check;

import module java.base;

/**
 * Compares the JSON of a reply with the JSON that a scenario expects. An object in the reply may have extra fields, but
 * a list must have exactly the expected items. Numbers are compared by value, so 1 matches 1.0.
 *
 * @param ignoresOrder whether the items of a list may come in any order
 */
record ReplyMatcher(boolean ignoresOrder) {

    static final ReplyMatcher IN_ANY_ORDER = new ReplyMatcher(true);

    /** Whether the actual value has everything that is expected. Either value may be null. */
    boolean matches(Object expected, Object actual) {
        return switch (expected) {
            case Map<?, ?> fields -> actual instanceof Map<?, ?> object && hasFields(fields, object);
            case List<?> items -> actual instanceof List<?> list && hasItems(items, list);
            case Number number -> actual instanceof Number other && isSameNumber(number, other);
            case null, default -> Objects.equals(expected, actual);
        };
    }

    private boolean hasFields(Map<?, ?> expected, Map<?, ?> actual) {
        for (Map.Entry<?, ?> field : expected.entrySet()) {
            Object name = field.getKey();
            if (!actual.containsKey(name) || !matches(field.getValue(), actual.get(name))) {
                return false;
            }
        }
        return true;
    }

    private boolean hasItems(List<?> expected, List<?> actual) {
        if (expected.size() != actual.size()) {
            return false;
        }
        if (ignoresOrder) {
            return hasItemsInAnyOrder(expected, actual);
        }
        return IntStream.range(0, expected.size()).allMatch(i -> matches(expected.get(i), actual.get(i)));
    }

    /** Pairs each expected item with the first unused actual item that matches it, and fails if there is none. */
    private boolean hasItemsInAnyOrder(List<?> expected, List<?> actual) {
        List<Object> unused = new ArrayList<>(actual);
        for (Object item : expected) {
            OptionalInt match = IntStream.range(0, unused.size()).filter(i -> matches(item, unused.get(i))).findFirst();
            if (match.isEmpty()) {
                return false;
            }
            unused.remove(match.getAsInt());
        }
        return true;
    }

    private static boolean isSameNumber(Number a, Number b) {
        return new BigDecimal(a.toString()).compareTo(new BigDecimal(b.toString())) == 0;
    }
}
