package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmResult.Failure;

/**
 * Looks for a failure that the official run of a test misses, in the runs of a {@link SwarmPlan}. Several run at a
 * time, but their results count in the order of the plan. So neither the number of cores nor the load changes what
 * the search finds. When it stops early, later runs may still be going on: closing their pool cancels them.
 */
public final class SwarmSearch {

    /** How many runs may end before an earlier one does. */
    private static final int WINDOW = 64;

    private final RunsPerWorkload mix;
    private final SwarmPlan plan;
    private final List<Failure> failures = new ArrayList<>();
    private int played;
    private int unjudged;
    private int givenUp;

    /** @param run is kept only if it failed */
    private record Ended(Status status, boolean gaveUp, Optional<RecordedRun> run) {
    }

    /** @param official its seed decides the search */
    public SwarmSearch(TestOptions official, RunsPerWorkload mix, CostModel costs) {
        this.mix = mix;
        this.plan = SwarmPlan.of(official, mix.tests(), costs);
    }

    public SwarmPlan plan() {
        return plan;
    }

    /** Goes on until this many runs have ended in all, or one shows a bug. */
    public SwarmResult playUntil(int count, SimulationPool pool, SearchProgress progress) throws InterruptedException {
        return play(count, () -> false, pool, progress);
    }

    /**
     * Plays those of this many runs that come before the official run. It stops if the simulator gives up: each further
     * run would wait for a stuck node, too, and the official run finds out what to do about it.
     */
    public SwarmResult playEarlyRuns(int count, SimulationPool pool, SearchProgress progress)
            throws InterruptedException {
        return play(Math.min(count, plan.earlyRuns()), () -> givenUp > 0, pool, progress);
    }

    private SwarmResult play(int count, BooleanSupplier stops, SimulationPool pool, SearchProgress progress)
            throws InterruptedException {
        int end = soFar().showsBug() ? Math.min(count, 1) : count; // one run may still show ids that are too short
        Queue<Future<Ended>> pending = new ArrayDeque<>();
        while (played < end && soFar().failure().isEmpty() && !stops.getAsBoolean()) {
            while (pending.size() < WINDOW && played + pending.size() < end) {
                TestOptions test = plan.run(played + pending.size());
                pending.add(pool.submit(player -> playOne(test, player)));
            }
            Ended ended = SimulationPool.await(pending.remove());
            played++;
            unjudged += ended.status() == Status.UNKNOWN ? 1 : 0;
            givenUp += ended.gaveUp() ? 1 : 0;
            ended.run().ifPresent(run -> failures.add(new Failure(played, run)));
            progress.update(played, failures.size());
        }
        return soFar();
    }

    private SwarmResult soFar() {
        boolean isChance = failures.size() < mix.fewestFailures()
                && failures.stream().allMatch(failure -> RunsPerWorkload.canBeChance(failure.run().result()));
        return new SwarmResult(played, unjudged, givenUp, List.copyOf(failures), isChance, mix.shortIds());
    }

    private Ended playOne(TestOptions test, Player player) {
        RecordedRun run = RecordedRun.of(test, player);
        Status status = status(run.result(), plan.official());
        return new Ended(status, run.result().gaveUp(), Optional.of(run).filter(_ -> status.isFailure()));
    }

    /**
     * How a run counts in a search that belongs to this official test. It says nothing if the simulator gave up, or if
     * no operation depends on another.
     */
    public static Status status(RunResult played, TestOptions official) {
        RunResult run = played.inSearchOf(official);
        return run.gaveUp() || run.hasNothingToJudge() ? Status.UNKNOWN : run.reason().ending();
    }
}
