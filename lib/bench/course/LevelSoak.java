package bench.course;

import module java.base;
import bench.base.Context;
import bench.base.os.Platform;
import bench.base.shell.Arguments;
import bench.course.Catalogue.Challenge;
import bench.engine.EngineKind;
import bench.history.FaultType;
import bench.program.ShellWords;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.CommandReader;
import bench.search.seeds.Series;
import bench.search.seeds.Variants;
import bench.verify.TestSpec;
import bench.verify.plan.SeriesPlanner;

/**
 * The soak of one level. Its {@link #command} names it in JSON lines, where it must mean the same runs for ever.
 *
 * @param bin        empty for the solution in this repository
 * @param faults     those to try besides the level's; empty for all faults and latencies
 * @param searchSeed the seed of the level's search. Without one, the runs are fixed variants of the official run
 * @param simVersion the version of its runs, and so of its search
 * @param checksRaft whether every run has {@code --invariants raft}, whatever the program's header says by now
 * @param losesPower likewise for {@code --power-loss}
 */
public record LevelSoak(
        Challenge level,
        Optional<String> bin,
        Optional<String> faults,
        Optional<String> searchSeed,
        int simVersion,
        boolean checksRaft,
        boolean losesPower) {

    public static final String DEFAULT_SEED = "1";

    /** Reads a {@link #command}. Empty if it names no level. */
    public static Optional<LevelSoak> parse(List<String> command) {
        Arguments words = new Arguments(command);
        return command.stream()
                .skip(1)
                .findFirst()
                .flatMap(Catalogue::named)
                .map(level -> {
                    TestOptions given = CommandReader.optionsIn(words.without("--nemesis", "--bin").all());
                    return new LevelSoak(
                            level,
                            words.value("--bin"),
                            words.value("--nemesis"),
                            words.value("--search-seed"),
                            given.get(TestOption.SIM_VERSION),
                            given.checksRaft(),
                            given.has(TestOption.POWER_LOSS));
                });
    }

    /** Such as {@code soak echo --nemesis kill --bin my_echo.java --search-seed 1 --sim-version 2}. */
    public List<String> command() {
        List<String> words = new ArrayList<>(List.of("soak", level.name()));
        faults.ifPresent(list -> words.addAll(List.of("--nemesis", list)));
        bin.ifPresent(program -> words.addAll(List.of("--bin", program)));
        searchSeed.ifPresent(seed -> words.addAll(List.of("--search-seed", seed)));
        if (simVersion > 1) {
            words.addAll(List.of("--sim-version", Integer.toString(simVersion)));
        }
        words.addAll(new LevelHeader(checksRaft, losesPower, List.of()).options());
        return words;
    }

    /** This soak, and then what earlier releases ran for the same command. The first of them had no search. */
    public Stream<LevelSoak> withEarlierVersions() {
        return Stream.concat(
                IntStream.iterate(simVersion, version -> version > 0, version -> version - 1)
                        .mapToObj(version -> asOf(version, searchSeed)),
                Stream.of(asOf(1, Optional.empty())));
    }

    private LevelSoak asOf(int version, Optional<String> seed) {
        return new LevelSoak(level, bin, faults, seed, version, checksRaft, losesPower);
    }

    /** How many runs it takes until one kills nodes. Empty if none ever does. */
    public OptionalInt runsUntilKills() {
        if (official().killsNodes()) {
            return OptionalInt.of(1); // the official run is checked first
        }
        if (searchSeed.isEmpty()) {
            return variants().firstRunWithKills();
        }
        // The level's own search adds no kills, and the further faults get the runs with even numbers.
        OptionalInt further = new Variants(runsWithFurtherFaults()).firstRunWithKills();
        return further.isPresent() ? OptionalInt.of(2 * further.getAsInt()) : OptionalInt.empty();
    }

    /** What a table calls it. */
    public String title() {
        String more =
                furtherFaults().isEmpty()
                        ? ""
                        : furtherFaults().stream()
                                .map(FaultType::toString)
                                .collect(Collectors.joining(", ", ", with ", ""));
        return level.level()
                + " "
                + level.name()
                + bin.map(", "::concat).orElse("")
                + (faults.isEmpty() ? ", with all faults" : more)
                + (checksRaft ? ", with Raft's rules" : "")
                + (losesPower ? ", with power loss" : "")
                + searchSeed
                        .filter(seed -> !seed.equals(DEFAULT_SEED))
                        .map(seed -> ", seed " + seed + "v" + simVersion)
                        .orElse("");
    }

    /** The test of the level, as every other command has it. */
    public TestSpec spec(Context context) throws IOException {
        String solution =
                Platform.relative(context.absoluteFolder(), context.home().toAbsolutePath().resolve(level.script()));
        TestSpec test =
                level.benchSpec(
                        context,
                        bin.orElse(ShellWords.join(List.of(solution))),
                        Long.parseLong(searchSeed.orElse(DEFAULT_SEED)));
        return test.withOptions(withOwnOptions(test.options()))
                .withEngine(EngineKind.SIM)
                .with(TestSpec.Policy.STATELESS);
    }

    public Series series(SeriesPlanner planner) throws IOException {
        return searchSeed.isEmpty() ? planner.soak(variants()) : planner.search(runsWithFurtherFaults());
    }

    private List<TestOptions> runsWithFurtherFaults() {
        return Variants.withFaults(official(), furtherFaults());
    }

    /** The runs of a soak without a search. They go beyond the level's conditions, where its requirements only warn. */
    public Variants variants() {
        return faults.isEmpty() ? Variants.of(official()) : Variants.asked(official(), furtherFaults());
    }

    private TestOptions official() {
        return withOwnOptions(CommandReader.parse(level.options()));
    }

    private TestOptions withOwnOptions(TestOptions test) {
        return test.with(TestOption.SIM_VERSION, simVersion)
                .with(TestOption.INVARIANTS, checksRaft ? TestOption.RAFT : null)
                .with(TestOption.POWER_LOSS, losesPower);
    }

    private SequencedSet<FaultType> furtherFaults() {
        return Stream.of(faults.orElse("").split(","))
                .flatMap(name -> FaultType.named(name.strip()).stream())
                .filter(fault -> !official().nemesis().contains(fault))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
