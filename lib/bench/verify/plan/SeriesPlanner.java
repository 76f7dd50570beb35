package bench.verify.plan;

import module java.base;
import bench.base.UsageException;
import bench.check.Status;
import bench.check.Verdict;
import bench.engine.CostModel;
import bench.engine.ProcessDifference;
import bench.engine.SimEngine;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Journal;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.run.result.RaftCheck;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.search.seeds.Series;
import bench.search.seeds.Series.Origin;
import bench.search.seeds.Series.Run;
import bench.search.seeds.SingleFaultMutations;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;
import bench.search.swarm.IdEntropyEstimator;
import bench.search.swarm.SwarmSearch;
import bench.verify.TestSpec;
import bench.verify.steps.OfficialRun;
import bench.workload.UniqueIds;

/** Continues a {@link TestPlan} in a {@link Series}. What the plan's quiet or official run fails, the series fails. */
public record SeriesPlanner(SimEngine sim, TestPlan plan) {

    private static final Reason TOO_SHORT = new Reason(Status.INVALID, List.of(Finding.nameOf(Code.SHORT_IDS)));

    /** The official run on each seed, or a scenario with another message lost or late for each. */
    public Series seeds(long firstSeed) {
        TestOptions test = plan.spec().options();
        Variants variants = test.hasPlan() ? SingleFaultMutations.of(test, player()) : Variants.only(test);
        return new Series(variants::run, firstSeed, quietRun().toList(), differenceAsProcess(firstSeed));
    }

    /** Runs that take the place of the plan's search. */
    public Series soak(Variants variants) throws IOException {
        UsageException.refuse(sim.refusalOfMany(plan.request()));
        return new Series(variants::run, 1, checks(), differenceAsProcess(1));
    }

    /**
     * The plan's own search without an end: run <i>n</i> is its <i>n</i>th.
     *
     * @param further tests that get every other run, if there are any
     */
    public Series search(List<TestOptions> further) throws IOException {
        UsageException.refuse(sim.refusalOfMany(plan.request()));
        TestOptions official = plan.spec().options();
        SwarmSearch swarm = SwarmSearch.of(official, player(), CostModel.of(sim, plan.request()));
        boolean hasLongIds = official.newWorkload() instanceof UniqueIds && swarm.shortIds().isEmpty();
        Origin origin = hasLongIds ? Origin.SEARCH_OF_LONG_IDS : Origin.SEARCH;
        LongFunction<Run> own = number -> new Run(swarm.plan().run((int) number - 1), origin);
        LongFunction<Run> mixed =
                number ->
                        number % 2 == 1
                                ? own.apply((number + 1) / 2)
                                : new Variants(further).runWithFurtherFaults(number / 2);
        return new Series(
                further.isEmpty() ? own : mixed,
                1,
                checks(),
                differenceAsProcess(1)
                        .or(() ->
                                swarm.shortIds()
                                        .filter(IdEntropyEstimator::areProven)
                                        .map(ids -> objection(1, TOO_SHORT, ids.describe()))));
    }

    /**
     * How much {@code --invariants raft} can check of some nodes. Both parts are empty without that option.
     *
     * @param complaint why it can check nothing, so that no run would have a verdict
     */
    public record Coverage(List<Finding> notes, Optional<String> complaint) {}

    /** Makes the plan's own run to find out, because a series keeps no notes. */
    public Coverage raftCoverage() {
        if (!plan.spec().options().checksRaft()) {
            return new Coverage(List.of(), Optional.empty());
        }
        RunResult run = player().play(plan.spec().options(), Journal.NOBODY);
        Optional<Verdict> check = Optional.ofNullable(run.verdicts().get("invariants"));
        return new Coverage(
                RaftCheck.notesOn(run),
                check.filter(_ -> run.ending() == Status.UNKNOWN)
                        .flatMap(verdict -> verdict.complaints().stream().findFirst()));
    }

    /** Makes the quiet run, if it can fail the plan's test. Returns that run if it does. */
    public Optional<RunResult> failingQuietRun() {
        return quietRun()
                .map(run -> player().play(run.test(), Journal.NOBODY))
                .filter(run -> run.ending().isFailure() && !run.gaveUp())
                .findFirst();
    }

    /** A series cannot go on in real time. */
    private Optional<Tally.Failure> differenceAsProcess(long number) {
        return sim.unsimulatedDifference(plan.request())
                .map(ProcessDifference::asFailure)
                .map(failure -> objection(number, Reason.broken(), "node " + failure.node() + " " + failure.reason()));
    }

    private Tally.Failure objection(long number, Reason reason, String cause) {
        TestSpec spec = plan.spec();
        String command =
                spec.level().isEmpty()
                        ? spec.program().command(spec.options().withSeed(number))
                        : ShellWords.join(List.of("maelstrom", "challenge", spec.name(), "--bin", spec.bin()));
        return new Tally.Failure(number, reason, command, cause);
    }

    private List<Run> checks() {
        Run official = new Run(OfficialRun.withRealPartition(plan.spec().options()), Origin.REQUEST);
        return Stream.concat(quietRun(), Stream.of(official)).toList();
    }

    private Stream<Run> quietRun() {
        return plan.step(Step.Kind.QUIET_RUN).filter(Step::decides).stream()
                .map(_ -> new Run(plan.quietRun(), Origin.REQUEST));
    }

    private Player player() {
        return sim.player(plan.request());
    }
}
