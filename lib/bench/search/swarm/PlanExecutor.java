package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.check.Violation;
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
 * Simulates single runs of a {@link SwarmPlan}, and cuts each short if it costs too much. Otherwise, a node that sends
 * many messages could use up the budget of a whole search in one run. This class changes neither the plan nor the
 * budget, so several threads may use it at once.
 */
record PlanExecutor(SwarmPlan plan, WorkBudget budget) {

    /** About what a checker needs until it gives up its search for an order. Other checks cost next to nothing. */
    private static final double FUTILE_SEARCH_MILLIS = 300;

    /** Simulates the run with this index in the plan. */
    RunOutcome execute(int index, Player player) {
        RunKind.Size size = plan.kind(index).size();
        TestOptions options = plan.drawOptions(index);
        return switch (size) {
            case USUAL -> runUsual(options, player);
            case END_OF_RANGE -> runAsLargeAsAffordable(options, player);
            case DRAWN -> runLarger(size, options, player, /* earlierSizeMillis= */ 0);
        };
    }

    private RunOutcome runUsual(TestOptions options, Player player) {
        RaftObserver raft = new RaftObserver(plan.official(), options);
        RecordedRun run = RecordedRun.of(options, limited(player, RunKind.Size.USUAL, options), raft);
        if (run.result().wasCutShort()) {
            return RunOutcome.cutShort(run.result(), budget.costOfWork(run.result(), /* earlierSizeMillis= */ 0));
        }
        return judge(run, raft, budget.costOf(run.result()), run.result().sizes());
    }

    /** Repeats a run with fewer and fewer writes, until it is no longer stopped for its cost or cannot get smaller. */
    private RunOutcome runAsLargeAsAffordable(TestOptions largest, Player player) {
        TestOptions options = largest;
        double earlierSizeMillis = 0;
        while (true) {
            RunOutcome outcome = runLarger(RunKind.Size.END_OF_RANGE, options, player, earlierSizeMillis);
            Optional<TestOptions> smaller = LargerRuns.withFewerWrites(options);
            if (outcome.ending() != Ending.STOPPED_FOR_COST || smaller.isEmpty()) {
                return outcome;
            }
            options = smaller.get();
            earlierSizeMillis = outcome.cost().sizeMillis();
        }
    }

    /** @param earlierSizeMillis what large messages have cost in earlier attempts with more writes */
    private RunOutcome runLarger(RunKind.Size size, TestOptions options, Player player, double earlierSizeMillis) {
        ServiceUseChecker services = new ServiceUseChecker();
        RaftObserver raft = new RaftObserver(plan.official(), options);
        RecordedRun run = RecordedRun.of(options, limited(player, size, options), Journal.all(List.of(services, raft)));
        Cost cost = budget.costOfWork(run.result(), earlierSizeMillis);
        if (run.result().wasCutShort() || SwarmSearch.isOverwhelmed(run.result())) {
            return RunOutcome.withoutVerdict(Ending.STOPPED_FOR_COST, cost);
        }

        // Slow services have only been tested if the nodes use a service.
        Predicate<Dimension> isTested =
                dimension -> dimension != Dimension.SERVICE_LATENCY || services.hasSeenServiceUse();
        return judge(run, raft, cost, run.result().sizes().filterDimensions(isTested));
    }

    private Player limited(Player player, RunKind.Size size, TestOptions options) {
        CostModel costs = budget.costs;
        return player.limitedTo(costs.limitOf(costs.maxMillis(options, size.maxExcess)));
    }

    private RunOutcome judge(RecordedRun run, RaftObserver raft, Cost cost, Sizes sizes) {
        Status status = SwarmSearch.status(run.result(), plan.official());
        if (status.isFailure()) {
            return RunOutcome.failed(run, cost);
        }
        if (status == Status.VALID) {
            boolean hasFallenBack = ProcessFallback.reasonFor(run.result()).isPresent();
            Ending ending = hasFallenBack ? Ending.VALID_AS_PROCESSES : Ending.VALID;
            return RunOutcome.valid(run.result(), ending, cost, sizes, raft.check());
        }
        if (run.result().reason().anomalies().contains(Violation.TOO_MANY_ORDERS)) {
            Cost withSearch = new Cost(cost.millis() + FUTILE_SEARCH_MILLIS, cost.sizeMillis());
            return RunOutcome.withoutVerdict(Ending.TOO_MANY_ORDERS, withSearch);
        }
        boolean hasEndedEarly = run.result().failure().isPresent();
        return RunOutcome.withoutVerdict(hasEndedEarly ? Ending.ABANDONED : Ending.UNCHECKABLE, cost);
    }
}
