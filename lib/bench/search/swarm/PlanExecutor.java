package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.check.Violation;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.engine.sim.ProcessFallback;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.run.result.ServiceUseChecker;
import bench.search.RecordedRun;
import bench.search.swarm.SwarmResult.Ending;
import bench.search.swarm.WorkBudget.Cost;
import bench.workload.file.WorkloadException;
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

    /** Simulates the run with this index in the plan. If it gets no verdict, cheaper runs may take its place. */
    RunOutcome execute(int index, Player player) {
        RunOutcome outcome = run(plan.kind(index).size(), plan.drawOptions(index), player);
        return outcome.obstacle().isPresent() ? replace(index, outcome, player) : outcome;
    }

    /** Makes ever cheaper runs in place of one without a verdict, and returns the outcome of the last. */
    private RunOutcome replace(int index, RunOutcome original, Player player) {
        RunKind kind = plan.kind(index);
        CheaperRuns cheaperRuns = new CheaperRuns(plan, index, limited(player, kind.size(), plan.official()));

        RunOutcome outcome = original;
        while (outcome.obstacle().isPresent()) {
            Optional<TestOptions> cheaper = cheaperRuns.next(outcome.ending());
            if (cheaper.isEmpty()) {
                break;
            }
            outcome = run(kind.size(), cheaper.get(), player).after(outcome);
        }

        Optional<Finding> obstacle = outcome.ending().isJudged() ? Optional.empty() : original.obstacle();
        return outcome.with(new Replacement(kind.name(), plan.drawOptions(index), original.ending(), obstacle));
    }

    private RunOutcome run(RunKind.Size size, TestOptions options, Player player) {
        return switch (size) {
            case USUAL -> runUsual(options, player);
            case END_OF_RANGE -> runAsLargeAsAffordable(options, player);
            case DRAWN -> runLarger(size, options, player, /* earlierSizeMillis= */ 0);
        };
    }

    private RunOutcome runUsual(TestOptions options, Player player) {
        RaftObserver raft = new RaftObserver(plan.official(), options);
        WarningObserver warnings = new WarningObserver(options);
        TrafficTally traffic = new TrafficTally();
        Journal observers = Journal.all(List.of(raft, warnings, traffic));
        RecordedRun run = RecordedRun.of(options, limited(player, RunKind.Size.USUAL, options), observers);

        RunResult result = run.result();
        boolean isCongested = result.simulatorGaveUp() && result.failure().orElseThrow().isExcessiveTraffic();
        if (result.wasCutShort() || isCongested) {
            Finding obstacle = Finding.of(Code.SEARCH_UNDECIDED).with(isCongested ? "congestion" : "budget", true);
            Cost cost = budget.costOfWork(result, /* earlierSizeMillis= */ 0);
            return RunOutcome.withoutVerdict(Ending.CUT_SHORT, cost, warnings.warningsOf(result))
                    .withObstacle(traffic.describe(obstacle, result.work()));
        }
        return judge(run, raft, warnings, budget.costOf(result), result.sizes());
    }

    /** Repeats a run with fewer and fewer writes, until it is no longer stopped for its cost or cannot get smaller. */
    private RunOutcome runAsLargeAsAffordable(TestOptions largest, Player player) {
        TestOptions options = largest;
        double earlierSizeMillis = 0;
        while (true) {
            RunOutcome outcome = runUnlessCheckIsSlow(options, player, earlierSizeMillis);
            Optional<TestOptions> smaller = LargerRuns.withFewerWrites(options);
            if (outcome.ending() != Ending.STOPPED_FOR_COST || smaller.isEmpty()) {
                return outcome;
            }
            options = smaller.get();
            earlierSizeMillis = outcome.cost().sizeMillis();
        }
    }

    /** A workload file may have been written for the usual sizes, so here its slowness is no mistake. */
    private RunOutcome runUnlessCheckIsSlow(TestOptions options, Player player, double earlierSizeMillis) {
        try {
            return runLarger(RunKind.Size.END_OF_RANGE, options, player, earlierSizeMillis);
        } catch (WorkloadException e) {
            if (!e.isTimeout()) {
                throw e;
            }
            RunFinding note = new RunFinding(Finding.of(Code.SLOW_WORKLOAD).with("where", e.place()), options);
            return RunOutcome.withoutVerdict(Ending.UNCHECKABLE, new Cost(0, 0), List.of(note));
        }
    }

    /** @param earlierSizeMillis what large messages have cost in earlier attempts with more writes */
    private RunOutcome runLarger(RunKind.Size size, TestOptions options, Player player, double earlierSizeMillis) {
        ServiceUseChecker services = new ServiceUseChecker();
        RaftObserver raft = new RaftObserver(plan.official(), options);
        WarningObserver warnings = new WarningObserver(options);
        Journal observers = Journal.all(List.of(services, raft, warnings));
        RecordedRun run = RecordedRun.of(options, limited(player, size, options), observers);
        Cost cost = budget.costOfWork(run.result(), earlierSizeMillis);
        if (run.result().wasCutShort() || SwarmSearch.isOverwhelmed(run.result())) {
            return RunOutcome.withoutVerdict(Ending.STOPPED_FOR_COST, cost, warnings.warningsOf(run.result()));
        }

        // Slow services have only been tested if the nodes use a service.
        Predicate<Dimension> isTested =
                dimension -> dimension != Dimension.SERVICE_LATENCY || services.hasSeenServiceUse();
        return judge(run, raft, warnings, cost, run.result().sizes().filterDimensions(isTested));
    }

    private Player limited(Player player, RunKind.Size size, TestOptions options) {
        CostModel costs = budget.costs;
        return player.limitedTo(costs.limitOf(costs.maxMillis(options, size.maxExcess)));
    }

    private RunOutcome judge(RecordedRun run, RaftObserver raft, WarningObserver warnings, Cost cost, Sizes sizes) {
        RunResult result = run.result();
        Status status = SwarmSearch.status(result, plan.official());
        if (status.isFailure()) {
            return RunOutcome.failed(run, cost);
        }

        List<RunFinding> findings = new ArrayList<>(warnings.warningsOf(result));
        if (status == Status.VALID) {
            findings.addAll(raft.notesOnSuspendedRules(result));
            raft.check().ifPresent(findings::add);
            Ending ending = ProcessFallback.reasonFor(result).isPresent() ? Ending.VALID_AS_PROCESSES : Ending.VALID;
            return RunOutcome.valid(ending, cost, Coverage.of(result, sizes), findings);
        }
        if (result.reason().anomalies().contains(Violation.TOO_MANY_ORDERS)) {
            Cost withSearch = new Cost(cost.millis() + FUTILE_SEARCH_MILLIS, cost.sizeMillis());
            Finding obstacle =
                    Finding.of(Code.SEARCH_UNDECIDED)
                            .with("orders", true)
                            .with("workload-file", result.test().hasWorkloadFile());
            return RunOutcome.withoutVerdict(Ending.TOO_MANY_ORDERS, withSearch, findings).withObstacle(obstacle);
        }
        boolean hasEndedEarly = result.failure().isPresent();
        return RunOutcome.withoutVerdict(hasEndedEarly ? Ending.ABANDONED : Ending.UNCHECKABLE, cost, findings);
    }
}
