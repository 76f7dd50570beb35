package bench.run.stress;

import module java.base;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.net.nemesis.Fates.Delays;
import bench.net.nemesis.Faults;
import bench.run.TestOptions;
import bench.run.client.Stagger;
import bench.workload.Workload;
import bench.workload.generator.FinalPhase;
import bench.workload.generator.Generator;
import bench.workload.generator.Requests;

/**
 * The points at which {@code --stress} makes a run harder, like FoundationDB's BUGGIFY. Each method is a hook, and its
 * default is what Maelstrom does. {@link #NONE} keeps all defaults, and {@link SeededStress} overrides them.
 */
public interface Stress {

    Stress NONE = new Stress() {};

    static Stress of(TestOptions options) {
        return options.stress() ? new SeededStress(options) : NONE;
    }

    // ---- nodes and services ----

    /** Whether goroutines and Java's threads may stall, as before they take a lock or use shared data. */
    default boolean stallsThreads() {
        return false;
    }

    /** Whether simulated nodes start only microseconds apart, instead of up to a second. */
    default boolean startsNodesTogether() {
        return false;
    }

    /** Whether seq-kv often shows a client nothing newer than it has already seen. */
    default boolean lagsSeqKv() {
        return false;
    }

    /** Lets time pass between the last answer to {@code init} and the workload's setup, such as the topology. */
    default void delaySetup(EventLoop loop) {}

    // ---- clients ----

    /** Whether clients write each key only a few times, so that no later write can hide a lost one. */
    default boolean hasSingleUseKeys() {
        return false;
    }

    /** Chooses which of the workload's generators makes the clients' operations. */
    default Generator.Factory generator(Requests requests) {
        return requests.official();
    }

    /** Returns what decides when the operations of one phase begin. */
    default Stagger stagger(RandomGenerator random, long meanPauseNanos) {
        return new Stagger.Uniform(random, meanPauseNanos);
    }

    /**
     * Returns the journal that the network should write to, which passes all events on to {@code journal}. It may call
     * {@code hurry} to let the clients' next operations begin early.
     */
    default Journal watchNetwork(EventLoop loop, Journal journal, Runnable hurry) {
        return journal;
    }

    // ---- faults ----

    /** Whether a partition that separates no nodes is drawn again. */
    default boolean redrawsEmptyPartitions() {
        return false;
    }

    /** Chooses which messages are late during one round of work; see {@link #extraRounds}. */
    default Delays messageDelays(RandomGenerator random) {
        return Delays.NONE;
    }

    // ---- phases ----

    /** Returns how many rounds come before the last one. A round is client work, recovery, and final operations. */
    default int extraRounds(Workload workload) {
        return 0;
    }

    /** Returns how long clients work in an extra round, given the test's time limit. */
    default long extraRoundNanos(RandomGenerator random, long limitNanos) {
        return limitNanos;
    }

    /** Returns the length of the quiet period between the last fault and the final operations. */
    default long recoveryNanos() {
        return Faults.RECOVERY_NANOS;
    }

    /** Chooses the final operations, such as the last read of each client. */
    default Supplier<Generator> finalGenerator(FinalPhase phase) {
        return phase.official();
    }
}
