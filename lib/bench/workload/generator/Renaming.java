package bench.workload.generator;

import module java.base;
import bench.check.elle.Mop;

/** Replaces the keys and values in operations, so that the shrinker can give a scenario small numbers. */
public record Renaming(LongUnaryOperator keys, LongUnaryOperator values) {
    /** The key of a log is a number in a string. "07" is none, because it is another key than "7". */
    private static final Pattern NUMBER = Pattern.compile("0|[1-9]\\d{0,17}");

    public Object key(Object part) {
        return apply(keys, part);
    }

    public Object value(Object part) {
        return apply(values, part);
    }

    /** For an operation whose value is a list of micro-operations. */
    public Invocation inSteps(Invocation operation) {
        return operation.withValue(
                Mop.all(operation.value()).stream()
                        .map(step -> new Mop(step.f(), key(step.key()), value(step.value())).toList())
                        .toList());
    }

    private static Object apply(LongUnaryOperator names, Object part) {
        return switch (part) {
            case Long number -> names.applyAsLong(number);
            case String key when NUMBER.matcher(key).matches() -> Long.toString(names.applyAsLong(Long.parseLong(key)));
            case List<?> list -> list.stream().map(item -> apply(names, item)).toList();
            case null, default -> part;
        };
    }
}
