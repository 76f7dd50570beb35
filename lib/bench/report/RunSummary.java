package bench.report;

import module java.base;
import bench.base.io.FileTree;
import bench.base.shell.Arguments;
import bench.check.Status;
import bench.finding.Finding;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.report.cost.Cost;
import bench.report.cost.Profile;
import bench.report.cost.ProfileFile;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.storage.Provenance;
import bench.run.storage.Store;
import bench.run.storage.Store.StoredCommand;
import bench.run.storage.TestVerdict;
import bench.scenario.CommandReader;

/**
 * Summarizes a stored run for a list of runs. It also finds the other runs of its test, and earlier runs to compare its
 * cost with.
 *
 * <p>A file of the run may be damaged, or still being written. Its part of the summary then stays empty, and the field
 * {@code trouble} names the file.
 */
public final class RunSummary {

    /** The name of a run's folder, which is when the run began. Upstream Maelstrom adds the time zone's offset. */
    private static final DateTimeFormatter FOLDER_NAME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS[XX]");

    private static final DateTimeFormatter SHOWN_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    /** How many earlier runs are searched for a comparison. The user waits for the verdict meanwhile. */
    private static final int MAX_EARLIER_RUNS = 100;

    private final StoredRun run;

    /** A sentence for each file that could not be read so far. */
    private final Set<String> readErrors = new LinkedHashSet<>();

    /** Empty, like the subject, if {@code test.edn} has no readable command. */
    private final Optional<StoredCommand> command;

    private final Optional<Subject> subject;
    private final Provenance provenance;

    /**
     * What a run has tested.
     *
     * @param options the {@linkplain TestOptions#identity options that all runs of this test share}
     * @param script  the last absolute path in the node's arguments, or else the value of {@code --bin}
     */
    record Subject(TestOptions options, Path script) {

        static Subject of(StoredCommand stored) {
            Arguments command = new Arguments(stored.command());
            Optional<Path> lastFile =
                    command.args().reversed().stream().map(Path::of).filter(Path::isAbsolute).findFirst();
            Path bin = Path.of(command.value("--bin").orElseThrow());
            return new Subject(CommandReader.optionsIn(command.all()).identity(), lastFile.orElse(bin));
        }
    }

    /**
     * A level that the list of runs compares runs with.
     *
     * @param options the {@linkplain TestOptions#identity identity} of the level's test, with its limits
     * @param best    the fewest server messages per operation that anyone has published, or null
     * @param note    who has published that result
     */
    public record Level(String name, String title, TestOptions options, Double best, String note) {

        /**
         * Returns the level that has this test. If there is none, a level that differs only in its limits will do,
         * because fly.io's own commands have no limits.
         */
        static Optional<Level> of(TestOptions options, List<Level> levels) {
            Optional<Level> exact = levels.stream().filter(level -> level.options().equals(options)).findFirst();
            if (exact.isPresent()) {
                return exact;
            }
            return levels.stream()
                    .filter(level -> level.options().withoutLimits().equals(options.withoutLimits()))
                    .findFirst();
        }

        /** Merges this level with a later one that has the same test. The result has both names. */
        public Level and(Level next) {
            Double mergedBest = next.best == null ? best : next.best;
            return new Level(name + ", " + next.name, next.title, options, mergedBest, next.note);
        }

        /** Returns the level as the page of all runs reads it. */
        public Map<Keyword, Object> toMap() {
            Map<String, Double> limits =
                    Map.of(
                            "messages", limit(TestOption.MAX_MSGS_PER_OP),
                            "median", limit(TestOption.MAX_MEDIAN),
                            "max", limit(TestOption.MAX_LATENCY));
            return Keyword.map("name", name, "title", title, "limits", limits, "best", best, "note", note);
        }

        /** Returns the value of a limit, or 0 if the level has no such limit. */
        private double limit(TestOption<Double> option) {
            return options.has(option) ? options.get(option) : 0;
        }
    }

    /**
     * The cost of an earlier run.
     *
     * @param otherProgram the earlier run's program; empty if it is the same as this run's, or is not known
     */
    public record EarlierCost(Cost cost, Optional<Path> otherProgram) {}

    public RunSummary(StoredRun run) {
        this.run = run;
        this.command = readOrFallback("test.edn", () -> StoredCommand.read(run.folder()), Optional.empty());
        this.subject = readOrFallback("test.edn", () -> command.map(Subject::of), Optional.empty());
        this.provenance = readOrFallback("test.edn", () -> Provenance.read(run.folder()), Provenance.NONE);
    }

    /**
     * Returns the messages per operation of the last earlier run with the same test, script and engine. Only runs with
     * correct answers are compared, because a node that loses values needs few messages.
     *
     * @param results      the results of this run
     * @param commandBegan when the current command began. Runs since then are its other steps, and are skipped
     */
    public Optional<Double> messagesBefore(EdnMap results, LocalDateTime commandBegan) {
        // The command of a scenario names only its file, so there are no options to compare.
        boolean hasOptions = subject.isPresent() && subject.get().options().has(TestOption.WORKLOAD);
        if (!hasOptions || !hasCorrectAnswers(results)) {
            return Optional.empty();
        }
        return earlierRunsOnSameEngine(commandBegan)
                .filter(earlier -> earlier.subject.equals(subject))
                .map(RunSummary::results)
                .filter(RunSummary::hasCorrectAnswers)
                .findFirst()
                .map(earlierResults -> Figures.of(earlierResults).msgsPerOp());
    }

    /**
     * Returns the cost of a level's last earlier official run that used the same engine, and had correct answers.
     *
     * @param commandBegan when the current command began. Runs since then are its other steps, and are skipped
     */
    public Optional<EarlierCost> costBefore(String level, LocalDateTime commandBegan) {
        return earlierRunsOnSameEngine(commandBegan).flatMap(earlier -> costOf(earlier, level).stream()).findFirst();
    }

    /** Returns the latest runs of this workload and engine that began before this time, newest first. */
    private Stream<RunSummary> earlierRunsOnSameEngine(LocalDateTime time) {
        return run.before(FOLDER_NAME.format(time)).stream()
                .limit(MAX_EARLIER_RUNS)
                .map(RunSummary::new)
                .filter(earlier -> earlier.engine().equals(engine()));
    }

    /** Returns the cost of an earlier run, if that is an official run of the level, and had correct answers. */
    private Optional<EarlierCost> costOf(RunSummary earlier, String level) {
        Path folder = earlier.run.folder();
        Optional<Profile> profile =
                earlier.readOrFallback(
                        "profile.json", () -> ProfileFile.readIfOfLevel(folder, level), Optional.empty());
        if (profile.isEmpty()) {
            return Optional.empty();
        }
        EdnMap results = earlier.results();
        if (!hasCorrectAnswers(results)) {
            return Optional.empty();
        }
        Optional<Path> otherProgram = earlier.script().equals(script()) ? Optional.empty() : earlier.script();
        return Optional.of(new EarlierCost(new Cost(profile.get(), Figures.of(results)), otherProgram));
    }

    private static boolean hasCorrectAnswers(EdnMap results) {
        return Status.of(results.child("workload")) == Status.VALID;
    }

    public StoredRun run() {
        return run;
    }

    /** Returns the level that the user has attempted. Without a provenance, only an official run has recorded it. */
    public Optional<String> attemptedLevel() {
        return provenance.level().or(() -> ProfileFile.readLevel(run.folder()));
    }

    /** Returns the stored runs that the same test has made, including this one, oldest first. */
    public List<RunSummary> runsOfTest() {
        Stream<RunSummary> others =
                run.since(firstRun())
                        .filter(other -> !other.equals(run))
                        .map(RunSummary::new)
                        .filter(other -> other.firstRun().equals(firstRun()));
        return Stream.concat(Stream.of(this), others).sorted(Comparator.comparing(each -> each.run.name())).toList();
    }

    /** Returns the name of the test's first run. All runs of the test share that name, even after its deletion. */
    public String firstRun() {
        return provenance.firstRun().orElse(run.name());
    }

    /** Returns the fields that a web page needs to name the run, and to link to it. None has an absolute path. */
    public Map<Keyword, Object> toBriefMap() {
        Optional<TestVerdict> ofTest = testVerdict();
        return Keyword.map(
                "folder", run.place(),
                "began", beginTime(),
                "workload", run.workload(),
                "script", subject.map(tested -> shortName(tested.script())).orElse(null),
                "engine", engine().orElse(null),
                "verdict", verdict(),
                "testVerdict", ofTest.map(TestVerdict::name).orElse(null),
                "testError", ofTest.flatMap(TestVerdict::error).orElse(null),
                "kind", kind(),
                "hasLogs", FileTree.size(run.folder().resolve(Store.NODE_LOGS)) > 0,
                "firstRun", placeOf(firstRun()),
                "wholeRun", provenance.wholeRun().map(this::placeOf).orElse(null));
    }

    /** Returns the summary as the fields of a JSON object. A field that is not known is null. */
    public Map<Keyword, Object> toMap(List<Level> levels) {
        Map<Keyword, Object> fields = toBriefMap();
        EdnMap results = results();
        // A scenario has too few operations for its rates and latencies to describe the node.
        Figures metrics =
                isScenario() ? Figures.NONE : readOrFallback("results.edn", () -> Figures.of(results), Figures.NONE);
        String headline = readOrFallback(ExplanationFile.NAME, () -> headline(results), null);
        Optional<TestOptions> options = readOrFallback("test.edn", this::optionsOfTest, Optional.empty());
        String test = options.isPresent() ? readOrFallback(Store.SCENARIO, this::describeTest, null) : null;
        String trouble = readErrors.isEmpty() ? null : String.join("; ", readErrors); // after all files are read

        Optional<Level> level = options.flatMap(tested -> Level.of(tested, levels));
        fields.putAll(
                Keyword.map(
                        "level", level.map(Level::name).orElse(null),
                        "test", test,
                        "seed", command.flatMap(stored -> new Arguments(stored.command()).value("--seed")).orElse(null),
                        "hasFaults", options.filter(tested -> !tested.nemesis().isEmpty()).isPresent(),
                        "file", subject.map(tested -> tested.script().toString()).orElse(null),
                        "story", headline,
                        "messages", metrics.msgsPerOp(),
                        "median", metrics.medianMillis(),
                        "max", metrics.maxMillis(),
                        "missesOnlyLimits", Judge.exceedsOnlyLimits(results),
                        "hasReport", run.has(Store.REPORT),
                        "trouble", trouble));
        return fields;
    }

    /** Returns the verdict of the run's test, if it is stored. A damaged file must not pass the test. */
    private Optional<TestVerdict> testVerdict() {
        Optional<TestVerdict> unfinished = Optional.of(TestVerdict.UNFINISHED);
        return readOrFallback(TestVerdict.FILE, () -> TestVerdict.read(run.folder()), unfinished);
    }

    private String placeOf(String nameOfRun) {
        return run.workload() + "/" + nameOfRun;
    }

    private boolean isScenario() {
        return command.isPresent() && new Arguments(command.get().command()).hasScenario();
    }

    /** Returns what the run is: its role in lower case, or {@code scenario} for a scenario that is not shrunk. */
    private String kind() {
        boolean isPlainScenario = isScenario() && provenance.role() != Provenance.Role.SHRUNK;
        return isPlainScenario ? "scenario" : Finding.nameOf(provenance.role());
    }

    /** Returns the identity of the test that has made the run. A shrunk run, for example, has other options itself. */
    private Optional<TestOptions> optionsOfTest() {
        if (provenance.test().isEmpty()) {
            return subject.map(Subject::options);
        }
        return subject.map(_ -> CommandReader.optionsIn(provenance.test()).identity());
    }

    /** Returns a text that is equal for two runs if their tests have the same options, or play the same scenario. */
    private String describeTest() throws IOException {
        if (!provenance.test().isEmpty()) {
            return describeOptions(provenance.test());
        }
        if (isScenario()) { // its command names the copy in the run's own folder
            return "scenario %08x".formatted(Files.readString(run.folder().resolve(Store.SCENARIO)).hashCode());
        }
        return describeOptions(command.orElseThrow().command());
    }

    /** Returns when the run began, in local time, or null if its folder is not named after a time. */
    private String beginTime() {
        try {
            TemporalAccessor time = FOLDER_NAME.parseBest(run.name(), OffsetDateTime::from, LocalDateTime::from);
            if (time instanceof OffsetDateTime withOffset) {
                return SHOWN_TIME.format(withOffset.atZoneSameInstant(ZoneId.systemDefault()));
            }
            return SHOWN_TIME.format(time);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /** Returns the options of a command, without those that differ between runs of the same test. */
    private static String describeOptions(List<String> command) {
        Arguments shared =
                new Arguments(command).without("--seed", "--sim-version", "--require", "--invariants", "--bin");
        return shared.options().stream()
                .skip(1) // the name of the command
                .collect(Collectors.joining(" "));
    }

    /** Returns a script's path relative to the folder that has the store, or only its name if it is elsewhere. */
    private String shortName(Path script) {
        // A run's folder is PROJECT/store/WORKLOAD/TIME.
        Path projectFolder = run.folder().toAbsolutePath().resolve("../../..").normalize();
        if (!script.startsWith(projectFolder)) {
            return Objects.toString(script.getFileName(), "");
        }
        // The script may be a command with further paths in it, such as that of an interpreter and its program.
        return projectFolder.relativize(script).toString().replace(" " + projectFolder + File.separator, " ");
    }

    /** Returns the first error in one line, or else the warning of a valid run, or null if there is neither. */
    private String headline(EdnMap results) throws IOException {
        List<Explanation> errors = ExplanationFile.read(run.folder()).errors();
        if (!errors.isEmpty()) {
            return errors.getFirst().oneLineSummary();
        }
        return results.get(RunReport.WARNING, String.class).map(warning -> "Warning: " + warning).orElse(null);
    }

    /**
     * Returns how the run ended. A run gets its report last, so one that has neither a report nor results is still
     * running, or was interrupted.
     */
    private String verdict() {
        boolean hasEnded = run.has("results.edn") || run.has(Store.REPORT);
        Optional<Status> ending = hasEnded ? run.ending() : Optional.empty();
        return ending.map(Status::toString).orElse("unfinished");
    }

    private Optional<Path> script() {
        return subject.map(tested -> tested.script().normalize());
    }

    private Optional<String> engine() {
        return command.map(StoredCommand::engine);
    }

    private EdnMap results() {
        return run.has("results.edn") ? readOrFallback("results.edn", run::results, EdnMap.NONE) : EdnMap.NONE;
    }

    /** Returns what the reader reads from a file. If it throws, this notes the error, and returns the fallback. */
    private <T> T readOrFallback(String file, Callable<T> reader, T fallback) {
        try {
            return reader.call();
        } catch (Exception e) { // a damaged file may break its reader in any way
            readErrors.add(file + " cannot be read: " + describeError(e));
            return fallback;
        }
    }

    private static String describeError(Exception e) {
        return switch (e) {
            case IOException io -> Store.reason(io);
            case IllegalArgumentException _ -> e.getMessage();
            default -> "it has an unknown form";
        };
    }
}
