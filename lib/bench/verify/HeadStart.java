package bench.verify;

import module java.base;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.node.jvm.ClassFiles;
import bench.search.pool.SimulationPool;

/**
 * Lets a search begin on the other cores while its official run is made and explained. Its runs count only afterwards,
 * and in their usual order, so the result does not depend on how far they get.
 */
final class HeadStart implements AutoCloseable {

    private final SimulationPool pool;
    private final CountDownLatch lentThread;
    private boolean isOver;

    HeadStart(SimulationPool pool) {
        this.pool = pool;
        this.lentThread = pool.lendThread();
    }

    /**
     * Whether other runs cannot disturb the official one. Any other program may use a fixed file or port, or may move
     * to processes in the middle of a test.
     */
    static boolean suits(SimEngine engine, Request request) {
        return engine.runtime(request) instanceof NodeRuntime.SharedJvm jvm && engine.isDeterministic(request)
                && !engine.context().isDebugged() && !ClassFiles.usesFiles(jvm.build().jar(), _ -> true)
                && jvm.build().libraries().stream().allMatch(ClassFiles::belongToBench);
    }

    /** Any thread may call it. */
    synchronized void begin(Consumer<SimulationPool> runs) {
        if (!isOver) {
            runs.accept(pool);
        }
    }

    /** Hands over the pool, with all its threads and the runs that have begun. Empty if that is closed or taken. */
    synchronized Optional<SimulationPool> takePool() {
        Optional<SimulationPool> open = isOver ? Optional.empty() : Optional.of(pool);
        isOver = true;
        lentThread.countDown();
        return open;
    }

    @Override
    public void close() {
        takePool().ifPresent(SimulationPool::close);
    }
}
