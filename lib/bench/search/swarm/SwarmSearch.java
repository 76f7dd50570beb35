package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.CostModel;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmResult.Failure;

/**
 * Looks for a failure that the official run of a test misses, in the runs of a {@link SwarmPlan}. Several run at a
 * time, but their results count in the order of the plan. So neither the number of cores nor the load changes what
 * the search finds.
 */
public final class SwarmSearch implements AutoCloseable {

    /** How many runs may end before an earlier one does. */
    private static final int WINDOW = 64;

    private final SimulationPool pool;
    private final CostModel costs;
    private final RunsPerWorkload mix;
    private final SwarmPlan plan;
    private final List<Failure> failures = new ArrayList<>();
    private int played;
    private int unjudged;

    /** @param run is kept only if it failed */
    private record Ended(Status status, Optional<RecordedRun> run) {
    }

    /**
     * @param official its seed decides the search
     * @param pool     is closed with the search
     * @param choice   chooses the mix, and may run the node to do so
     */
    public SwarmSearch(TestOptions official, SimulationPool pool, CostModel costs,
                       Function<Player, RunsPerWorkload> choice) throws InterruptedException {
        this.pool = pool;
        this.costs = costs;
        try {
            this.mix = SimulationPool.await(pool.submit(choice));
        } catch (InterruptedException | RuntimeException e) {
            pool.close();
            throw e;
        }
        this.plan = SwarmPlan.of(official, mix.tests(), costs);
    }

    /** How many runs a whole search has. */
    public int size() {
        return plan.tests().size();
    }

    /** How many of the first runs cost no more than this together. */
    public int runsWithin(double millis) {
        return SwarmPlan.countWithin(millis, plan.tests(), costs);
    }

    /** Goes on until this many runs have ended in all, or one shows a bug. */
    public SwarmResult playUntil(int count, SearchProgress progress) throws InterruptedException {
        int end = soFar().showsBug() ? Math.min(count, 1) : count; // one run may still show ids that are too short
        Queue<Future<Ended>> pending = new ArrayDeque<>();
        while (played < end && soFar().failure().isEmpty()) {
            while (pending.size() < WINDOW && played + pending.size() < end) {
                TestOptions test = plan.run(played + pending.size());
                pending.add(pool.submit(player -> play(test, player)));
            }
            Ended ended = SimulationPool.await(pending.remove());
            played++;
            unjudged += ended.status() == Status.UNKNOWN ? 1 : 0;
            ended.run().ifPresent(run -> failures.add(new Failure(played, run)));
            progress.update(played, failures.size());
        }
        return soFar();
    }

    private SwarmResult soFar() {
        boolean isChance = failures.size() < mix.fewestFailures()
                && failures.stream().allMatch(failure -> RunsPerWorkload.canBeChance(failure.run().result()));
        return new SwarmResult(played, unjudged, List.copyOf(failures), isChance, mix.shortIds());
    }

    private Ended play(TestOptions test, Player player) {
        RecordedRun run = RecordedRun.of(test, player);
        Status status = status(run.result(), plan.official());
        return new Ended(status, Optional.of(run).filter(_ -> isFailure(status)));
    }

    /** Whether a run speaks against a node, in a search that belongs to this official test. */
    public static boolean fails(RunResult run, TestOptions official) {
        return isFailure(status(run, official));
    }

    private static boolean isFailure(Status status) {
        return status == Status.INVALID || status == Status.BROKEN;
    }

    /** A run says nothing if the simulator gave up, or if no operation depends on another. */
    private static Status status(RunResult played, TestOptions official) {
        RunResult run = played.inSearchOf(official);
        return run.gaveUp() || run.hasNothingToJudge() ? Status.UNKNOWN : run.reason().ending();
    }

    /** Cancels the runs that come after a failure. */
    @Override
    public void close() {
        pool.close();
    }
}
