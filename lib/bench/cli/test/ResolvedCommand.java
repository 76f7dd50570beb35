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
import bench.engine.RunFlag;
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
        Context context = checker.context();
        TestInput input = layers.input();
        TestFlags flags = layers.flags();
        boolean isWhy = input.purpose() instanceof TestInput.Why;

        // The steps decide which options have an effect, and whether the workload may have any name.
        TestOptions unchecked =
                layers.options().withPlan(layers.scenario().map(ScenarioFile::uncheckedPlan).orElse(null));
        IneffectiveOptions ineffective = IneffectiveOptions.of(flags, unchecked, input.purpose());
        String notes = notes(layers, ineffective.check(layers), checker);

        Optional<String> simOnly = isWhy ? Optional.of("why") : simOnlyOption(layers);
        TestSpec spec = toSpec(layers, validate(unchecked, layers), simOnly, context);
        if (input.purpose() instanceof LevelAttempt level) {
            spec = level.grade(spec);
        } else if (isWhy) {
            spec = spec.askingForShrink();
        }

        Mode mode;
        try {
            if (input.purpose() instanceof TestInput.Why why) {
                mode = modeOfWhy(flags, why);
            } else {
                mode = modeOfTest(flags, spec, simOnly);
            }
        } catch (UsageException e) {
            flags.search.streamForNotes(context).print(notes); // they say which file the options have come from
            throw e;
        }

        Arguments arguments = flags.test.withNodesListed(input.asTest());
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

    /** Returns the first option that only the simulator supports, if there is one. */
    private static Optional<String> simOnlyOption(OptionLayers layers) {
        Stream<String> ofTest =
                Stream.of(TestOption.STRESS, TestOption.BULK_INPUT)
                        .filter(layers.options()::has)
                        .map(each -> each.flag);
        return layers.flags().search.simOnly().or(ofTest::findFirst);
    }

    /** Validates the options, and then the steps of the scenario against them. */
    private static TestOptions validate(TestOptions unchecked, OptionLayers layers) {
        boolean hasWorkload = unchecked.has(TestOption.WORKLOAD);
        TestOptions options = (hasWorkload ? unchecked : unchecked.with(TestOption.WORKLOAD, OWN_WORKLOAD)).validated();
        if (layers.scenario().isPresent()) {
            options = options.withPlan(layers.scenario().get().validate(options.withPlan(null)).plan());
        }

        if (layers.input().purpose() instanceof LevelAttempt level) {
            level.header().requireKillsForPowerLoss(options);
        }
        options.requireKillsForPowerLoss();
        return options;
    }

    /** @param simOnly the option or command that needs the simulator, if there is one */
    private static TestSpec toSpec(
            OptionLayers layers, TestOptions options, Optional<String> simOnly, Context context) {
        TestFlags flags = layers.flags();
        TestSpec spec =
                TestSpec.of(layers.input().bin(), options)
                        .withName(layers.input().name())
                        .withArgs(layers.nodeArgs())
                        .withTestCount(flags.testCount)
                        .withFlags(flags.output.runFlags());

        // Somebody who names a run, as with --seed, wants only that run, and no search.
        boolean hasSeed = layers.options().has(TestOption.SEED);
        if (hasSeed || simOnly.isPresent()) {
            spec = spec.with(Policy.ONCE);
        }
        spec = flags.search.configure(spec, context);
        if (hasSeed && spec.policy() == Policy.ONCE) {
            spec = spec.with(Policy.SEEDED);
        }
        if (hasSeed || flags.watch) {
            spec = spec.avoidingUpstream();
        }

        Optional<EngineKind> engine = chooseEngine(layers, spec, simOnly);
        return engine.isPresent() ? spec.withEngine(engine.get()) : spec;
    }

    /** Returns the engine that the options name or need, or nothing if they leave the choice to the planner. */
    private static Optional<EngineKind> chooseEngine(OptionLayers layers, TestSpec spec, Optional<String> simOnly) {
        String named = layers.flags().engine;
        boolean needsLive = spec.flags().contains(RunFlag.LET_NODES_END);
        if (named == null && simOnly.isEmpty()) {
            return needsLive ? Optional.of(EngineKind.LIVE) : Optional.empty();
        }
        EngineKind engine = named == null ? EngineKind.SIM : EngineKind.named(named);
        if (spec.policy() == Policy.DEBUG) {
            return Optional.of(engine); // which engine --debug needs is known only after the build
        }

        if (simOnly.isPresent()) {
            require(engine == EngineKind.SIM, "--engine", engine, simOnly.get() + " needs --engine sim");
        }
        if (needsLive) {
            require(engine == EngineKind.LIVE, "--engine", engine, "--let-nodes-end needs --engine live");
        }
        if (layers.options().has(TestOption.SEED)) {
            String rule = "Upstream Maelstrom cannot replay a run; --engine sim can";
            require(engine != EngineKind.JEPSEN, "--seed", spec.options().seed(), rule);
        }
        return Optional.of(engine);
    }

    private static Mode modeOfTest(TestFlags flags, TestSpec spec, Optional<String> simOnly) {
        if (flags.watch) {
            refuseBesideWatch(flags, simOnly);
            return new Mode.Watch();
        }
        if (spec.policy() == Policy.DEBUG) {
            return new Mode.Debug();
        }
        Optional<SearchOptions.Bounds> bounds = flags.search.exhaustive();
        if (bounds.isPresent()) {
            return new Mode.Exhaustive(bounds.get());
        }
        Optional<Seeds> seeds = flags.search.seeds();
        if (seeds.isPresent()) {
            return new Mode.Sweep(seeds.get());
        }
        return flags.has("--check-determinism") ? new Mode.CheckDeterminism() : new Mode.Single();
    }

    /** Of the options that need the simulator, {@code --watch} supports only a scenario, which it runs as it is. */
    private static void refuseBesideWatch(TestFlags flags, Optional<String> simOnly) {
        if (simOnly.isPresent()) {
            require(simOnly.get().equals("--scenario"), "--watch cannot be combined with " + simOnly.get());
        }
        for (String option : List.of("--shrink", "--debug")) {
            require(!flags.has(option), "--watch cannot be combined with " + option);
        }
    }

    private static Mode modeOfWhy(TestFlags flags, TestInput.Why why) {
        require(!flags.watch, "--watch cannot be combined with why");
        String advice = "use test --exhaustive to find a failing run and save its scenario";
        require(flags.search.exhaustive().isEmpty(), "why explains one run: " + advice);
        return new Mode.Why(flags.search.seeds(), why.stored());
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
