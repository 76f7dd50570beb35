package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.engine.sim.ProcessFallback;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.ServiceUseChecker;
import bench.search.RecordedRun;
import bench.search.swarm.SwarmResult.Ending;
import bench.search.swarm.WorkBudget.Cost;
import bench.workload.larger.Dimension;
import bench.workload.larger.Sizes;

/**
 * Simulates single runs of a {@link SwarmPlan}. A run that is larger than the official test has a {@link CostMeter},
 * which stops it if it costs too much. This class changes neither the plan nor the budget, so several threads may use
 * it at once.
 */
record PlanExecutor(SwarmPlan plan, WorkBudget budget) {

    private static final double NO_EARLIER_COST = 0;

    /** Which attempt at a metered run this is; see {@link #runMetered}. */
    private enum Attempt {
        FIRST,
        AS_PROCESSES
    }

    /** Simulates the run with this index in the plan. */
    RunOutcome execute(int index, Player player) {
        RunKind kind = plan.kind(index);
        TestOptions options = plan.drawOptions(index);
        return switch (kind.size()) {
            case USUAL -> runUnmetered(options, player);
            case END_OF_RANGE -> runAsLargeAsAffordable(kind, options, player);
            case DRAWN -> runMetered(kind, options, player, Attempt.FIRST, NO_EARLIER_COST);
        };
    }

    private RunOutcome runUnmetered(TestOptions options, Player player) {
        RaftObserver raft = new RaftObserver(plan.official(), options);
        RecordedRun run = RecordedRun.of(options, player, raft);
        boolean hasFallenBack = ProcessFallback.reasonFor(run.result()).isPresent();
        return judge(run, hasFallenBack, raft, budget.costOf(run.result()), run.result().sizes());
    }

    /** Repeats a run with fewer and fewer writes, until it is no longer stopped for its cost or cannot get smaller. */
    private RunOutcome runAsLargeAsAffordable(RunKind kind, TestOptions largest, Player player) {
        TestOptions options = largest;
        double earlierSizeMillis = NO_EARLIER_COST;
        while (true) {
            RunOutcome outcome = runMetered(kind, options, player, Attempt.FIRST, earlierSizeMillis);
            Optional<TestOptions> smaller = LargerRuns.withFewerWrites(options);
            if (outcome.ending() != Ending.STOPPED_FOR_COST || smaller.isEmpty()) {
                return outcome;
            }
            options = smaller.get();
            earlierSizeMillis = outcome.cost().sizeMillis();
        }
    }

    /**
     * Simulates a run, and stops it if it costs too much.
     *
     * <p>In-process nodes may turn out to need separate processes. A player normally falls back to those by itself, but
     * then holds all events back until it knows which attempt counts. The meter must see events as they happen, so this
     * method makes the second attempt itself, with a new meter.
     *
     * @param earlierSizeMillis what large messages have cost in earlier attempts with more writes
     */
    private RunOutcome runMetered(
            RunKind kind, TestOptions options, Player player, Attempt attempt, double earlierSizeMillis) {
        boolean hasFallenBack = attempt == Attempt.AS_PROCESSES;
        CostModel nodeCosts = hasFallenBack ? CostModel.MANAGED : budget.costs;
        double limitMillis = kind.size().maxExcess * budget.costs.searchBudgetMillis() + nodeCosts.millis(options);
        CostMeter meter = new CostMeter(nodeCosts, limitMillis, earlierSizeMillis);
        ServiceUseChecker services = new ServiceUseChecker();
        RaftObserver raft = new RaftObserver(plan.official(), options);
        RecordedRun run;
        try {
            run = RecordedRun.of(options, player.withoutFallback(), Journal.all(List.of(meter, services, raft)));
        } catch (CostMeter.ExceededException _) {
            return RunOutcome.withoutVerdict(Ending.STOPPED_FOR_COST, meter.cost());
        }

        Optional<Player> processes = player.replacementAfter(run.result());
        if (processes.isPresent()) {
            return runMetered(kind, options, processes.get(), Attempt.AS_PROCESSES, earlierSizeMillis);
        }
        if (SwarmSearch.isOverwhelmed(run.result())) {
            return RunOutcome.withoutVerdict(Ending.STOPPED_FOR_COST, meter.cost());
        }

        // Slow services have only been tested if the nodes use a service.
        Predicate<Dimension> isTested =
                dimension -> dimension != Dimension.SERVICE_LATENCY || services.hasSeenServiceUse();
        return judge(run, hasFallenBack, raft, meter.cost(), run.result().sizes().filterDimensions(isTested));
    }

    private RunOutcome judge(RecordedRun run, boolean hasFallenBack, RaftObserver raft, Cost cost, Sizes sizes) {
        Status status = SwarmSearch.status(run.result(), plan.official());
        if (status.isFailure()) {
            return RunOutcome.failed(run, cost);
        }
        if (status == Status.VALID) {
            Ending ending = hasFallenBack ? Ending.VALID_AS_PROCESSES : Ending.VALID;
            return RunOutcome.valid(run.result(), ending, cost, sizes, raft.check());
        }
        boolean hasEndedEarly = run.result().failure().isPresent();
        return RunOutcome.withoutVerdict(hasEndedEarly ? Ending.ABANDONED : Ending.UNCHECKABLE, cost);
    }
}
