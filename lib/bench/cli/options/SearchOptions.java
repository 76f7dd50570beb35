package bench.cli.options;

import static bench.base.UsageException.parsed;
import static bench.base.UsageException.require;
import static bench.cli.options.TestArguments.OURS;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.base.term.TerminalStream;
import bench.scenario.ScenarioFile;
import bench.search.seeds.Seeds;
import bench.verify.TestSpec;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that look for a failure among many runs, or investigate one. All of them need the simulator. */
public final class SearchOptions {

    /** Also reaches the tests that a scorecard or a pipeline starts. */
    private static final String OTHER_RUNS = "MAELSTROM_OTHER_RUNS";
    private static final long FIXED_SEED = 1;
    private static final int EXHAUSTIVE_SECONDS = 60;

    @Spec
    private CommandSpec spec;

    @Option(names = "--once", description = OURS + "Runs the test once, without a search.%nA search is many runs "
            + "with random timing and faults. --seed, --scenario and --engine live also skip the search.")
    private boolean once;

    @Option(names = "--other-runs", paramLabel = "N", description = OURS
            + "The number of runs in the search.%nDefault: the variable " + OTHER_RUNS
            + ", or a number that is fixed for each test and kind of node.")
    private String otherRuns;

    @Option(names = "--search-seed", paramLabel = "N", description = OURS + "Repeats a test with its search.%nThe "
            + "same N gives the same runs on every machine with this simulator. Default: random, or "
            + FIXED_SEED + " where the variable CI is set.")
    private Long searchSeed;

    @Option(names = "--grade", hidden = true, description = OURS + "Grades a submission: endless traffic fails the "
            + "test, and the search has a fixed seed and remembers no failure.")
    private boolean grade;

    @Option(names = "--check-determinism", description = OURS + "Runs the same seed in two JVMs, and compares the "
            + "events (sim).%nIt also prints the verdict, but the exit status says only whether the runs agree.")
    private boolean checkDeterminism;

    @Option(names = "--seeds", paramLabel = "FROM..TO", description = OURS + "Runs these seeds until one fails (sim).%n"
            + "It uses all cores, and stores only a failing run. In a scenario, each seed drops or delays a "
            + "different message between nodes.")
    private String seeds;

    @Option(names = "--keep-going", description = OURS + "With --seeds, continues after a failure. The first 20 "
            + "failing runs are stored.")
    private boolean keepGoing;

    @Option(names = "--shard", paramLabel = "PART", description = OURS + "With --seeds, runs one shard of the seeds, "
            + "such as 3/16, and prints one line of JSON. 'maelstrom seeds' merges these lines.")
    private String shard;

    @Option(names = "--scenario", paramLabel = "FILE", description = OURS + "Replays the scenario in FILE (sim).%n"
            + "Options given here override those in the file.")
    private Path scenario;

    @Option(names = "--shrink", description = OURS + "Reduces a failing run to a small scenario that still fails for "
            + "the same reason (sim).")
    private boolean shrink;

    @Option(names = "--shrink-time", paramLabel = "SECONDS", description = OURS + "The time limit for shrinking.%n"
            + "Default: " + TestSpec.DEFAULT_SHRINK_SECONDS + " for --shrink and why, and a fixed amount of work if a "
            + "test shrinks a failure by itself.")
    private Integer shrinkSeconds;

    @Option(names = "--exhaustive", description = OURS + "With --scenario, tries every way to drop or delay messages "
            + "between nodes and services: first one message, then two, and so on, until a run fails (sim). See "
            + "'maelstrom help scenario'.")
    private boolean exhaustive;

    @Option(names = "--bound", paramLabel = "N", description = OURS + "With --exhaustive, at most N messages are lost "
            + "or late in one run. Without it, only the time is limited.")
    private Integer bound;

    @Option(names = "--exhaustive-time", paramLabel = "SECONDS", description = OURS + "The time limit for "
            + "--exhaustive. Default: " + EXHAUSTIVE_SECONDS + ".")
    private Integer exhaustiveSeconds;

    @Option(names = "--debug", description = OURS + "Waits for a debugger.%nA breakpoint in the script stops the whole "
            + "cluster and its clock (sim). Other programs run live, without timeouts or faults: start them with a "
            + "debugger of their own.")
    private boolean debug;

    /** What {@code --exhaustive} tries at most: runs with this many messages lost or late, for this long. */
    public record Bounds(int messages, Duration time) {
    }

    /** What to know before a program in another language runs with {@code --debug}. */
    public String aboutDebuggers(int nodes) {
        return "Debugger: no request times out, and there are no faults. Attach to a node, or start it with its "
                + "debugger,\nas in: --bin 'python3 -m debugpy --listen 5678 --wait-for-client node.py'\n"
                + (nodes == 1 ? "" : "Note: each of the " + nodes + " nodes is a process, and needs its own port: "
                        + "try --node-count 1\n");
    }

    /**
     * Returns a function that gives a test the seed and the number of runs that the environment asks for. It is for
     * commands that have none of these options.
     */
    public static UnaryOperator<TestSpec> ofEnvironment(Context context) {
        SearchOptions none = new SearchOptions();
        OptionalInt runs = none.randomizedRuns(context);
        OptionalLong seed = none.seed(context);
        return test -> {
            TestSpec sized = runs.isPresent() ? test.withRandomizedRuns(runs.getAsInt()) : test;
            return seed.isPresent() ? sized.withSeed(seed.getAsLong()) : sized;
        };
    }

    /** How many runs follow a valid one; empty if the plan of the search decides. */
    public OptionalInt randomizedRuns(Context context) {
        String otherRuns = this.otherRuns != null ? this.otherRuns : context.environment().get(OTHER_RUNS);
        if (otherRuns == null || otherRuns.isBlank()) {
            return OptionalInt.empty();
        }
        require(otherRuns.strip().matches("[1-9]\\d{0,8}"), "--other-runs (or " + OTHER_RUNS + ")", otherRuns,
                "Must be a number of runs, such as 200; for none, use --once");
        return OptionalInt.of(Integer.parseInt(otherRuns.strip()));
    }

    /** Returns the policy of a test that has a search. */
    public Policy policy(Context context) {
        if (grade) {
            return Policy.STATELESS;
        }
        if (searchSeed != null) {
            return Policy.REPEAT;
        }
        return isPipeline(context) ? Policy.THOROUGH : Policy.QUICK;
    }

    /** Returns the seed of a test that has a search, or nothing if that seed is random. */
    public OptionalLong seed(Context context) {
        if (searchSeed != null) {
            return OptionalLong.of(searchSeed);
        }
        return grade || isPipeline(context) ? OptionalLong.of(FIXED_SEED) : OptionalLong.empty();
    }

    private static boolean isPipeline(Context context) {
        return !List.of("", "false", "0").contains(context.environment().getOrDefault("CI", ""));
    }

    public Optional<Duration> shrinkTime() {
        return Optional.ofNullable(shrinkSeconds).map(Duration::ofSeconds);
    }

    public Set<String> names() {
        return spec.optionsMap().keySet();
    }

    public boolean keepsGoing() {
        return keepGoing;
    }

    /** The stdout of a shard is JSON, so nothing else may be printed there. */
    public boolean isShard() {
        return shard != null && seeds != null;
    }

    /** Returns stdout, or stderr for a shard. */
    public TerminalStream streamForNotes(Context context) {
        return isShard() ? context.err() : context.out();
    }

    /** Returns the bounds of {@code --exhaustive}. */
    public Bounds bounds() {
        require(scenario != null,
                "--exhaustive needs a scenario: give one with --scenario FILE");
        require(bound == null || bound >= 0, "--bound is a number of messages, 0 or more");
        require(exhaustiveSeconds == null || exhaustiveSeconds > 0,
                "--exhaustive-time is a number of seconds above 0");
        return new Bounds(bound == null ? Integer.MAX_VALUE : bound,
                Duration.ofSeconds(exhaustiveSeconds == null ? EXHAUSTIVE_SECONDS : exhaustiveSeconds));
    }

    /** The seeds to run, or the share of this machine; empty for a single run. */
    public Optional<Seeds> seeds() {
        if (seeds == null) {
            return Optional.empty();
        }
        Seeds all = parsed("--seeds", seeds, Seeds::parse);
        return Optional.of(shard == null ? all : parsed("--shard", shard, all::shard));
    }

    public Optional<Path> scenarioFile() {
        return Optional.ofNullable(scenario);
    }

    /** Reads the file of {@code --scenario}, if that option is given. */
    public Optional<ScenarioFile> readScenario() throws IOException {
        if (scenario == null) {
            return Optional.empty();
        }
        require(Files.isReadable(scenario), "there is no scenario " + scenario);
        return Optional.of(ScenarioFile.parse(scenario, LenientText.read(scenario)));
    }
}
