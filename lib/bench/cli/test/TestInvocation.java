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

/** Hands the test of one command to the {@link TestService}, and its result to the console and to files. */
final class TestInvocation {

    private final RootCommand cli;
    private final Context context;
    private final TestService service;
    private final Validation validation;
    private final TestInput input;

    /** A part of a command that ends with its exit status. */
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

    private Arguments whyCommand() {
        return argumentsOfOneRun("--seed", "--sim-version", "--watch", "--junit", "--json", "--test-count")
                .startingWith("maelstrom", "why");
    }

    /** What was typed, as a name. It is the same in the next run, so a pipeline can compare the two. */
    String name() {
        String arguments =
                ShellWords.join(
                        input.typed
                                .without(Set.of("--bin", "--junit", "--json", "--search-seed"), validation::takesValue)
                                .all());
        return arguments.isEmpty() ? "test" : arguments;
    }

    /** If the action fails, a pipeline still gets its files, with a test of this name. */
    int reportingErrors(Supplier<String> name, Action action) throws IOException, InterruptedException {
        input.flags.output.check(input.flags.search.ofMany());
        try {
            input.flags.search.check(input.singleRun(input.simOnly()));
            return action.run();
        } catch (IOException | RuntimeException e) {
            input.flags.output.writeFiles(context, TestResult.refused(name.get(), input.bin, e));
            throw e;
        }
    }

    /** @param grading adds what a level asks beyond its options */
    int test(UnaryOperator<TestSpec> grading) throws IOException, InterruptedException {
        String notes = input.complete(validation);
        if (input.flags.watch) {
            return watch(notes, grading);
        }
        HuntOptions search = input.flags.search;
        TestSpec spec = grading.apply(spec(input.simOnly()));
        if (spec.policy() == Policy.DEBUG) {
            TestPlan test = service.prepare(spec);
            if (!test.request().usesHelper() && !test.engine().isRepeatable()) {
                String advice = search.aboutDebuggers(spec.options().settings().nodes().size());
                return runOne(spec, notes + advice).ending().status();
            } else if (awaitsDebugger(test)) {
                return debug("test", test);
            }
        }
        boolean isMany;
        try {
            isMany = search.exhaustive().isPresent() || search.seeds().isPresent() || search.ofMany().isPresent();
        } catch (UsageException e) {
            announce(notes); // it says where the options have come from
            throw e;
        }
        if (isMany) {
            TestPlan test = service.prepareSeries(spec);
            announce(notes);
            return manyRuns(search, test).run().status();
        }
        return runOne(spec, notes).ending().status();
    }

    int explain() throws IOException, InterruptedException {
        String notes = input.complete(validation);
        HuntOptions search = input.flags.search;
        search.check(input.singleRun(Optional.of("why")));
        require(!input.flags.watch, "--watch cannot be combined with why");
        TestSpec spec = spec(Optional.of("why")).askingForShrink();
        TestPlan test = service.prepareSeries(spec);
        test = search.seeds().isPresent() ? test : service.planOfRun(test, spec.options());
        if (awaitsDebugger(test)) {
            require(
                    cli.engines.sim().isDebuggable(test.request()),
                    "why --debug needs in-process nodes: "
                            + "other programs are debugged in real time, with maelstrom test --debug");
            return debug("why", test);
        }
        announce(notes);
        require(
                search.exhaustive().isEmpty(),
                "why explains one run: use test --exhaustive to find a failing run and save its scenario");
        ManyRuns many = manyRuns(search, test);
        Optional<ManyRuns.Swept> swept = search.seeds().isPresent() ? Optional.of(many.sweep()) : Optional.empty();
        Optional<TestPlan> failing = swept.isPresent() ? swept.get().failing() : Optional.of(test);
        if (failing.isEmpty()) {
            return Status.VALID.status();
        }
        TestResult result = new FailingRun(service, failing.get()).explain();
        swept.ifPresent(many::printCommandAgain);
        input.flags.output.publish(context, result);
        return result.ending().status();
    }

    private TestSpec spec(Optional<String> simOnly) throws IOException {
        return input.toSpec(simOnly, context).withName(name());
    }

    private TestResult runOne(TestSpec spec, String preface) throws IOException, InterruptedException {
        return new PrintedTest(service, spec, whyCommand(), expectedVerdict(), false)
                .run(preface, ended -> publish(spec, ended));
    }

    /** Must be read before the run: the scenario may be in store/latest, which is another folder afterwards. */
    private Optional<String> expectedVerdict() throws IOException {
        return input.flags.search.scenario(null).map(Scenario::expected).filter(verdict -> !verdict.isEmpty());
    }

    private void publish(TestSpec spec, TestResult result) throws IOException {
        spec.level()
                .ifPresent(
                        level -> Levels.conclude(context, level, BinParser.parse(spec.bin(), context).file(), result));
        if (input.has(TestOption.SEED) && result.ranOn(EngineKind.LIVE)) {
            new Summary(context).note("--seed cannot replay a run on live, which uses real time; use --engine sim");
        }
        input.flags.output.publish(context, result);
    }

    private void announce(String notes) {
        if (!input.flags.search.isShard()) {
            context.out().print(notes);
        }
    }

    /** Many runs are not printed one by one, so this prints what the first would say about fallbacks. */
    private ManyRuns manyRuns(HuntOptions search, TestPlan test) {
        new FindingPrinter(search.isShard() ? context.err() : context.out())
                .printAlone(test.engine().fallbacks(test.request()));
        return new ManyRuns(cli, test, search, argumentsOfOneRun().startingWith("test"));
    }

    /** Runs the test again and again; its status is the last run's. */
    private int watch(String notes, UnaryOperator<TestSpec> grading) throws IOException, InterruptedException {
        context.out().print(notes);
        input.simOnly()
                .ifPresent(option -> require(option.equals("--scenario"), "--watch cannot be combined with " + option));
        long firstSeed = spec(input.simOnly()).options().seed();
        Program program = BinParser.parse(input.bin, context);
        try (WatchRunner runner = new WatchRunner(context, cli.launcher)) {
            return new RerunSession(
                            context,
                            program,
                            firstSeed,
                            seed -> {
                                TestSpec spec = grading.apply(spec(input.simOnly()));
                                TestResult result =
                                        runner.run(spec.withSeed(seed), Optional.of(whyCommand()), expectedVerdict());
                                publish(spec, result);
                                return result;
                            })
                    .run()
                    .status();
        }
    }

    private boolean awaitsDebugger(TestPlan test) {
        return test.spec().policy() == Policy.DEBUG && !context.isDebugged();
    }

    /** Starts the command again, in a JVM that waits for a debugger. */
    private int debug(String command, TestPlan test) throws IOException, InterruptedException {
        require(test.engine().isRepeatable(), "--engine", test.engine().name(), "--debug needs --engine sim");
        UsageException.refuse(cli.engines.sim().refusalInJvm(test.request()));
        Arguments arguments = input.flags.test.withNodesListed(input.typed);
        return new DebugLauncher(context).run(arguments.startingWith(command), test.request().file());
    }

    /** What was typed, without these options, ignored ones, and those that choose among runs or look into one. */
    private Arguments argumentsOfOneRun(String... without) {
        Set<String> options = new HashSet<>(input.flags.search.names());
        options.remove("--scenario");
        options.add("--engine");
        options.addAll(List.of(without));
        options.addAll(input.flags.ignored.given());
        return input.flags.test.withNodesListed(input.typed).without(options, validation::takesValue);
    }
}
