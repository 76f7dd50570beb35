package bench.workload;

import module java.base;
import bench.check.elle.Mop;

/** Replaces the numbers in parts of an operation, for {@link Workload#renamed}. */
final class Renaming {
    /** The key of a log is a number in a string. "07" is none, because it is another key than "7". */
    private static final Pattern NUMBER = Pattern.compile("0|[1-9]\\d{0,17}");

    private Renaming() {
    }

    static Object apply(LongUnaryOperator names, Object part) {
        return switch (part) {
            case Long number -> names.applyAsLong(number);
            case String key when NUMBER.matcher(key).matches() -> Long.toString(names.applyAsLong(Long.parseLong(key)));
            case List<?> list -> list.stream().map(item -> apply(names, item)).toList();
            case null, default -> part;
        };
    }

    static List<?> ofSteps(Object steps, LongUnaryOperator keys, LongUnaryOperator values) {
        return Mop.all(steps).stream()
                .map(step -> new Mop(step.f(), apply(keys, step.key()), apply(values, step.value())).toList()).toList();
    }
}
