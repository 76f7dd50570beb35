package bench.history;

import module java.base;

/**
 * The target of the fault {@code clock}: a node's clock leaps ahead, as on a laptop that was suspended, and then runs
 * fast or slow. The leap remains after the fault, because a monotonic clock never goes back. To set the wall clock
 * back, there is {@link ClockStep}.
 *
 * @param leapMillis how far the clock leaps ahead
 * @param percent the clock's speed after the leap, where 100 is the correct speed
 */
public record Skew(String node, long leapMillis, int percent) implements FaultTarget {

    /**
     * Reads the fault's value in a history or a scenario, such as {@code {"n1" [35000 107]}}.
     *
     * @throws IllegalArgumentException if the value has another form, or is out of range
     */
    public static Skew of(Object value) {
        if (!(value instanceof Map<?, ?> map) || map.size() != 1) {
            throw invalidValue();
        }
        Map.Entry<?, ?> entry = map.entrySet().iterator().next();
        if (entry.getKey() instanceof String node && entry.getValue() instanceof List<?> pair && pair.size() == 2) {
            return ofParts(node, pair.getFirst(), pair.getLast());
        }
        throw invalidValue();
    }

    private static Skew ofParts(String node, Object leapValue, Object percentValue) {
        if (!(leapValue instanceof Number leap) || !(percentValue instanceof Number percent)) {
            throw invalidValue();
        }
        if (leap.longValue() < 0 || percent.intValue() <= 0) {
            throw invalidValue();
        }
        return new Skew(node, leap.longValue(), percent.intValue());
    }

    private static IllegalArgumentException invalidValue() {
        return new IllegalArgumentException(
                "the fault clock names a node, by how many ms its clock leaps "
                        + "ahead, and its speed from then on in %, as in {\"n1\" [35000 107]}");
    }

    @Override
    public Map<String, List<Number>> value() {
        return Map.of(node, List.of(leapMillis, percent));
    }

    @Override
    public List<String> nodes() {
        return List.of(node);
    }

    /** Returns a sentence such as {@code n1 leaps 35000 ms ahead and runs at 107 %}. */
    public String describe() {
        return "%s leaps %d ms ahead and runs at %d %%".formatted(node, leapMillis, percent);
    }
}
