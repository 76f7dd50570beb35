package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.cli.PrintedInvestigation;
import bench.cli.options.HuntOptions;
import bench.report.StoredRun;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;

/** Carries out a {@code why} command: explains the run that the options name, or the first of several that fails. */
final class WhyRunner {

    private final CompletedCommand command;
    private final TestService service;
    private final Context context;
    private final TestInput input;

    WhyRunner(CompletedCommand command, TestService service) {
        this.command = command;
        this.service = service;
        this.context = command.cli.context;
        this.input = command.input;
    }

    /**
     * Runs the command, and returns its exit status.
     *
     * @param stored the run that the options come from; empty if the user has typed them
     */
    int run(Optional<StoredRun> stored) throws IOException, InterruptedException {
        HuntOptions search = input.flags.search;
        Optional<String> simOnly = Optional.of("why");
        require(!input.flags.watch, "--watch cannot be combined with why");

        TestSpec spec = command.buildSpec(simOnly).askingForShrink();
        TestPlan series = service.prepareSeries(spec);
        boolean hasSeeds = search.seeds().isPresent();
        TestPlan plan = hasSeeds ? series : service.planOfRun(series, spec.options());
        if (command.needsRestartForDebugger(plan)) {
            require(
                    command.cli.engines.sim().isDebuggable(plan.request()),
                    "why --debug needs in-process nodes: "
                            + "other programs are debugged in real time, with maelstrom test --debug");
            return command.restartForDebugger("why", plan);
        }

        command.printNotes();
        require(
                search.exhaustive().isEmpty(),
                "why explains one run: use test --exhaustive to find a failing run and save its scenario");
        command.printFallbacks(plan);
        if (hasSeeds) {
            return explainFirstFailingSeed(plan);
        }
        return publishExplanation(new PrintedInvestigation(service, plan).explainWhy(stored));
    }

    /** Runs the seeds of {@code --seeds}, explains the first that fails, if any, and returns the exit status. */
    private int explainFirstFailingSeed(TestPlan series) throws IOException, InterruptedException {
        SeedSweep runs = command.manyRuns(series).seedSweep();
        SeedSweep.SweepResult sweep = runs.runSeeds();
        if (sweep.firstFailurePlan().isEmpty()) {
            return Status.VALID.status();
        }
        TestPlan failing = sweep.firstFailurePlan().get();
        TestResult result = new PrintedInvestigation(service, failing).explainWhy(Optional.empty());
        runs.reprintRepeatCommand(sweep);
        return publishExplanation(result);
    }

    /** Writes the result of {@code why} to the files that the user has asked for, and returns the exit status. */
    private int publishExplanation(TestResult result) throws IOException {
        input.flags.output.publish(context, result);
        return result.ending().status();
    }
}
