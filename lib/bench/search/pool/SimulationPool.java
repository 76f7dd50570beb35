package bench.search.pool;

import module java.base;
import bench.base.os.CpuAffinity;
import bench.engine.sim.Player;
import bench.run.Simulator;

/**
 * A pool of threads that simulate runs of one program in parallel, within this JVM. Each thread has a {@link Player} of
 * its own, which makes the runs.
 *
 * <p>The randomized runs, the exhaustive search and {@code maelstrom why} use this pool. Where runs must be isolated
 * from the bench, {@link SeedPool} does the same with processes.
 */
public final class SimulationPool implements AutoCloseable {

    private final int size;
    private final ThreadLocal<Player> players;
    private final ThreadPoolExecutor threads;

    /**
     * How many carriers this pool has added to the JVM. A carrier is a platform thread on which virtual threads run.
     * Guarded by {@code this}.
     */
    private int addedCarriers;

    /** @param newPlayer is called once by each thread, before its first task */
    public SimulationPool(int size, Supplier<Player> newPlayer) {
        this.size = size;
        this.players = ThreadLocal.withInitial(() -> prepareThread(newPlayer));
        this.threads =
                new ThreadPoolExecutor(
                        size, size, /* keepAliveTime= */ 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        // A thread inherits its creator's CPU affinity, and the first task may come from a pinned simulator thread.
        threads.prestartAllCoreThreads();
    }

    /**
     * Returns the player for the current thread. If the nodes are processes, this also pins the thread to a processor.
     * The processes inherit that, which saves pinning each of them in each run.
     */
    private Player prepareThread(Supplier<Player> newPlayer) {
        Player player = newPlayer.get();
        if (size > 1 && hasProcessesAsNodes(player)) {
            CpuAffinity.pinThread();
        }
        return player;
    }

    /** Whether the nodes are processes. Those are simulated on a platform thread, and others on virtual threads. */
    private static boolean hasProcessesAsNodes(Player player) {
        return player.nodes().thread() instanceof Thread.Builder.OfPlatform;
    }

    /** Returns the number of threads. */
    public int size() {
        return size;
    }

    /** Starts a task on the next free thread, and gives it that thread's player. */
    public <T> CompletableFuture<T> submit(Function<Player, T> task) {
        Supplier<T> withPlayer =
                () -> {
                    reserveCarriers();
                    return task.apply(players.get());
                };
        return CompletableFuture.supplyAsync(withPlayer, threads);
    }

    /**
     * Keeps one thread idle, so that the caller has a free core for a run of its own. The caller gives the thread back
     * by counting down the returned latch.
     */
    public CountDownLatch lendThread() {
        CountDownLatch returned = new CountDownLatch(1);
        threads.submit(() -> {
            returned.await();
            return null;
        });
        return returned;
    }

    /** Runs a task for each input in parallel, and returns the results in the order of the inputs. */
    public <I, T> List<T> map(List<I> inputs, BiFunction<Player, I, T> task) throws InterruptedException {
        List<Future<T>> futures = new ArrayList<>();
        for (I input : inputs) {
            futures.add(submit(player -> task.apply(player, input)));
        }

        List<T> results = new ArrayList<>();
        for (Future<T> future : futures) {
            results.add(await(future));
        }
        return results;
    }

    /** Waits for a task, and returns its result. If the task has thrown a runtime exception, this throws it, too. */
    public static <T> T await(Future<T> task) throws InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    /**
     * Makes sure that the JVM has a carrier of virtual threads for each simulation of this pool. It adds one less
     * than the pool's size: the thread that owns the pool has a carrier already, and only waits while all of the pool's
     * threads work.
     */
    private synchronized void reserveCarriers() {
        if (addedCarriers < size - 1) {
            addedCarriers = size - 1;
            Simulator.reserveCarriers(addedCarriers);
        }
    }

    private synchronized void releaseCarriers() {
        if (addedCarriers > 0) {
            Simulator.reserveCarriers(-addedCarriers);
            addedCarriers = 0;
        }
    }

    /** Cancels the runs that are in progress, and waits until they have ended. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        releaseCarriers();
    }
}
