package bench.verify.steps;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Requirement;
import bench.check.Violation;
import bench.check.raft.RaftChecker;
import bench.check.raft.checklist.ElectionGrader;
import bench.check.raft.checklist.ElectionGrader.Fails;
import bench.check.raft.checklist.ElectionGrader.Grade;
import bench.check.raft.checklist.ElectionGrader.Holds;
import bench.check.raft.checklist.ElectionGrader.Isolation;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.Partition;
import bench.net.nemesis.Fates.Latency;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.run.Plan;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.budget.WorkLimit;
import bench.run.result.RunResult;
import bench.verify.ShownRun;
import bench.verify.TestResult;
import bench.verify.TestState;
import bench.verify.TestState.StepResult;
import bench.verify.plan.Outcome;
import bench.verify.steps.ElectionChecklist.Item;

/**
 * The step that tests the elections of a Raft that does not serve clients yet, so that its author gets feedback on the
 * part that is written. It simulates three nodes without client requests, and goes through the items of an {@link
 * ElectionChecklist}:
 *
 * <ol>
 *   <li>In a run without faults, a candidate must get a majority, send heartbeats, and stay the leader.
 *   <li>In a second run, that leader is isolated, and another node must replace it.
 *   <li>In several runs with partitions and latency, no rule of Raft may be broken.
 * </ol>
 *
 * <p>It shows the first run that fails, or else says what to write next. The test has failed already, and keeps its
 * status: this step only chooses what the user is shown. Its runs are the same in every test, so none of them is saved
 * as a failure. A run that uses up its budget of work ends the checklist, whose remaining items stay untested.
 */
final class ElectionCheck {

    private static final int NODES = 3;
    private static final long SEED = 1;

    /**
     * The number of runs with partitions and latency. A node that votes twice fails most of them, and a node that
     * counts a late vote fails one in a few.
     */
    private static final int FAULTY_RUNS = 12;

    /** The length of a run with partitions, as a number of election timeouts. */
    private static final int TIMEOUTS_PER_RUN = 40;

    /** The time between the faults of such a run, as a number of election timeouts. */
    private static final int TIMEOUTS_BETWEEN_FAULTS = 3;

    /** Nodes start during the first second of a run, so the election timers begin at about this time. */
    private static final long TYPICAL_START_MILLIS = 500;

    /** A lower bound for the estimate of the election timeout, which the random start times make rough. */
    private static final long MIN_TIMEOUT_MILLIS = 300;

    /** A time that no run reaches, for checking a run up to its end. */
    private static final long WHOLE_RUN = Long.MAX_VALUE;

    private final TestRuns runs;

    /** The options of the run without faults, from which the other runs are derived. */
    private final TestOptions faultless;

    private final ElectionChecklist checklist = new ElectionChecklist();

    /** A run, and the Raft checker that has followed the part of it that counts. */
    private record Trial(RunResult run, RaftChecker checker) {

        ElectionGrader grader() {
            return new ElectionGrader(checker.electionLog());
        }
    }

    /**
     * A run in which the elections have failed.
     *
     * @param violation empty if the run failed in another way, such as by a crash
     */
    private record Failure(TestOptions options, Optional<Violation> violation) {}

    ElectionCheck(TestRuns runs) {
        this.runs = runs;
        this.faultless = withoutRequestsAndFaults(runs.plan.spec().options());
    }

    /** Tests the elections, and replaces the result of the unfinished Raft with what that has shown. */
    StepResult run(TestState state) throws IOException, InterruptedException {
        Optional<Failure> failure;
        try (var _ = runs.context.activities().begin("testing the elections alone")) {
            failure = findFailure();
        }

        Optional<RunReport> failedElection = failure.isPresent() ? repeatAndExplain(failure.get()) : Optional.empty();
        TestResult result =
                failedElection.isPresent()
                        ? showFailedElection(failedElection.get().storeResults(), state.result())
                        : showNextStage(state.result());
        return state.with(result).endStep(Outcome.FAILED);
    }

    // ---- showing the result ----

    /**
     * Repeats a failing run in the store, and explains it with the checklist. Returns empty if the run was aborted
     * without a violation, and the repetition does not confirm that as the node's fault.
     */
    private Optional<RunReport> repeatAndExplain(Failure failure) throws IOException, InterruptedException {
        RunResult repeated = runs.simulate(runs.requestWith(failure.options()).limitedTo(limitFor(failure.options())));
        boolean isAbortedByNode = repeated.failure().isPresent() && !repeated.simulatorGaveUp();
        if (failure.violation().isEmpty() && !isAbortedByNode) {
            return Optional.empty();
        }

        RunResult judged = failure.violation().map(repeated::failedOnlyBy).orElse(repeated);
        RunReport report = runs.explainer.explainWithRemarks(judged, checklist.lines());
        return Optional.of(report.with(report.findings().without(Code.NEEDLESS_ELECTIONS))); // the checklist says so
    }

    private TestResult showFailedElection(RunReport report, TestResult unfinished) throws IOException {
        TestResult result = show(report, new ShownRun.Elections(unfinished.run().orElseThrow()), unfinished);
        Explanation leading = report.findings().ranked().getFirst();
        return result.shownInPlaceOf(unfinished.withLeadingFindings(new Explanations(List.of(leading))));
    }

    /** Adds a finding that says which part of Raft to write next, with the checklist below its first line. */
    private TestResult showNextStage(TestResult unfinished) throws IOException {
        ShownRun original = unfinished.deciding().orElseThrow();
        Explanations advice = Explanations.of(List.of(checklist.nextStage()));
        RunReport advised = original.report().with(advice.mergedWith(original.report().findings()));
        return show(advised, original.origin(), unfinished);
    }

    /** Stores a report, and returns it as a result with the metrics and the status that the test has had before. */
    private TestResult show(RunReport report, ShownRun.Origin origin, TestResult unfinished) throws IOException {
        runs.writeHtmlReport(report);
        return runs.resultOf(report, origin).withMetricsOf(unfinished).withEnding(unfinished.ending());
    }

    // ---- the runs, none of which is stored ----

    private static TestOptions withoutRequestsAndFaults(TestOptions level) {
        Duration length =
                ElectionGrader.ELECTION_DEADLINE
                        .plus(ElectionGrader.FIRST_HEARTBEAT_DEADLINE)
                        .plus(ElectionGrader.STABILITY_PERIOD);
        Set<Requirement> liveness = Set.of(Requirement.LIVENESS); // makes a scenario last until its faults end
        return level.withoutFaults()
                .withoutLimits()
                .reset(TestOption.AVAILABILITY, TestOption.LATENCY, TestOption.LATENCY_DIST)
                .with(TestOption.NODE_COUNT, NODES)
                .withClients(2 * NODES)
                .with(TestOption.RATE, 0.0)
                .with(TestOption.REQUIRE, liveness)
                .with(TestOption.TIME_LIMIT, length.toSeconds())
                .withSeed(SEED);
    }

    /** Fills in the checklist, and returns the first failure. */
    private Optional<Failure> findFailure() {
        Trial trial = simulate(faultless, WHOLE_RUN);
        ElectionGrader grader = trial.grader();
        Optional<Failure> failure = checkRules(trial);
        if (failure.isPresent() || trial.run.wasCutShort()) {
            return failure;
        }
        // If the checker cannot read the votes, a missing winner does not show that the election has failed.
        if (grader.firstWinner().isEmpty() && !trial.checker.canReadVotes()) {
            checklist.noteUnreadableFields(trial.checker.describeUnreadFields());
            return Optional.empty();
        }

        // Each check runs only if those before it have found no failure.
        return applyGrade(Item.MAJORITY, grader.gradeMajority(), trial)
                .or(() -> checkLeadership(grader, trial))
                .or(() -> checkRulesUnderFaults(grader.firstCampaignNanos().orElse(0)));
    }

    /** Checks that the winner stays the leader, and can be replaced. A winner without heartbeats is no failure yet. */
    private Optional<Failure> checkLeadership(ElectionGrader grader, Trial trial) {
        Optional<Holds> heartbeats = grader.gradeHeartbeats();
        if (heartbeats.isEmpty()) {
            checklist.noteMissingHeartbeats(grader.firstWinner().orElseThrow());
            return Optional.empty();
        }
        checklist.pass(Item.HEARTBEATS, heartbeats.get().fact());
        return applyGrade(Item.STABILITY, grader.gradeStability(), trial)
                .or(() -> checkReplacement(grader.isolationAfterStabilityPeriod()));
    }

    /** Makes a run in which the leader is isolated, and checks that another node replaces it. */
    private Optional<Failure> checkReplacement(Isolation isolation) {
        long healNanos = isolation.nanos() + ElectionGrader.ELECTION_DEADLINE.toNanos();
        Partition partition = Partition.isolating(isolation.leader(), faultless.settings().nodes());
        var begin = Plan.FaultChange.begin(isolation.nanos(), FaultType.PARTITION, partition);
        var heal = new Plan.FaultChange(healNanos, FaultType.PARTITION, /* begins= */ false, partition);
        Plan scenario = new Plan(List.of(), List.of(begin, heal), List.of());

        // Only the time of the partition counts, because the old leader may depose the new one when it returns.
        Trial trial = simulate(faultless.withPlan(scenario), healNanos);
        Optional<Failure> failure = checkRules(trial);
        if (failure.isPresent() || trial.run.wasCutShort()) {
            return failure;
        }
        return applyGrade(Item.REPLACEMENT, trial.grader().gradeReplacement(isolation), trial);
    }

    /**
     * Checks the rules of Raft in runs with partitions and latency. Candidates compete only if a message takes a good
     * part of an election timeout. So all times are scaled to that timeout, as estimated from the first election.
     */
    private Optional<Failure> checkRulesUnderFaults(long firstCampaignNanos) {
        long firstCampaignMillis = TimeUnit.NANOSECONDS.toMillis(firstCampaignNanos);
        long timeoutMillis = Math.max(firstCampaignMillis - TYPICAL_START_MILLIS, MIN_TIMEOUT_MILLIS);
        TestOptions partitioned =
                faultless
                        .with(TestOption.NEMESIS, List.of(FaultType.PARTITION))
                        .with(TestOption.NEMESIS_INTERVAL, TIMEOUTS_BETWEEN_FAULTS * timeoutMillis / 1e3)
                        .with(TestOption.TIME_LIMIT, TIMEOUTS_PER_RUN * timeoutMillis / 1000);

        for (int run = 0; run < FAULTY_RUNS; run++) {
            long meanLatencyMillis = run % 2 == 0 ? timeoutMillis / 4 : timeoutMillis / 2;
            Latency latency = new Latency(Latency.Distribution.EXPONENTIAL, meanLatencyMillis);
            Trial trial = simulate(partitioned.withSeed(SEED + run).withLatency(latency), WHOLE_RUN);
            Optional<Failure> failure = checkRules(trial);
            if (failure.isPresent() || trial.run.wasCutShort()) {
                return failure;
            }
        }
        checklist.pass(Item.RULES, Nouns.count(FAULTY_RUNS, "run") + " with partitions and latency");
        return Optional.empty();
    }

    /** Makes a run, whose events before the given time go to a Raft checker of this step's own. */
    private Trial simulate(TestOptions options, long checkedUntilNanos) {
        RaftChecker checker = new RaftChecker(options.settings().nodes());
        Journal checkedPart =
                (nanos, event) -> {
                    if (nanos < checkedUntilNanos) {
                        checker.record(nanos, event);
                    }
                };
        Player player = runs.player(options).limitedTo(limitFor(options));
        RunResult run = player.play(options.reset(TestOption.INVARIANTS), checkedPart);
        if (run.wasCutShort()) {
            checklist.noteCutShort();
        }
        return new Trial(run, checker);
    }

    /** Each run may cost as much as the short runs of a search. That is about 80,000 messages of a script. */
    private WorkLimit limitFor(TestOptions options) {
        CostModel costs = runs.costs();
        return costs.limitOf(costs.maxMillis(options, /* excess= */ 1));
    }

    /** Returns a failure if a rule of Raft was broken, or if the run was aborted, as by a crash or a message storm. */
    private Optional<Failure> checkRules(Trial trial) {
        Optional<Violation> violation = trial.checker.violation();
        if (violation.isPresent()) {
            checklist.fail(Item.RULES);
        }
        boolean isAborted = trial.run.failure().isPresent() && !trial.run.wasCutShort();
        boolean fails = violation.isPresent() || isAborted;
        return fails ? Optional.of(failureOf(trial, violation)) : Optional.empty();
    }

    /** Enters a grade into the checklist, and returns a failure if the item fails. */
    private Optional<Failure> applyGrade(Item item, Grade grade, Trial trial) {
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
        TestOptions withInvariants = trial.run.test().withValueFrom(faultless, TestOption.INVARIANTS);
        return new Failure(withInvariants, violation);
    }
}
