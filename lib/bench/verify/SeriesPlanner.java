package bench.verify;

import module java.base;
import bench.base.UsageException;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.SimEngine;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.search.seeds.Series;
import bench.search.seeds.Series.Origin;
import bench.search.seeds.Series.Run;
import bench.search.seeds.SingleFaultMutations;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;
import bench.search.swarm.IdEntropyEstimator;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmPlan;

/** Continues a {@link TestPlan} in a {@link Series}. What the plan's quiet or official run fails, the series fails. */
public final class SeriesPlanner {

    private static final Reason TOO_SHORT = new Reason(Status.INVALID, List.of(Finding.nameOf(Code.SHORT_IDS)));

    private final TestRuns runs;
    private final SimEngine sim;
    private final TestPlan plan;

    SeriesPlanner(TestRuns runs) {
        this.runs = runs;
        this.sim = runs.engines.sim();
        this.plan = runs.test;
    }

    /** The official run on each seed, or a scenario with another message lost or late for each. */
    public Series seeds(long firstSeed) {
        TestOptions test = plan.spec().options();
        Variants variants = test.hasPlan() ? SingleFaultMutations.of(test, player()) : Variants.only(test);
        return new Series(variants::run, firstSeed, quietRun().toList(), differenceAsProcess(firstSeed));
    }

    /** Runs that take the place of the plan's search. */
    public Series soak(Variants variants) throws IOException {
        requireManyRuns();
        return new Series(variants::run, 1, checks(), differenceAsProcess(1));
    }

    /**
     * The plan's own search without an end: run <i>n</i> is its <i>n</i>th.
     *
     * @param further tests that get every other run, if there are any
     */
    public Series search(List<TestOptions> further) throws IOException {
        requireManyRuns();
        TestOptions official = plan.spec().options();
        RunsPerWorkload mix = RunsPerWorkload.of(official, player());
        SwarmPlan swarm = SwarmPlan.of(official, mix, CostModel.of(sim, plan.request()));
        Origin origin = mix.fewestFailures() > 1 ? Origin.SEARCH_OF_LONG_IDS : Origin.SEARCH;
        LongFunction<Run> own = number -> new Run(swarm.run((int) number - 1), origin);
        LongFunction<Run> mixed = number -> number % 2 == 1 ? own.apply((number + 1) / 2)
                : new Variants(further).run(number / 2);
        return new Series(further.isEmpty() ? own : mixed, 1, checks(),
                differenceAsProcess(1).or(() -> mix.shortIds().filter(IdEntropyEstimator::areProven)
                        .map(ids -> objection(1, TOO_SHORT, ids.describe()))));
    }

    /** The official run of a level includes this check. */
    private Optional<Tally.Failure> differenceAsProcess(long number) {
        TestResult checked = plan.spec().level().isPresent() ? runs.confirmed(runs.withoutRun()) : runs.withoutRun();
        return checked.isValid() ? Optional.empty()
                : Optional.of(objection(number, Reason.broken(), checked.story().getFirst()));
    }

    private Tally.Failure objection(long number, Reason reason, String cause) {
        List<String> command = List.of("maelstrom", "challenge", plan.spec().name(), "--bin", plan.spec().bin());
        return new Tally.Failure(number, reason, ShellWords.join(command), cause);
    }

    private void requireManyRuns() throws IOException {
        sim.refusalOfMany(plan.request()).ifPresent(why -> {
            throw new UsageException(why);
        });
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
