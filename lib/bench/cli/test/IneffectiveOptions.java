package bench.cli.test;

import module java.base;
import bench.base.UsageException;
import bench.check.Requirement;
import bench.cli.test.OptionLayers.FileLayer;
import bench.engine.EngineKind;
import bench.history.FaultType;
import bench.run.TestOption;
import bench.run.TestOptions;

/**
 * Finds the options that can have no effect beside a command's other options. A pass must not seem to cover faults,
 * runs or checks that never took place, so {@link #check} refuses such an option, or returns a note on it.
 */
final class IneffectiveOptions {

    /**
     * The options that shape the clients' requests, and ask for no fault, run or check. They never get more than a
     * note, because the bench's own commands have some of them in any case.
     */
    private static final List<String> OF_REQUESTS =
            List.of(
                    "--time-limit",
                    "--rate",
                    "--key-count",
                    "--max-txn-length",
                    "--max-writes-per-key",
                    "--writes",
                    "--hot-node");

    private static final List<String> OF_RANDOM_FAULTS =
            List.of("--nemesis", "--nemesis-interval", "--aim", "--rounds");
    private static final List<String> OF_LIMITS = List.of("--max-msgs-per-op", "--max-median", "--max-latency");

    /** The options that replace a test by many runs of their own. */
    private static final List<String> OF_SERIES = List.of("--seeds", "--exhaustive", "--check-determinism");

    /** The other options that turn the search off. */
    private static final List<String> OF_SINGLE_RUNS =
            List.of("--scenario", "--shrink", "--debug", "--once", "--let-nodes-end");

    private static final List<TestOption<?>> NAMING_A_RUN =
            List.of(TestOption.SEED, TestOption.STRESS, TestOption.BULK_INPUT, TestOption.QUIET_RUN);

    private final TestFlags flags;
    private final TestOptions options;
    private final boolean isWhy;
    private final SequencedMap<String, String> reasons = new LinkedHashMap<>();

    private IneffectiveOptions(TestFlags flags, TestOptions options, TestInput.Purpose purpose) {
        this.flags = flags;
        this.options = options;
        this.isWhy = purpose instanceof TestInput.Why;
    }

    /**
     * Finds each option that would have no effect in this command, whether the command has it or not, with a sentence
     * that says why, and what to use.
     *
     * @param options the options of the test, with the steps of its scenario if it has one
     */
    static IneffectiveOptions of(TestFlags flags, TestOptions options, TestInput.Purpose purpose) {
        IneffectiveOptions found = new IneffectiveOptions(flags, options, purpose);
        found.addFaults();
        found.addChecks();
        found.addSearch();
        found.addSeries();
        return found;
    }

    Set<String> names() {
        return reasons.keySet();
    }

    /** Refuses a given option that asks for faults, runs or checks in vain. Returns notes on the other such options. */
    List<String> check(OptionLayers layers) {
        List<String> typed = layers.input().flags().parsedNames();
        List<String> notes = new ArrayList<>();
        if (!layers.input().isOfStoredRun()) { // the bench itself has written a stored command
            for (String flag : ineffectiveAmong(typed)) {
                UsageException.require(!isRefused(flag), reasons.get(flag));
                notes.add(reasons.get(flag));
            }
        }
        if (layers.file().isPresent()) {
            notes.addAll(checkFile(layers.file().get(), typed));
        }
        return notes;
    }

    /**
     * Returns notes on the options of a file that have no effect. A stored scenario must still run, and a typed option
     * may override a test line. So an option is refused only if it has no effect in its own test line, either.
     */
    private List<String> checkFile(FileLayer file, List<String> typed) {
        TestOptions optionsOfFile = file.flags().test.over(TestOptions.DEFAULTS);
        Map<String, String> inFileAlone = of(file.flags(), optionsOfFile, new TestInput.Test()).reasons;
        List<String> notes = new ArrayList<>();
        for (String flag : ineffectiveAmong(file.flags().parsedNames())) {
            if (!typed.contains(flag)) {
                boolean isMistakeOfTestLine = !options.hasPlan() && inFileAlone.containsKey(flag);
                if (isMistakeOfTestLine && isRefused(flag)) {
                    throw new UsageException(file.source() + ": " + inFileAlone.get(flag));
                }
                notes.add("in %s, %s".formatted(file.source(), reasons.get(flag)));
            }
        }
        return notes;
    }

    private List<String> ineffectiveAmong(List<String> names) {
        return names.stream().filter(reasons::containsKey).toList();
    }

    /** Whether a command that has this option to no effect is refused. */
    private static boolean isRefused(String flag) {
        return !OF_REQUESTS.contains(flag);
    }

    private void addFaults() {
        if (options.hasPlan()) {
            String advice = "To try faults on it, use --seeds 1..1000 or --exhaustive, or add lines to the file";
            add(OF_RANDOM_FAULTS, "has no effect on a scenario, which lists its own faults. " + advice);
            add(OF_REQUESTS, "has no effect on a scenario, which lists its own requests");
            if (!options.plan().hasOwnRequests()) {
                add("--quiet-run", "checks only requests in JSON. Leave it out, or leave out --scenario");
            }
            if (!options.with(TestOption.POWER_LOSS, true).losesPower()) {
                add("--power-loss", "has no effect on a scenario that kills no node. Add a line such as: 2 s  kill n0");
            }
        } else if (options.isQuietRun()) {
            String reason = "has no effect with --quiet-run, which has no faults. Leave out --quiet-run";
            add(OF_RANDOM_FAULTS, reason);
            add("--power-loss", reason);
        } else if (options.nemesis().isEmpty()) {
            add(List.of("--nemesis-interval", "--chaos"), "needs faults, as in: --nemesis partition");
        }
    }

    private void addChecks() {
        if (options.isQuietRun()) {
            add(OF_LIMITS, "has no effect with --quiet-run, which measures nothing. Leave out --quiet-run");
            return;
        }
        if (options.hasOwnRequests() && !options.required().contains(Requirement.NO_SERVICES)) {
            add("--require", "has no effect on requests in JSON. Write the expected replies into the scenario");
        }

        // The command that repeats a randomized run has all requirements of its test, even if that run has no faults.
        boolean isSteadyRun = options.has(TestOption.SEED) && options.required().contains(Requirement.LIVENESS);
        boolean repeatsRun = options.stress() || isSteadyRun || options.hasPlan();
        boolean hasPartitions = options.nemesis().contains(FaultType.PARTITION);
        if (options.required().contains(Requirement.MAJORITY) && !hasPartitions && !repeatsRun) {
            add("--require", "majority needs partitions: add --nemesis partition");
        }
    }

    private void addSearch() {
        Optional<String> cause = whatTurnsSearchOff();
        if (cause.isEmpty()) {
            return;
        }
        String advice = options.hasPlan() ? "use --seeds 1..1000 or --exhaustive" : "use maelstrom test without it";
        String noSearch = " a search, and with %s there is none. For more runs, %s".formatted(cause.get(), advice);
        add("--other-runs", "sets the size of" + noSearch);
        add("--search-seed", "repeats" + noSearch);
    }

    private Optional<String> whatTurnsSearchOff() {
        if (isWhy) {
            return Optional.of("why");
        }
        if (EngineKind.LIVE.toString().equals(flags.engine)) {
            return Optional.of("--engine live");
        }
        Stream<String> ofFlags = Stream.concat(OF_SINGLE_RUNS.stream(), OF_SERIES.stream()).filter(flags::has);
        Stream<String> ofTest = NAMING_A_RUN.stream().filter(options::has).map(option -> option.flag);
        return Stream.concat(ofFlags, ofTest).findFirst();
    }

    private void addSeries() {
        if (!flags.has("--seeds")) {
            add(List.of("--shard", "--keep-going"), "needs --seeds, as in: --seeds 1..1000");
        } else if (!options.hasPlan()) {
            add("--seed", "names one run, and --seeds names others. Use only one of the two");
        }
        if (flags.has("--debug")) {
            add(List.of("--seeds", "--exhaustive"), "cannot be combined with --debug: a debugger needs a single run");
        }
        if (!flags.has("--exhaustive")) {
            add(List.of("--bound", "--exhaustive-time"), "needs --exhaustive");
        }

        Optional<String> series = OF_SERIES.stream().filter(flags::has).findFirst();
        if (series.isPresent()) { // each of these files holds the result of a single test
            add(List.of("--junit", "--json"), "cannot be combined with " + series.get());
        }
        if (flags.testCount > 1 && (isWhy || series.isPresent())) {
            add("--test-count", "has no effect with " + series.orElse("why") + ". For more runs, use --seeds 1..1000");
        }
        Optional<String> otherJob =
                Stream.of("--seeds", "--exhaustive", "--shrink", "--debug").filter(flags::has).findFirst();
        if (isWhy || otherJob.isPresent()) {
            String advice = "Use maelstrom test --check-determinism --seed N";
            add("--check-determinism", "cannot be combined with " + otherJob.orElse("why") + ". " + advice);
        }
    }

    private void add(List<String> ineffective, String predicate) {
        ineffective.forEach(flag -> add(flag, predicate));
    }

    private void add(String flag, String predicate) {
        reasons.putIfAbsent(flag, flag + " " + predicate);
    }
}
