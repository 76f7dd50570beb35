package bench.report;

import module java.base;
import bench.base.os.Platform;
import bench.base.shell.Arguments;
import bench.check.Status;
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
import bench.run.storage.Store;
import bench.run.storage.Store.StoredCommand;
import bench.scenario.CommandReader;

/**
 * What a stored run comes to, in one line of a list. A file that is broken, or still being written, leaves its part
 * empty and is named in the field {@code trouble}.
 */
public final class RunSummary {

    /** The name of a run's folder; real Maelstroms add the offset of the time zone. */
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS[XX]");

    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    /** So many runs are looked at, at most, before a verdict is printed. */
    private static final int MAX_BEFORE = 100;

    private final StoredRun run;
    private final Set<String> troubles = new LinkedHashSet<>();
    private final Optional<StoredCommand> command;
    private final Optional<Subject> subject;

    /** What a run has tested: the identity of its options, and the last file on the command line of a node. */
    record Subject(TestOptions options, Path script) {

        static Subject of(StoredCommand stored) {
            Arguments command = new Arguments(stored.command());
            Path script =
                    command.args().reversed().stream()
                            .map(Path::of)
                            .filter(Path::isAbsolute)
                            .findFirst()
                            .orElse(Path.of(command.value("--bin").orElseThrow()));
            return new Subject(CommandReader.optionsIn(command.all()).identity(), script);
        }
    }

    /**
     * A level that runs are held against: the {@linkplain TestOptions#identity identity} of its test, with its limits;
     * the fewest messages that anyone has published, or null; and whose figure that is.
     */
    public record Level(String name, String title, TestOptions options, Double best, String note) {

        /** The level with this test; or else, because fly.io's own commands have no limits, with other limits. */
        static Optional<Level> of(TestOptions options, List<Level> levels) {
            return levels.stream()
                    .filter(level -> level.options().equals(options))
                    .findFirst()
                    .or(() ->
                            levels.stream()
                                    .filter(level -> level.options().withoutLimits().equals(options.withoutLimits()))
                                    .findFirst());
        }

        /** One level for two that have the same test. */
        public Level and(Level next) {
            return new Level(
                    name + ", " + next.name, next.title, options, next.best == null ? best : next.best, next.note);
        }

        public Map<Keyword, Object> toMap() {
            Map<String, Double> limits =
                    Map.of(
                            "messages",
                            limit(TestOption.MAX_MSGS_PER_OP),
                            "median",
                            limit(TestOption.MAX_MEDIAN),
                            "max",
                            limit(TestOption.MAX_LATENCY));
            return Keyword.map("name", name, "title", title, "limits", limits, "best", best, "note", note);
        }

        /** 0 if there is none. */
        private double limit(TestOption<Double> option) {
            return options.has(option) ? options.get(option) : 0;
        }
    }

    /** @param otherProgram the program of the earlier run, unless it is that of this one */
    public record EarlierCost(Cost cost, Optional<Path> otherProgram) {}

    public RunSummary(StoredRun run) {
        this.run = run;
        this.command = read("test.edn", () -> StoredCommand.read(run.folder()), Optional.empty());
        this.subject = read("test.edn", () -> command.map(Subject::of), Optional.empty());
    }

    /** The options of a command for a list of runs, without those that differ between runs of the same test. */
    private static String describe(StoredCommand stored) {
        return new Arguments(stored.command())
                .without("--seed", "--sim-version", "--require", "--invariants", "--bin").options().stream()
                        .skip(1)
                        .collect(Collectors.joining(" "));
    }

    /**
     * The messages for each operation in the last run of an earlier command, with the same test, script and engine.
     * Empty if there is none, or if either run gave wrong answers, because a node that loses values needs few messages.
     *
     * @param commandBegan runs since then are other steps of the command that has made this run
     */
    public Optional<Double> messagesBefore(EdnMap results, LocalDateTime commandBegan) {
        // The command of a scenario names only its file, so there are no options to compare.
        if (subject.isEmpty() || !subject.get().options().has(TestOption.WORKLOAD) || !isCorrect(results)) {
            return Optional.empty();
        }
        return run.before(NAME.format(commandBegan)).stream()
                .limit(MAX_BEFORE)
                .map(RunSummary::new)
                .filter(other -> other.subject.equals(subject) && other.engine().equals(engine()))
                .map(RunSummary::results)
                .filter(RunSummary::isCorrect)
                .findFirst()
                .map(before -> Figures.of(before).msgsPerOp());
    }

    /** The last official run of a level by an earlier command, on the same engine, and without a wrong answer. */
    public Optional<EarlierCost> costBefore(String level, LocalDateTime commandBegan) {
        return run.before(NAME.format(commandBegan)).stream()
                .limit(MAX_BEFORE)
                .map(RunSummary::new)
                .filter(other -> other.engine().equals(engine()))
                .flatMap(other ->
                        other
                                .read(
                                        "profile.json",
                                        () -> ProfileFile.ofLevel(other.run.folder(), level),
                                        Optional.<Profile>empty())
                                .filter(_ -> isCorrect(other.results()))
                                .map(profile ->
                                        new EarlierCost(
                                                new Cost(profile, Figures.of(other.results())),
                                                other.script().filter(_ -> !other.script().equals(script()))))
                                .stream())
                .findFirst();
    }

    private Optional<Path> script() {
        return subject.map(each -> each.script().normalize());
    }

    private Optional<String> engine() {
        return command.map(StoredCommand::engine);
    }

    private static boolean isCorrect(EdnMap results) {
        return Status.of(results.child("workload")) == Status.VALID;
    }

    private EdnMap results() {
        return run.has("results.edn") ? read("results.edn", run::results, EdnMap.NONE) : EdnMap.NONE;
    }

    private <T> T read(String file, Callable<T> reader, T otherwise) {
        try {
            return reader.call();
        } catch (Exception e) { // a broken file may break its reader in any way
            troubles.add(
                    file
                            + " cannot be read: "
                            + (e instanceof IOException io
                                    ? Store.reason(io)
                                    : e instanceof IllegalArgumentException
                                            ? e.getMessage()
                                            : "it has an unknown form"));
            return otherwise;
        }
    }

    /** The summary as JSON has it. Scripts are named from the folder that the store is in. */
    public Map<Keyword, Object> toMap(Path store, List<Level> levels) {
        EdnMap results = results();
        Figures figures = read("results.edn", () -> Figures.of(results), Figures.NONE);
        String verdict = verdict();
        return Keyword.map(
                "folder", Platform.relative(store, run.folder()),
                "began", began(),
                "workload", run.workload(),
                "level", subject.flatMap(each -> Level.of(each.options(), levels)).map(Level::name).orElse(null),
                "test", subject.isPresent() ? describe(command.orElseThrow()) : null,
                "file", subject.map(each -> each.script().toString()).orElse(null),
                "script", subject.map(each -> shown(each.script(), store.getParent())).orElse(null),
                "engine", engine().orElse(null),
                "verdict", verdict,
                "story",
                        read(
                                ExplanationFile.NAME,
                                () -> story(ExplanationFile.read(run.folder()).errors(), results),
                                null),
                "messages", figures.msgsPerOp(),
                "median", figures.medianMillis(),
                "max", figures.maxMillis(),
                "hasReport", run.has("report.html"),
                "trouble", troubles.isEmpty() ? null : String.join("; ", troubles));
    }

    /** In local time; null if the folder has another name. */
    private String began() {
        try {
            TemporalAccessor time = NAME.parseBest(run.name(), OffsetDateTime::from, LocalDateTime::from);
            return SHOWN.format(
                    time instanceof OffsetDateTime abroad ? abroad.atZoneSameInstant(ZoneId.systemDefault()) : time);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    private static String shown(Path script, Path home) {
        return (script.startsWith(home) ? home.relativize(script) : script.getFileName()).toString();
    }

    /** The first story in a line, or what a valid run leaves open. */
    private static String story(List<Explanation> stories, EdnMap results) {
        return !stories.isEmpty()
                ? stories.getFirst().brief()
                : results.get(RunReport.WARNING, String.class).map("Warning: "::concat).orElse(null);
    }

    /** A run gets its report last. Without one and without results, it is going on, or somebody has stopped it. */
    private String verdict() {
        Optional<Status> ending = run.has("results.edn") || run.has("report.html") ? run.ending() : Optional.empty();
        return ending.map(Status::toString).orElse("unfinished");
    }
}
