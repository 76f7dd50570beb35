package bench.workload.generator;

import module java.base;
import bench.history.Op;

/**
 * A generator that gives each key a few operations, and never uses the key again. In other runs, a later write usually
 * covers up a write that was lost. Here the loss is still there when the bench reads all keys after the test.
 *
 * <p>The client threads form groups, and each group works on one key at a time. A group may be a single thread, or all
 * threads of one node.
 */
public class SingleUseKeys implements Generator {

    private final int groups;
    private final LongFunction<List<Invocation>> operationsOfKey;

    /** For each group, the operations that remain for its current key. */
    private final Map<Integer, Queue<Invocation>> remainingByGroup = new HashMap<>();

    private long nextKey;

    /**
     * @param groups          the number of groups. Thread {@code t} belongs to group {@code t % groups}
     * @param operationsOfKey returns all operations for a new key, in order
     */
    public SingleUseKeys(int groups, LongFunction<List<Invocation>> operationsOfKey) {
        this.groups = groups;
        this.operationsOfKey = operationsOfKey;
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        Queue<Invocation> remaining = remainingByGroup.computeIfAbsent(thread % groups, _ -> new ArrayDeque<>());
        if (remaining.isEmpty()) {
            remaining.addAll(operationsOfKey.apply(nextKey++));
        }
        return remaining.remove();
    }

    /**
     * Abandons a group's key after an error. The remaining operations may depend on the failed one, as a poll depends
     * on the assignment before it.
     */
    @Override
    public void update(int thread, Op op) {
        if (op.error() != null) {
            remainingByGroup.remove(thread % groups);
        }
    }
}
