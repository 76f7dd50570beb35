package bench.workload;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.history.Op;

/**
 * Operations of {@code lin-kv} that write each value once. Maelstrom's clients write five values to one key, so after
 * a few timeouts any read can be explained, and the next write covers a lost one.
 */
final class DistinctWrites implements Generator {

    /** Several keys, so that a read finds one of the writes that a node has lost. */
    private static final int KEYS = 4;
    /** Each change with an unknown outcome multiplies the checker's work, so a key is replaced after this many. */
    private static final int MAX_UNKNOWN = 4;

    private final RandomGenerator random;
    private final long[] keys = LongStream.range(0, KEYS).toArray();
    private final Map<Object, Integer> unknown = new HashMap<>();
    private final Map<Object, Object> acknowledged = new HashMap<>();
    private long lastValue;

    DistinctWrites(RandomGenerator random) {
        this.random = random;
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        int slot = random.nextInt(KEYS);
        if (unknown.getOrDefault(keys[slot], 0) >= MAX_UNKNOWN) {
            keys[slot] += KEYS;
        }
        long key = keys[slot];
        if (random.nextBoolean()) {
            return new Invocation("read", Arrays.asList(key, null));
        }
        return acknowledged.containsKey(key) && random.nextBoolean()
                ? new Invocation("cas", List.of(key, List.of(acknowledged.get(key), ++lastValue)))
                : new Invocation("write", List.of(key, ++lastValue));
    }

    @Override
    public void update(int thread, Op op) {
        RegisterCall call = RegisterCall.of(op);
        if (op.isInfo()) {
            unknown.merge(call.key(), 1, Integer::sum);
        } else if (op.isOk() && !call.isRead()) {
            acknowledged.put(call.key(), call.left());
        }
    }
}
