package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.cli.options.ArgumentChecker;
import bench.cli.options.SearchOptions;
import bench.cli.test.OptionLayers.FileLayer;
import bench.engine.EngineKind;
import bench.program.ShellWords;
import bench.program.StaleBinary;
import bench.report.StoredRun;
import bench.run.SimVersion;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.ScenarioFile;
import bench.search.seeds.Seeds;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/**
 * A {@code test}, {@code challenge} or {@code why} command whose options are all known and valid: which test it is
 * about, and what to do with that test. {@link #resolve} has the steps that lead to it.
 *
 * @param notes           lines to print before the test. They say where options come from, and what may be a mistake
 * @param flags           the typed options over those of a file
 * @param arguments       the arguments with which {@code maelstrom test} runs the same test
 * @param ineffective     the options that would have no effect in this command
 * @param expectedVerdict the verdict that the scenario expects, if it has one
 */
record ResolvedCommand(
        TestSpec spec,
        Mode mode,
        String notes,
        TestFlags flags,
        Arguments arguments,
        Set<String> ineffective,
        Optional<String> expectedVerdict) {

    /** The workload of a scenario that names none, because it has requests of its own. */
    private static final String OWN_WORKLOAD = "own";

    /** The options and the command that only the simulator supports. A message names the first one given. */
    private static final List<String> SIM_ONLY =
            List.of(
                    "why",
                    "--check-determinism",
                    "--seeds",
                    "--exhaustive",
                    "--scenario",
                    "--shrink",
                    "--debug",
                    "--stress",
                    "--bulk-input");

    /** An option that cannot be combined with some others, unless the command also has one of the exceptions. */
    private record Conflict(String option, List<String> others, List<String> exceptions) {}

    /** The options that contradict each other. {@link IneffectiveOptions} has those that merely have no effect. */
    private static final List<Conflict> CONFLICTS =
            List.of(
                    // A watch session repeats a single test. It runs a scenario as it is, even one with stress.
                    new Conflict("--watch", List.of("--check-determinism", "--seeds", "--exhaustive"), List.of()),
                    new Conflict("--watch", List.of("--stress", "--bulk-input"), List.of("--scenario")),
                    // It neither investigates a failure nor waits for a debugger.
                    new Conflict("--watch", List.of("why", "--shrink", "--debug"), List.of()),
                    // A debugger gets a single run, which may be in real time.
                    new Conflict("--exhaustive", List.of("--seeds", "--shrink"), List.of("--debug")),
                    new Conflict("--let-nodes-end", SIM_ONLY, List.of("--debug")));

    /** What a command does with its test. */
    sealed interface Mode {
        record Single() implements Mode {}

        record Watch() implements Mode {}

        record Debug() implements Mode {}

        record Sweep(Seeds seeds) implements Mode {}

        record Exhaustive(SearchOptions.Bounds bounds) implements Mode {}

        record CheckDeterminism() implements Mode {}

        /** @param stored the run that the options come from; empty if the user has typed them */
        record Why(Optional<Seeds> seeds, Optional<StoredRun> stored) implements Mode {}
    }

    /**
     * Checks the merged options of a command, and turns them into a test and a mode.
     *
     * @throws UsageException if an option is invalid, contradicts another, or asks for something in vain
     */
    static ResolvedCommand resolve(OptionLayers layers, ArgumentChecker checker) {
        TestFlags flags = layers.flags();

        // The steps decide which options have an effect, and whether the workload may have any name.
        Optional<ScenarioFile> scenario = layers.scenario().map(file -> file.forTest(layers.options()));
        TestOptions unchecked = layers.options().withPlan(scenario.map(ScenarioFile::uncheckedPlan).orElse(null));
        IneffectiveOptions ineffective = IneffectiveOptions.of(flags, unchecked, layers.input().purpose());
        String notes = notes(layers, ineffective.check(layers), checker);
        TestOptions options = validate(unchecked, layers);

        refuseConflicts(layers);
        Mode mode = chooseMode(layers);
        TestSpec spec = toSpec(layers, options, checker.context());

        Arguments arguments = flags.test.withNodesListed(layers.input().asTest());
        Optional<String> expectedVerdict =
                layers.scenario().map(ScenarioFile::expected).filter(text -> !text.isEmpty());
        return new ResolvedCommand(spec, mode, notes, flags, arguments, ineffective.names(), expectedVerdict);
    }

    /** Returns the lines to print before the test. A shard only gets the warning that its seeds may be misleading. */
    private static String notes(OptionLayers layers, List<String> onIneffectiveOptions, ArgumentChecker checker) {
        Optional<String> onSimulator =
                Optional.ofNullable(layers.options().get(TestOption.SIM_VERSION)).flatMap(SimVersion::noteOn);
        if (layers.flags().search.isShard()) {
            return onSimulator.map("%s\n"::formatted).orElse("");
        }

        TestInput input = layers.input();
        List<String> lines = new ArrayList<>();
        Consumer<String> addNote = note -> lines.add("Note: " + note);
        checker.noteOnQuotedOption(input.bin(), input.typed()).ifPresent(addNote);
        input.flags().test.rangeOfNodes().ifPresent(addNote);
        if (!input.stray().isEmpty()) {
            addNote.accept("these arguments are passed to the nodes: " + ShellWords.join(input.stray()));
        }
        if (layers.file().isPresent()) {
            FileLayer file = layers.file().get();
            lines.add(file.note());
            if (!file.stray().isEmpty()) {
                String problem = file.source() + " has arguments that are not options.";
                addNote.accept(problem + " They are passed to the nodes: " + String.join(" ", file.stray()));
            }
        }
        onIneffectiveOptions.forEach(addNote);
        onSimulator.ifPresent(lines::add);
        layers.flags().ignored.note().ifPresent(addNote);
        StaleBinary.warning(layers.program().file(), checker.context()).ifPresent(addNote);
        return lines.stream().map("%s\n"::formatted).collect(Collectors.joining());
    }

    /** Validates the options, and then the steps of the scenario against them. */
    private static TestOptions validate(TestOptions unchecked, OptionLayers layers) {
        boolean hasWorkload = unchecked.has(TestOption.WORKLOAD);
        TestOptions options = (hasWorkload ? unchecked : unchecked.with(TestOption.WORKLOAD, OWN_WORKLOAD)).validated();
        if (layers.scenario().isPresent()) {
            options = options.withPlan(layers.scenario().get().validate(options).plan());
        }

        if (layers.input().purpose() instanceof LevelAttempt level) {
            level.header().requireKillsForPowerLoss(options);
        }
        options.requireKillsForPowerLoss();
        return options;
    }

    private static void refuseConflicts(OptionLayers layers) {
        for (Conflict conflict : CONFLICTS) {
            if (layers.has(conflict.option) && conflict.exceptions.stream().noneMatch(layers::has)) {
                for (String other : conflict.others) {
                    require(!layers.has(other), conflict.option + " cannot be combined with " + other);
                }
            }
        }
    }

    private static Mode chooseMode(OptionLayers layers) {
        SearchOptions search = layers.flags().search;
        if (layers.input().purpose() instanceof TestInput.Why why) {
            String advice = "use test --exhaustive to find a failing run and save its scenario";
            require(!layers.has("--exhaustive"), "why explains one run: " + advice);
            return new Mode.Why(search.seeds(), why.stored());
        }
        if (layers.has("--watch")) {
            return new Mode.Watch();
        }
        if (layers.has("--debug")) {
            return new Mode.Debug();
        }
        if (layers.has("--exhaustive")) {
            return new Mode.Exhaustive(search.bounds());
        }
        if (layers.has("--seeds")) {
            return new Mode.Sweep(search.seeds().orElseThrow());
        }
        return layers.has("--check-determinism") ? new Mode.CheckDeterminism() : new Mode.Single();
    }

    private static TestSpec toSpec(OptionLayers layers, TestOptions options, Context context) {
        TestInput input = layers.input();
        TestFlags flags = layers.flags();
        Policy policy = choosePolicy(layers, context);
        OptionalInt randomizedRuns = policy.searches() ? flags.search.randomizedRuns(context) : OptionalInt.empty();

        // An attempt is graded as strictly as its level, even if its options keep it from passing that level.
        boolean isGraded = input.purpose() instanceof LevelAttempt || layers.has("--grade");
        Optional<String> level =
                input.purpose() instanceof LevelAttempt attempt ? attempt.levelToPass() : Optional.empty();

        return new TestSpec(
                input.bin(),
                options.withSeed(chooseSeed(layers, context)),
                layers.nodeArgs(),
                level.orElse(input.name()),
                level,
                chooseEngine(layers),
                flags.testCount,
                randomizedRuns,
                /* asksForShrink= */ layers.has("--shrink") || layers.has("why"),
                flags.search.shrinkTime(),
                flags.output.runFlags(),
                policy,
                isGraded,
                /* avoidsUpstream= */ layers.has("--seed") || layers.has("--watch"),
                /* mayStopEarly= */ level.isPresent(),
                /* difference= */ Optional.empty());
    }

    /** Returns the seed of the search or of the run, as the options give it, or else a random one. */
    static long chooseSeed(OptionLayers layers, Context context) {
        boolean searches = choosePolicy(layers, context).searches();
        OptionalLong searchSeed = searches ? layers.flags().search.seed(context) : OptionalLong.empty();
        if (searchSeed.isPresent()) {
            return searchSeed.getAsLong();
        }
        return layers.options().has(TestOption.SEED) ? layers.options().seed() : context.timeAndChance().newSeed();
    }

    /** Somebody who names a run, as with {@code --seed} or a scenario, wants only that run, and no search. */
    private static Policy choosePolicy(OptionLayers layers, Context context) {
        if (layers.has("--debug")) {
            return Policy.DEBUG;
        }
        if (layers.has("--seed")) {
            return Policy.SEEDED;
        }
        if (layers.has("--once") || SIM_ONLY.stream().anyMatch(layers::has)) {
            return Policy.ONCE;
        }
        return layers.flags().search.policy(context);
    }

    /** Returns the engine that the options name or need, or nothing if they leave the choice to the planner. */
    private static Optional<EngineKind> chooseEngine(OptionLayers layers) {
        Optional<String> needsSimulator = SIM_ONLY.stream().filter(layers::has).findFirst();
        boolean needsLive = layers.has("--let-nodes-end");
        if (layers.flags().engine == null) {
            if (needsSimulator.isPresent()) {
                return Optional.of(EngineKind.SIM);
            }
            return needsLive ? Optional.of(EngineKind.LIVE) : Optional.empty();
        }

        EngineKind named = EngineKind.named(layers.flags().engine);
        if (layers.has("--debug")) {
            return Optional.of(named); // which engine --debug needs is known only after the build
        }
        if (needsSimulator.isPresent()) {
            require(named == EngineKind.SIM, "--engine", named, needsSimulator.get() + " needs --engine sim");
        }
        if (needsLive) {
            require(named == EngineKind.LIVE, "--engine", named, "--let-nodes-end needs --engine live");
        }
        if (layers.has("--seed")) {
            String rule = "Upstream Maelstrom cannot replay a run; --engine sim can";
            require(named != EngineKind.JEPSEN, "--seed", layers.options().seed(), rule);
        }
        return Optional.of(named);
    }

    /** Returns the {@code maelstrom why} command that explains a run of this test, once a seed is added. */
    Arguments whyCommand() {
        return argumentsOfOneRun("--seed", "--sim-version", "--watch", "--junit", "--json", "--test-count")
                .startingWith("maelstrom", "why");
    }

    /** Returns the command that a sweep stores. It repeats one of the runs, once a seed is added. */
    Arguments commandOfSweep() {
        return SimVersion.labelled(argumentsOfOneRun().startingWith("test"));
    }

    /**
     * Returns the arguments that define a single run. That leaves out the options that choose among runs or investigate
     * one (except {@code --scenario}), the engine, and the options without effect.
     *
     * @param alsoOmitted further options to leave out
     */
    private Arguments argumentsOfOneRun(String... alsoOmitted) {
        Set<String> omitted = new HashSet<>(flags.search.names());
        omitted.remove("--scenario");
        omitted.add("--engine");
        omitted.addAll(List.of(alsoOmitted));
        omitted.addAll(flags.ignored.givenNames());
        omitted.addAll(ineffective); // such as a level's faults beside a scenario
        return arguments.without(omitted, flags::takesValue);
    }
}
