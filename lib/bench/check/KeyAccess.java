package bench.check;

import module java.base;
import bench.history.Op;
import bench.history.format.Json;

/**
 * One read or write of one key, in a form that is the same for all workloads. Checkers use it to follow values without
 * knowing each workload's operations. A set or a counter counts as a single key.
 *
 * @param value the value that was written or read; null or an empty list if a read found nothing
 */
public record KeyAccess(Object key, Object value, boolean isWrite) {

    /** The placeholder key of a set or a counter, whose operations name no key. */
    private static final String ONLY_KEY = "";

    /** Extracts the accesses from an operation. A workload has a reader for each type of operation. */
    public interface Reader {

        /** The reader for operations that access no data. */
        Reader NONE = _ -> List.of();

        /** Returns the accesses that an invocation asks for, or that a completion reports. */
        List<KeyAccess> of(Op op);
    }

    public static KeyAccess read(Object key, Object value) {
        return new KeyAccess(key, value, false);
    }

    public static KeyAccess write(Object key, Object value) {
        return new KeyAccess(key, value, true);
    }

    /** Returns the single access of an operation that adds its value to a set or a counter. */
    public static List<KeyAccess> ofWrite(Op op) {
        return List.of(ofElement(op.value()));
    }

    /** Returns the addition of an element to a set. */
    public static KeyAccess ofElement(Object element) {
        return write(ONLY_KEY, element);
    }

    /** Returns the single access of an operation that reads a set or a counter. */
    public static List<KeyAccess> ofRead(Op op) {
        return List.of(read(ONLY_KEY, op.value()));
    }

    /** Whether the operation named a key, which operations on a set or a counter do not. */
    public boolean hasKey() {
        return !key.equals(ONLY_KEY);
    }

    /**
     * Whether this read found more than {@code count} distinct values. Anything but a collection counts as one value,
     * except for null and a counter's initial 0, which count as none.
     */
    public boolean hasMoreValuesThan(int count) {
        return switch (value) {
            case null -> false;
            // The first test saves building the set for almost all reads.
            case Collection<?> items -> items.size() > count && new HashSet<>(items).size() > count;
            case Number sum when !hasKey() && sum.doubleValue() == 0 -> false;
            default -> count == 0;
        };
    }

    /** Returns a clause such as {@code " from key 3"} for a sentence about a read; empty for a set or a counter. */
    String fromKeyClause() {
        return ONLY_KEY.equals(key) ? "" : " from key " + Json.write(key);
    }
}
