package bench.verify.steps;

import module java.base;
import bench.base.Context;
import bench.engine.Host;
import bench.engine.sim.NodeRuntime;
import bench.node.jvm.ClassFiles;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmSearch;

/**
 * Starts the randomized runs of a search on the idle cores, while the official run is still being made and explained.
 * The search step later takes over the pool of threads, with the runs that are in it.
 *
 * <p>This only saves time. The runs count in their usual order, so the result does not depend on how far they get.
 */
final class EarlySearch implements AutoCloseable {

    private final SimulationPool pool;

    /** Until this latch opens, one thread of the pool stays idle, which leaves a core for the official run. */
    private final CountDownLatch idleThreadLatch;

    /** The thread that drives the search. It is shut down when the pool is handed over. */
    private final ExecutorService searcher = Executors.newSingleThreadExecutor();

    EarlySearch(SimulationPool pool) {
        this.pool = pool;
        this.idleThreadLatch = pool.lendThread();
    }

    /**
     * Whether other runs of this program can safely be made beside its official run. That holds only for in-process
     * Java that cannot reach anything outside its nodes. Any other program may use a fixed file or port.
     */
    static boolean isSafeFor(Host host, Context context) {
        if (!host.isDeterministic() || context.isDebugged()) {
            return false;
        }
        return switch (host.runtime()) {
            case NodeRuntime.SharedJvm script -> isSelfContained(script);
            case NodeRuntime.ThreadedJvm jvm -> jvm.program().isSelfContained();
            default -> false;
        };
    }

    /** Whether a script on the helper uses no libraries of its own, and no files but those on its disk. */
    private static boolean isSelfContained(NodeRuntime.SharedJvm script) {
        boolean mayShareFiles = ClassFiles.makesPaths(script.build().jar());
        return !mayShareFiles && script.build().libraries().stream().allMatch(ClassFiles::isJackson);
    }

    /**
     * Starts the search in the background, unless the pool has been handed over. Any thread may call this. An exception
     * of a run is not reported here, but thrown again when the search step gets to that run.
     *
     * @param count how many runs the user has asked for, if any
     */
    synchronized void begin(SwarmSearch search, OptionalInt count) {
        if (!searcher.isShutdown()) {
            searcher.submit(() -> search.runInBackground(count, pool));
        }
    }

    /**
     * Stops driving the search, and hands over the pool with the runs that have begun. The caller must close the pool.
     * Returns empty if the pool has been taken or closed before.
     */
    synchronized Optional<SimulationPool> takePool() {
        boolean wasTaken = searcher.isShutdown();
        searcher.shutdownNow();
        searcher.close(); // waits until the thread has ended
        idleThreadLatch.countDown();
        return wasTaken ? Optional.empty() : Optional.of(pool);
    }

    /** Cancels the runs, unless their pool has been handed over. */
    @Override
    public void close() {
        takePool().ifPresent(SimulationPool::close);
    }
}
