package bench.run.stress;

import module java.base;
import bench.net.nemesis.Fates.Delays;
import bench.net.nemesis.Fates.Dice;
import bench.run.TestOptions;
import bench.run.TestRun;

/**
 * What {@code --stress} changes in a run. It asks nothing of a node that Maelstrom does not ask, but leaves less to
 * luck:
 *
 * <ul>
 * <li>Clients ask in bursts: some operations begin in the same nanosecond, and the pauses between bursts are longer.
 * <li>A burst begins early if a timer makes a node send. So requests arrive while the node waits for the answer.
 * <li>Some messages are late, and those of other links overtake them, as if a node's process were slow for a moment.
 * <li>seq-kv often shows a client nothing newer than it has seen. Maelstrom's may do so, too, but rarely.
 * <li>The topology comes up to 300 ms after {@code init}, as when Maelstrom waits for a slow node.
 * <li>In half of the runs, a goroutine sometimes stalls before it takes a lock, so that others run between two of its
 * critical sections; and while it writes to a map, so that Go notices another one that uses the map without a lock.
 * <li>Each partition cuts something. On two nodes, half of Maelstrom's do not.
 * <li>Faults last until the time limit. If they ended with the last burst, its messages would still get through.
 * <li>The node that lacks the most values of a set is asked last, because only the last read counts.
 * <li>Where final reads decide, there are several rounds of work, quiet and final reads, because starting the nodes
 * takes longer than simulating a second of their work.
 * </ul>
 */
public final class Stress {

    /** All rounds together. */
    private static final long WORK_SECONDS = 8;

    /** No official test lasts longer. */
    private static final long LONG_SECONDS = 30;

    private static final List<Delays> DELAYS =
            List.of(Delays.NONE, new Delays(0.1, 0), new Delays(0, 0.25), new Delays(0.1, 0.25));

    private static final long SETUP_STEP_NANOS = 100_000_000;
    private static final int MOST_SETUP_STEPS = 3;

    private Stress() {
    }

    /**
     * When the workload sets up the nodes. The first operation follows at once, so the first step of a plan says it,
     * too. That repeats a run exactly, and lets the shrinker find out whether the pause matters.
     */
    public static long setupNanos(TestOptions test) {
        long steps = test.plan() == null ? new SplittableRandom(test.seed()).nextInt(MOST_SETUP_STEPS + 1)
                : test.plan().beginNanos() / SETUP_STEP_NANOS;
        return Math.min(steps, MOST_SETUP_STEPS) * SETUP_STEP_NANOS;
    }

    /** Stalls cost time, and keep apart what would happen at the same moment. So not all runs have them. */
    public static boolean stalls(TestOptions test) {
        return test.stress() && Dice.of(test.seed(), "stalls").nextBoolean();
    }

    public static int rounds(long workSeconds) {
        return (int) Math.max(1, WORK_SECONDS / workSeconds);
    }

    /** How long clients work in a round. A node with a timer of a second must not always be done in time. */
    public static long roundNanos(RandomGenerator random, long meanNanos) {
        return meanNanos / 2 + random.nextLong(meanNanos);
    }

    /** How long nodes can recover. After a very long cut, one that waits longer before each try needs more time. */
    public static long recoveryNanos(long workSeconds) {
        return workSeconds > LONG_SECONDS ? TimeUnit.SECONDS.toNanos(workSeconds) : TestRun.RECOVERY_NANOS;
    }

    /** Which messages of a run are late. A bug may need some order that only one of these mixes has. */
    public static Delays delays(RandomGenerator random) {
        return DELAYS.get(random.nextInt(DELAYS.size()));
    }
}
