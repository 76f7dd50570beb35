package bench.workload.generator;

import module java.base;
import bench.history.Op;
import bench.workload.Settings;

/**
 * Chooses the operations that clients invoke. Clients run on numbered threads. Whenever one is free, the bench may ask
 * {@link #next} for its next operation, and it reports what becomes of each operation to {@link #update}.
 */
public interface Generator {

    /** Makes the generator of one run, which draws all its choices from {@code random}. */
    interface Factory {
        Generator create(RandomGenerator random);
    }

    /**
     * Returns the next operation for this thread, or null if there is none at the moment.
     *
     * @param nowNanos the current time of the run, on the same clock as {@link Op#time}
     */
    Invocation next(int thread, long nowNanos);

    /** Called when an operation of this generator begins, and again when it ends. */
    default void update(int thread, Op op) {}

    /** Whether no thread will ever get another operation. */
    default boolean isDone() {
        return false;
    }

    /** Returns the generator that goes back to earlier keys after all faults; empty if none does. */
    default Optional<Generator> revisitKeys() {
        return Optional.empty();
    }

    /** Returns an endless generator that takes each operation from a random one of the choices, all equally likely. */
    static Generator mix(RandomGenerator random, List<Supplier<Invocation>> choices) {
        return (_, _) -> choices.get(random.nextInt(choices.size())).get();
    }

    /**
     * Returns a generator for the final reads of a run with {@code --writes}. It deals them out to the first client of
     * each node.
     */
    static Generator finalReads(Settings settings, List<Invocation> reads) {
        return new DealtOperations(settings.countNodesWithClients(), reads.stream().map(Invocation::asFinal).toList());
    }
}
