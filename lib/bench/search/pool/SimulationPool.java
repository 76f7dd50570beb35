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
 *
 * <p>A <i>carrier</i> is a platform thread on which virtual threads run. The virtual threads of one simulation take
 * turns, so a simulation keeps exactly one carrier busy. With too few carriers, simulations wait for each other. With
 * too many, idle carriers take threads from busy ones. So the pool adds carriers to the JVM for as long as it works.
 */
public final class SimulationPool implements AutoCloseable {

    private final int size;
    private final ThreadLocal<Player> players;
    private final ThreadPoolExecutor threads;

    /** How many carriers this pool has added to the JVM. */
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
     * Returns the player for the current thread. If the player simulates on platform threads, as it does for nodes that
     * are processes, this also pins the current thread to a processor. The threads and processes that it starts inherit
     * that, which saves pinning each of them in each run.
     */
    private Player prepareThread(Supplier<Player> newPlayer) {
        Player player = newPlayer.get();
        if (size > 1 && simulatesOnPlatformThreads(player)) {
            CpuAffinity.pinThread();
        }
        return player;
    }

    private static boolean simulatesOnPlatformThreads(Player player) {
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
                    // The pool's owner has a carrier already, and only waits while all of the pool's threads work.
                    setAddedCarriers(size - 1);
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

    /** Cancels the runs that are in progress, and waits until they have ended. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        setAddedCarriers(0);
    }

    private synchronized void setAddedCarriers(int count) {
        if (count != addedCarriers) {
            Simulator.reserveCarriers(count - addedCarriers); // a negative number removes carriers
            addedCarriers = count;
        }
    }
}
