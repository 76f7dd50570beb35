package bench.engine.parity;

import module java.base;
import bench.engine.sim.Player;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.node.threads.ThreadedProgram;
import bench.node.threads.stall.StallPlaces;
import bench.run.Simulator;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.run.simulation.SimulatedLauncher;

/**
 * Makes a {@link Trial} in virtual time. The instances differ as real runs do: in their random numbers, the speed of
 * the machine, and the order of threads. So a problem that all of them have depends on none of these.
 *
 * @param paceMillis    the pause before each request
 * @param serviceMillis how long a service such as lin-kv takes
 * @param slowThreads   chooses threads by their numbers, which are 1 for the main thread, and then count up
 */
record SimulatedTrial(long seed, int paceMillis, int serviceMillis, IntPredicate slowThreads) {

    static final SimulatedTrial FIRST = new SimulatedTrial(1, 0, 0, _ -> false);
    static final List<SimulatedTrial> OTHERS =
            List.of(
                    new SimulatedTrial(2, 10, 10, _ -> false),
                    new SimulatedTrial(3, 100, 200, _ -> false),
                    new SimulatedTrial(4, 300, 2_000, _ -> false),
                    new SimulatedTrial(5, 500, 0, _ -> false),
                    new SimulatedTrial(6, 0, 0, thread -> thread == 1),
                    new SimulatedTrial(7, 0, 0, thread -> thread != 1),
                    new SimulatedTrial(8, 0, 0, thread -> thread % 2 == 0),
                    new SimulatedTrial(9, 0, 0, thread -> thread % 2 == 1));

    /** Most timers fire within a second. */
    static final Duration FOR_TIMERS = Duration.ofMillis(1_200);

    Trial run(Player player, TestOptions test) {
        TestOptions options = test.withSeed(seed).with(TestOption.SERVICE_LATENCY, serviceMillis);
        NodeFactory nodes =
                player.nodes() instanceof ThreadedProgram program
                        ? program.stallingAt(StallPlaces.inThreads(slowThreads))
                        : player.nodes();
        TrialRecorder recorder = new TrialRecorder();
        try (NodeDisks disks = NodeDisks.temporary()) {
            RunResult run =
                    Simulator.runQuietly(
                            options,
                            new SimulatedLauncher(options, nodes, disks::of, recorder, player.patience(), List.of())
                                    .sharing(player.longTurns()),
                            recorder,
                            to ->
                                    new TrialClient(recorder, to, Duration.ofMillis(paceMillis))
                                            .run(options, FOR_TIMERS));
            recorder.ended(run);
            if (!run.gaveUp() || player.fallback().isEmpty()) { // or else each run that gets there falls back by itself
                recorder.recordUnanswered();
            }
        }
        return recorder.trial();
    }
}
