package bench.cli.test;

import static bench.base.UsageException.require;
import static bench.base.UsageException.requireOneOf;
import static bench.base.UsageException.requireRange;
import static bench.cli.options.TestArguments.OURS;

import module java.base;
import bench.base.UsageException;
import bench.base.os.ShutdownHook;
import bench.base.shell.Words;
import bench.base.term.StatusLine.ProgressBar;
import bench.check.Status;
import bench.cli.Subcommand;
import bench.cli.options.Completions;
import bench.cli.options.HuntOptions;
import bench.cli.options.OutputOptions;
import bench.cli.options.TestArguments;
import bench.cli.options.Validation;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.DeterminismPrinter;
import bench.cli.print.SweepPrinter;
import bench.cli.watch.WatchLoop;
import bench.course.OwnTest;
import bench.course.Progress;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.Engines;
import bench.history.format.EdnMap;
import bench.program.Program;
import bench.program.ShellWords;
import bench.program.StaleBinary;
import bench.report.FinishedRun;
import bench.report.console.Summary;
import bench.run.TestOptions;
import bench.scenario.Scenario;
import bench.search.pool.Crew;
import bench.search.pool.SeedWorker;
import bench.search.seeds.DeterminismCheck;
import bench.search.seeds.Seeds;
import bench.search.seeds.SingleFaultMutations;
import bench.search.seeds.Sweep;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;
import bench.verify.TestResult;
import bench.workload.Workloads;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine;

/** {@code maelstrom test}: Maelstrom's options with its defaults, and a few of our own. */
@Command(name = "test", sortOptions = false, description = {"Runs a test of a node.",
    "Options and defaults are upstream Maelstrom's. \"Extension\" marks those that only this bench has."})
public class TestCommand extends Subcommand {

    @Option(names = "--bin", paramLabel = "FILE",
            description = "The node to test: a script (broadcast.java, 'jbang broadcast.java') or any executable.")
    public String bin;

    @Mixin
    private TestArguments test;

    @Option(names = "--test-count", paramLabel = "NUMBER", defaultValue = "1",
            description = "How many times to run the test. Default: ${DEFAULT-VALUE}.")
    private int testCount;

    @Mixin
    private OutputOptions output;

    @Option(names = "--watch", description = OURS + "runs the test again whenever the script, or a file that it "
            + "includes, is saved; on sim or live, unless --engine is given.")
    private boolean watch;

    @Option(names = "--engine", paramLabel = "ENGINE", completionCandidates = Completions.OfEngines.class,
            description = OURS + "jepsen (upstream Maelstrom), live (processes in real time) or sim (deterministic "
                    + "virtual time).")
    private String engine;

    @Mixin
    public HuntOptions hunt;

    @Option(names = "--serve", hidden = true,
            description = OURS + "runs the tests that it reads from stdin, as a worker for --seeds and soak.")
    private boolean serves;

    @Parameters(index = "0..*", paramLabel = "ARGS", description = "Arguments after -- are passed to every node.")
    public List<String> args = new ArrayList<>();

    /** The words behind the command. Those that a level or an earlier run stands for take their place. */
    public Words typed;
    /** Of which this is the challenge: a valid run then passes it. Null if it is none. */
    public String level;
    /** The verdict that a scenario names; empty if none. */
    private String expected = "";

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (bin == null) {
            throw new UsageException(args.stream()
                    .filter(word -> Files.isRegularFile(context().resolve(word)) && !word.endsWith(".scenario"))
                    .findFirst()
                    .map(script -> "The script needs --bin in front of it: maelstrom " + spec.name() + " --bin "
                            + script)
                    .orElse(complaintWithoutBin()));
        } else if (serves) {
            new SeedWorker(cli.engines.sim(), Request.of(bin, cli.engines.builder(), args, null)).serve(context().in(),
                    context().out(), context().environment());
            return Status.VALID.status();
        }
        output.check(hunt.ofMany());
        try {
            return begin();
        } catch (IOException | RuntimeException e) {
            output.handOn(context(), () -> TestResult.refused(name(), bin, e));
            throw e;
        }
    }

    /** What to say if there is no {@code --bin}, and no script that belongs behind it. */
    String complaintWithoutBin() {
        return "Missing required option: '--bin=FILE'";
    }

    /** The level, or what was typed: it is the same in the next run, so a pipeline can compare the two. */
    private String name() {
        String words = ShellWords.join(typedWithout("--bin", "--junit", "--json", "--search-seed").all());
        return level != null ? level : words.isEmpty() ? "test" : words;
    }

    /** Is called when all options are known, and before anything is built. */
    protected void announce() {
    }

    private int begin() throws IOException, InterruptedException {
        require(hunt.searchSeed == null || isFollowed(), "--search-seed repeats a search, and with "
                + (test.seed != null ? "--seed" : simOnly().orElse("--once")) + " there is none");
        announce();
        List<String> stray = args.subList(0, args.size() - typed().args().size());
        String notes = new Validation(spec, context()).notes(bin, test.rangeOfNodes(), stray, typed());
        Program program = Program.parse(bin, context());
        String announcement = notes + complete(program)
                + StaleBinary.warning(program.file(), context()).map("Note: %s\n"::formatted).orElse("");
        if (watch) {
            context().out().print(announcement);
            return watch(program);
        }
        Request request = request(program);
        if (hunt.debug && !request.usesHelper()) {
            context().out().print(announcement + hunt.aboutDebuggers(request.options().settings().nodes().size()));
            return runAll(request.forDebugger(), cli.engines.debugged()).ending().status();
        }
        Engine chosen = choose(request);
        if (hunt.debug && !context().isDebugged()) {
            cli.engines.sim().refusalInJvm(request).ifPresent(why -> {
                throw new UsageException(why);
            });
            return cli.processes.debug(typed(), program.file());
        }
        if (hunt.shard == null) {
            context().out().print(announcement);
        }
        return run(request, chosen);
    }

    /** Does what the options ask for: a test, many seeds, or an investigation. */
    int run(Request request, Engine chosen) throws IOException, InterruptedException {
        if (hunt.ofMany().isPresent()) {
            printFallback(request);
        }
        if (hunt.exhaustive().isPresent()) {
            return investigate(request).exhaust(hunt.exhaustive().get()).status();
        } else if (hunt.seeds().isPresent()) {
            Variants runs = runs(request);
            Sweep.Result sweep = sweep(runs);
            Map.Entry<Long, Path> first = sweep.stored().firstEntry();
            if (hunt.shrink && first != null) {
                investigate(request.withOptions(runs.test(first.getKey()))).shrink(first.getValue());
            } else if (first != null && request.options().plan() != null && hunt.shard == null) {
                investigate(request.withOptions(runs.test(first.getKey()))).show(first.getValue());
            }
            return sweep.tally().worst().ending().status();
        } else if (hunt.checkDeterminism) {
            DeterminismCheck check = DeterminismCheck.run(() -> crew(Variants.only(request.options())),
                    request.options().seed());
            new DeterminismPrinter(context().out()).print(check);
            return check.status().status();
        }
        return runAll(request, chosen).ending().status();
    }

    /** For commands that have no single run on sim, which would print it. The stdout of a shard is JSON. */
    void printFallback(Request request) {
        cli.engines.sim().printFallback(request, hunt.shard == null ? context().out() : context().err());
    }

    /** What each seed stands for: a run of the test, or a scenario with another message lost or late. */
    Variants runs(Request request) {
        return request.options().plan() == null ? Variants.only(request.options())
                : SingleFaultMutations.of(request.options(), cli.engines.sim().player(request));
    }

    Sweep.Result sweep(Variants runs) throws IOException, InterruptedException {
        Seeds seeds = hunt.seeds().orElseThrow();
        ProgressBar bar = new ProgressBar(context().out(), seeds.count(), "seeds");
        SweepPrinter printer = new SweepPrinter(context(), hunt.shard != null);
        Sweep sweep = new Sweep(typedForOneRun().startingWith("test").all(), seeds, hunt.keepGoing, bar::update);
        try (Crew crew = crew(runs)) {
            Sweep.Result result;
            try (ShutdownHook _ = ShutdownHook.onSignal(() -> {
                Tally soFar = sweep.interrupt().tally();
                bar.clear();
                printer.printInterrupted(soFar);
            })) {
                result = sweep.run(crew);
            }
            bar.clear();
            Sweep.storeFailures(result, crew);
            printer.print(result);
            return result;
        }
    }

    private Crew crew(Variants runs) {
        return cli.processes.crew(bin, args, runs);
    }

    Investigation investigate(Request request) {
        return new Investigation(context(), cli.engines.sim(), request, args, bin,
                Duration.ofSeconds(hunt.shrinkSeconds));
    }

    /** Runs the test again and again; its status is the last run's. */
    private int watch(Program program) throws InterruptedException {
        simOnly().filter(option -> !option.equals("--scenario")).ifPresent(option -> {
            throw new UsageException("--watch cannot be combined with " + option);
        });
        return new WatchLoop(context(), program, seeded().seed(), seed -> {
            cli.engines.fallbacks().reset();
            Request request = request(program).withSeed(seed);
            return runAll(request, choose(request));
        }).run().status();
    }

    public Words typed() {
        List<String> all = spec.root().commandLine().getParseResult().originalArgs();
        return typed != null ? typed : new Words(all.subList(1, all.size()));
    }

    private Words typedWithout(String... options) {
        return typed().without(Set.of(options), new Validation(spec, context())::takesValue);
    }

    /** What was typed, without what chooses among runs, or looks into one. */
    private Words typedForOneRun(String... without) {
        Stream<String> hunting = spec.mixins().get("hunt").optionsMap().keySet().stream()
                .filter(option -> !option.equals("--scenario"));
        return typedWithout(Stream.of(hunting, Stream.of("--engine"), Stream.of(without)).flatMap(names -> names)
                .toArray(String[]::new));
    }

    /** Adds the options that a scenario, or else the program, brings. Returns the lines that say so. */
    private String complete(Program program) throws IOException {
        Optional<Scenario> scenario = hunt.scenario(null);
        String announcement = "";
        if (scenario.isPresent()) {
            List<String> command = scenario.get().command();
            expected = scenario.get().expected();
            test.hasOwnRequests = scenario.get().plan().hasOwnRequests();
            announcement = "Scenario: " + String.join(" ", command) + "\n"
                    + addTest("the command of the scenario", command.subList(1, command.size()));
        } else if (test.workload == null) {
            OwnTest own = OwnTest.of(context().home(), program.files()).orElseThrow(() -> new UsageException(
                    new Validation(spec, context()).quotedOptions(bin, typed())
                    .orElse("Which workload? Name it with -w, one of "
                            + String.join(", ", Workloads.names()) + ", or in the script with a line such as: "
                            + "// test: -w broadcast --node-count 5")));
            String note = addTest(own.source(), own.options());
            announcement = "Workload: " + test.workload + " (no -w; " + own.source() + " says "
                    + String.join(" ", own.options()) + ")\n" + note;
        }
        return announcement;
    }

    /** Adds options as {@link #add} does, and refuses a test that still has no workload. */
    private String addTest(String source, List<String> words) {
        String note = add(source, words);
        test.workload = test.workload == null && test.hasOwnRequests ? "own" : test.workload;
        require(test.workload != null, source + " names no workload, as in: -w broadcast");
        return note;
    }

    /** Takes the options that were not typed from these words. Returns a note if some of them are none, or nothing. */
    public String add(String source, List<String> words) {
        TestCommand other;
        try {
            other = read(words);
        } catch (ParameterException e) {
            throw new UsageException(source + ": " + Validation.explain(e, "test"));
        }
        Set<String> given = new HashSet<>(spec.commandLine().getParseResult().matchedOptions().stream()
                .map(OptionSpec::longestName).toList());
        if (given.contains("--nodes")) {
            given.add("--node-count"); // which would override it
        }
        other.spec.commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> !given.contains(option.longestName()))
                .forEach(option -> spec.findOption(option.longestName()).setValue(option.getValue()));
        List<String> ofNodes = new Words(words).args();
        List<String> stray = other.args.subList(0, other.args.size() - ofNodes.size());
        args = Stream.of(stray, args, typed().all().contains("--") ? List.<String>of() : ofNodes)
                .flatMap(List::stream).toList();
        return stray.isEmpty() ? "" : "Note: " + source + " has arguments that are not options. They are passed to the "
                + "nodes: " + String.join(" ", stray) + "\n";
    }

    /** The official run of a search has the seed of the search. */
    private TestOptions seeded() {
        TestOptions options = options();
        return isFollowed() ? hunt.searchSeed(context()).map(options::withSeed).orElse(options) : options;
    }

    private Request request(Program program) throws IOException {
        TestOptions given = seeded();
        TestOptions options = hunt.scenario(given).map(scenario -> given.withPlan(scenario.plan())).orElse(given);
        return Request.of(program, Program.isCommand(bin, context()), cli.engines.builder(), args, options,
                output.prints());
    }

    /** Chooses the engine, and refuses what that engine cannot do. */
    private Engine choose(Request request) throws IOException {
        Optional<String> simOnly = simOnly();
        String name = engine != null ? engine : simOnly.isPresent() ? "sim" : output.letNodesEnd ? "live" : null;
        Engine chosen = name == null && (watch || test.leavesOut() || test.seed != null)
                ? cli.engines.quickest(request)
                : cli.engines.choose(name, request);
        require(simOnly.isEmpty() || chosen.name().equals("sim"), "--engine", chosen.name(),
                simOnly.orElse("") + " needs --engine sim");
        require(!output.letNodesEnd || chosen.name().equals("live"), "--engine", chosen.name(),
                "--let-nodes-end needs --engine live");
        require(test.seed == null || !chosen.name().equals("jepsen"), "--seed", test.seed,
                "Upstream Maelstrom cannot replay a run; --engine sim can");
        require(!test.leavesOut() || !chosen.name().equals("jepsen"), "--engine", chosen.name(),
                "Upstream Maelstrom always tries all operations; --without needs sim or live");
        chosen.refusal(request).ifPresent(why -> {
            throw new UsageException(why);
        });
        return chosen;
    }

    Optional<String> simOnly() {
        return hunt.simOnly().or(() -> test.stress ? Optional.of("--stress") : Optional.empty());
    }

    /** Whether other runs follow a valid one. Somebody who names a run wants only that. */
    private boolean isFollowed() {
        return !hunt.once && test.seed == null && simOnly().isEmpty();
    }

    /** Runs the test, and records its result. */
    private Engine.Result runAll(Request request, Engine chosen) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        EngineSequence.Rules rules = new EngineSequence.Rules(testCount, engine != null || simOnly().isPresent(),
                isGraded(), level != null);
        EngineSequence.Outcome last = new EngineSequence(cli.engines, context().out(), rules,
                isFollowed() ? Optional.of(this::search) : Optional.empty()).run(request, chosen);
        if (last.result().ending() == Status.VALID) {
            new Summary(context()).warning(last.result().findings());
        }
        if (level != null) {
            Progress.note(context(), level, request.file(), last.engine().name(), last.result());
        }
        if (test.seed != null && last.engine().name().equals("live")) {
            context().out().println("Note        --seed cannot replay a run on live, which uses real time; use "
                    + "--engine sim");
        }
        handOn(last.engine(), last.result(), last.search(), begin);
        if (last.result().official().isEmpty()) {
            lookInto(last.request(), last.engine(), last.result());
        }
        return last.result();
    }

    private SwarmPhase search(Request request) {
        return new SwarmPhase(new FailureDisplay(context(), cli.engines.sim(), request, bin, args),
                hunt.otherRuns(context()),
                hunt.grade ? Optional.empty() : Optional.of(FailureMemory.of(context(), request, bin, level)),
                hunt.searchSeed != null, hunt.searchSeed(context()).isPresent() || output.isNested());
    }

    /** Whether a failure in the search fails the test, also where upstream Maelstrom is installed. */
    protected boolean isGraded() {
        return hunt.grade;
    }

    /** Gives the result to whoever waits for it. */
    void handOn(Engine chosen, Engine.Result result, Optional<TestResult.Search> search, long beginNanos)
            throws IOException {
        output.handOn(context(), chosen, result, cli.engines.fallbacks().notes(), search, () -> new TestResult(name(),
                bin, chosen.name(), result.ending(), result.findings(),
                Duration.ofNanos(System.nanoTime() - beginNanos), result.store(),
                result.run().map(FinishedRun::results).orElse(EdnMap.NONE), result.figures(), search));
    }

    private void lookInto(Request request, Engine chosen, Engine.Result result) throws IOException {
        if (!expected.isEmpty()) {
            investigate(request).compare(expected);
        }
        if (hunt.shrink && result.ending() != Status.VALID && result.store().isPresent()) {
            investigate(request).shrink(result.store().get());
        } else if (result.onlyLimits()) {
            context().out().println(CounterexamplePrinter.LIMITS);
        } else if (result.ending() == Status.INVALID && chosen == cli.engines.sim()
                && request.options().plan() == null
                && result.checked().filter(run -> run.outcome().broken() == null).isPresent()) {
            long seed = result.checked().orElseThrow().test().seed();
            context().out().println("Find the step that caused it:  " + ShellWords.join(
                    typedForOneRun("--seed", "--watch", "--junit", "--json", "--test-count")
                            .startingWith("maelstrom", "why")
                            .with(List.of("--seed", Long.toString(seed))).all()));
        }
    }

    private static TestCommand read(List<String> words) {
        TestCommand command = new TestCommand();
        new CommandLine(command).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false)
                .parseArgs(words.toArray(String[]::new));
        return command;
    }

    /** What the words after {@code test} say of a test. */
    public static TestOptions parse(List<String> words) {
        return read(words).options();
    }

    public TestOptions options() {
        requireRange("--test-count", testCount, 1, 1_000_000);
        if (engine != null) {
            requireOneOf("--engine", engine, Engines.NAMES);
        }
        return test.options();
    }
}
