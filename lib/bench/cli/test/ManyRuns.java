package bench.cli.test;

import module java.base;
import bench.base.Context;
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

/**
 * Runs and prints {@code --seeds}, {@code --exhaustive} and {@code --check-determinism}.
 *
 * @param command repeats one of the runs, once it has a seed
 */
record ManyRuns(RootCommand cli, TestPlan test, HuntOptions search, Arguments command) {

    /** What the seeds have shown, the folders of the first failing runs by seed, and the test of the very first. */
    record Swept(Tally tally, SequencedMap<Long, Path> stored, Optional<TestPlan> failing) {}

    Status run() throws IOException, InterruptedException {
        TestOptions options = test.spec().options();
        if (search.exhaustive().isPresent()) {
            return exhaust(search.exhaustive().get());
        } else if (search.seeds().isEmpty()) {
            return checkDeterminism();
        }
        TestPlan sample = options.hasPlan() ? test : test.withOptions(options.withSeed(search.seeds().get().first()));
        new FindingPrinter(search.isShard() ? cli.context.err() : cli.context.out())
                .printAlone(planner(sample).raftCoverage().notes()); // the first seed reports a complaint itself
        Swept swept = sweep();
        Map.Entry<Long, Path> first = swept.stored.firstEntry();
        if (first != null && test.spec().asksForShrink()) {
            investigate(swept.failing.orElseThrow()).shrink(first.getValue());
            printCommandAgain(swept);
        } else if (first != null && options.hasPlan() && !search.isShard()) {
            investigate(swept.failing.orElseThrow()).show(first.getValue());
        }
        return swept.tally.worst().ending();
    }

    private Status checkDeterminism() throws IOException, InterruptedException {
        TestOptions options = test.spec().options();
        DeterminismCheck check = DeterminismCheck.run(() -> pool(Series.of(Variants.only(options))), options.seed());
        DeterminismPrinter printer = new DeterminismPrinter(cli.context, options);
        printer.printComparison(check);
        printer.printEngine(cli.engines.sim().sharesJvm(test.request()));
        printer.printVerdict(check, planner(test).failingQuietRun());
        return check.status();
    }

    /** The scenario and the trace of the first failure push its command off the screen. */
    void printCommandAgain(Swept swept) {
        cli.context.out().println();
        new SweepPrinter(cli.context, false).printCommand(swept.tally);
    }

    private Status exhaust(HuntOptions.Bounds bounds) throws IOException, InterruptedException {
        TestOptions options = test.spec().options();
        if (!printCoverage(planner(test), cli.context.out())) {
            return Status.UNKNOWN;
        }
        ExhaustivePrinter coverage = new ExhaustivePrinter(cli.context);
        ExhaustiveResult result =
                new TestService(cli.engines)
                        .investigate(test, TestListener.NONE)
                        .exhaust(bounds.messages(), bounds.time(), coverage::progress);
        coverage.print(result);
        if (result.counterexample().isPresent()) {
            var found = result.counterexample().get();
            investigate(test.withOptions(options.withPlan(found.plan()))).store(found.reason());
        }
        coverage.lastWord(result);
        return result.ending();
    }

    /** Says how much {@code --invariants raft} can check. Returns false if that is nothing, so that runs are no use. */
    static boolean printCoverage(SeriesPlanner planner, TerminalStream out) {
        SeriesPlanner.Coverage coverage = planner.raftCoverage();
        new FindingPrinter(out).printAlone(coverage.notes());
        coverage.complaint().ifPresent(why -> out.println(out.doubtful(out.fitted("? " + why, 2))));
        return coverage.complaint().isEmpty();
    }

    private SeriesPlanner planner(TestPlan plan) {
        return new TestService(cli.engines).series(plan);
    }

    Swept sweep() throws IOException, InterruptedException {
        Context context = cli.context;
        Seeds seeds = search.seeds().orElseThrow();
        ProgressBar bar = new ProgressBar(context.out(), seeds.count(), "seeds");
        SweepPrinter printer = new SweepPrinter(context, search.isShard());
        SeriesRunner runner = new SeriesRunner(search.keepsGoing(), bar::update);
        try (SeedPool pool = pool(planner(test).seeds(seeds.first()))) {
            try (ShutdownHook _ =
                    ShutdownHook.onSignal(() -> {
                        Tally soFar = Tally.sum(command.all(), seeds, runner.interrupt().pieces());
                        bar.clear();
                        printer.printInterrupted(soFar);
                    })) {
                runner.run(pool, seeds.stream().mapToObj(Seeds::only), UnaryOperator.identity(), _ -> {});
            }
            SeriesRunner.Result result = runner.end();
            bar.clear();
            Tally tally = Tally.sum(command.all(), seeds, result.pieces());
            SequencedMap<Long, Path> stored = pool.storeFirst(tally.failures());
            printer.print(tally, result, stored);
            Stream<Long> failed =
                    Stream.concat(stored.keySet().stream(), tally.failures().stream().map(Tally.Failure::seed));
            return new Swept(
                    tally,
                    stored,
                    failed.findFirst()
                            .map(seed -> new TestService(cli.engines).planOfRun(test, pool.shown(seed).test())));
        }
    }

    private SeedPool pool(Series runs) {
        return cli.seedPool(test.spec().program(), runs);
    }

    private FailingRun investigate(TestPlan run) {
        return new FailingRun(new TestService(cli.engines), run);
    }
}
