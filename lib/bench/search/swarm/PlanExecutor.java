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
import bench.search.swarm.WorkBudget.Cost;
import bench.workload.larger.Dimension;
import bench.workload.larger.Sizes;

/**
 * Simulates single runs of a {@link SwarmPlan}. A run that is larger than the official test has a {@link CostMeter},
 * which stops it if it costs too much. This class changes neither the plan nor the budget, so several threads may use
 * it at once.
 */
record PlanExecutor(SwarmPlan plan, WorkBudget budget) {

    /** Simulates the run with this index in the plan. */
    RunOutcome execute(int index, Player player) {
        RunKind kind = plan.kind(index);
        TestOptions options = plan.drawOptions(index);
        return switch (kind.size()) {
            case USUAL -> runUnmetered(options, player);
            case END_OF_RANGE -> runAsLargeAsAffordable(kind, options, player);
            case DRAWN -> runMetered(kind, options, player, budget.costs);
        };
    }

    private RunOutcome runUnmetered(TestOptions options, Player player) {
        RaftObserver raft = new RaftObserver(plan.official(), options);
        RecordedRun run = RecordedRun.of(options, player, raft);
        RunOutcome outcome = outcomeOf(run, raft, budget.costOf(run.result()), run.result().sizes());
        boolean hasFallenBack = ProcessFallback.reasonFor(run.result()).isPresent();
        return hasFallenBack ? outcome.afterFallbackToProcesses() : outcome;
    }

    /** Repeats a run with fewer and fewer writes, until it is no longer stopped for its cost or cannot get smaller. */
    private RunOutcome runAsLargeAsAffordable(RunKind kind, TestOptions options, Player player) {
        RunOutcome outcome = runMetered(kind, options, player, budget.costs);
        Optional<TestOptions> smaller = LargerRuns.withFewerWrites(options);
        if (outcome.isCutShort() && smaller.isPresent()) {
            return runAsLargeAsAffordable(kind, smaller.get(), player).afterAttempt(outcome);
        }
        return outcome;
    }

    /**
     * Simulates a run, and stops it if it costs too much.
     *
     * <p>In-process nodes may turn out to need separate processes. A player normally falls back to those by itself, but
     * then holds all events back until it knows which attempt counts. The meter must see events as they happen, so this
     * method makes the second attempt itself, with a new meter.
     */
    private RunOutcome runMetered(RunKind kind, TestOptions options, Player player, CostModel nodeCosts) {
        CostMeter meter = budget.newMeter(kind, options, nodeCosts);
        ServiceUseChecker services = new ServiceUseChecker();
        RaftObserver raft = new RaftObserver(plan.official(), options);
        RecordedRun run;
        try {
            run = RecordedRun.of(options, player.withoutFallback(), Journal.all(List.of(meter, services, raft)));
        } catch (CostMeter.ExceededException _) {
            return RunOutcome.cutShort(meter.cost());
        }

        Optional<Player> processes = player.replacementAfter(run.result());
        if (processes.isPresent()) {
            return runMetered(kind, options, processes.get(), CostModel.MANAGED).afterFallbackToProcesses();
        }
        if (SwarmSearch.isOverwhelmed(run.result())) {
            return RunOutcome.cutShort(meter.cost());
        }

        // Slow services have only been tested if the nodes use a service.
        Predicate<Dimension> isTested =
                dimension -> dimension != Dimension.SERVICE_LATENCY || services.hasSeenServiceUse();
        return outcomeOf(run, raft, meter.cost(), run.result().sizes().filterDimensions(isTested));
    }

    private RunOutcome outcomeOf(RecordedRun run, RaftObserver raft, Cost cost, Sizes sizes) {
        Status status = SwarmSearch.status(run.result(), plan.official());
        RunOutcome outcome = RunOutcome.of(run, status, cost, sizes);
        if (status != Status.VALID) {
            return outcome;
        }
        Optional<RunFinding> raftFinding = raft.check();
        return raftFinding.isPresent() ? outcome.withFinding(raftFinding.get()) : outcome;
    }
}
