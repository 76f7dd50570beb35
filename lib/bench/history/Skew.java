package bench.history;

import module java.base;

/**
 * What happens to the clock of a node: it leaps ahead, as on a laptop that was suspended, and then runs fast or slow.
 * The leap remains, because a monotonic clock never goes back. {@link ClockStep} sets the wall clock back.
 *
 * @param percent how fast the clock runs; 100 is right
 */
public record Skew(String node, long leapMillis, int percent) implements FaultTarget {

    /** Reads the value of a fault. Throws an {@link IllegalArgumentException} if it is no skew. */
    public static Skew of(Object value) {
        if (value instanceof Map<?, ?> map && map.size() == 1) {
            Map.Entry<?, ?> entry = map.entrySet().iterator().next();
            if (entry.getKey() instanceof String node
                    && entry.getValue() instanceof List<?> list
                    && list.size() == 2
                    && list.getFirst() instanceof Number leap
                    && list.getLast() instanceof Number percent
                    && leap.longValue() >= 0
                    && percent.intValue() > 0) {
                return new Skew(node, leap.longValue(), percent.intValue());
            }
        }
        throw new IllegalArgumentException(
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

    /** Such as {@code n1 leaps 35000 ms ahead and runs at 107 %}. */
    public String describe() {
        return "%s leaps %d ms ahead and runs at %d %%".formatted(node, leapMillis, percent);
    }
}
