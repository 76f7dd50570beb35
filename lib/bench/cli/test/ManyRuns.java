package bench.cli.test;

import module java.base;
import bench.base.term.TerminalStream;
import bench.check.Status;
import bench.cli.PrintedInvestigation;
import bench.cli.RootCommand;
import bench.cli.options.SearchOptions;
import bench.cli.print.Page;
import bench.cli.print.series.DeterminismPrinter;
import bench.cli.print.series.ExhaustivePrinter;
import bench.run.TestOptions;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.pool.SeedPool;
import bench.search.seeds.DeterminismCheck;
import bench.search.seeds.Series;
import bench.search.seeds.Variants;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.plan.SeriesPlanner;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;

/**
 * Runs and prints two options that replace one test with many simulated runs:
 *
 * <ul>
 *   <li>{@code --exhaustive} tries every way to lose or delay the messages of a scenario.
 *   <li>{@code --check-determinism} runs one seed in two JVMs, and compares the events.
 * </ul>
 */
record ManyRuns(RootCommand cli, TestPlan plan) {

    /** The columns by which the continuation lines of a warning are indented. */
    private static final int WRAP_INDENT = 2;

    Status runExhaustive(SearchOptions.Bounds bounds) throws IOException, InterruptedException {
        boolean canBeChecked = printCoverage(service().series(plan), cli.context.out());
        if (!canBeChecked) {
            return Status.UNKNOWN;
        }

        ExhaustivePrinter printer = new ExhaustivePrinter(cli.context);
        Investigation investigation = service().investigate(plan, TestListener.NONE);
        ExhaustiveResult result =
                investigation.searchExhaustively(bounds.messages(), bounds.time(), printer::showProgress);
        printer.print(result);

        if (result.counterexample().isPresent()) {
            TestOptions failing = plan.spec().options().withPlan(result.counterexample().get().plan());
            new PrintedInvestigation(service(), plan.withOptions(failing)).saveScenario(Optional.empty());
        }
        printer.printClosingLine(result);
        return result.status();
    }

    /**
     * Prints how much {@code --invariants raft} can check of these nodes, if the test has that option.
     *
     * @return false if it can check nothing, so that no run would have a verdict
     */
    static boolean printCoverage(SeriesPlanner planner, TerminalStream out) {
        SeriesPlanner.Coverage coverage = planner.measureRaftCoverage();
        Page.builder().notices(coverage.notes()).print(out);
        coverage.complaint().ifPresent(why -> out.println(out.doubtful(out.fitted("? " + why, WRAP_INDENT))));
        return coverage.complaint().isEmpty();
    }

    Status checkDeterminism() throws IOException, InterruptedException {
        TestOptions options = plan.spec().options();
        DeterminismCheck check = DeterminismCheck.run(() -> poolForOneRun(options), options.seed());

        DeterminismPrinter printer = new DeterminismPrinter(cli.context, options);
        printer.printComparison(check);
        printer.printEngine(plan.request().host().isInProcess());
        printer.printVerdict(check, service().series(plan).findQuietRunFailure());
        return check.status();
    }

    private SeedPool poolForOneRun(TestOptions options) {
        return cli.seedPool(Series.of(plan.spec().program(), Variants.only(options)));
    }

    private TestService service() {
        return new TestService(cli.engines);
    }
}
