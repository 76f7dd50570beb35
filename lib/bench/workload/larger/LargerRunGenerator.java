package bench.workload.larger;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.history.Op;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/**
 * Generates the operations of a larger run, which goes on until a given number of writes are acknowledged
 * ({@code --writes}). It decides which client reads or writes, and when. The workload's {@link Operations} say what a
 * read or a write is.
 */
public final class LargerRunGenerator implements Generator {

    /** A read of a set or a log costs as much as it returns, so no run has more than about this many reads. */
    private static final double MAX_READS = 60;

    /** A run with few writes has, on average, one read for each write. */
    private static final double MAX_READ_PROBABILITY = 0.5;

    // After an error, a client waits before its next operation, and the wait doubles until one of its writes succeeds.
    // So a node that refuses all requests cannot use up a run.
    private static final long FIRST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final RandomGenerator random;
    private final Settings settings;
    private final Optional<String> hotNode;
    private final Keys keys;
    private final Operations operations;
    private final int targetWrites;
    private final double readProbability;

    /** The threads that have a write in flight. */
    private final Set<Integer> writingThreads = new HashSet<>();

    private final Map<Integer, Backoff> backoffByThread = new HashMap<>();
    private int acknowledgedWrites;

    /**
     * Whether the next operation is a read, whichever thread gets it. If each thread drew this when it asks, the
     * threads that may only read would make most of the operations.
     */
    private boolean isReadNext;

    /** A thread's latest wait after an error. */
    private record Backoff(long lengthNanos, long endNanos) {}

    /**
     * @param operationsFactory makes the workload's operations on the keys of this run
     * @param targetWrites      the number of acknowledged writes after which the run ends
     * @param hotNode           the node that gets all writes; empty if every node gets some
     */
    public LargerRunGenerator(
            Function<Keys, Operations> operationsFactory,
            Settings settings,
            int targetWrites,
            Optional<String> hotNode,
            RandomGenerator random) {
        this.random = random;
        this.settings = settings;
        this.hotNode = hotNode;
        this.keys = new Keys(random, Objects.requireNonNullElse(settings.keyCount(), 1), targetWrites);
        this.operations = operationsFactory.apply(keys);
        this.targetWrites = targetWrites;
        this.readProbability = Math.min(MAX_READ_PROBABILITY, MAX_READS / (MAX_READS + targetWrites));
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        // A thread that asks has no write in flight. It may still be listed if --without has dropped its last write.
        writingThreads.remove(thread);
        if (isBackingOff(thread, nowNanos)) {
            return null;
        }
        if (!isReadNext && !mayWrite(thread)) {
            return null;
        }

        Invocation operation = isReadNext ? operations.read(thread) : beginWrite(thread);
        isReadNext = random.nextDouble() < readProbability;
        return operation;
    }

    private boolean isBackingOff(int thread, long nowNanos) {
        Backoff backoff = backoffByThread.get(thread);
        return backoff != null && nowNanos < backoff.endNanos;
    }

    /** Whether this thread's node takes writes, and the run needs one more than those that are in flight. */
    private boolean mayWrite(int thread) {
        boolean takesWrites = hotNode.isEmpty() || hotNode.get().equals(settings.nodeOf(thread));
        return takesWrites && acknowledgedWrites + writingThreads.size() < targetWrites;
    }

    private Invocation beginWrite(int thread) {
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

        // An error such as "the key does not exist" is a regular answer, and no reason to wait.
        boolean needsBackoff = op.error() != null && !RegisterCall.isNegativeAnswer(op);
        if (needsBackoff) {
            backOff(thread, op.time());
        } else if (wasWrite && op.isOk()) {
            acknowledgedWrites++;
            backoffByThread.remove(thread);
        }
    }

    private void backOff(int thread, long errorNanos) {
        Backoff last = backoffByThread.get(thread);
        long lengthNanos = last == null ? FIRST_BACKOFF_NANOS : Math.min(2 * last.lengthNanos, MAX_BACKOFF_NANOS);
        backoffByThread.put(thread, new Backoff(lengthNanos, errorNanos + lengthNanos));
    }

    @Override
    public boolean isDone() {
        return acknowledgedWrites >= targetWrites;
    }

    /** Returns the generator of the reads that follow once the nodes have recovered, if the workload has any. */
    public Optional<Generator> finalReads() {
        return operations.finalReads();
    }
}
