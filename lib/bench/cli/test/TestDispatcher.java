package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.term.TerminalStream;
import bench.cli.PrintedInvestigation;
import bench.cli.course.Levels;
import bench.cli.options.HuntOptions;
import bench.cli.print.Page;
import bench.cli.print.PagePrinter;
import bench.cli.print.ResultPage;
import bench.cli.print.progress.TestMonitor;
import bench.cli.print.progress.UpdatePrinter;
import bench.cli.watch.FinishedTest;
import bench.cli.watch.RerunSession;
import bench.cli.watch.WatchRunner;
import bench.engine.EngineKind;
import bench.program.BinParser;
import bench.program.Program;
import bench.run.TestOption;
import bench.scenario.ScenarioFile;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import bench.verify.TestState;
import bench.verify.plan.TestPlan;

/**
 * Carries out a {@code test} or {@code challenge} command. From the options, it decides whether that means a watch
 * session, a debugger, many runs or a single test. It then hands the test to the {@link TestService}, and the result to
 * the console and to the files that the user has asked for.
 */
final class TestDispatcher {

    private final CompletedCommand command;
    private final TestService service;
    private final Context context;
    private final TestInput input;

    /** Adds to the test what a level requires beyond its options. */
    private final UnaryOperator<TestSpec> grading;

    TestDispatcher(CompletedCommand command, TestService service, UnaryOperator<TestSpec> grading) {
        this.command = command;
        this.service = service;
        this.context = command.cli.context;
        this.input = command.input;
        this.grading = grading;
    }

    /** Runs the command, and returns its exit status. */
    int run() throws IOException, InterruptedException {
        if (input.flags.watch) {
            return watch();
        }
        TestSpec spec = grading.apply(command.buildSpec(input.simOnlyOption()));

        if (spec.policy() == Policy.DEBUG) {
            TestPlan plan = service.prepare(spec);
            boolean needsOwnDebugger = !plan.request().program().usesHelper() && !plan.engine().isRepeatable();
            if (needsOwnDebugger) { // the nodes run live, and the user attaches to their processes
                String advice = input.flags.search.aboutDebuggers(spec.options().settings().nodes().size());
                return runSingleTest(spec, command.notes + advice);
            }
            if (command.needsRestartForDebugger(plan)) {
                return command.restartForDebugger("test", plan);
            }
        }

        if (asksForManyRuns()) {
            TestPlan plan = service.prepareSeries(spec);
            command.printNotes();
            command.printFallbacks(plan);
            return command.manyRuns(plan).run().status();
        }
        return runSingleTest(spec, command.notes);
    }

    /**
     * Whether the options ask for many runs in place of one test. If they contradict each other, this prints the notes
     * before it throws, because the notes say which file the options have come from.
     */
    private boolean asksForManyRuns() {
        HuntOptions search = input.flags.search;
        try {
            // exhaustive() and seeds() also validate the options that belong to them.
            return search.exhaustive().isPresent() || search.seeds().isPresent() || search.ofMany().isPresent();
        } catch (UsageException e) {
            command.printNotes();
            throw e;
        }
    }

    /**
     * Runs one test, and returns the exit status. It prints the test's progress, its verdict, and for a failure the
     * trace or the shrunk scenario.
     *
     * @param preface text that is printed once the node is built
     */
    private int runSingleTest(TestSpec spec, String preface) throws IOException, InterruptedException {
        ResultPage.Invocation invocation = invocation();
        TestState test;
        try (TestMonitor monitor = TestMonitor.onConsole(context, preface)) {
            test = service.runToEnd(spec, monitor);
        }

        ResultPage page = ResultPage.of(context, test, invocation);
        page.summary().print(context.out());
        publish(spec, test.result()); // before shrinking, because the user may not wait for that to end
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
    private int watch() throws IOException, InterruptedException {
        context.out().print(command.notes);
        Optional<String> simOnly = input.simOnlyOption();
        if (simOnly.isPresent()) {
            require(simOnly.get().equals("--scenario"), "--watch cannot be combined with " + simOnly.get());
        }

        long firstSeed = command.buildSpec(simOnly).options().seed();
        Program program = BinParser.parse(input.bin, context);
        try (WatchRunner runner = new WatchRunner(context, command.cli.launcher)) {
            RerunSession session = new RerunSession(context, program, firstSeed, seed -> runWatched(runner, seed));
            return session.run().status();
        }
    }

    /**
     * Runs one test of a watch session. Its specification is built again, because its scenario may have been edited.
     */
    private FinishedTest runWatched(WatchRunner runner, long seed) throws IOException, InterruptedException {
        TestSpec spec = grading.apply(command.buildSpec(input.simOnlyOption()));
        FinishedTest test;
        try (UpdatePrinter updates = new UpdatePrinter(context)) {
            test = runner.run(spec.withSeed(seed), invocation(), updates);
        }
        test.page().details(PagePrinter.Medium.CONSOLE).print(context.out());
        publish(spec, test.result());
        return test;
    }

    /**
     * Returns what the page of a test needs to know of this command. Call this before the run: the scenario may be in
     * {@code store/latest}, which points to another folder afterwards.
     */
    private ResultPage.Invocation invocation() throws IOException {
        Optional<String> expectedVerdict =
                input.readUncheckedScenario().map(ScenarioFile::expected).filter(verdict -> !verdict.isEmpty());
        return new ResultPage.Invocation(LocalDateTime.now(), command.whyCommand().all(), expectedVerdict);
    }

    /** Records a level's result in the user's progress, and hands the result to the browser and the result files. */
    private void publish(TestSpec spec, TestResult result) throws IOException {
        if (spec.level().isPresent()) {
            Path program = BinParser.parse(spec.bin(), context).file();
            Levels.conclude(context, spec.level().get(), program, result);
        }
        if (input.hasOption(TestOption.SEED) && result.ranOn(EngineKind.LIVE)) {
            String note = "--seed cannot replay a run on live, which uses real time; use --engine sim";
            Page.builder().note(note).print(context.out());
        }
        input.flags.output.publish(context, result);
    }
}
