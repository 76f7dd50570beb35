package bench.cli.test;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.base.shell.Arguments;
import bench.base.term.StatusLine.ProgressBar;
import bench.check.Status;
import bench.cli.FailingRun;
import bench.cli.RootCommand;
import bench.cli.options.HuntOptions;
import bench.cli.print.DeterminismPrinter;
import bench.cli.print.ExhaustivePrinter;
import bench.cli.print.SweepPrinter;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.search.Deadline;
import bench.search.exhaustive.Exhaustive;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.pool.SeedPool;
import bench.search.pool.SimulationPool;
import bench.search.seeds.DeterminismCheck;
import bench.search.seeds.Seeds;
import bench.search.seeds.SingleFaultMutations;
import bench.search.seeds.Sweep;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;
import bench.verify.TestService.Prepared;

/**
 * Runs and prints {@code --seeds}, {@code --exhaustive} and {@code --check-determinism}.
 *
 * @param command repeats one of the runs, once it has a seed
 */
record ManyRuns(RootCommand cli, Prepared test, HuntOptions search, Arguments command) {

    Status run() throws IOException, InterruptedException {
        TestOptions options = test.spec().options();
        if (search.exhaustive().isPresent()) {
            return exhaust(search.exhaustive().get());
        } else if (search.seeds().isEmpty()) {
            DeterminismCheck check = DeterminismCheck.run(() -> pool(Variants.only(options)), options.seed());
            new DeterminismPrinter(cli.context.out()).print(check);
            return check.status();
        }
        Variants runs = runs();
        Sweep.Result sweep = sweep(runs);
        Map.Entry<Long, Path> first = sweep.stored().firstEntry();
        if (first != null && test.spec().shrinkTime().isPresent()) {
            investigate(runs.test(first.getKey())).shrink(first.getValue());
        } else if (first != null && options.hasPlan() && !search.isShard()) {
            investigate(runs.test(first.getKey())).show(first.getValue());
        }
        return sweep.tally().worst().ending();
    }

    /** Runs the seeds, and returns the first run that fails. */
    Optional<Prepared> firstFailure() throws IOException, InterruptedException {
        Variants runs = runs();
        return sweep(runs).tally().failures().stream().findFirst()
                .map(failure -> test.withOptions(runs.test(failure.seed())));
    }

    private Status exhaust(HuntOptions.Bounds bounds) throws IOException, InterruptedException {
        TestOptions options = test.spec().options();
        ExhaustivePrinter coverage = new ExhaustivePrinter(cli.context);
        ExhaustiveResult result;
        try (SimulationPool pool = new SimulationPool(cli.context.processors(), this::player)) {
            result = new Exhaustive(pool, options, Deadline.in(bounds.time())::isOver, coverage::progress)
                    .explore(bounds.messages());
        }
        coverage.print(result);
        if (result.counterexample().isPresent()) {
            var found = result.counterexample().get();
            investigate(options.withPlan(found.plan())).store(found.reason());
        }
        coverage.lastWord(result);
        return result.ending();
    }

    /** What each seed stands for: a run of the test, or a scenario with another message lost or late. */
    private Variants runs() {
        TestOptions options = test.spec().options();
        return !options.hasPlan() ? Variants.only(options) : SingleFaultMutations.of(options, player());
    }

    private Sweep.Result sweep(Variants runs) throws IOException, InterruptedException {
        Context context = cli.context;
        Seeds seeds = search.seeds().orElseThrow();
        ProgressBar bar = new ProgressBar(context.out(), seeds.count(), "seeds");
        SweepPrinter printer = new SweepPrinter(context, search.isShard());
        Sweep sweep = new Sweep(command.all(), seeds, search.keepsGoing(), bar::update);
        try (SeedPool pool = pool(runs)) {
            Sweep.Result result;
            try (ShutdownHook _ = ShutdownHook.onSignal(() -> {
                Tally soFar = sweep.interrupt().tally();
                bar.clear();
                printer.printInterrupted(soFar);
            })) {
                result = sweep.run(pool);
            }
            bar.clear();
            Sweep.storeFailures(result, pool);
            printer.print(result);
            return result;
        }
    }

    private Player player() {
        return cli.engines.sim().player(test.request());
    }

    private SeedPool pool(Variants runs) {
        return cli.seedPool(test.spec().bin(), test.spec().args(), runs);
    }

    private FailingRun investigate(TestOptions run) {
        return new FailingRun(cli.engines, test.withOptions(run));
    }
}
