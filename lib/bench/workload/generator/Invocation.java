package bench.workload.generator;

import module java.base;
import bench.history.Op;

/**
 * An operation that a client is to invoke. The components have the names that they have in a Jepsen history.
 *
 * @param f     the name of the operation, such as {@code read}
 * @param value its argument, such as the element to add; null if it has none
 * @param flags markers such as {@code final?}; mostly empty
 */
public record Invocation(String f, Object value, List<String> flags) {

    private static final List<String> FINAL_FLAGS = List.of("final?");

    /** A read of a whole set or counter, in the final phase of a run. */
    public static final Invocation FINAL_READ = new Invocation("read", null, FINAL_FLAGS);

    public Invocation(String f, Object value) {
        this(f, value, List.of());
    }

    public Invocation withValue(Object newValue) {
        return new Invocation(f, newValue, flags);
    }

    /** Returns a copy whose only flag says that it belongs to the final phase. */
    public Invocation asFinal() {
        return new Invocation(f, value, FINAL_FLAGS);
    }

    /** Returns a copy that repeats an operation of the final phase. */
    public Invocation asFinalRetry() {
        return new Invocation(f, value, Stream.concat(FINAL_FLAGS.stream(), Stream.of(Op.RETRY)).toList());
    }

    /** Returns a copy that is the first try of a probe, which the bench repeats until it is served. */
    public Invocation asProbe() {
        return new Invocation(f, value, List.of(Op.PROBE));
    }

    /** Returns a copy that is a later try of a probe. */
    public Invocation asRetry() {
        return new Invocation(f, value, List.of(Op.PROBE, Op.RETRY));
    }
}
