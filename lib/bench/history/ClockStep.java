package bench.history;

import module java.base;

/**
 * The target of the fault {@code clock-back}: a node's wall clock is set back, as by NTP or a leap second, and stays
 * behind until the fault ends. The node's monotonic clock is not affected.
 *
 * <p>A sleep or timer that has already begun keeps its length.
 */
public record ClockStep(String node, long backMillis) implements FaultTarget {

    /** Ten years. The preloaded library tells a date from a monotonic time by its size, so dates must stay large. */
    private static final long MAX_BACK_MILLIS = Duration.ofDays(3650).toMillis();

    /** Reads the value of the fault. Throws an {@link IllegalArgumentException} if it has another form. */
    public static ClockStep of(Object value) {
        if (value instanceof Map<?, ?> map && map.size() == 1) {
            Map.Entry<?, ?> entry = map.entrySet().iterator().next();
            if (entry.getKey() instanceof String node
                    && entry.getValue() instanceof Long millis
                    && millis > 0
                    && millis <= MAX_BACK_MILLIS) {
                return new ClockStep(node, millis);
            }
        }
        throw new IllegalArgumentException(
                "the fault clock-back names a node, and by how many ms its wall clock is "
                        + "set back (1 ms to 10 years), as in {\"n1\" 800}");
    }

    @Override
    public Map<String, Long> value() {
        return Map.of(node, backMillis);
    }

    @Override
    public List<String> nodes() {
        return List.of(node);
    }
}
