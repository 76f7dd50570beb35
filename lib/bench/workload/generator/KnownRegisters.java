package bench.workload.generator;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.history.Op;

/** What a generator of {@code lin-kv} has learned about its registers, and the operations that build on that. */
public final class KnownRegisters {
    /** Each write with an unknown outcome multiplies the checker's work, so a key is replaced after this many. */
    private static final int MAX_UNKNOWN_OUTCOMES = 4;

    private final Map<Object, Integer> unknownOutcomesByKey = new HashMap<>();
    private final Map<Object, Object> lastAcknowledgedValueByKey = new HashMap<>();

    public void update(Op op) {
        RegisterCall call = RegisterCall.of(op);
        if (op.isInfo()) {
            unknownOutcomesByKey.merge(call.key(), 1, Integer::sum);
        } else if (op.isOk() && !call.isRead()) {
            lastAcknowledgedValueByKey.put(call.key(), call.left());
        }
    }

    /** Whether so many writes to this key have an unknown outcome that it should not be used any more. */
    public boolean isTooUncertain(long key) {
        return unknownOutcomesByKey.getOrDefault(key, 0) >= MAX_UNKNOWN_OUTCOMES;
    }

    public static Invocation read(long key) {
        return new Invocation("read", Arrays.asList(key, null)); // the reply fills in the value
    }

    /** Returns a write, or a compare-and-set if the key has a known value and {@code choosesCas} then says so. */
    public Invocation writeOrCas(long key, Object value, BooleanSupplier choosesCas) {
        if (lastAcknowledgedValueByKey.containsKey(key) && choosesCas.getAsBoolean()) {
            return new Invocation("cas", List.of(key, List.of(lastAcknowledgedValueByKey.get(key), value)));
        }
        return new Invocation("write", List.of(key, value));
    }
}
