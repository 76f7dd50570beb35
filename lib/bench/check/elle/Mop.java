package bench.check.elle;

import module java.base;
import bench.check.KeyAccess;
import bench.history.Op;
import bench.history.format.Keyword;

/**
 * One step of a transaction, such as {@code [:w x 3]}; Elle's name is short for micro-operation. The value is null for
 * a read that found nothing, or never ended.
 */
public record Mop(Keyword f, Object key, Object value) {

    private static final String READ = "r";

    /** Reads the steps in the value of an operation. */
    public static List<Mop> all(Object value) {
        List<?> steps = (List<?>) value;
        List<Mop> mops = new ArrayList<>(steps.size());
        for (int i = 0; i < steps.size(); i++) {
            mops.add(of(steps.get(i)));
        }
        return mops;
    }

    public static List<KeyAccess> accesses(Op txn) {
        List<KeyAccess> accesses = new ArrayList<>();
        all(txn.value()).forEach(step -> accesses.add(new KeyAccess(step.key, step.value, !step.isRead())));
        return accesses;
    }

    private static Mop of(Object step) {
        if (step instanceof List<?> parts && parts.size() == 3 && parts.get(0) instanceof Keyword f) {
            return new Mop(f, parts.get(1), parts.get(2));
        }
        throw new IllegalArgumentException("not a micro-operation: " + step);
    }

    /** The same in the notation of the history. */
    public List<Object> toList() {
        return Arrays.asList(f, key, value); // unlike List.of, with null
    }

    public boolean isRead() {
        return f.name().equals(READ);
    }

    Txn.Version version() {
        return new Txn.Version(key, value);
    }

    /** Whether there is a value. To Clojure, and so to Elle, false is like nil, and a node may answer false. */
    static boolean isSome(Object value) {
        return value != null && !value.equals(false);
    }
}
