package bench.search.pool;

import module java.base;
import bench.base.os.CpuAffinity;
import bench.engine.sim.Player;
import bench.run.Simulator;

/**
 * Threads that simulate runs of one program in this JVM, each with a {@link Player} of its own. Randomized runs, the
 * exhaustive search and {@code why} use it. {@link SeedPool} does the same with processes, where runs must be isolated.
 */
public final class SimulationPool implements AutoCloseable {

    private final int size;
    private final ThreadLocal<Player> players;
    private final ThreadPoolExecutor threads;
    private int addedCarriers;

    /** @param players is called by each thread before its first task */
    public SimulationPool(int size, Supplier<Player> players) {
        this.size = size;
        this.players = ThreadLocal.withInitial(() -> pinned(players.get()));
        this.threads = new ThreadPoolExecutor(size, size, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        threads.prestartAllCoreThreads(); // a simulator may submit the first task, and would pass on its CPU affinity
    }

    /** Nodes that are processes inherit the thread's processor, which saves pinning each of them in each run. */
    private Player pinned(Player player) {
        if (size > 1 && player.nodes().thread() instanceof Thread.Builder.OfPlatform) {
            CpuAffinity.pinThread();
        }
        return player;
    }

    public int size() {
        return size;
    }

    /** Starts a task on the next free thread. */
    public <T> CompletableFuture<T> submit(Function<Player, T> task) {
        return CompletableFuture.supplyAsync(
                () -> {
                    reserveCarriers();
                    return task.apply(players.get());
                },
                threads);
    }

    /** Keeps one thread idle until the latch opens, so that the owner has a core for a run of its own. */
    public CountDownLatch lendThread() {
        CountDownLatch isReturned = new CountDownLatch(1);
        threads.submit(() -> {
            isReturned.await();
            return null;
        });
        return isReturned;
    }

    /** Runs a task for each input, and returns the results in the order of the inputs. */
    public <I, T> List<T> map(List<I> inputs, BiFunction<Player, I, T> task) throws InterruptedException {
        List<T> results = new ArrayList<>();
        for (Future<T> each : inputs.stream().map(input -> submit(player -> task.apply(player, input))).toList()) {
            results.add(await(each));
        }
        return results;
    }

    /** Waits for a task, and throws what it has thrown. */
    public static <T> T await(Future<T> task) throws InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    /** The thread that owns the pool has a carrier already, and only waits while all of the pool's threads work. */
    private synchronized void reserveCarriers() {
        if (addedCarriers < size - 1) {
            addedCarriers = size - 1;
            Simulator.reserveCarriers(addedCarriers);
        }
    }

    /** Cancels the runs that are going on, and waits until they have ended. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        synchronized (this) {
            if (addedCarriers > 0) {
                Simulator.reserveCarriers(-addedCarriers);
                addedCarriers = 0;
            }
        }
    }
}
