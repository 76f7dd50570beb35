package bench.check;

import module java.base;

/**
 * Compares the JSON of a reply with the JSON that a scenario expects. An object in the reply may have extra fields, but
 * a list must have exactly the expected items. Numbers are compared by value, so 1 matches 1.0.
 *
 * <p>As the value of a field, <code>{}</code> matches only an empty object: whoever writes it expects an empty map.
 *
 * @param ignoresOrder whether the items of a list may come in any order. A list that is itself an item of a list always
 *     keeps its order, because it is usually a tuple, such as {@code [offset, message]}
 */
record ReplyMatcher(boolean ignoresOrder) {

    static final ReplyMatcher IN_ANY_ORDER = new ReplyMatcher(true);

    /** Whether the actual value has everything that is expected. Either value may be null. */
    boolean matches(Object expected, Object actual) {
        return switch (expected) {
            case Map<?, ?> fields -> actual instanceof Map<?, ?> object && hasFields(fields, object);
            case List<?> items -> actual instanceof List<?> list && hasItemsInOrder(items, list);
            case Number number -> actual instanceof Number other && isSameNumber(number, other);
            case null, default -> Objects.equals(expected, actual);
        };
    }

    private boolean hasFields(Map<?, ?> expected, Map<?, ?> actual) {
        for (Map.Entry<?, ?> field : expected.entrySet()) {
            Object name = field.getKey();
            if (!actual.containsKey(name) || !matchesValueOfField(field.getValue(), actual.get(name))) {
                return false;
            }
        }
        return true;
    }

    private boolean matchesValueOfField(Object expected, Object actual) {
        if (expected instanceof Map<?, ?> fields && fields.isEmpty()) {
            return fields.equals(actual);
        }
        if (ignoresOrder && expected instanceof List<?> items && actual instanceof List<?> list) {
            return items.size() == list.size() && new Pairing(items, list).pairsAll();
        }
        return matches(expected, actual);
    }

    private boolean hasItemsInOrder(List<?> expected, List<?> actual) {
        return expected.size() == actual.size()
                && IntStream.range(0, expected.size()).allMatch(i -> matches(expected.get(i), actual.get(i)));
    }

    private static boolean isSameNumber(Number a, Number b) {
        return new BigDecimal(a.toString()).compareTo(new BigDecimal(b.toString())) == 0;
    }

    /**
     * Gives each expected item an actual item of its own: a bipartite matching, found with augmenting paths. Taking the
     * first match is not enough. The item <code>{"done":true}</code> could take the only one that also matches
     * <code>{"done":true,"id":1}</code>, and must then move on to another.
     *
     * <p>Items are named by their indexes in their lists.
     */
    private final class Pairing {

        /** A step of a search: an expected item would take this actual item. */
        private record Move(int expectedItem, int actualItem, Optional<Move> previous) {}

        private final List<?> expected;
        private final List<?> actual;

        /** For each actual item that is taken, the expected item that has it. */
        private final Map<Integer, Integer> holders = new LinkedHashMap<>();

        private final Set<Integer> free = new LinkedHashSet<>();

        Pairing(List<?> expected, List<?> actual) {
            this.expected = expected;
            this.actual = actual;
            IntStream.range(0, actual.size()).forEach(free::add);
        }

        boolean pairsAll() {
            for (int item = 0; item < expected.size(); item++) {
                Optional<Move> lastMove = findMoves(item);
                if (lastMove.isEmpty()) {
                    return false;
                }
                free.remove(lastMove.get().actualItem);
                for (Optional<Move> move = lastMove; move.isPresent(); move = move.get().previous) {
                    holders.put(move.get().actualItem, move.get().expectedItem);
                }
            }
            return true;
        }

        /**
         * Searches breadth-first for moves that find a partner for a new item. Each move but the last displaces another
         * expected item, which makes the next move. Returns the last move, which takes a free item.
         */
        private Optional<Move> findMoves(int newItem) {
            Queue<Move> displacing = new ArrayDeque<>();
            Set<Integer> visited = new HashSet<>();
            Optional<Move> previous = Optional.empty();
            do {
                int item = previous.isEmpty() ? newItem : holders.get(previous.get().actualItem);
                for (int candidate : free) {
                    if (matches(expected.get(item), actual.get(candidate))) {
                        return Optional.of(new Move(item, candidate, previous));
                    }
                }
                for (int candidate : holders.keySet()) {
                    if (!visited.contains(candidate) && matches(expected.get(item), actual.get(candidate))) {
                        visited.add(candidate);
                        displacing.add(new Move(item, candidate, previous));
                    }
                }
                previous = Optional.ofNullable(displacing.poll());
            } while (previous.isPresent());
            return Optional.empty();
        }
    }
}
