package bench.check.elle;

import module java.base;
import bench.check.KeyAccess;
import bench.history.Op;
import bench.history.format.Keyword;

/**
 * One step of a transaction, such as {@code [:w x 3]}. The name is Elle's, and is short for micro-operation.
 *
 * @param f     the kind of step, such as {@code :r}, {@code :w} or {@code :append}
 * @param value the value that was written or read; null for a read that found nothing, or never completed
 */
public record Mop(Keyword f, Object key, Object value) {

    private static final String READ = "r";

    /** Parses the value of a transaction in a history, which is a list of steps. */
    public static List<Mop> all(Object value) {
        List<?> steps = (List<?>) value;
        List<Mop> mops = new ArrayList<>(steps.size());
        for (int i = 0; i < steps.size(); i++) {
            mops.add(parse(steps.get(i)));
        }
        return mops;
    }

    private static Mop parse(Object step) {
        if (step instanceof List<?> parts && parts.size() == 3 && parts.get(0) instanceof Keyword f) {
            return new Mop(f, parts.get(1), parts.get(2));
        }
        throw new IllegalArgumentException("not a micro-operation: " + step);
    }

    /** Returns an access for each step of a transaction. This is the {@link KeyAccess.Reader} for transactions. */
    public static List<KeyAccess> accesses(Op txn) {
        List<KeyAccess> accesses = new ArrayList<>();
        for (Mop step : all(txn.value())) {
            accesses.add(new KeyAccess(step.key, step.value, !step.isRead()));
        }
        return accesses;
    }

    /** Returns this step as a history stores it: {@code [f key value]}. */
    public List<Object> toList() {
        return Arrays.asList(f, key, value); // List.of would reject a null value
    }

    public boolean isRead() {
        return f.name().equals(READ);
    }

    Txn.Version version() {
        return new Txn.Version(key, value);
    }

    /** Whether a value is neither null nor false. A node may answer false, which Elle, in Clojure, treats like nil. */
    static boolean isSome(Object value) {
        return value != null && !value.equals(false);
    }
}
