package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.check.Status;
import bench.cli.DebugLauncher;
import bench.cli.FailingRun;
import bench.cli.PrintedTest;
import bench.cli.RootCommand;
import bench.cli.Subcommand;
import bench.cli.course.Levels;
import bench.cli.options.HuntOptions;
import bench.cli.options.Validation;
import bench.cli.print.FindingPrinter;
import bench.cli.print.Summary;
import bench.cli.watch.RerunSession;
import bench.cli.watch.WatchRunner;
import bench.engine.EngineKind;
import bench.program.BinParser;
import bench.program.Program;
import bench.program.ShellWords;
import bench.run.TestOption;
import bench.scenario.Scenario;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import bench.verify.plan.TestPlan;

/**
 * Carries out one {@code test}, {@code challenge} or {@code why} command. From the options, it decides whether that
 * means a single test, many runs, a watch session or a debugger. It then hands the test to the {@link TestService}, and
 * the result to the console and to the files that the user has asked for.
 */
final class TestInvocation {

    /** The options that do not belong in a test's name: the program, result files, and the seed of the search. */
    private static final Set<String> NOT_IN_NAME = Set.of("--bin", "--junit", "--json", "--search-seed");

    private final RootCommand cli;
    private final Context context;
    private final TestService service;
    private final Validation validation;
    private final TestInput input;

    /** The body of a command. It returns the exit status. */
    interface Action {
        int run() throws IOException, InterruptedException;
    }

    TestInvocation(Subcommand command, TestInput input) {
        this.cli = command.cli;
        this.context = cli.context;
        this.service = new TestService(cli.engines);
        this.validation = new Validation(command.spec, context);
        this.input = input;
    }

    /**
     * Returns the name of the test, which consists of its arguments. The name is the same each time the command runs,
     * so that a CI pipeline can compare the results.
     */
    String name() {
        Arguments defining = input.typed.without(NOT_IN_NAME, validation::takesValue);
        String name = ShellWords.join(defining.all());
        return name.isEmpty() ? "test" : name;
    }

    /**
     * Checks the options, runs an action, and returns its exit status. If the action throws, this still writes the
     * files of {@code --junit} and {@code --json}, so that a CI pipeline can show the error.
     *
     * @param name supplies the name of the test in those files
     */
    int reportingErrors(Supplier<String> name, Action action) throws IOException, InterruptedException {
        input.flags.output.check(input.flags.search.ofMany());
        try {
            input.flags.search.check(input.singleRunOption(input.simOnlyOption()));
            return action.run();
        } catch (IOException | RuntimeException e) {
            input.flags.output.writeFiles(context, TestResult.refused(name.get(), input.bin, e));
            throw e;
        }
    }

    /**
     * Runs the command {@code test} or {@code challenge}, and returns its exit status.
     *
     * @param grading adds to the test what a level requires beyond its options
     */
    int test(UnaryOperator<TestSpec> grading) throws IOException, InterruptedException {
        String notes = input.complete(validation);
        if (input.flags.watch) {
            return watch(notes, grading);
        }
        TestSpec spec = grading.apply(buildSpec(input.simOnlyOption()));

        if (spec.policy() == Policy.DEBUG) {
            TestPlan plan = service.prepare(spec);
            boolean needsOwnDebugger = !plan.request().usesHelper() && !plan.engine().isRepeatable();
            if (needsOwnDebugger) { // the nodes run live, and the user attaches to their processes
                String advice = input.flags.search.aboutDebuggers(spec.options().settings().nodes().size());
                return runSingleTest(spec, notes + advice);
            }
            if (needsJvmForDebugger(plan)) {
                return restartForDebugger("test", plan);
            }
        }

        if (asksForManyRuns(notes)) {
            TestPlan plan = service.prepareSeries(spec);
            printNotes(notes);
            printFallbacks(plan);
            return manyRuns(plan).run().status();
        }
        return runSingleTest(spec, notes);
    }

    /**
     * Whether the options ask for many runs in place of one test. If they contradict each other, this prints the notes
     * before it throws, because the notes say which file the options have come from.
     */
    private boolean asksForManyRuns(String notes) {
        HuntOptions search = input.flags.search;
        try {
            // exhaustive() and seeds() also validate the options that belong to them.
            return search.exhaustive().isPresent() || search.seeds().isPresent() || search.ofMany().isPresent();
        } catch (UsageException e) {
            printNotes(notes);
            throw e;
        }
    }

    /** Runs the command {@code why}, and returns its exit status. */
    int explain() throws IOException, InterruptedException {
        String notes = input.complete(validation);
        HuntOptions search = input.flags.search;
        Optional<String> simOnly = Optional.of("why");
        search.check(input.singleRunOption(simOnly));
        require(!input.flags.watch, "--watch cannot be combined with why");

        TestSpec spec = buildSpec(simOnly).askingForShrink();
        TestPlan series = service.prepareSeries(spec);
        boolean hasSeeds = search.seeds().isPresent();
        TestPlan plan = hasSeeds ? series : service.planOfRun(series, spec.options());
        if (needsJvmForDebugger(plan)) {
            require(
                    cli.engines.sim().isDebuggable(plan.request()),
                    "why --debug needs in-process nodes: "
                            + "other programs are debugged in real time, with maelstrom test --debug");
            return restartForDebugger("why", plan);
        }

        printNotes(notes);
        require(
                search.exhaustive().isEmpty(),
                "why explains one run: use test --exhaustive to find a failing run and save its scenario");
        printFallbacks(plan);
        if (hasSeeds) {
            return explainFirstFailingSeed(plan);
        }
        TestResult result = new FailingRun(service, plan).explain();
        return publishExplanation(result);
    }

    /** Runs the seeds of {@code --seeds}, explains the first that fails, if any, and returns the exit status. */
    private int explainFirstFailingSeed(TestPlan series) throws IOException, InterruptedException {
        ManyRuns runs = manyRuns(series);
        ManyRuns.SweepResult sweep = runs.sweep();
        if (sweep.firstFailure().isEmpty()) {
            return Status.VALID.status();
        }
        TestResult result = new FailingRun(service, sweep.firstFailure().get()).explain();
        runs.printCommandAgain(sweep);
        return publishExplanation(result);
    }

    /** Writes the result of {@code why} to the files that the user has asked for, and returns the exit status. */
    private int publishExplanation(TestResult result) throws IOException {
        input.flags.output.publish(context, result);
        return result.ending().status();
    }

    /**
     * Runs and prints one test, and returns the exit status.
     *
     * @param preface text that is printed once the node is built
     */
    private int runSingleTest(TestSpec spec, String preface) throws IOException, InterruptedException {
        boolean isWatched = false;
        PrintedTest test = new PrintedTest(service, spec, whyCommand(), expectedVerdict(), isWatched);
        TestResult result = test.run(preface, beforeShrinking -> publish(spec, beforeShrinking));
        return result.ending().status();
    }

    /** Runs the test again on every save, until the user quits. Returns the exit status of the last test. */
    private int watch(String notes, UnaryOperator<TestSpec> grading) throws IOException, InterruptedException {
        context.out().print(notes);
        Optional<String> simOnly = input.simOnlyOption();
        if (simOnly.isPresent()) {
            require(simOnly.get().equals("--scenario"), "--watch cannot be combined with " + simOnly.get());
        }

        long firstSeed = buildSpec(simOnly).options().seed();
        Program program = BinParser.parse(input.bin, context);
        try (WatchRunner runner = new WatchRunner(context, cli.launcher)) {
            RerunSession session =
                    new RerunSession(context, program, firstSeed, seed -> runWatched(runner, grading, seed));
            return session.run().status();
        }
    }

    /**
     * Runs one test of a watch session. Its specification is built again, because its scenario may have been edited.
     */
    private TestResult runWatched(WatchRunner runner, UnaryOperator<TestSpec> grading, long seed)
            throws IOException, InterruptedException {
        TestSpec spec = grading.apply(buildSpec(input.simOnlyOption()));
        TestResult result = runner.run(spec.withSeed(seed), Optional.of(whyCommand()), expectedVerdict());
        publish(spec, result);
        return result;
    }

    /** Whether the user has asked for {@code --debug}, and no debugger can attach to this JVM. */
    private boolean needsJvmForDebugger(TestPlan plan) {
        return plan.spec().policy() == Policy.DEBUG && !context.isDebugged();
    }

    /** Starts the command again, in a JVM that waits for a debugger. Returns that JVM's exit status. */
    private int restartForDebugger(String command, TestPlan plan) throws IOException, InterruptedException {
        require(plan.engine().isRepeatable(), "--engine", plan.engine().name(), "--debug needs --engine sim");
        UsageException.refuse(cli.engines.sim().refusalInProcess(plan.request()));
        Arguments arguments = input.flags.test.withNodesListed(input.typed);
        return new DebugLauncher(context).run(arguments.startingWith(command), plan.request().file());
    }

    /**
     * Returns the specification of the test, with its name.
     *
     * @param simOnly the option or command that needs the simulator, if there is one
     */
    private TestSpec buildSpec(Optional<String> simOnly) throws IOException {
        return input.toSpec(simOnly, context).withName(name());
    }

    private ManyRuns manyRuns(TestPlan plan) {
        return new ManyRuns(cli, plan, input.flags.search, argumentsOfOneRun().startingWith("test"));
    }

    /**
     * Returns the verdict that the scenario expects, if there is one. Call this before the run: the scenario may be in
     * {@code store/latest}, which points to another folder afterwards.
     */
    private Optional<String> expectedVerdict() throws IOException {
        return input.readUncheckedScenario().map(Scenario::expected).filter(verdict -> !verdict.isEmpty());
    }

    /** Records a level's result in the user's progress, and hands the result to the browser and the result files. */
    private void publish(TestSpec spec, TestResult result) throws IOException {
        if (spec.level().isPresent()) {
            Path program = BinParser.parse(spec.bin(), context).file();
            Levels.conclude(context, spec.level().get(), program, result);
        }
        if (input.has(TestOption.SEED) && result.ranOn(EngineKind.LIVE)) {
            new Summary(context).note("--seed cannot replay a run on live, which uses real time; use --engine sim");
        }
        input.flags.output.publish(context, result);
    }

    /** Prints the notes on the options, except with {@code --shard}, whose stdout must be JSON. */
    private void printNotes(String notes) {
        if (!input.flags.search.isShard()) {
            context.out().print(notes);
        }
    }

    /**
     * Prints the fallbacks: the notes that the nodes run in a weaker or slower way than the bench prefers. A single
     * test prints them with its run. {@code why} and options such as {@code --seeds} do not print each run, and so need
     * this method.
     */
    private void printFallbacks(TestPlan plan) {
        FindingPrinter printer = new FindingPrinter(input.flags.search.isShard() ? context.err() : context.out());
        printer.printAlone(plan.engine().fallbacks(plan.request()));
    }

    /** Returns the {@code maelstrom why} command that explains a run of this test, once a seed is added. */
    private Arguments whyCommand() {
        return argumentsOfOneRun("--seed", "--sim-version", "--watch", "--junit", "--json", "--test-count")
                .startingWith("maelstrom", "why");
    }

    /**
     * Returns the typed arguments that define a single run. That leaves out the options that choose among runs or
     * investigate one (except {@code --scenario}), the engine, and Jepsen's ignored options.
     *
     * @param alsoOmitted further options to leave out
     */
    private Arguments argumentsOfOneRun(String... alsoOmitted) {
        Set<String> omitted = new HashSet<>(input.flags.search.names());
        omitted.remove("--scenario");
        omitted.add("--engine");
        omitted.addAll(List.of(alsoOmitted));
        omitted.addAll(input.flags.ignored.given());
        return input.flags.test.withNodesListed(input.typed).without(omitted, validation::takesValue);
    }
}
