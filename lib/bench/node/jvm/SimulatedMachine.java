package bench.node.jvm;

import module java.base;
import bench.node.LeftoverFiles;
import bench.node.NodeClock;
import bench.node.NodeContext;
import bench.node.jvm.rewrite.Machine;
import bench.node.jvm.rewrite.SyncReports;

/** The wall clock, the random numbers and the properties of a node that runs in the bench's JVM. */
public abstract class SimulatedMachine extends Machine {
    /** Turns the time that a node may compute into loop iterations. An empty loop is about ten times as fast. */
    private static final long ITERATIONS_PER_MILLI = 110_000;

    protected final long maxIterations;

    private final NodeContext around;

    /** Separate from the node's random numbers, so that printing an object does not change those. */
    private final RandomGenerator hashes;

    private final int salt;
    private final Map<Object, Integer> hashCodes = new IdentityHashMap<>();
    private final Map<Long, Long> threadIds = new HashMap<>();
    private final Properties properties;
    private final LeftoverFiles leftovers;
    private final Optional<SyncReports> syncs;

    protected SimulatedMachine(NodeContext around, JavaOptions options, LeftoverFiles leftovers) {
        this.around = around;
        this.maxIterations = around.patience().toMillis() * ITERATIONS_PER_MILLI;
        this.hashes = new SplittableRandom(~around.random().seed());
        this.salt = hashes.nextInt();
        this.properties = options.newProperties();
        this.leftovers = leftovers;
        this.syncs = around.lossyDisk().map(SyncReports::new);
    }

    @Override
    protected Optional<SyncReports> syncs() {
        return syncs;
    }

    @Override
    protected void changes(File file) {
        leftovers.add(file);
    }

    @Override
    protected Instant wallTime() {
        return Instant.EPOCH.plusNanos(NodeClock.WALL_EPOCH_NANOS + nanoTime() - around.wallLag().getAsLong());
    }

    @Override
    protected RandomGenerator random() {
        return around.random();
    }

    @Override
    protected Properties properties() {
        return properties;
    }

    @Override
    protected int identityHashCode(Object object) {
        return hashCodes.computeIfAbsent(object, _ -> hashes.nextInt(Integer.MAX_VALUE));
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
