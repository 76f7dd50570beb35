package bench.search.swarm;

import module java.base;
import bench.base.Lazy;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.node.NodeFailure;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmResult.Ending;
import bench.workload.UniqueIds;

/**
 * Looks for a failure that the official run of a test misses, by making the randomized runs of a {@link SwarmPlan}.
 *
 * <p>Several runs are simulated at a time, but their results are counted in the order of the plan. So neither the
 * number of cores nor the machine's load changes what the search finds. A wrong answer ends the search. A run that only
 * exceeds a limit is reported if no later run has a wrong answer.
 *
 * <p>A search can be continued: each {@code run...} method goes on where the last one stopped. When a method returns
 * early, later runs may still be in progress. Closing their pool cancels them.
 */
public final class SwarmSearch {

    /** How many runs may be submitted and not yet counted. This limits the outcomes that wait in memory. */
    private static final int WINDOW_SIZE = 64;

    /** After a duplicate id that may be chance, this many more runs of its kind must pass. A bug mostly fails one. */
    private static final int RUNS_AFTER_CHANCE = 5;

    /**
     * After the first run that breaks a rule of Raft, up to this many more runs of its kind look for a wrong reply.
     * They may cost as much as the usual budget of a search, so a costly node gets fewer.
     */
    private static final int MAX_RUNS_AFTER_BROKEN_RULE = 40;

    private static final SearchProgress NO_PROGRESS = (_, _) -> {};

    private final Supplier<Boolean> hasLongRandomIds;
    private final WorkBudget budget;
    private final SwarmPlan plan;
    private final PlanExecutor executor;

    /** What the runs that have been counted show. Only one thread at a time drives the search. */
    private SwarmResult soFar;

    /** The runs that were submitted and are not yet counted. An outcome is null if the run was no longer allowed. */
    private final Map<Task, Future<RunOutcome>> pending = new HashMap<>();

    /** The index in the plan of the next run to be counted. */
    private int nextIndex;

    /** What ends a search before its last run. */
    public enum Until {
        /** Any failure, even one that only exceeds a limit. */
        FAILURE,
        /** Any failure other than an exceeded limit. */
        WRONG_ANSWER
    }

    /** A run that was submitted to a pool. It ends with that pool, so another pool must get the run again. */
    private record Task(SimulationPool pool, int index) {}

    /**
     * Plans a search with the given kinds of runs.
     *
     * @param official the official test, whose seed determines all runs of the search
     * @param shortIds the evidence that the node's random ids are too short, if there is any
     * @param hasLongRandomIds see {@link #hasLongRandomIds}. It is asked only after a duplicate, as it runs the node
     */
    public SwarmSearch(
            TestOptions official,
            List<BudgetSlice> table,
            CostModel costs,
            Optional<IdEntropyEstimator> shortIds,
            Supplier<Boolean> hasLongRandomIds) {
        this.hasLongRandomIds = hasLongRandomIds;
        this.budget = new WorkBudget(costs, official);
        this.plan = SwarmPlan.of(official, table, budget);
        this.executor = new PlanExecutor(plan, budget);
        this.soFar = SwarmResult.initial(shortIds);
    }

    /** Plans the usual search of a test; see {@link RunTable}. May run the node, to measure its ids or its timeouts. */
    public static SwarmSearch of(TestOptions official, Player player, CostModel costs) {
        boolean generatesIds = official.newWorkload() instanceof UniqueIds;
        Optional<IdEntropyEstimator> shortIds =
                generatesIds ? IdEntropyEstimator.detectShortIds(official, player) : Optional.empty();
        RunTable table = new RunTable(official, player, costs, shortIds.isPresent());
        Supplier<Boolean> hasLongRandomIds =
                () -> generatesIds && shortIds.isEmpty() && IdEntropyEstimator.hasRandomBitsInEachId(official, player);
        return new SwarmSearch(official, table.slices(), costs, shortIds, new Lazy<>(hasLongRandomIds));
    }

    /** Whether each id has enough random bits that a {@linkplain #isSingleDuplicate single duplicate} may be chance. */
    public boolean hasLongRandomIds() {
        return hasLongRandomIds.get();
    }

    /** Returns the evidence that the node's random ids are too short. It counts even if no run fails. */
    public Optional<IdEntropyEstimator> shortIds() {
        return soFar.shortIds();
    }

    public SwarmPlan plan() {
        return plan;
    }

    /**
     * Continues the search, and returns all that it has found so far.
     *
     * @param count how many runs the whole search has, whatever they cost. If empty, the search goes through its plan
     *     once, as far as its {@link WorkBudget} allows
     */
    public SwarmResult runUntil(OptionalInt count, Until until, SimulationPool pool, SearchProgress progress)
            throws InterruptedException {
        BooleanSupplier stopsEarly = () -> until == Until.FAILURE && soFar.failure().isPresent();
        return runUpTo(count.orElse(plan.size()), allowedKinds(count), stopsEarly, pool, progress);
    }

    /**
     * Searches in the background until any failure. All runs are submitted at once, in the order of the plan. After an
     * interrupt, {@link #runUntil} takes over the runs that are in the same pool.
     */
    public SwarmResult runInBackground(OptionalInt count, SimulationPool pool) throws InterruptedException {
        int end = Math.min(count.orElse(plan.size()), plan.size());
        for (int index = nextIndex; index < end; index++) {
            submit(index, allowedKinds(count), pool);
        }
        return runUntil(count, Until.FAILURE, pool, NO_PROGRESS);
    }

    /**
     * Goes through the first {@code count} runs of the plan, but makes only those of the chosen kinds that have
     * {@code --stress}. Goroutines stall only in such runs.
     */
    public SwarmResult runStressedOnly(int count, Predicate<RunKind> isChosen, SimulationPool pool)
            throws InterruptedException {
        Predicate<RunKind> isAllowed = kind -> kind.test().stress() && isChosen.test(kind) && budget.allows(kind);
        BooleanSupplier neverStopsEarly = () -> false;
        return runUpTo(count, isAllowed, neverStopsEarly, pool, NO_PROGRESS);
    }

    /**
     * Makes the runs that come before the official run, but at most {@code count}. Stops if the simulator gives up on
     * one: each further run would wait for a stuck node, too, and the official run finds out what to do about that.
     */
    public SwarmResult runBeforeOfficial(int count, SimulationPool pool, SearchProgress progress)
            throws InterruptedException {
        Predicate<RunKind> allKinds = _ -> true;
        BooleanSupplier hasGivenUp = () -> soFar.count(Ending.ABANDONED) > 0;
        return runUpTo(Math.min(count, plan.earlyRunCount()), allKinds, hasGivenUp, pool, progress);
    }

    /** Returns which kinds may run. An explicit count of runs overrides the budget. */
    private Predicate<RunKind> allowedKinds(OptionalInt count) {
        return count.isPresent() ? _ -> true : budget::allows;
    }

    /**
     * Makes and counts the runs whose indices are below {@code count}, until one of them has a wrong answer.
     *
     * @param isAllowed whether the runs of a kind still count. A thread may already have begun one that no longer does
     * @param stopsEarly a further reason to stop, which is tested before each run
     */
    private SwarmResult runUpTo(
            int count,
            Predicate<RunKind> isAllowed,
            BooleanSupplier stopsEarly,
            SimulationPool pool,
            SearchProgress progress)
            throws InterruptedException {
        // Ids that are proven too short fail the node anyway. One run is still made, because it may show a duplicate.
        int end = soFar.hasProvenShortIds() ? Math.min(count, 1) : count;

        while (nextIndex < end && !soFar.hasWrongAnswer() && !stopsEarly.getAsBoolean()) {
            submitWindow(end, isAllowed, pool);
            countNextRun(isAllowed, pool);
            progress.update(soFar.judgedRuns(), soFar.failures().size());
        }

        // The pool may stay open, as after runInBackground, so it must not go on with runs that nobody will count.
        pending.values().forEach(run -> run.cancel(/* mayInterruptIfRunning= */ false));
        pending.clear();
        return soFar;
    }

    /** Makes sure that the pool has the next {@link #WINDOW_SIZE} runs, as far as their indices are below the end. */
    private void submitWindow(int end, Predicate<RunKind> isAllowed, SimulationPool pool) {
        int windowEnd = Math.min(end, nextIndex + WINDOW_SIZE);
        if (windowEnd == plan.size() && pool.size() > 1) {
            // The last run may be a long repeat of the official test. It starts early, so that the other threads are
            // not idle while it finishes.
            submit(windowEnd - 1, isAllowed, pool);
        }
        for (int index = nextIndex; index < windowEnd; index++) {
            submit(index, isAllowed, pool);
        }
    }

    /** Submits a run, unless the pool already has it. The run is skipped if it is not allowed when its turn comes. */
    private void submit(int index, Predicate<RunKind> isAllowed, SimulationPool pool) {
        Task task = new Task(pool, index);
        if (!pending.containsKey(task)) {
            Future<RunOutcome> outcome =
                    pool.submit(player -> isAllowed.test(plan.kind(index)) ? executor.execute(index, player) : null);
            pending.put(task, outcome);
        }
    }

    /** Waits for the next run of the plan and counts it, or skips it if its kind is no longer allowed. */
    private void countNextRun(Predicate<RunKind> isAllowed, SimulationPool pool) throws InterruptedException {
        Task task = new Task(pool, nextIndex);
        RunKind kind = plan.kind(nextIndex);
        if (isAllowed.test(kind)) {
            RunOutcome outcome = SimulationPool.await(pending.get(task));
            budget.charge(kind, outcome.cost());
            boolean hadBrokenRule = soFar.hasRunFinding(Code.RAFT_RULE_BROKEN);
            count(nextIndex, outcome);
            if (outcome.ending() == Ending.CUT_SHORT && isUndecided(kind)) {
                budget.giveUp(kind); // each further run would only be cut short as often
            } else if (outcome.ending() == Ending.FAILED) {
                repeatKind(nextIndex, RUNS_AFTER_CHANCE, () -> soFar.mayBeChance(), pool);
            } else if (soFar.hasRunFinding(Code.RAFT_RULE_BROKEN) && !hadBrokenRule) {
                long affordableRuns = Math.round(budget.costs.searchBudgetMillis() / outcome.cost().millis());
                int runs = Math.clamp(affordableRuns, 1, MAX_RUNS_AFTER_BROKEN_RULE);
                repeatKind(nextIndex, runs, () -> !soFar.hasWrongAnswer(), pool);
            }
        } else if (budget.isLargeMessageBudgetSpent()) {
            count(nextIndex, RunOutcome.SKIPPED);
        }
        pending.remove(task);
        nextIndex++;
    }

    private boolean isUndecided(RunKind kind) {
        return soFar.undecidedKinds().stream().anyMatch(undecided -> undecided.kind().equals(kind.name()));
    }

    /** Makes up to this many more runs of the same kind as the one with this index, while a condition holds. */
    private void repeatKind(int index, int runs, BooleanSupplier isNeeded, SimulationPool pool)
            throws InterruptedException {
        for (int round = 1; round <= runs && isNeeded.getAsBoolean(); round++) {
            int again = index + round * plan.size(); // beyond its end, the plan repeats its kinds with other numbers
            count(index, SimulationPool.await(pool.submit(player -> executor.execute(again, player))));
        }
    }

    private void count(int index, RunOutcome outcome) {
        soFar = soFar.plus(index, outcome, run -> isSingleDuplicate(run) && hasLongRandomIds());
    }

    // ---- how a run is judged ----

    /** Returns how a run counts in the search that belongs to this official test; see {@link #status(RunResult)}. */
    public static Status status(RunResult run, TestOptions official) {
        return status(run.inSearchOf(official));
    }

    /**
     * Returns how a run counts in a search. The status is {@code UNKNOWN} if the run says nothing about the node, for
     * example because the simulator gave up, or because no operation depends on another.
     */
    public static Status status(RunResult run) {
        boolean isLivelockInChaos = run.isRunaway() && run.test().get(TestOption.CHAOS); // only safety counts in chaos
        boolean saysNothing =
                run.simulatorGaveUp() || isLivelockInChaos || isOverwhelmed(run) || run.hasNothingToCheck();
        return saysNothing ? Status.UNKNOWN : run.reason().ending();
    }

    /**
     * Whether nodes were stopped for sending too much, in a run that allows them to be slow. That need not be a bug:
     * catching up on a large backlog can look like a message storm.
     */
    static boolean isOverwhelmed(RunResult run) {
        return run.test().rules().toleratesLag() && run.failure().filter(NodeFailure::isExcessiveTraffic).isPresent();
    }

    /** Whether a run's only failure is that two requests, and no others, have got the same id. */
    public static boolean isSingleDuplicate(RunResult run) {
        if (run.failure().isPresent() || !run.cause().anomalies().equals(List.of("duplicate-id"))) {
            return false;
        }
        List<Object> ids = IdEntropyEstimator.idsOf(run);
        return ids.size() - Set.copyOf(ids).size() == 1;
    }
}
