package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.cli.options.ArgumentNotes;
import bench.cli.options.Validation;
import bench.course.LevelHeader;
import bench.course.OwnTest;
import bench.engine.EngineKind;
import bench.engine.RunFlag;
import bench.program.BinParser;
import bench.program.Program;
import bench.program.StaleBinary;
import bench.run.Plan;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.Scenario;
import bench.scenario.SeedText;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import bench.workload.Workloads;

/** What a command says about its test, together with the defaults that a level, a scenario or a test line adds. */
final class TestInput {

    final TestFlags flags;
    final String bin;

    /** The arguments with which {@code maelstrom test} does the same, for the commands that the output suggests. */
    final Arguments typed;

    private final LevelHeader header;
    private TestOptions defaults;
    private List<String> nodeArgs;

    /** The options that a scenario or a test line gives, even with their default values. */
    private List<TestOption<?>> givenInFile = List.of();

    TestInput(TestFlags flags, String bin, Arguments typed) {
        this(flags, bin, typed, TestOptions.DEFAULTS, LevelHeader.NONE, flags.args);
    }

    TestInput(
            TestFlags flags,
            String bin,
            Arguments typed,
            TestOptions defaults,
            LevelHeader header,
            List<String> nodeArgs) {
        this.flags = flags;
        this.bin = bin;
        this.typed = typed;
        this.header = header;
        this.defaults = header.addTo(defaults);
        this.nodeArgs = nodeArgs;
    }

    List<String> nodeArgs() {
        return nodeArgs;
    }

    /**
     * Refuses misplaced arguments, and adds all defaults.
     *
     * @return lines that say where the defaults have come from, and what may be a mistake
     */
    String complete(Validation validation) throws IOException {
        List<String> stray = nodeArgs.subList(0, nodeArgs.size() - typed.args().size());
        UsageException.refuse(validation.refusal(bin, stray, typed));
        String notes = new ArgumentNotes(validation).lines(bin, flags.test.rangeOfNodes(), stray, typed);
        Program program = BinParser.parse(bin, validation.context());
        String sources = addDefaults(program, validation);
        validation.context().err().print(noteOnBareSeed()); // scripts that have such seeds read the other stream
        return notes
                + sources
                + flags.ignored.note()
                + StaleBinary.warning(program.file(), validation.context()).map("Note: %s\n"::formatted).orElse("");
    }

    /** Adds the defaults of the scenario, or those of the program if no workload is given. Returns notes on them. */
    private String addDefaults(Program program, Validation validation) throws IOException {
        Context context = validation.context();
        Optional<Scenario> scenario = flags.search.scenario(null);
        if (scenario.isPresent()) {
            List<String> command = scenario.get().command();
            String note = addDefaults("the command of the scenario", command.subList(1, command.size()), context);
            require(
                    has(TestOption.WORKLOAD) || scenario.get().plan().hasOwnRequests(),
                    "the command of the scenario names no workload, as in: -w broadcast");
            return "Scenario: " + String.join(" ", command) + "\n" + note;
        } else if (has(TestOption.WORKLOAD)) {
            return "";
        }
        OwnTest own =
                OwnTest.of(context.home(), program.files())
                        .orElseThrow(() ->
                                new UsageException(
                                        new ArgumentNotes(validation)
                                                .onQuotedOption(bin, typed)
                                                .orElse(
                                                        "Which workload? Name it with -w, "
                                                                + "one of "
                                                                + String.join(", ", Workloads.names())
                                                                + ", or in the script with a line such as: // test: -w broadcast --node-count 5")));
        String note = addDefaults(own.source(), own.options(), context);
        require(has(TestOption.WORKLOAD), own.source() + " names no workload, as in: -w broadcast");
        return "Workload: %s (no -w; %s says %s)\n"
                        .formatted(defaults.workload(), own.source(), String.join(" ", own.options()))
                + note;
    }

    private String addDefaults(String source, List<String> arguments, Context context) {
        TestFlags file = TestFlags.parse(source, arguments, context);
        flags.fillFrom(file);
        givenInFile = file.test.given();
        try {
            defaults = file.test.over(defaults);
        } catch (UsageException e) {
            throw new UsageException(source + ": " + e.getMessage());
        }
        List<String> ofNodes = new Arguments(arguments).args();
        List<String> stray = file.args.subList(0, file.args.size() - ofNodes.size());
        nodeArgs =
                Stream.of(stray, nodeArgs, typed.all().contains("--") ? List.<String>of() : ofNodes)
                        .flatMap(List::stream)
                        .toList();
        return stray.isEmpty()
                ? ""
                : "Note: "
                        + source
                        + " has arguments that are not options. They are passed to "
                        + "the nodes: "
                        + String.join(" ", stray)
                        + "\n";
    }

    boolean has(TestOption<?> option) {
        return flags.test.over(defaults).has(option);
    }

    /** Somebody who picks a seed would not notice that it selects version 1. */
    private String noteOnBareSeed() {
        if (!flags.test.given().contains(TestOption.SEED) || namesSimVersion()) {
            return "";
        }
        TestOptions test = flags.test.over(defaults);
        boolean limitsLatency = test.has(TestOption.MAX_MEDIAN) || test.has(TestOption.MAX_LATENCY);
        return "Note: --seed %d means version 1 of the simulator%s. For the latest, write --seed %s.\n"
                .formatted(
                        test.seed(),
                        limitsLatency ? ", whose simultaneous starts can distort latencies" : "",
                        SeedText.of(test.withLatestSimVersion()));
    }

    private boolean namesSimVersion() {
        return flags.test.given().contains(TestOption.SIM_VERSION) || givenInFile.contains(TestOption.SIM_VERSION);
    }

    /** A seed or a scenario without a version means version 1, so that it gives the same run in every release. */
    private boolean getsLatestSimVersion() {
        return !namesSimVersion() && !has(TestOption.SEED) && !flags.search.hasSeedsOrScenario();
    }

    /** The first option that only the simulator understands. */
    Optional<String> simOnly() {
        return flags.search.simOnly().or(() -> has(TestOption.STRESS) ? Optional.of("--stress") : Optional.empty());
    }

    /** Somebody who names a run wants only that one, and no search. */
    Optional<String> singleRun(Optional<String> simOnly) {
        return has(TestOption.SEED) ? Optional.of("--seed") : simOnly;
    }

    /**
     * The test, with the scenario as its file has it now.
     *
     * @param simOnly the option or command that needs the simulator, if there is one
     */
    TestSpec toSpec(Optional<String> simOnly, Context context) throws IOException {
        TestOptions base = has(TestOption.WORKLOAD) ? defaults : defaults.with(TestOption.WORKLOAD, "own");
        base = getsLatestSimVersion() ? base.withLatestSimVersion() : base;
        // The steps decide whether the workload may have any name, and are then checked against the valid options.
        Plan unchecked = flags.search.scenario(null).map(Scenario::plan).orElse(null);
        TestOptions given = flags.test.over(base).withPlan(unchecked).validated().withPlan(null);
        TestOptions options = flags.search.scenario(given).map(each -> given.withPlan(each.plan())).orElse(given);
        header.requireKillsForPowerLoss(options);
        options.requireKillsForPowerLoss();
        TestSpec spec =
                TestSpec.of(bin, options)
                        .withArgs(nodeArgs)
                        .withTestCount(flags.testCount)
                        .withFlags(flags.output.flags());
        spec = flags.search.configure(spec, singleRun(simOnly), context);
        spec = has(TestOption.SEED) && spec.policy() == Policy.ONCE ? spec.with(Policy.SEEDED) : spec;
        spec = flags.watch || has(TestOption.SEED) ? spec.avoidingUpstream() : spec;
        spec = flags.output.isNested() ? spec.thorough() : spec;
        return engine(spec, simOnly).map(spec::withEngine).orElse(spec);
    }

    /** The engine that the options name or need. Which one {@code --debug} needs is known only after the build. */
    private Optional<EngineKind> engine(TestSpec spec, Optional<String> simOnly) {
        boolean needsLive = spec.flags().contains(RunFlag.LET_NODES_END);
        if (flags.engine == null && simOnly.isEmpty()) {
            return needsLive ? Optional.of(EngineKind.LIVE) : Optional.empty();
        }
        EngineKind kind = flags.engine == null ? EngineKind.SIM : EngineKind.named(flags.engine);
        if (spec.policy() != Policy.DEBUG) {
            simOnly.ifPresent(why -> require(kind == EngineKind.SIM, "--engine", kind, why + " needs --engine sim"));
            require(!needsLive || kind == EngineKind.LIVE, "--engine", kind, "--let-nodes-end needs --engine live");
            require(
                    !has(TestOption.SEED) || kind != EngineKind.JEPSEN,
                    "--seed",
                    spec.options().seed(),
                    "Upstream Maelstrom cannot replay a run; --engine sim can");
        }
        return Optional.of(kind);
    }
}
