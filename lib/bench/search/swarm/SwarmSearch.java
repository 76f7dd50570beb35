package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.engine.sim.ProcessFallback;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.run.result.ServiceUseChecker;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmResult.Failure;
import bench.search.swarm.WorkBudget.Cost;
import bench.workload.UniqueIds;
import bench.workload.larger.Dimension;
import bench.workload.larger.Sizes;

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

    private final Optional<IdEntropyEstimator> shortIds;
    private final SwarmPlan plan;
    private final WorkBudget budget;
    private final List<Failure> failures = new ArrayList<>();
    private final List<Failure> warnings = new ArrayList<>();
    private final Map<Task, Future<Ended>> pending = new HashMap<>();

    /** The index in the plan of the next run that counts. */
    private int next;

    private int played;
    private int unjudged;
    private int givenUp;
    private int cutShort;
    private int remade;
    private int leftOut;
    private Sizes reached = Sizes.NONE;
    private Optional<RunResult> excused = Optional.empty();
    private final Set<Finding> raftFindings = new LinkedHashSet<>();
    private boolean hasTornWrites;

    /** What ends a search before its last run. */
    public enum Until {
        /** Any failure, also an exceeded limit. */
        FAILURE,
        WRONG_ANSWER
    }

    /** A run of the plan that a pool has got. It ends with that pool. */
    private record Task(SimulationPool pool, int index) {}

    /**
     * @param gaveUp also if only a first attempt did, and the status is that of processes
     * @param run    is kept only if it failed, or is valid with an excused exception, a finding on Raft or a torn write
     */
    private record Ended(
            Status status, boolean gaveUp, boolean isCutShort, Cost cost, Sizes sizes, Optional<RecordedRun> run) {

        /** A run that was stopped for its cost. */
        static Ended cutShort(Cost cost) {
            return new Ended(Status.UNKNOWN, false, true, cost, Sizes.NONE, Optional.empty());
        }

        Ended after(Ended attempt) {
            return new Ended(
                    status,
                    gaveUp,
                    isCutShort,
                    new Cost(cost.millis(), cost.sizeMillis() + attempt.cost.sizeMillis()),
                    sizes,
                    run);
        }

        Ended afterGivingUp() {
            return new Ended(status, gaveUp || status == Status.VALID, isCutShort, cost, sizes, run);
        }
    }

    /** @param official its seed decides the search */
    public SwarmSearch(
            TestOptions official, List<BudgetSlice> table, CostModel costs, Optional<IdEntropyEstimator> shortIds) {
        this.shortIds = shortIds;
        this.budget = new WorkBudget(costs, official);
        this.plan = SwarmPlan.of(official, table, budget);
    }

    /** The search of the {@link RunTable}. The node may be run to measure its ids or its timeouts. */
    public static SwarmSearch of(TestOptions official, Player player, CostModel costs) {
        Optional<IdEntropyEstimator> shortIds =
                official.newWorkload() instanceof UniqueIds
                        ? IdEntropyEstimator.of(official, player)
                        : Optional.empty();
        RunTable table = new RunTable(official, player, costs, shortIds.isPresent());
        return new SwarmSearch(official, table.slices(), costs, shortIds);
    }

    /** What speaks against the node even if no run fails. */
    public Optional<IdEntropyEstimator> shortIds() {
        return shortIds;
    }

    /** Whether one such failure can be chance, unless ids are short: a UUID with the time has only 14 random bits. */
    public static boolean canBeChance(RunResult run) {
        return run.failure().isEmpty() && run.cause().anomalies().equals(List.of("duplicate-id"));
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
        return play(
                count.orElse(plan.size()),
                allowedBy(count),
                () -> until == Until.FAILURE && soFar().failure().isPresent(),
                pool,
                progress);
    }

    /** Starts no run out of order. After an interrupt, {@link #play} takes over the runs that are in its pool. */
    public SwarmResult playAhead(OptionalInt count, SimulationPool pool) throws InterruptedException {
        IntStream.range(next, Math.min(count.orElse(plan.size()), plan.size()))
                .forEach(index -> start(index, allowedBy(count), pool));
        return play(count, Until.FAILURE, pool, (_, _) -> {});
    }

    private Predicate<RunKind> allowedBy(OptionalInt count) {
        return count.isPresent() ? _ -> true : budget::allows;
    }

    /** Of this many runs of the plan, plays only those of some kinds in which goroutines can stall. */
    public SwarmResult playStressedRuns(int count, Predicate<RunKind> kinds, SimulationPool pool)
            throws InterruptedException {
        return play(
                count,
                kind -> kind.test().stress() && kinds.test(kind) && budget.allows(kind),
                () -> false,
                pool,
                (_, _) -> {});
    }

    /**
     * Plays those of this many runs that come before the official run. It stops if the simulator gives up: each further
     * run would wait for a stuck node, too, and the official run finds out what to do about it.
     */
    public SwarmResult playEarlyRuns(int count, SimulationPool pool, SearchProgress progress)
            throws InterruptedException {
        return play(Math.min(count, plan.earlyRuns()), _ -> true, () -> givenUp > 0, pool, progress);
    }

    /** @param allows whether the runs of a kind still count. A thread may have begun one that no longer does */
    private SwarmResult play(
            int count, Predicate<RunKind> allows, BooleanSupplier stops, SimulationPool pool, SearchProgress progress)
            throws InterruptedException {
        boolean hasShortIds = shortIds.filter(IdEntropyEstimator::areProven).isPresent();
        int end = hasShortIds ? Math.min(count, 1) : count; // one run may still show a duplicate
        while (next < end && soFar().failure().filter(run -> !run.isOnlyLimits()).isEmpty() && !stops.getAsBoolean()) {
            int windowEnd = Math.min(end, next + WINDOW);
            if (windowEnd == plan.size() && pool.size() > 1) {
                start(windowEnd - 1, allows, pool); // may be a long official run, which would end alone
            }
            IntStream.range(next, windowEnd).forEach(index -> start(index, allows, pool));
            Task task = new Task(pool, next);
            RunKind kind = plan.kind(next);
            if (allows.test(kind)) {
                count(kind, SimulationPool.await(pending.get(task)));
            } else if (budget.hasSpentBytes()) {
                leftOut++;
            }
            pending.remove(task);
            next++;
            progress.update(played - unjudged, failures.size());
        }
        pending.values().forEach(run -> run.cancel(false)); // a head start keeps its pool open
        pending.clear();
        return soFar();
    }

    private void start(int index, Predicate<RunKind> allows, SimulationPool pool) {
        pending.computeIfAbsent(
                new Task(pool, index),
                _ -> pool.submit(player -> allows.test(plan.kind(index)) ? playOne(index, player) : null));
    }

    private void count(RunKind kind, Ended ended) {
        played++;
        unjudged += ended.status() == Status.UNKNOWN ? 1 : 0;
        givenUp += ended.gaveUp() && ended.status() == Status.UNKNOWN ? 1 : 0;
        remade += ended.gaveUp() && ended.status() == Status.VALID ? 1 : 0;
        cutShort += ended.isCutShort() ? 1 : 0;
        budget.charge(kind, ended.cost());
        if (ended.status() == Status.VALID) {
            reached = reached.max(ended.sizes());
            excused = excused.or(() -> ended.run().map(RecordedRun::result).filter(SwarmSearch::isExcused));
            ended.run().ifPresent(run -> raftFindings.addAll(raftFindingsIn(run.result())));
            hasTornWrites |= ended.run().isPresent() && hasTornWrites(ended.run().get().result());
            return;
        }
        if (kind.isLarger() && plan.official().required().isEmpty()) { // such a test keeps upstream's verdict
            ended.run().ifPresent(run -> warnings.add(new Failure(played, next, run)));
            return;
        }
        ended.run()
                .map(run -> new Failure(played, next, run))
                .filter(failure -> !failure.isOnlyLimits() || failures.isEmpty())
                .ifPresent(failures::add);
    }

    private SwarmResult soFar() {
        boolean isChance =
                failures.size() == 1 && shortIds.isEmpty() && canBeChance(failures.getFirst().run().result());
        return new SwarmResult(
                played,
                unjudged,
                givenUp,
                cutShort,
                remade,
                leftOut,
                reached,
                List.copyOf(failures),
                List.copyOf(warnings),
                excused,
                List.copyOf(raftFindings),
                hasTornWrites,
                isChance,
                shortIds);
    }

    private Ended playOne(int index, Player player) {
        RunKind kind = plan.kind(index);
        return switch (kind.size()) {
            case USUAL -> {
                RecordedRun run = RecordedRun.of(plan.run(index), player);
                Ended ended = ended(run, budget.costOf(run.result()), run.result().sizes());
                yield ProcessFallback.reasonFor(run.result()).isPresent() ? ended.afterGivingUp() : ended;
            }
            case END_OF_RANGE -> runAsFarAsPossible(kind, plan.run(index), player);
            case DRAWN -> runMetered(kind, plan.run(index), player, budget.costs);
        };
    }

    private Ended runAsFarAsPossible(RunKind kind, TestOptions test, Player player) {
        Ended ended = runMetered(kind, test, player, budget.costs);
        Optional<TestOptions> smaller = LargerRuns.smaller(test);
        return ended.isCutShort() && smaller.isPresent()
                ? runAsFarAsPossible(kind, smaller.get(), player).after(ended)
                : ended;
    }

    /** The meter must see events as they happen, so a second attempt on processes gets one of its own. */
    private Ended runMetered(RunKind kind, TestOptions test, Player player, CostModel ofNodes) {
        WorkBudget.Meter meter = budget.new Meter(kind, test, ofNodes);
        ServiceUseChecker services = new ServiceUseChecker();
        try {
            RecordedRun run = RecordedRun.of(test, player.withoutFallback(), Journal.all(List.of(meter, services)));
            if (player.replacementAfter(run.result()).orElse(null) instanceof Player processes) {
                return runMetered(kind, test, processes, CostModel.MANAGED).afterGivingUp();
            } else if (isOverwhelmed(run.result())) {
                return Ended.cutShort(meter.cost());
            }
            return ended(
                    run,
                    meter.cost(),
                    run.result()
                            .sizes()
                            .only(dimension -> dimension != Dimension.SERVICE_LATENCY || services.areUsed()));
        } catch (WorkBudget.ExceededException _) {
            return Ended.cutShort(meter.cost());
        }
    }

    private Ended ended(RecordedRun run, Cost cost, Sizes sizes) {
        Status status = status(run.result(), plan.official());
        boolean hasNotes =
                status == Status.VALID
                        && (isExcused(run.result())
                                || !raftFindingsIn(run.result()).isEmpty()
                                || hasTornWrites(run.result()));
        return new Ended(
                status,
                status == Status.UNKNOWN && run.result().failure().isPresent(),
                false,
                cost,
                sizes,
                status.isFailure() || hasNotes ? Optional.of(run) : Optional.empty());
    }

    private static boolean isExcused(RunResult valid) {
        return !valid.findings(Finding.Kind.EXCEPTION).isEmpty();
    }

    /** A run with power failures has a note on torn writes unless it has tested them. */
    private static boolean hasTornWrites(RunResult run) {
        return run.test().losesPower() && run.findings().stream().noneMatch(note -> note.is(Code.TORN_WRITES));
    }

    private static List<Finding> raftFindingsIn(RunResult run) {
        return run.findings().stream()
                .filter(finding -> finding.is(Code.RAFT_RULES_SUSPENDED) || finding.is(Code.NEEDLESS_ELECTIONS))
                .toList();
    }

    /** Whether nodes that may be slow were stopped for their traffic. A large backlog can look like a storm. */
    private static boolean isOverwhelmed(RunResult run) {
        return run.test().follows(Rule.TOLERATE_LAG) && run.failure().filter(NodeFailure::isAboutTraffic).isPresent();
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
        return run.gaveUp() || isLivelock || isOverwhelmed(run) || run.hasNothingToJudge()
                ? Status.UNKNOWN
                : run.reason().ending();
    }
}
