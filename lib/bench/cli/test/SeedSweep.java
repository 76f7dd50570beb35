package bench.cli.test;

import module java.base;
import bench.base.shell.Arguments;
import bench.base.term.StatusLine.ProgressBar;
import bench.base.term.TerminalStream;
import bench.check.Status;
import bench.cli.PrintedInvestigation;
import bench.cli.RootCommand;
import bench.cli.options.SearchOptions;
import bench.cli.print.Page;
import bench.cli.print.series.SeriesPrinter;
import bench.finding.Finding;
import bench.run.TestOptions;
import bench.search.pool.SeedPool;
import bench.search.seeds.Seeds;
import bench.search.seeds.SeriesRunner;
import bench.search.seeds.SeriesRunner.AfterFailure;
import bench.search.seeds.Tally;
import bench.verify.TestService;
import bench.verify.plan.TestPlan;
import bench.workload.file.FileWorkload;

/**
 * Runs and prints a <i>sweep</i>, which is the same test on the range of seeds that {@code --seeds} names.
 *
 * @param command the arguments that repeat one of the runs, once a seed is added
 */
record SeedSweep(RootCommand cli, TestPlan plan, Seeds seeds, SearchOptions searchOptions, Arguments command) {

    /**
     * The result of a sweep.
     *
     * @param tally            how many seeds ran, and which of them failed
     * @param storedRunsBySeed the folders of the first failing runs, by seed
     * @param firstFailurePlan the plan that repeats the first failing run; empty if all runs were valid
     */
    record SweepResult(Tally tally, SequencedMap<Long, Path> storedRunsBySeed, Optional<TestPlan> firstFailurePlan) {}

    /** Runs the sweep. Then shrinks its first failure if the user asks for that, or else shows a failing scenario. */
    Status runAndInvestigate() throws IOException, InterruptedException {
        printRaftCoverage();
        SweepResult result = runSeeds();
        if (!result.storedRunsBySeed.isEmpty()) {
            investigateFirstFailure(result);
        }
        return SeriesPrinter.verdictOf(result.tally, judgeReach(result.tally));
    }

    /**
     * Makes a sample run, and prints how much {@code --invariants raft} can check of these nodes. If nothing can be
     * checked, the sweep reports that with its first seed.
     */
    private void printRaftCoverage() throws IOException, InterruptedException {
        TestOptions options = plan.spec().options();
        TestPlan sample = isScenario() ? plan : plan.withOptions(options.withSeed(seeds.first()));
        TerminalStream notesOut = searchOptions.streamForNotes(cli.context);
        Page.builder().notices(service().series(sample).measureRaftCoverage().notes()).print(notesOut);
    }

    private void investigateFirstFailure(SweepResult result) throws IOException, InterruptedException {
        if (plan.spec().asksForShrink() || (isScenario() && !searchOptions.isShard())) {
            Path folder = result.storedRunsBySeed.firstEntry().getValue();
            TestPlan failing = result.firstFailurePlan.orElseThrow();
            new PrintedInvestigation(service(), failing).saveScenario(Optional.of(folder));
            reprintRepeatCommand(result);
        }
    }

    /** Runs the seeds on all cores, stores the first failing runs, and prints the result. */
    SweepResult runSeeds() throws IOException, InterruptedException {
        ProgressBar bar = new ProgressBar(cli.context.out(), seeds.count(), "seeds");
        SeriesPrinter printer = new SeriesPrinter(cli.context, searchOptions.isShard());
        Consumer<SeriesRunner.Result> printSoFar =
                soFar -> {
                    bar.clear();
                    printer.printInterruptedSweep(Tally.sum(command.all(), seeds, soFar.pieces()));
                };

        AfterFailure afterFailure = searchOptions.keepsGoing() ? AfterFailure.KEEP_GOING : AfterFailure.STOP;
        try (SeedPool pool = cli.seedPool(service().series(plan).planSeeds(seeds.first()));
                SeriesRunner runner = new SeriesRunner(cli.context.timeAndChance(), bar::update, printSoFar)) {
            runner.run(pool, new SeriesRunner.Task(command.all(), List.of(seeds), afterFailure, _ -> {}));
            SeriesRunner.Result result = runner.result();
            bar.clear();

            Tally tally = Tally.sum(command.all(), seeds, result.pieces());
            SequencedMap<Long, Path> stored = pool.storeFirstFailures(tally.failures());
            runner.finish(() -> printer.printSweep(tally, result, stored, judgeReach(tally)));
            return new SweepResult(tally, stored, planOfFirstFailure(pool, tally, stored));
        }
    }

    /** Returns what a workload file has reached or missed in a whole sweep without failures. */
    private List<Finding> judgeReach(Tally tally) {
        Optional<FileWorkload> workload = plan.spec().options().fileWorkload();
        if (workload.isEmpty() || isScenario() || searchOptions.isShard() || !tally.failures().isEmpty()) {
            return List.of();
        }
        return workload.get().judge(tally.counts().reach(), /* hasSearched= */ false);
    }

    /** Returns the plan of the first stored run, or of the first failure if no run could be stored. */
    private Optional<TestPlan> planOfFirstFailure(SeedPool pool, Tally tally, SequencedMap<Long, Path> stored) {
        if (tally.failures().isEmpty()) {
            return Optional.empty();
        }
        long seed = stored.isEmpty() ? tally.failures().getFirst().seed() : stored.firstEntry().getKey();
        return Optional.of(service().planOfRun(plan, pool.runToShow(seed).test()));
    }

    /**
     * Prints the command of the first failure again, after its scenario and its trace have pushed it off the screen.
     */
    void reprintRepeatCommand(SweepResult result) {
        Page.builder().gap().add(SeriesPrinter.repeatLine(result.tally)).print(cli.context.out());
    }

    private boolean isScenario() {
        return plan.spec().options().hasPlan();
    }

    private TestService service() {
        return new TestService(cli.engines);
    }
}
