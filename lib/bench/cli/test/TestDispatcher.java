package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.term.TerminalStream;
import bench.check.Status;
import bench.cli.DebugLauncher;
import bench.cli.PrintedInvestigation;
import bench.cli.RootCommand;
import bench.cli.Subcommand;
import bench.cli.course.Levels;
import bench.cli.options.ArgumentChecker;
import bench.cli.options.SearchOptions;
import bench.cli.print.Page;
import bench.cli.print.PagePrinter;
import bench.cli.print.ResultPage;
import bench.cli.print.file.ResultFiles;
import bench.cli.print.progress.TestMonitor;
import bench.cli.print.progress.UpdatePrinter;
import bench.cli.print.series.DeterminismPrinter;
import bench.cli.print.series.ExhaustivePrinter;
import bench.cli.print.series.SeriesPrinter;
import bench.cli.test.ResolvedCommand.Mode;
import bench.cli.watch.FinishedTest;
import bench.cli.watch.RerunSession;
import bench.cli.watch.WatchRunner;
import bench.engine.EngineKind;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.seeds.DeterminismCheck;
import bench.search.seeds.Seeds;
import bench.search.seeds.Series;
import bench.search.seeds.Variants;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import bench.verify.TestState;
import bench.verify.UserFacingError;
import bench.verify.WorkloadLoader;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;
import bench.workload.file.WorkloadException;

/**
 * Carries out a {@code test}, {@code challenge} or {@code why} command. It resolves the options, hands the test to the
 * {@link TestService} as the command's {@link Mode} asks, and hands the result to the console and to the files that the
 * user has named.
 */
final class TestDispatcher {

    private final RootCommand cli;
    private final Context context;
    private final TestService service;
    private final ArgumentChecker checker;
    private final TestInput input;
    private final ResultFiles files;

    TestDispatcher(Subcommand subcommand, TestInput input) {
        this.cli = subcommand.cli;
        this.context = cli.context;
        this.service = new TestService(cli.engines);
        this.checker = new ArgumentChecker(subcommand.spec, context);
        this.input = input;
        this.files = cli.resultFiles;
    }

    /** Runs the command, and returns its exit status. */
    int run() throws IOException, InterruptedException {
        TestFlags typed = input.flags();
        files.identify(input.name(), input.bin());
        typed.output.openFiles(files);
        if (input.purpose() instanceof LevelAttempt level) {
            List<String> nodeArgs = Stream.concat(input.stray().stream(), input.asTest().args().stream()).toList();
            typed.search.streamForNotes(context).println(level.announcement(nodeArgs));
            level.levelToPass().ifPresent(name -> files.identify(name, input.bin()));
        }
        OptionLayers merged = OptionLayers.merge(input, checker);
        merged.flags().output.openFiles(files); // a scenario or a test line may name files, too

        OptionLayers layers = withWorkloadLocated(merged);
        ResolvedCommand command;
        try {
            command = resolve(layers);
        } catch (BuildException | WorkloadException e) {
            if (!layers.has("--watch")) {
                throw e;
            }
            return watch(layers); // its first test shows the mistake in the workload
        }

        return switch (command.mode()) {
            case Mode.Single() -> runSingleTest(command, command.notes());
            case Mode.Watch() -> {
                context.out().print(command.notes());
                yield watch(layers);
            }
            case Mode.Debug() -> debug(command);
            case Mode.Sweep(Seeds seeds) -> sweep(command, prepareSeries(command), seeds).runAndInvestigate().status();
            case Mode.Exhaustive(var bounds) -> searchExhaustively(prepareSeries(command), bounds).status();
            case Mode.CheckDeterminism() -> checkDeterminism(prepareSeries(command)).status();
            case Mode.Why why -> explain(command, why);
        };
    }

    /** If a file names a workload file, finds that workload, and says which code is about to run. */
    private OptionLayers withWorkloadLocated(OptionLayers layers) {
        Optional<WorkloadLocator.Located> workload = layers.locateWorkload(context);
        if (workload.isEmpty()) {
            return layers;
        }
        layers.flags().search.streamForNotes(context).println(workload.get().announcement());
        return layers.withOptions(layers.options().with(TestOption.WORKLOAD, workload.get().path()));
    }

    /** Builds the workload file, if there is one, and checks the options. */
    private ResolvedCommand resolve(OptionLayers layers) throws IOException {
        TestOptions options = WorkloadLoader.withBuild(layers.options(), cli.engines.builder());
        return ResolvedCommand.resolve(layers.withOptions(options), checker);
    }

    /**
     * Runs one test, and returns the exit status. It prints the test's progress, its verdict, and for a failure the
     * trace or the shrunk scenario.
     *
     * @param preface text that is printed once the node is built
     */
    private int runSingleTest(ResolvedCommand command, String preface) throws IOException, InterruptedException {
        TestSpec spec = command.spec();
        ResultPage.Invocation invocation = invocation(command);
        TestState test;
        try (TestMonitor monitor = TestMonitor.onConsole(context, preface, files::publishOnSignal)) {
            test = service.runToEnd(spec, monitor);
        }
        files.publish(List.of(test.result())); // first, because a signal may end the command at any moment

        ResultPage page = ResultPage.of(context, test, invocation);
        page.summary().print(context.out());
        conclude(command, test.result()); // before shrinking, because the user may not wait for that to end
        if (spec.asksForShrink() && !test.result().isValid()) {
            shrinkAndPrint(test, page.explanation().unabridged());
        } else {
            page.explanation().then(page.commands()).print(context.out());
        }
        page.nextStep().print(context.out());
        return test.result().ending().status();
    }

    /** Shrinks the failing run, and prints the errors of the shrunk run, or else those of the whole run. */
    private void shrinkAndPrint(TestState test, Page errorsOfWholeRun) throws IOException, InterruptedException {
        TerminalStream out = context.out();
        TestResult result = test.result();
        if (result.exceedsOnlyLimits()) {
            errorsOfWholeRun.print(out); // only the whole run has a profile that explains its cost
        }

        TestPlan failingPlan = test.plan().withOptions(result.run().orElseThrow().test());
        boolean shrunkRunFails = new PrintedInvestigation(service, failingPlan).saveScenario(result.store());
        if (!shrunkRunFails && !result.exceedsOnlyLimits()) {
            errorsOfWholeRun.print(out);
        }
    }

    /** Runs the test again on every save, until the user quits. Returns the exit status of the last test. */
    private int watch(OptionLayers layers) throws InterruptedException {
        long firstSeed = ResolvedCommand.chooseSeed(layers, context);
        try (WatchRunner runner = new WatchRunner(context, cli.launcher)) {
            RerunSession.Attempt attempt = seed -> runWatched(runner, layers, seed);
            Supplier<List<Path>> workloadFiles = () -> WorkloadLoader.sourcesOf(layers.options(), context);
            return new RerunSession(context, layers.program(), workloadFiles, firstSeed, attempt).run().status();
        }
    }

    /** Runs one test of a watch session. Its scenario and its workload are read again, as they may have changed. */
    private FinishedTest runWatched(WatchRunner runner, OptionLayers layers, long seed)
            throws IOException, InterruptedException {
        files.withdraw();
        try {
            ResolvedCommand command = resolve(layers.withScenarioReadAgain());
            FinishedTest test;
            try (UpdatePrinter updates = new UpdatePrinter(context)) {
                test = runner.run(command.spec().withSeed(seed), invocation(command), updates);
            }
            files.publish(List.of(test.result()));
            test.page().details(PagePrinter.Medium.CONSOLE).print(context.out());
            conclude(command, test.result());
            return test;
        } catch (IOException | RuntimeException e) { // the session prints the error, and goes on
            UserFacingError.of(e, context).ifPresent(error -> files.publishError(error.status(), error.message()));
            throw e;
        }
    }

    /** Runs one test for a debugger, and returns the exit status. */
    private int debug(ResolvedCommand command) throws IOException, InterruptedException {
        TestPlan plan = service.prepare(command.spec());
        boolean needsOwnDebugger = !plan.request().program().usesHelper() && !plan.engine().isRepeatable();
        if (needsOwnDebugger) { // the nodes run live, and the user attaches to their processes
            String advice = command.flags().search.aboutDebuggers(command.spec().options().settings().nodes().size());
            return runSingleTest(command, command.notes() + advice);
        }
        return context.isDebugged()
                ? runSingleTest(command, command.notes())
                : restartForDebugger("test", command, plan);
    }

    /** Starts the command again, in a JVM that waits for a debugger. Returns that JVM's exit status. */
    private int restartForDebugger(String subcommand, ResolvedCommand command, TestPlan plan)
            throws IOException, InterruptedException {
        require(plan.engine().isRepeatable(), "--engine", plan.engine().name(), "--debug needs --engine sim");
        UsageException.throwIfPresent(plan.request().host().inProcessRefusal());
        return new DebugLauncher(context)
                .run(command.arguments().startingWith(subcommand), plan.request().program().file());
    }

    /** Explains the run that the options name, or the first of several that fails, and returns the exit status. */
    private int explain(ResolvedCommand command, Mode.Why why) throws IOException, InterruptedException {
        TestPlan series = service.prepareSeries(command.spec());
        TestPlan plan = why.seeds().isPresent() ? series : service.planOfRun(series, command.spec().options());
        if (plan.spec().policy() == Policy.DEBUG && !context.isDebugged()) {
            String advice = "other programs are debugged in real time, with maelstrom test --debug";
            require(plan.request().hosts().isDebuggable(), "why --debug needs in-process nodes: " + advice);
            return restartForDebugger("why", command, plan);
        }
        printNotes(command, plan);

        TestResult result;
        if (why.seeds().isPresent()) {
            SeedSweep runs = sweep(command, plan, why.seeds().get());
            SeedSweep.SweepResult sweep = runs.runSeeds();
            if (sweep.firstFailurePlan().isEmpty()) {
                return Status.VALID.status();
            }
            PrintedInvestigation investigation = new PrintedInvestigation(service, sweep.firstFailurePlan().get());
            result = investigation.explainWhy(Optional.empty(), files::publishOnSignal);
            runs.reprintRepeatCommand(sweep);
        } else {
            result = new PrintedInvestigation(service, plan).explainWhy(why.stored(), files::publishOnSignal);
        }
        files.publish(List.of(result));
        command.flags().output.openReport(context, result);
        return result.ending().status();
    }

    /** Tries every way to lose or delay the messages of a scenario, and saves the first run that fails. */
    private Status searchExhaustively(TestPlan plan, SearchOptions.Bounds bounds)
            throws IOException, InterruptedException {
        boolean canBeChecked = SeriesPrinter.printCoverage(service.series(plan), context.out());
        if (!canBeChecked) {
            return Status.UNKNOWN;
        }

        ExhaustivePrinter printer = new ExhaustivePrinter(context);
        Investigation investigation = service.investigate(plan, TestListener.NONE);
        ExhaustiveResult result =
                investigation.searchExhaustively(bounds.messages(), bounds.time(), printer::showProgress);
        printer.print(result);

        if (result.counterexample().isPresent()) {
            TestOptions failing = plan.spec().options().withPlan(result.counterexample().get().plan());
            new PrintedInvestigation(service, plan.withOptions(failing)).saveScenario(Optional.empty());
        }
        printer.printClosingLine(result);
        return result.status();
    }

    /** Runs one seed in two JVMs, and compares the events. */
    private Status checkDeterminism(TestPlan plan) throws IOException, InterruptedException {
        TestOptions options = plan.spec().options();
        Series series = Series.of(plan.spec().program(), Variants.only(options));
        DeterminismCheck check = DeterminismCheck.run(() -> cli.seedPool(series), options.seed());

        DeterminismPrinter printer = new DeterminismPrinter(context, options);
        printer.printComparison(check);
        printer.printEngine(plan.request().host().isInProcess());
        printer.printVerdict(check, service.series(plan).findQuietRunFailure());
        return check.status();
    }

    private SeedSweep sweep(ResolvedCommand command, TestPlan plan, Seeds seeds) {
        return new SeedSweep(cli, plan, seeds, command.flags().search, command.commandOfSweep());
    }

    /** Builds the node for many simulated runs, and prints the notes that hold for all of them. */
    private TestPlan prepareSeries(ResolvedCommand command) throws IOException {
        TestPlan plan = service.prepareSeries(command.spec());
        printNotes(command, plan);
        return plan;
    }

    /**
     * Prints the notes on the options, and the fallbacks: the notes that the nodes run in a weaker or slower way than
     * the bench prefers. A single test prints them with its run. {@code why} and options such as {@code --seeds} do not
     * print each run, and so need this method.
     */
    private void printNotes(ResolvedCommand command, TestPlan plan) {
        TerminalStream out = command.flags().search.streamForNotes(context);
        out.print(command.notes());
        Page.builder().notices(plan.engine().fallbacks(plan.request())).print(out);
    }

    /** Returns what the page of a test that begins now needs to know of this command. */
    private static ResultPage.Invocation invocation(ResolvedCommand command) {
        return new ResultPage.Invocation(LocalDateTime.now(), command.whyCommand().all(), command.expectedVerdict());
    }

    /** Records a level's result in the user's progress, and hands the result to the browser. */
    private void conclude(ResolvedCommand command, TestResult result) throws IOException {
        Optional<String> level = command.spec().level();
        if (level.isPresent()) {
            Levels.conclude(context, level.get(), BinParser.namedFile(input.bin(), context), result);
        }
        if (command.flags().has("--seed") && result.ranOn(EngineKind.LIVE)) {
            String note = "--seed cannot replay a run on live, which uses real time; use --engine sim";
            Page.builder().note(note).print(context.out());
        }
        command.flags().output.openReport(context, result);
    }
}
