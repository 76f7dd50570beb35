package bench.workload.generator;

import module java.base;
import bench.check.elle.Mop;

/**
 * Replaces the keys and values in operations, so that the shrinker can give a scenario small numbers. For example, a
 * write of 731 to key 48 may become a write of 1 to key 0.
 *
 * @param keys   maps each old key to its new one
 * @param values maps each old value to its new one
 */
public record Renaming(LongUnaryOperator keys, LongUnaryOperator values) {

    /**
     * Matches the key of a log, which is a number in a string, if it has at most 18 digits and so fits into a long. It
     * does not match "07", because that is another key than "7".
     */
    private static final Pattern CANONICAL_NUMBER = Pattern.compile("0|[1-9]\\d{0,17}");

    /** Renames a key, or each key in a list. */
    public Object key(Object key) {
        return rename(key, keys);
    }

    /** Renames a value, or each value in a list. */
    public Object value(Object value) {
        return rename(value, values);
    }

    /** Renames the keys and values of an operation whose value is a list of micro-operations, such as a transaction. */
    public Invocation inSteps(Invocation operation) {
        List<Mop> microOperations = Mop.all(operation.value());
        return operation.withValue(microOperations.stream().map(this::renameMicroOperation).toList());
    }

    private List<Object> renameMicroOperation(Mop mop) {
        return new Mop(mop.f(), key(mop.key()), value(mop.value())).toList();
    }

    /** Renames a number, a number in a string, or the items of a list. Anything else stays as it is. */
    private static Object rename(Object original, LongUnaryOperator mapping) {
        return switch (original) {
            case Long number -> mapping.applyAsLong(number);
            case String text when CANONICAL_NUMBER.matcher(text).matches() ->
                    Long.toString(mapping.applyAsLong(Long.parseLong(text)));
            case List<?> items -> items.stream().map(item -> rename(item, mapping)).toList();
            case null, default -> original;
        };
    }
}
