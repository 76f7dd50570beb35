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

    static Stress of(TestOptions test) {
        return test.stress() ? new SeededStress(test) : NONE;
    }

    // ---- nodes and services ----

    /** Whether goroutines and Java's threads may stall, as before they take a lock or use shared data. */
    default boolean stallsThreads() {
        return false;
    }

    /** Whether staggered starts are only microseconds apart. */
    default boolean startsNodesTogether() {
        return false;
    }

    /** Whether seq-kv often shows a client nothing newer than it has already seen. */
    default boolean lagsSeqKv() {
        return false;
    }

    /** Runs the workload's setup, such as the topology, after all nodes have answered {@code init}. */
    default void scheduleSetup(EventLoop loop, Runnable setup) {
        setup.run();
    }

    // ---- clients ----

    /** Whether clients follow {@link Requests#singleUseKeys}. */
    default boolean hasSingleUseKeys() {
        return false;
    }

    default Generator.Factory generator(Requests requests) {
        return requests.official();
    }

    /** When the operations of one phase begin. */
    default Stagger stagger(RandomGenerator random, long meanPauseNanos) {
        return new Stagger.Uniform(random, meanPauseNanos);
    }

    /** The journal for the network. It may call {@code hurry} to let the next operations begin early. */
    default Journal watchNetwork(EventLoop loop, Journal journal, Runnable hurry) {
        return journal;
    }

    // ---- faults ----

    /** Whether a partition that separates no nodes is drawn again. */
    default boolean redrawsEmptyPartitions() {
        return false;
    }

    /** Which messages are late during one round of work. */
    default Delays messageDelays(RandomGenerator random) {
        return Delays.NONE;
    }

    // ---- phases ----

    /** How many rounds of work, recovery and final operations come before the last one. */
    default int extraRounds(Workload workload) {
        return 0;
    }

    /** How long clients work in such a round. */
    default long extraRoundNanos(RandomGenerator random, long limitNanos) {
        return limitNanos;
    }

    /** The quiet period between the last fault and the final operations. */
    default long recoveryNanos() {
        return Faults.RECOVERY_NANOS;
    }

    default Supplier<Generator> finalGenerator(FinalPhase phase) {
        return phase.official();
    }
}
