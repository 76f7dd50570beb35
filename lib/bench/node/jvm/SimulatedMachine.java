package bench.node.jvm;

import module java.base;
import bench.node.LeftoverFiles;
import bench.node.NodeClock;
import bench.node.NodeContext;
import bench.node.jvm.rewrite.Machine;
import bench.node.jvm.rewrite.SyncTracker;

/**
 * Gives an in-process node its own wall clock, random numbers, identity hash codes, thread ids and system properties.
 *
 * <p>The node's rewritten code calls these methods in place of the JDK's, whose results would differ from run to run or
 * be shared by all nodes. A subclass adds what depends on how the node is scheduled, such as sleeping.
 */
public abstract class SimulatedMachine extends Machine {
    /**
     * How many loop iterations count as one millisecond of computing. A node that never waits is stopped after a number
     * of iterations, because a real timeout would depend on the computer's speed. An empty loop is about ten times as
     * fast as this rate.
     */
    private static final long ITERATIONS_PER_MILLI = 110_000;

    /** How many loop iterations the node may execute without waiting, before it is stopped. */
    protected final long maxIterations;

    private final NodeContext context;

    /** Separate from the node's random numbers, so that printing an object's hash code does not shift those. */
    private final RandomGenerator hashGenerator;

    /** Decides the iteration order of the node's immutable sets and maps. */
    private final int salt;

    private final Map<Object, Integer> hashCodes = new IdentityHashMap<>();

    /** Maps a thread's real id to the id that the node sees. Those count from 1, in the order of their first use. */
    private final Map<Long, Long> threadIds = new HashMap<>();

    private final Properties properties;
    private final LeftoverFiles leftovers;

    /** Present under {@code --power-loss}. */
    private final Optional<SyncTracker> syncs;

    protected SimulatedMachine(NodeContext context, JavaOptions options, LeftoverFiles leftovers) {
        this.context = context;
        this.maxIterations = context.stuckTimeout().toMillis() * ITERATIONS_PER_MILLI;
        this.hashGenerator = new SplittableRandom(~context.random().seed());
        this.salt = hashGenerator.nextInt();
        this.properties = options.newProperties();
        this.leftovers = leftovers;
        this.syncs = context.faults().lossyDisk().map(SyncTracker::new);
    }

    @Override
    protected Optional<SyncTracker> syncs() {
        return syncs;
    }

    @Override
    protected void changes(File file) {
        leftovers.add(file);
    }

    @Override
    protected Instant wallTime() {
        long nanosSince1970 =
                NodeClock.WALL_EPOCH_NANOS + nanoTime() - context.faults().wallClockLagNanos().getAsLong();
        return Instant.EPOCH.plusNanos(nanosSince1970);
    }

    @Override
    protected RandomGenerator random() {
        return context.random();
    }

    @Override
    protected Properties properties() {
        return properties;
    }

    @Override
    protected int identityHashCode(Object object) {
        return hashCodes.computeIfAbsent(object, _ -> hashGenerator.nextInt(Integer.MAX_VALUE));
    }

    @Override
    protected long threadId(Thread thread) {
        return threadIds.computeIfAbsent(thread.threadId(), _ -> threadIds.size() + 1L);
    }

    @Override
    protected int salt() {
        return salt;
    }
}
