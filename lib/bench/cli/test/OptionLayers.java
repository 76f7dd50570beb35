package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.cli.options.ArgumentChecker;
import bench.cli.test.WorkloadLocator.Located;
import bench.course.OwnTest;
import bench.program.BinParser;
import bench.program.Program;
import bench.report.StoredRun;
import bench.run.SimVersion;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.ScenarioFile;
import bench.workload.Workloads;

/**
 * The options of a command, merged from their layers. Each layer overrides those before it:
 *
 * <ol>
 *   <li>Upstream Maelstrom's defaults.
 *   <li>The level, with what the program's header comments add for it.
 *   <li>A file: the command at the top of a scenario, or else, if no workload is given, the program's <i>test line</i>,
 *       a comment such as {@code // test: -w broadcast}.
 *   <li>What the user has typed.
 * </ol>
 *
 * @param flags    the typed options over those of the file
 * @param options  the options that define the test, from all layers. They are not validated yet, and have no steps
 * @param nodeArgs the arguments that every node gets: first the stray ones, and then those after {@code --}
 */
record OptionLayers(
        TestInput input,
        Program program,
        Optional<FileLayer> file,
        Optional<ScenarioFile> scenario,
        TestFlags flags,
        TestOptions options,
        List<String> nodeArgs) {

    /**
     * The options of a scenario or a test line.
     *
     * @param source names the file for messages
     * @param note   tells the user that these options apply
     */
    record FileLayer(String source, String note, Arguments arguments, TestFlags flags) {

        List<String> stray() {
            return flags.strayArguments(arguments);
        }
    }

    /** Refuses misplaced arguments, reads the command's file if it has one, and merges the layers. */
    static OptionLayers merge(TestInput input, ArgumentChecker checker) throws IOException {
        Context context = checker.context();
        UsageException.throwIfPresent(checker.refusal(input.bin(), input.stray(), input.typed()));
        Program program = BinParser.parse(input.bin(), context);

        TestFlags typed = input.flags();
        TestOptions defaults = defaultsOf(input);
        Optional<ScenarioFile> scenario = typed.search.readScenario();
        Optional<FileLayer> file = Optional.empty();
        if (scenario.isPresent()) {
            file = Optional.of(layerOfScenario(scenario.get(), context));
        } else if (!typed.has("--workload") && !defaults.has(TestOption.WORKLOAD)) {
            Optional<OwnTest> testLine = OwnTest.of(context.home(), program.files());
            file = Optional.of(layerOfTestLine(testLine.orElseThrow(() -> missingWorkload(input, checker)), context));
        }

        TestFlags flags = file.isPresent() ? typed.over(file.get().flags, context) : typed;
        TestOptions options = flags.test.over(defaults);
        if (scenario.isPresent()) {
            boolean knowsRequests = options.has(TestOption.WORKLOAD) || scenario.get().uncheckedPlan().hasOwnRequests();
            require(knowsRequests, "the command of the scenario names no workload, as in: -w broadcast");
        } else {
            scenario = flags.search.readScenario(); // a test line may name one, which then only gives the steps
        }
        return new OptionLayers(input, program, file, scenario, flags, options, nodeArgs(input, file));
    }

    /** Returns where the workload file is, if a file names it. Empty if the user has typed its name, or for none. */
    Optional<Located> locateWorkload(Context context) {
        if (!options.hasWorkloadFile()) {
            return Optional.empty();
        }
        WorkloadLocator locator = new WorkloadLocator(context);
        if (input.flags().has("--workload")) {
            Optional<StoredRun> stored = input.purpose() instanceof TestInput.Why why ? why.stored() : Optional.empty();
            return stored.map(run -> locator.ofRun(options.workload(), run.folder(), "the stored run"));
        }
        Optional<Path> typedScenario = input.flags().search.scenarioFile();
        if (typedScenario.isPresent()) {
            Path folder = typedScenario.get().toAbsolutePath().getParent();
            return Optional.of(locator.ofRun(options.workload(), folder, "the scenario"));
        }
        return Optional.of(locator.ofTestLine(options.workload(), BinParser.namedFile(input.bin(), context)));
    }

    OptionLayers withOptions(TestOptions newOptions) {
        return new OptionLayers(input, program, file, scenario, flags, newOptions, nodeArgs);
    }

    /** Returns these layers with the steps that the scenario's file has now. */
    OptionLayers withScenarioReadAgain() throws IOException {
        return new OptionLayers(input, program, file, flags.search.readScenario(), flags, options, nodeArgs);
    }

    /** Whether any layer has the option with this long name. The command {@code why} counts as such an option. */
    boolean has(String name) {
        if (name.equals("why")) {
            return input.purpose() instanceof TestInput.Why;
        }
        Optional<TestOption<?>> ofTest = TestOption.named(name);
        return ofTest.isPresent() ? options.has(ofTest.get()) : flags.isGiven(name);
    }

    /** Returns the first two layers. */
    private static TestOptions defaultsOf(TestInput input) {
        if (input.purpose() instanceof LevelAttempt level) {
            return level.defaults();
        }
        if (input.isOfStoredRun()) { // a typed seed without a label is one of this simulator, but a stored one is not
            return TestOptions.DEFAULTS.with(TestOption.SIM_VERSION, SimVersion.OF_UNLABELLED_FILES);
        }
        return TestOptions.DEFAULTS;
    }

    private static FileLayer layerOfScenario(ScenarioFile scenario, Context context) {
        String source = "the command of the scenario";
        List<String> command = scenario.command();
        List<String> arguments = command.subList(1, command.size()); // without the subcommand
        TestFlags flags = TestFlags.parseFile(source, arguments, context);
        return new FileLayer(source, "Scenario: " + String.join(" ", command), new Arguments(arguments), flags);
    }

    private static FileLayer layerOfTestLine(OwnTest testLine, Context context) {
        String source = testLine.source();
        TestFlags flags = TestFlags.parseFile(source, testLine.options(), context);
        String workload = flags.test.over(TestOptions.DEFAULTS).workload();
        require(workload != null, source + " names no workload, as in: -w broadcast");
        String note =
                "Workload: %s (no -w; %s says %s)".formatted(workload, source, String.join(" ", testLine.options()));
        return new FileLayer(source, note, new Arguments(testLine.options()), flags);
    }

    /**
     * Returns the error for a test without a workload. If an option such as {@code -w} has slipped into the quotes of
     * {@code --bin}, the error says that instead.
     */
    private static UsageException missingWorkload(TestInput input, ArgumentChecker checker) {
        Optional<String> noteOnQuotes = checker.noteOnQuotedOption(input.bin(), input.typed());
        String withOption = "Which workload? Name it with -w, one of " + String.join(", ", Workloads.names());
        String withTestLine = ", or in the script with a line such as: // test: -w broadcast --node-count 5";
        return new UsageException(noteOnQuotes.orElse(withOption + withTestLine));
    }

    /** Stray arguments add up, but a typed {@code --} replaces what the file has after its own. */
    private static List<String> nodeArgs(TestInput input, Optional<FileLayer> file) {
        List<String> nodeArgs = new ArrayList<>(file.map(FileLayer::stray).orElse(List.of()));
        nodeArgs.addAll(input.stray());
        boolean usesFile = file.isPresent() && !input.asTest().all().contains("--");
        nodeArgs.addAll(usesFile ? file.get().arguments.args() : input.asTest().args());
        return List.copyOf(nodeArgs);
    }
}
