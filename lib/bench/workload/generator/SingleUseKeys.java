package bench.workload.generator;

import module java.base;
import bench.history.Op;

/**
 * Gives each key a few operations, and never uses it again. In other runs, a later write usually covers up a write that
 * was lost. Here the loss is still there for the audit.
 */
public class SingleUseKeys implements Generator {

    private final int owners;
    private final LongFunction<List<Invocation>> operationsOfKey;
    private final Map<Integer, Queue<Invocation>> byOwner = new HashMap<>();
    private long nextKey;

    /** @param owners thread {@code t} works on the key of owner {@code t % owners} */
    public SingleUseKeys(int owners, LongFunction<List<Invocation>> operationsOfKey) {
        this.owners = owners;
        this.operationsOfKey = operationsOfKey;
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        Queue<Invocation> operations = byOwner.computeIfAbsent(thread % owners, _ -> new ArrayDeque<>());
        if (operations.isEmpty()) {
            operations.addAll(operationsOfKey.apply(nextKey++));
        }
        return operations.remove();
    }

    /** After an error, the rest of a key's operations may lack what they build on, such as a client's position. */
    @Override
    public void update(int thread, Op op) {
        if (op.error() != null) {
            byOwner.remove(thread % owners);
        }
    }
}
