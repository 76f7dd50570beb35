package bench.verify.steps;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Requirement;
import bench.check.Violation;
import bench.check.raft.ElectionGrader;
import bench.check.raft.ElectionGrader.Fails;
import bench.check.raft.ElectionGrader.Grade;
import bench.check.raft.ElectionGrader.Holds;
import bench.check.raft.ElectionGrader.Isolation;
import bench.check.raft.RaftChecker;
import bench.finding.Code;
import bench.history.FaultType;
import bench.history.Partition;
import bench.net.nemesis.Fates.Latency;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.run.Plan;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.plan.Outcome;
import bench.verify.steps.ElectionChecklist.Item;
import bench.verify.steps.TestState.After;

/**
 * The step that tests the elections of a Raft which does not serve clients yet. It runs three nodes without clients,
 * and goes through the {@link ElectionChecklist} up to the first item that fails. Its runs are the same in every test,
 * so none is remembered. The test keeps the status of the run that has led here.
 */
final class ElectionCheck {

    private static final int NODES = 3;
    private static final long SEED = 1;

    /** A node that votes twice fails most runs with latency. One that counts a late vote fails one in a few. */
    private static final int SEARCH_RUNS = 12;

    /** The length of such a run, and the time between its faults, in election timeouts. */
    private static final int RUN_TIMEOUTS = 40;

    private static final int FAULT_TIMEOUTS = 3;

    /** Nodes start during the first second, so the first election shows their timeout only roughly. */
    private static final long START_MILLIS = 500;

    private static final long MIN_TIMEOUT_MILLIS = 300;

    private final TestRuns runs;
    private final TestOptions calm;
    private final ElectionChecklist checklist = new ElectionChecklist();

    /** @param checker has followed the run, up to the moment from which it no longer counts */
    private record Trial(RunResult run, RaftChecker checker) {

        ElectionGrader grader() {
            return new ElectionGrader(checker.electionLog());
        }
    }

    /** @param violation empty if a node has broken the run */
    private record Failure(TestOptions test, Optional<Violation> violation) {}

    ElectionCheck(TestRuns runs) {
        this.runs = runs;
        Duration length =
                ElectionGrader.TIME_TO_WIN.plus(ElectionGrader.TIME_TO_LEAD).plus(ElectionGrader.TIME_TO_STAY);
        this.calm =
                runs.test
                        .spec()
                        .options()
                        .withoutFaults()
                        .withoutLimits()
                        .reset(TestOption.AVAILABILITY, TestOption.LATENCY, TestOption.LATENCY_DIST)
                        .with(TestOption.NODE_COUNT, NODES)
                        .withClients(2 * NODES)
                        .with(TestOption.RATE, 0.0)
                        .with(
                                TestOption.REQUIRE,
                                Set.of(Requirement.LIVENESS)) // a scenario then lasts until its faults end
                        .with(TestOption.TIME_LIMIT, length.toSeconds())
                        .withLatestSimVersion()
                        .withSeed(SEED);
    }

    After run(TestState state) throws IOException, InterruptedException {
        Optional<Failure> failure;
        try (var _ = runs.context.activities().begin("testing the elections alone")) {
            failure = findFailure();
        }
        TestResult unfinished = state.result();
        Optional<RunReport> shown = failure.isPresent() ? explain(failure.get()) : Optional.empty();
        RunReport report =
                shown.isPresent()
                        ? shown.get().storeResults()
                        : withNextStage(unfinished.runs().deciding().orElseThrow());
        runs.listener.on(new TestEvent.RunEnded(runs.engines.sim(), report, false));
        runs.storePage(report);
        TestResult result = runs.resultOf(report).withFiguresOf(unfinished).withEnding(unfinished.ending());
        return state.with(shown.isEmpty() ? result : result.after(unfinished.ledBy(leading(report))))
                .after(Outcome.FAILED);
    }

    private Optional<Failure> findFailure() {
        Trial quiet = play(calm, Long.MAX_VALUE);
        ElectionGrader grader = quiet.grader();
        Optional<Failure> failure = brokenRule(quiet);
        if (failure.isEmpty() && grader.firstWinner().isEmpty() && !quiet.checker.readsVotes()) {
            checklist.cannotRead(quiet.checker.unreadFields());
            return Optional.empty();
        }
        failure = failure.or(() -> grade(Item.MAJORITY, grader.majority(), quiet));
        if (failure.isPresent()) {
            return failure;
        }
        Optional<Holds> heartbeats = grader.heartbeats();
        if (heartbeats.isPresent()) {
            checklist.pass(Item.HEARTBEATS, heartbeats.get().fact());
            failure = grade(Item.STABILITY, grader.stability(), quiet).or(() -> isolate(grader.isolationAfterStay()));
        } else {
            checklist.awaitHeartbeatsOf(grader.firstWinner().orElseThrow());
        }
        return failure.or(() -> search(grader.firstCampaignNanos().orElse(0)));
    }

    private Optional<Failure> isolate(Isolation isolation) {
        long healNanos = isolation.nanos() + ElectionGrader.TIME_TO_WIN.toNanos();
        Partition partition = Partition.isolating(isolation.leader(), calm.settings().nodes());
        List<Plan.FaultChange> faults =
                List.of(
                        new Plan.FaultChange(isolation.nanos(), FaultType.PARTITION, true, partition),
                        new Plan.FaultChange(healNanos, FaultType.PARTITION, false, partition));
        Trial trial = play(calm.withPlan(new Plan(List.of(), faults, List.of(), null)), healNanos);
        return brokenRule(trial).or(() -> grade(Item.REPLACEMENT, trial.grader().replacement(isolation), trial));
    }

    /** Candidates compete only if a message takes a good part of an election timeout. */
    private Optional<Failure> search(long firstCampaignNanos) {
        long timeoutMillis =
                Math.max(TimeUnit.NANOSECONDS.toMillis(firstCampaignNanos) - START_MILLIS, MIN_TIMEOUT_MILLIS);
        TestOptions faulty =
                calm.with(TestOption.NEMESIS, List.of(FaultType.PARTITION))
                        .with(TestOption.NEMESIS_INTERVAL, FAULT_TIMEOUTS * timeoutMillis / 1e3)
                        .with(TestOption.TIME_LIMIT, RUN_TIMEOUTS * timeoutMillis / 1000);
        for (int run = 0; run < SEARCH_RUNS; run++) {
            long latencyMillis = timeoutMillis / (run % 2 == 0 ? 4 : 2);
            Optional<Failure> failure =
                    brokenRule(
                            play(
                                    faulty.withSeed(SEED + run)
                                            .withLatency(new Latency(Latency.Distribution.EXPONENTIAL, latencyMillis)),
                                    Long.MAX_VALUE));
            if (failure.isPresent()) {
                return failure;
            }
        }
        checklist.pass(Item.RULES, Nouns.count(SEARCH_RUNS, "run") + " with partitions and latency");
        return Optional.empty();
    }

    private Trial play(TestOptions test, long untilNanos) {
        RaftChecker checker = new RaftChecker(test.settings().nodes());
        RunResult run =
                runs.player(test)
                        .play(
                                test.reset(TestOption.INVARIANTS),
                                (nanos, event) -> {
                                    if (nanos < untilNanos) {
                                        checker.record(nanos, event);
                                    }
                                });
        return new Trial(run, checker);
    }

    /** Also a crash or a storm, which belongs to no item. */
    private Optional<Failure> brokenRule(Trial trial) {
        Optional<Violation> violation = trial.checker.violation();
        violation.ifPresent(_ -> checklist.fail(Item.RULES));
        boolean fails = violation.isPresent() || trial.run.failure().isPresent();
        return fails ? Optional.of(failureOf(trial, violation)) : Optional.empty();
    }

    private Optional<Failure> grade(Item item, Grade grade, Trial trial) {
        switch (grade) {
            case Holds(String fact) -> {
                checklist.pass(item, fact);
                return Optional.empty();
            }
            case Fails(Violation violation) -> {
                checklist.fail(item);
                return Optional.of(failureOf(trial, Optional.of(violation)));
            }
        }
    }

    private Failure failureOf(Trial trial, Optional<Violation> violation) {
        return new Failure(trial.run.test().withValueFrom(calm, TestOption.INVARIANTS), violation);
    }

    /** Makes the run again, and stores it. Empty if the simulator has given up, or if it does not break again. */
    private Optional<RunReport> explain(Failure failure) throws IOException, InterruptedException {
        RunResult stored = runs.simulate(failure.test);
        if (failure.violation.isEmpty() && (stored.failure().isEmpty() || stored.gaveUp())) {
            return Optional.empty();
        }
        RunReport report = runs.explain(failure.violation.map(stored::failedOnlyBy).orElse(stored));
        List<Explanation> findings = new ArrayList<>(report.findings().ranked());
        findings.set(0, findings.getFirst().and(checklist.lines()));
        findings.removeIf(each -> each.finding().is(Code.NEEDLESS_ELECTIONS)); // an item says that
        return Optional.of(report.with(new Explanations(findings)));
    }

    private RunReport withNextStage(RunReport unfinished) {
        Explanation stage = FindingText.of(checklist.nextStage());
        List<String> text = new ArrayList<>(stage.text());
        text.addAll(1, checklist.lines());
        return unfinished.with(new Explanations(List.of(stage.withText(text))).and(unfinished.findings()));
    }

    private static Explanations leading(RunReport report) {
        return new Explanations(List.of(report.findings().ranked().getFirst()));
    }
}
