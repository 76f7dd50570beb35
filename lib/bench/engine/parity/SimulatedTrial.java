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
import bench.run.budget.EarlyStops;
import bench.run.result.RunResult;
import bench.run.simulation.SimulatedLauncher;
import bench.workload.model.QuietRun.Transport;

/**
 * Starts a program's nodes in virtual time, sends them the requests of a {@link TrialClient}, and records the outcomes
 * as a {@link Trial}.
 *
 * <p>Each instance is one variant of that trial. The variants differ as real runs do: in their random numbers, in the
 * speed of the machine, and in the order of threads. So a problem that all variants have depends on none of these.
 *
 * @param paceMillis    the pause before each request
 * @param serviceMillis the latency of services such as lin-kv
 * @param slowThreads   selects the threads that stall by their number. The main thread is 1, and later ones count up
 */
record SimulatedTrial(long seed, int paceMillis, int serviceMillis, IntPredicate slowThreads) {

    private static final int MAIN_THREAD = 1;

    /** The variant that is always run: nothing in it is slow. */
    static final SimulatedTrial FIRST = withDelays(1, 0, 0);

    /** The variants that are run to see whether a problem of the first one is due to chance. */
    static final List<SimulatedTrial> OTHERS =
            List.of(
                    withDelays(2, 10, 10),
                    withDelays(3, 100, 200),
                    withDelays(4, 300, 2_000),
                    withDelays(5, 500, 0),
                    withSlowThreads(6, thread -> thread == MAIN_THREAD),
                    withSlowThreads(7, thread -> thread != MAIN_THREAD),
                    withSlowThreads(8, thread -> thread % 2 == 0),
                    withSlowThreads(9, thread -> thread % 2 == 1));

    /** How long the nodes run on after the last request. Most timers fire within a second. */
    static final Duration TIMER_WAIT = Duration.ofMillis(1_200);

    private static SimulatedTrial withDelays(long seed, int paceMillis, int serviceMillis) {
        return new SimulatedTrial(seed, paceMillis, serviceMillis, _ -> false);
    }

    private static SimulatedTrial withSlowThreads(long seed, IntPredicate slowThreads) {
        return new SimulatedTrial(seed, 0, 0, slowThreads);
    }

    /** Runs this variant with a player's nodes. */
    Trial run(Player player, TestOptions baseOptions) {
        TestOptions options = baseOptions.withSeed(seed).with(TestOption.SERVICE_LATENCY, serviceMillis);
        NodeFactory nodes = player.nodes();
        if (nodes instanceof ThreadedProgram program) {
            nodes = program.withStallStrategy(StallPlaces.inThreads(slowThreads));
        }

        TrialRecorder recorder = new TrialRecorder();
        try (NodeDisks disks = NodeDisks.temporary()) {
            Duration patience = player.patience();
            SimulatedLauncher launcher =
                    new SimulatedLauncher(options, nodes, disks::of, recorder, patience, List.of(), EarlyStops.NONE);
            launcher.sharing(player.longTurns());
            Duration pace = Duration.ofMillis(paceMillis);
            Consumer<Transport> client =
                    transport -> new TrialClient(recorder, transport, pace).run(options, TIMER_WAIT);
            RunResult run = Simulator.runQuietly(options, launcher, recorder, client);
            recorder.runEnded(run);

            // If the simulator gave up, any run that reaches the same code falls back to processes by itself. So the
            // missing reply is not a problem.
            boolean fallsBackToProcesses = run.simulatorGaveUp() && player.fallback().isPresent();
            if (!fallsBackToProcesses) {
                recorder.recordUnanswered();
            }
        }
        return recorder.trialSoFar();
    }
}
