package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmResult.Failure;

/**
 * Looks for a failure that the official run of a test misses, in the runs of a {@link SwarmPlan}. Several run at a
 * time, but their results count in the order of the plan. So neither the number of cores nor the load changes what
 * the search finds. A run that only exceeds a limit counts if no later one has a wrong answer.
 *
 * <p>When it stops early, later runs may still be going on: closing their pool cancels them.
 */
public final class SwarmSearch {

    /** How many runs may end before an earlier one does. */
    private static final int WINDOW = 64;

    private final RunsPerWorkload mix;
    private final SwarmPlan plan;
    private final CostModel costs;
    private final WorkBudget budget;
    private final List<Failure> failures = new ArrayList<>();
    /** The index in the plan of the next run that counts. */
    private int next;
    private int played;
    private int unjudged;
    private int givenUp;

    /** What ends a search before its last run. */
    public enum Until {
        /** Any failure, also an exceeded limit. */
        FAILURE,
        WRONG_ANSWER
    }

    /** @param run is kept only if it failed */
    private record Ended(Status status, boolean gaveUp, double millis, Optional<RecordedRun> run) {
    }

    /** @param official its seed decides the search */
    public SwarmSearch(TestOptions official, RunsPerWorkload mix, CostModel costs) {
        this.mix = mix;
        this.plan = SwarmPlan.of(official, mix, costs);
        this.costs = costs;
        this.budget = new WorkBudget(plan, costs);
    }

    public SwarmPlan plan() {
        return plan;
    }

    /**
     * Goes on where the last call has ended.
     *
     * @param count how many runs may end in all, whatever they cost. Without it, the search goes through its plan, as
     *              far as its {@link WorkBudget} allows
     */
    public SwarmResult play(OptionalInt count, Until until, SimulationPool pool, SearchProgress progress)
            throws InterruptedException {
        return play(count.orElse(plan.size()), count.isPresent() ? _ -> true : budget::allows,
                () -> until == Until.FAILURE && soFar().failure().isPresent(), pool, progress);
    }

    /** Of this many runs of the plan, plays only those in which goroutines can stall. */
    public SwarmResult playStressedRuns(int count, SimulationPool pool) throws InterruptedException {
        return play(count, test -> test.stress() && budget.allows(test), () -> false, pool, (_, _) -> { });
    }

    /** Goes on until this many runs have ended in all, whatever they cost, or until one has a wrong answer. */
    public SwarmResult playUntil(int count, SimulationPool pool, SearchProgress progress) throws InterruptedException {
        return play(OptionalInt.of(count), Until.WRONG_ANSWER, pool, progress);
    }

    /**
     * Plays those of this many runs that come before the official run. It stops if the simulator gives up: each further
     * run would wait for a stuck node, too, and the official run finds out what to do about it.
     */
    public SwarmResult playEarlyRuns(int count, SimulationPool pool, SearchProgress progress)
            throws InterruptedException {
        return play(Math.min(count, plan.earlyRuns()), _ -> true, () -> givenUp > 0, pool, progress);
    }

    /** @param allows whether the runs of a test still count. A thread may have begun one that no longer does */
    private SwarmResult play(int count, Predicate<TestOptions> allows, BooleanSupplier stops, SimulationPool pool,
                             SearchProgress progress) throws InterruptedException {
        boolean hasShortIds = mix.shortIds().filter(IdEntropyEstimator::areProven).isPresent();
        int end = hasShortIds ? Math.min(count, 1) : count; // one run may still show a duplicate
        Map<Integer, Future<Ended>> pending = new HashMap<>();
        Function<Integer, Future<Ended>> start = index ->
                pool.submit(player -> allows.test(plan.test(index)) ? playOne(index, player) : null);
        while (next < end && soFar().failure().filter(run -> !run.isOnlyLimits()).isEmpty()
                && !stops.getAsBoolean()) {
            int windowEnd = Math.min(end, next + WINDOW);
            if (windowEnd == plan.size() && pool.size() > 1) {
                pending.computeIfAbsent(windowEnd - 1, start); // may be a long official run, which would end alone
            }
            IntStream.range(next, windowEnd).forEach(index -> pending.computeIfAbsent(index, start));
            Future<Ended> run = pending.remove(next);
            TestOptions test = plan.test(next);
            if (allows.test(test)) {
                count(test, SimulationPool.await(run));
            }
            next++;
            progress.update(played, failures.size());
        }
        return soFar();
    }

    private void count(TestOptions test, Ended ended) {
        played++;
        unjudged += ended.status() == Status.UNKNOWN ? 1 : 0;
        givenUp += ended.gaveUp() ? 1 : 0;
        budget.charge(test, ended.millis());
        ended.run().map(run -> new Failure(played, next, run))
                .filter(failure -> !failure.isOnlyLimits() || failures.isEmpty()).ifPresent(failures::add);
    }

    private SwarmResult soFar() {
        boolean isChance = failures.size() < mix.fewestFailures()
                && failures.stream().allMatch(failure -> RunsPerWorkload.canBeChance(failure.run().result()));
        return new SwarmResult(played, unjudged, givenUp, List.copyOf(failures), isChance, mix.shortIds());
    }

    private Ended playOne(int index, Player player) {
        RecordedRun run = RecordedRun.of(plan.run(index), player);
        Status status = status(run.result(), plan.official());
        return new Ended(status, status == Status.UNKNOWN && run.result().failure().isPresent(),
                costs.millis(run.result()), status.isFailure() ? Optional.of(run) : Optional.empty());
    }

    /**
     * How a run counts in a search that belongs to this official test. It says nothing if the simulator gave up, or if
     * no operation depends on another.
     */
    public static Status status(RunResult played, TestOptions official) {
        return status(played.inSearchOf(official));
    }

    public static Status status(RunResult run) {
        boolean isLivelock = run.isRunaway() && run.test().get(TestOption.CHAOS); // only safety counts there
        return run.gaveUp() || isLivelock || run.hasNothingToJudge() ? Status.UNKNOWN : run.reason().ending();
    }
}
