package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.shell.Words;
import bench.cli.options.Validation;
import bench.course.OwnTest;
import bench.engine.EngineKind;
import bench.engine.RunFlag;
import bench.program.Program;
import bench.program.StaleBinary;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.Scenario;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import bench.workload.Workloads;

/**
 * What a command says about its test, together with the defaults that a level, a scenario or a test line adds.
 *
 * @param defaults the options of the level, scenario or test line
 * @param args     the arguments of the nodes
 * @param words    the arguments with which {@code maelstrom test} does the same
 * @param notes    lines that say where defaults have come from, and what may be a mistake
 */
record TestInput(TestFlags flags, String bin, TestOptions defaults, List<String> args, Words words, String notes) {

    TestInput(TestFlags flags, String bin, Words words) {
        this(flags, bin, TestOptions.DEFAULTS, flags.args, words, "");
    }

    /** Refuses misplaced arguments, and adds all defaults and notes. */
    TestInput completed(Validation validation) throws IOException {
        List<String> stray = args.subList(0, args.size() - words.args().size());
        String doubts = validation.notes(bin, flags.test.rangeOfNodes(), stray, words);
        Program program = Program.parse(bin, validation.context());
        return withDefaults(program, validation).noting(doubts,
                StaleBinary.warning(program.file(), validation.context()).map("Note: %s\n"::formatted).orElse(""));
    }

    /** Adds the defaults of the scenario, or those of the program if no workload is given. */
    private TestInput withDefaults(Program program, Validation validation) throws IOException {
        Context context = validation.context();
        Optional<Scenario> scenario = flags.hunt.scenario(null);
        if (scenario.isPresent()) {
            List<String> command = scenario.get().command();
            TestInput input = over("the command of the scenario", command.subList(1, command.size()), context);
            require(input.options().has(TestOption.WORKLOAD) || scenario.get().plan().hasOwnRequests(),
                    "the command of the scenario names no workload, as in: -w broadcast");
            return input.noting("Scenario: " + String.join(" ", command) + "\n", "");
        } else if (options().has(TestOption.WORKLOAD)) {
            return this;
        }
        OwnTest own = OwnTest.of(context.home(), program.files()).orElseThrow(() -> new UsageException(
                validation.quotedOptions(bin, words).orElse("Which workload? Name it with -w, one of "
                        + String.join(", ", Workloads.names())
                        + ", or in the script with a line such as: // test: -w broadcast --node-count 5")));
        TestInput input = over(own.source(), own.options(), context);
        String workload = input.defaults.workload();
        require(workload != null, own.source() + " names no workload, as in: -w broadcast");
        return input.noting("Workload: %s (no -w; %s says %s)\n".formatted(workload, own.source(),
                String.join(" ", own.options())), "");
    }

    private TestInput over(String source, List<String> arguments, Context context) {
        TestFlags other = TestFlags.parse(source, arguments, context);
        List<String> ofNodes = new Words(arguments).args();
        List<String> stray = other.args.subList(0, other.args.size() - ofNodes.size());
        List<String> allArgs = Stream.of(stray, args, words.all().contains("--") ? List.<String>of() : ofNodes)
                .flatMap(List::stream).toList();
        String note = stray.isEmpty() ? "" : "Note: " + source + " has arguments that are not options. They are "
                + "passed to the nodes: " + String.join(" ", stray) + "\n";
        flags.fillFrom(other);
        try {
            return new TestInput(flags, bin, other.test.over(defaults), allArgs, words, note);
        } catch (UsageException e) {
            throw new UsageException(source + ": " + e.getMessage());
        }
    }

    private TestInput noting(String before, String after) {
        return new TestInput(flags, bin, defaults, args, words, before + notes + after);
    }

    TestOptions options() {
        return flags.test.over(defaults);
    }

    /** The first option that only the simulator understands. */
    Optional<String> simOnly() {
        return flags.hunt.simOnly().or(() -> options().stress() ? Optional.of("--stress") : Optional.empty());
    }

    /** Somebody who names a run wants only that one, and no search. */
    Optional<String> singleRun(Optional<String> simOnly) {
        return options().has(TestOption.SEED) ? Optional.of("--seed") : simOnly;
    }

    /**
     * The test, with the scenario as its file has it now.
     *
     * @param simOnly the option or command that needs the simulator, if there is one
     */
    TestSpec toSpec(Optional<String> simOnly, Context context) throws IOException {
        TestOptions named = options().has(TestOption.WORKLOAD) ? options() : options().with(TestOption.WORKLOAD, "own");
        TestOptions given = named.withPlan(flags.hunt.scenario(null).map(Scenario::plan).orElse(null)).validated()
                .withPlan(null);
        TestOptions options = flags.hunt.scenario(given).map(each -> given.withPlan(each.plan())).orElse(given);
        TestSpec spec = TestSpec.of(bin, options).withArgs(args).withTestCount(flags.testCount)
                .withFlags(flags.output.flags());
        spec = flags.hunt.configure(spec, singleRun(simOnly), context);
        spec = flags.watch || options().has(TestOption.SEED) ? spec.avoidingUpstream() : spec;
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
            require(!options().has(TestOption.SEED) || kind != EngineKind.JEPSEN, "--seed", spec.options().seed(),
                    "Upstream Maelstrom cannot replay a run; --engine sim can");
        }
        return Optional.of(kind);
    }
}
