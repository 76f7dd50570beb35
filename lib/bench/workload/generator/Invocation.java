package bench.workload.generator;

import module java.base;

/** An operation to invoke; the components are those of an operation in the history. */
public record Invocation(String f, Object value, List<String> flags) {

    public static final Invocation FINAL_READ = new Invocation("read", null, List.of("final?"));

    public Invocation(String f, Object value) {
        this(f, value, List.of());
    }

    public Invocation withValue(Object other) {
        return new Invocation(f, other, flags);
    }

    /** The same operation in the final phase. */
    public Invocation asFinal() {
        return new Invocation(f, value, FINAL_READ.flags);
    }
}
