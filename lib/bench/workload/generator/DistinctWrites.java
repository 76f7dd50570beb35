package bench.workload.generator;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.history.Op;
import bench.workload.larger.LogScale;

/**
 * Operations of {@code lin-kv} that write each value once. Maelstrom's clients write five values to one key, so after
 * a few timeouts any read can be explained, and the next write covers a lost one.
 */
public final class DistinctWrites implements Generator {

    /** Several keys, so that a read finds one of the writes that a node has lost. */
    private static final int FEW_KEYS = 4;

    /** If reads follow the writes, there can be so many that a lost write is seldom covered before it is read. */
    private static final int MANY_KEYS = 48;

    /** Each such run draws the share of operations that use the key of the one before, so that they conflict. */
    private static final List<Double> SAME_KEY = List.of(0.3, 0.5, 0.85);

    /** Each change with an unknown outcome multiplies the checker's work, so a key is replaced after this many. */
    private static final int MAX_UNKNOWN = 4;

    private final RandomGenerator random;
    private final boolean readsRecentWrites;
    private final double sameKey;
    private final long[] keys;
    private final Map<Object, Integer> unknown = new HashMap<>();
    private final Map<Object, Object> acknowledged = new HashMap<>();

    /** The key of each acknowledged write, in order. */
    private final List<Object> written = new ArrayList<>();

    private int slot;
    private long lastValue;

    public DistinctWrites(RandomGenerator random, boolean readsRecentWrites) {
        this.random = random;
        this.readsRecentWrites = readsRecentWrites;
        this.sameKey = readsRecentWrites ? SAME_KEY.get(random.nextInt(SAME_KEY.size())) : 0;
        this.keys = LongStream.range(0, readsRecentWrites ? MANY_KEYS : FEW_KEYS).toArray();
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        boolean keepsKey = readsRecentWrites && random.nextDouble() < sameKey;
        slot = keepsKey ? slot : random.nextInt(keys.length);
        if (unknown.getOrDefault(keys[slot], 0) >= MAX_UNKNOWN) {
            keys[slot] += keys.length;
        }
        long key = keys[slot];
        if (random.nextBoolean()) {
            boolean followsWrite = readsRecentWrites && !keepsKey && !written.isEmpty();
            return new Invocation("read", Arrays.asList(followsWrite ? turnToRecentWrite() : key, null));
        }
        return acknowledged.containsKey(key) && random.nextBoolean()
                ? new Invocation("cas", List.of(key, List.of(acknowledged.get(key), ++lastValue)))
                : new Invocation("write", List.of(key, ++lastValue));
    }

    /** Returns the key of a write whose age is drawn on a logarithmic scale. The next operation may keep it. */
    private long turnToRecentWrite() {
        long key = (Long) written.get(written.size() - LogScale.draw(random, 1, written.size()));
        slot = (int) (key % keys.length);
        return key;
    }

    @Override
    public void update(int thread, Op op) {
        RegisterCall call = RegisterCall.of(op);
        if (op.isInfo()) {
            unknown.merge(call.key(), 1, Integer::sum);
        } else if (op.isOk() && !call.isRead()) {
            acknowledged.put(call.key(), call.left());
            written.add(call.key());
        }
    }
}
