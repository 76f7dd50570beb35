package bench.verify.steps;

import module java.base;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.node.jvm.ClassFiles;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmSearch;

/**
 * Lets a search begin on the other cores while its official run is made and explained. Its runs count in their usual
 * order, so the result does not depend on how far they get.
 */
final class EarlySearch implements AutoCloseable {

    private final SimulationPool pool;
    private final CountDownLatch lentThread;
    private final ExecutorService searcher = Executors.newSingleThreadExecutor();

    EarlySearch(SimulationPool pool) {
        this.pool = pool;
        this.lentThread = pool.lendThread();
    }

    /**
     * Whether other runs cannot disturb the official one. Any other program may use a fixed file or port, or may move
     * to processes in the middle of a test.
     */
    static boolean suits(SimEngine engine, Request request) {
        return engine.runtime(request) instanceof NodeRuntime.SharedJvm jvm
                && engine.isDeterministic(request)
                && !engine.context().isDebugged()
                && !ClassFiles.usesFiles(jvm.build().jar(), _ -> true)
                && jvm.build().libraries().stream().allMatch(ClassFiles::belongToBench);
    }

    /** Any thread may call it. A run that throws does so again for whoever continues the search. */
    synchronized void begin(SwarmSearch search, OptionalInt count) {
        if (!searcher.isShutdown()) {
            searcher.submit(() -> search.playAhead(count, pool));
        }
    }

    /** Hands over the search and its pool, with the runs that have begun. Empty if that is closed or taken. */
    synchronized Optional<SimulationPool> takePool() {
        Optional<SimulationPool> open = searcher.isShutdown() ? Optional.empty() : Optional.of(pool);
        searcher.shutdownNow();
        searcher.close();
        lentThread.countDown();
        return open;
    }

    @Override
    public void close() {
        takePool().ifPresent(SimulationPool::close);
    }
}
