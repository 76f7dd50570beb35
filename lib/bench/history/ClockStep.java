package bench.history;

import module java.base;

/**
 * The target of the fault {@code clock-back}: a node's wall clock is set back, as by NTP or a leap second, and stays
 * behind until the fault ends. The node's monotonic clock is not affected, and a sleep or timer that has already begun
 * keeps its length.
 *
 * @param backMillis how far the clock is set back
 */
public record ClockStep(String node, long backMillis) implements FaultTarget {

    /**
     * Ten years. The library that gives virtual time to a process tells a wall-clock time from a monotonic time by its
     * magnitude, so wall-clock times must stay large.
     */
    private static final long MAX_BACK_MILLIS = Duration.ofDays(3650).toMillis();

    /**
     * Reads the fault's value in a history or a scenario, such as {@code {"n1" 800}}.
     *
     * @throws IllegalArgumentException if the value has another form, or is out of range
     */
    public static ClockStep of(Object value) {
        if (!(value instanceof Map<?, ?> map) || map.size() != 1) {
            throw invalidValue();
        }
        Map.Entry<?, ?> entry = map.entrySet().iterator().next();
        if (!(entry.getKey() instanceof String node) || !(entry.getValue() instanceof Long millis)) {
            throw invalidValue();
        }
        if (millis <= 0 || millis > MAX_BACK_MILLIS) {
            throw invalidValue();
        }
        return new ClockStep(node, millis);
    }

    private static IllegalArgumentException invalidValue() {
        return new IllegalArgumentException(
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
