package bench.check;

import module java.base;
import bench.history.Op;

/**
 * What an operation did to one key, in any workload: it wrote this value, or read it. A set and a counter are one key.
 *
 * @param value null or empty if a read found nothing
 */
public record KeyAccess(Object key, Object value, boolean isWrite) {

    /** The key of a set or a counter. */
    static final String ONLY_KEY = "";

    /** Finds all that an operation accessed, as it began or as it ended. A workload has one for each operation. */
    public interface Reader {

        Reader NONE = _ -> List.of();

        List<KeyAccess> of(Op op);
    }

    /** For an operation that has no key, and writes or adds its value. */
    public static List<KeyAccess> ofWrite(Op op) {
        return List.of(new KeyAccess(ONLY_KEY, op.value(), true));
    }

    /** For an operation that has no key, and whose value is what it read. */
    public static List<KeyAccess> ofRead(Op op) {
        return List.of(new KeyAccess(ONLY_KEY, op.value(), false));
    }

    /** False for a set or a counter. */
    public boolean hasKey() {
        return !key.equals(ONLY_KEY);
    }

    /** Whether a read found more different values than this; a counter at its beginning has none. */
    public boolean hasMoreThan(int count) {
        return switch (value) {
            case null -> false;
            case Collection<?> items -> items.size() > count && new HashSet<>(items).size() > count;
            case Number sum when key.equals(ONLY_KEY) && sum.doubleValue() == 0 -> false;
            default -> count == 0;
        };
    }
}
