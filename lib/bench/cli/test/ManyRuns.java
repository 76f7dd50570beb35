package bench.cli.test;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.base.shell.Arguments;
import bench.base.term.StatusLine.ProgressBar;
import bench.base.term.TerminalStream;
import bench.check.Status;
import bench.cli.FailingRun;
import bench.cli.RootCommand;
import bench.cli.options.HuntOptions;
import bench.cli.print.DeterminismPrinter;
import bench.cli.print.ExhaustivePrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.SweepPrinter;
import bench.run.TestOptions;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.pool.SeedPool;
import bench.search.seeds.DeterminismCheck;
import bench.search.seeds.Seeds;
import bench.search.seeds.Series;
import bench.search.seeds.SeriesRunner;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.plan.SeriesPlanner;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;

/**
 * Runs and prints the three options that replace one test with many simulated runs:
 *
 * <ul>
 *   <li>{@code --seeds} runs a <i>sweep</i>: the same test on a range of seeds.
 *   <li>{@code --exhaustive} tries every way to lose or delay the messages of a scenario.
 *   <li>{@code --check-determinism} runs one seed in two JVMs, and compares the events.
 * </ul>
 *
 * @param search  the options, which say which of the three the user has asked for
 * @param command the arguments that repeat one of the runs, once a seed is added
 */
record ManyRuns(RootCommand cli, TestPlan plan, HuntOptions search, Arguments command) {

    /** The columns by which the continuation lines of a warning are indented. */
    private static final int WRAP_INDENT = 2;

    /**
     * The result of a sweep.
     *
     * @param tally        how many seeds ran, and which of them failed
     * @param stored       the folders of the first failing runs, by seed
     * @param firstFailure the plan that repeats the first failing run; empty if all runs were valid
     */
    record SweepResult(Tally tally, SequencedMap<Long, Path> stored, Optional<TestPlan> firstFailure) {}

    /** Makes the runs that the options ask for, and returns the status with which the command ends. */
    Status run() throws IOException, InterruptedException {
        Optional<HuntOptions.Bounds> exhaustiveBounds = search.exhaustive();
        if (exhaustiveBounds.isPresent()) {
            return runExhaustive(exhaustiveBounds.get());
        }
        Optional<Seeds> seeds = search.seeds();
        return seeds.isPresent() ? runSeeds(seeds.get()) : checkDeterminism();
    }

    /** Runs a sweep. Then shrinks its first failure if the user asks for that, or else shows a failing scenario. */
    private Status runSeeds(Seeds seeds) throws IOException, InterruptedException {
        TestOptions options = plan.spec().options();
        boolean isScenario = options.hasPlan();

        // A sample run shows how much --invariants raft can check of these nodes. Only its notes are printed here. If
        // nothing can be checked, the sweep reports that with its first seed.
        TestPlan sample = isScenario ? plan : plan.withOptions(options.withSeed(seeds.first()));
        TerminalStream notesOut = search.isShard() ? cli.context.err() : cli.context.out();
        new FindingPrinter(notesOut).printAlone(planner(sample).raftCoverage().notes());

        SweepResult result = sweep();
        if (!result.stored.isEmpty()) {
            Path folder = result.stored.firstEntry().getValue();
            if (plan.spec().asksForShrink()) {
                failingRun(result.firstFailure.orElseThrow()).shrink(folder);
                printCommandAgain(result);
            } else if (isScenario && !search.isShard()) {
                failingRun(result.firstFailure.orElseThrow()).show(folder);
            }
        }
        return result.tally.worst().ending();
    }

    /** Runs the seeds on all cores, stores the first failing runs, and prints the result. */
    SweepResult sweep() throws IOException, InterruptedException {
        Seeds seeds = search.seeds().orElseThrow();
        ProgressBar bar = new ProgressBar(cli.context.out(), seeds.count(), "seeds");
        SweepPrinter printer = new SweepPrinter(cli.context, search.isShard());
        SeriesRunner runner = new SeriesRunner(search.keepsGoing(), bar::update);
        Runnable printResultSoFar =
                () -> {
                    Tally soFar = Tally.sum(command.all(), seeds, runner.interrupt().pieces());
                    bar.clear();
                    printer.printInterrupted(soFar);
                };

        try (SeedPool pool = pool(planner(plan).seeds(seeds.first()))) {
            try (ShutdownHook _ = ShutdownHook.onSignal(printResultSoFar)) {
                Stream<Seeds> oneSeedPerJob = seeds.stream().mapToObj(Seeds::only);
                UnaryOperator<Tally> withoutLabel = UnaryOperator.identity();
                SeedPool.Listener noListener = _ -> {};
                runner.run(pool, oneSeedPerJob, withoutLabel, noListener);
            }
            SeriesRunner.Result result = runner.end();
            bar.clear();

            Tally tally = Tally.sum(command.all(), seeds, result.pieces());
            SequencedMap<Long, Path> stored = pool.storeFirst(tally.failures());
            printer.print(tally, result, stored);
            return new SweepResult(tally, stored, planOfFirstFailure(pool, tally, stored));
        }
    }

    /** Returns the plan of the first stored run, or of the first failure if no run could be stored. */
    private Optional<TestPlan> planOfFirstFailure(SeedPool pool, Tally tally, SequencedMap<Long, Path> stored) {
        if (tally.failures().isEmpty()) {
            return Optional.empty();
        }
        long seed = stored.isEmpty() ? tally.failures().getFirst().seed() : stored.firstEntry().getKey();
        return Optional.of(service().planOfRun(plan, pool.shown(seed).test()));
    }

    /**
     * Prints the command of the first failure again, after its scenario and its trace have pushed it off the screen.
     */
    void printCommandAgain(SweepResult result) {
        cli.context.out().println();
        boolean isShard = false;
        new SweepPrinter(cli.context, isShard).printCommand(result.tally);
    }

    private Status runExhaustive(HuntOptions.Bounds bounds) throws IOException, InterruptedException {
        boolean canBeChecked = printCoverage(planner(plan), cli.context.out());
        if (!canBeChecked) {
            return Status.UNKNOWN;
        }

        ExhaustivePrinter printer = new ExhaustivePrinter(cli.context);
        Investigation investigation = service().investigate(plan, TestListener.NONE);
        ExhaustiveResult result = investigation.exhaust(bounds.messages(), bounds.time(), printer::showProgress);
        printer.print(result);

        if (result.counterexample().isPresent()) {
            ExhaustiveResult.Counterexample found = result.counterexample().get();
            TestOptions failingScenario = plan.spec().options().withPlan(found.plan());
            failingRun(plan.withOptions(failingScenario)).store(found.reason());
        }
        printer.printClosingLine(result);
        return result.ending();
    }

    /**
     * Prints how much {@code --invariants raft} can check of these nodes, if the test has that option.
     *
     * @return false if it can check nothing, so that no run would have a verdict
     */
    static boolean printCoverage(SeriesPlanner planner, TerminalStream out) {
        SeriesPlanner.Coverage coverage = planner.raftCoverage();
        new FindingPrinter(out).printAlone(coverage.notes());
        coverage.complaint().ifPresent(why -> out.println(out.doubtful(out.fitted("? " + why, WRAP_INDENT))));
        return coverage.complaint().isEmpty();
    }

    private Status checkDeterminism() throws IOException, InterruptedException {
        TestOptions options = plan.spec().options();
        DeterminismCheck check = DeterminismCheck.run(() -> pool(Series.of(Variants.only(options))), options.seed());

        DeterminismPrinter printer = new DeterminismPrinter(cli.context, options);
        printer.printComparison(check);
        printer.printEngine(cli.engines.sim().sharesJvm(plan.request()));
        printer.printVerdict(check, planner(plan).failingQuietRun());
        return check.status();
    }

    private SeriesPlanner planner(TestPlan test) {
        return service().series(test);
    }

    private SeedPool pool(Series runs) {
        return cli.seedPool(plan.spec().program(), runs);
    }

    private FailingRun failingRun(TestPlan run) {
        return new FailingRun(service(), run);
    }

    private TestService service() {
        return new TestService(cli.engines);
    }
}
