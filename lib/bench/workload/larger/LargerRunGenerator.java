package bench.workload.larger;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.history.Op;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/** Generates the operations of a larger run, until that many writes are acknowledged. */
public final class LargerRunGenerator implements Generator {

    /** A read of a set or a log costs as much as it returns, so no run has more than about this many. */
    private static final double MAX_READS = 60;

    /** A client whose request has failed waits longer and longer, so a node that refuses cannot use up a run. */
    private static final long FIRST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final RandomGenerator random;
    private final Keys keys;
    private final Operations operations;
    private final int writes;
    private final IntPredicate isWriter;
    private final Set<Integer> writingThreads = new HashSet<>();
    private final Map<Integer, Backoff> backoffs = new HashMap<>();
    private int acknowledged;

    /** It is drawn once for each operation, or the threads that may only read would make most of them. */
    private boolean isReadNext;

    private record Backoff(long nanos, long endNanos) {}

    /** @param hotNode the node that gets all writes, if there is one */
    public LargerRunGenerator(
            Function<Keys, Operations> ofWorkload,
            Settings settings,
            int writes,
            Optional<String> hotNode,
            RandomGenerator random) {
        this.random = random;
        this.keys = new Keys(random, Objects.requireNonNullElse(settings.keyCount(), 1), writes);
        this.operations = ofWorkload.apply(keys);
        this.writes = writes;
        this.isWriter = thread -> hotNode.isEmpty() || hotNode.get().equals(settings.nodeOf(thread));
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        writingThreads.remove(thread); // --without may have dropped the write that it has just drawn
        if (backoffs.get(thread) instanceof Backoff backoff && nowNanos < backoff.endNanos) {
            return null;
        }
        if (!isReadNext && (!isWriter.test(thread) || acknowledged + writingThreads.size() >= writes)) {
            return null;
        }
        Invocation next = isReadNext ? operations.read(thread) : write(thread);
        isReadNext = random.nextDouble() < Math.min(0.5, MAX_READS / (MAX_READS + writes));
        return next;
    }

    private Invocation write(int thread) {
        writingThreads.add(thread);
        keys.beginWrite(thread);
        return operations.write();
    }

    @Override
    public void update(int thread, Op op) {
        if (op.isInvoke()) {
            return;
        }
        operations.update(thread, op);
        boolean wasWrite = writingThreads.remove(thread);
        if (wasWrite && !op.isOk()) {
            keys.noteFailedWrite(thread);
        }
        if (op.error() != null && !RegisterCall.isNegativeAnswer(op)) {
            long nanos =
                    backoffs.get(thread) instanceof Backoff last
                            ? Math.min(2 * last.nanos, MAX_BACKOFF_NANOS)
                            : FIRST_BACKOFF_NANOS;
            backoffs.put(thread, new Backoff(nanos, op.time() + nanos));
        } else if (wasWrite && op.isOk()) {
            acknowledged++;
            backoffs.remove(thread);
        }
    }

    @Override
    public boolean isDone() {
        return acknowledged >= writes;
    }

    /** What clients do once the nodes have recovered. */
    public Optional<Generator> finalReads() {
        return operations.finalReads();
    }
}
