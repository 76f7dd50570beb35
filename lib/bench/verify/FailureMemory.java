package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.AtomicFile;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.base.shell.ShellQuoting;
import bench.engine.Engine.Request;
import bench.program.ShellWords;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.CommandReader;
import bench.scenario.CommandWriter;
import bench.scenario.Scenario;
import bench.search.shrink.ScenarioRepair;

/**
 * The failures of one program in one test that have not passed yet. Each has two text files: the command of the run,
 * and its shrunk scenario. The first failure is {@code 3c.command}, a second one {@code 3c.2.command}, and so on.
 * The command is saved before shrinking begins, so that a slow shrink can be interrupted. A failure of the quiet run is
 * not saved, because that run is the same in every test.
 *
 * @param names    what the files of this test begin with. Earlier releases had several spellings
 * @param test     its failures are replayed with its {@code --invariants} and {@code --power-loss}. It leaves alone
 *                 those that need an option which it lacks
 * @param recalled the failures that were there when the test began
 */
public record FailureMemory(Context context, Path folder, List<String> names, TestOptions test, List<Entry> recalled) {

    private static final String FOLDER = ".maelstrom-failures";
    private static final String COMMAND = ".command";
    private static final String SCENARIO = ".scenario";
    private static final int LONGEST_NAME = 80;

    /**
     * One failure. Either file may be missing.
     *
     * @param stem the path of both files, without their endings
     */
    public record Entry(Path stem, Optional<TestOptions> run, Optional<TestOptions> scenario) {

        public Path commandFile() {
            return file(stem, COMMAND);
        }

        public Path scenarioFile() {
            return file(stem, SCENARIO);
        }

        public boolean isOf(TestOptions test) {
            return isOfAnySeed(test) && run.orElseThrow().seed() == test.seed();
        }

        /** Whether some seed of this test gives the run. */
        public boolean isOfAnySeed(TestOptions test) {
            return run.filter(test::sharesSeedsWith).isPresent();
        }
    }

    /** Reads the failures of a test. */
    public static FailureMemory recall(Context context, TestSpec spec, Request request) throws IOException {
        String program =
                request.isCommand() && request.build().isEmpty()
                        ? spec.bin()
                        : context.shown(request.file()).toString();
        Path folder = context.resolve(FOLDER).resolve(folderName(program));
        String prefix = spec.level().orElse(request.options().workload());
        List<String> names =
                CommandWriter.spellings(request.options(), request.args())
                        .map(test ->
                                spec.level().isPresent() && request.args().isEmpty()
                                        ? prefix
                                        : "%s-%08x".formatted(prefix, test.hashCode()))
                        .distinct()
                        .toList();
        return new FailureMemory(
                context,
                folder,
                names,
                request.options(),
                new FailureMemory(context, folder, names, request.options(), List.of()).read());
    }

    /** Whether a failure of any program at this level is remembered in a working directory. */
    public static boolean hasAny(Path folder, String level) {
        return FileTree.children(folder.resolve(FOLDER))
                .flatMap(FileTree::children)
                .anyMatch(file -> file.getFileName().toString().matches(level + "[-.].*"));
    }

    private static String folderName(String program) {
        String safe = program.replaceAll("[^\\w.-]", "_");
        return safe.equals(program) && safe.length() <= LONGEST_NAME && !safe.startsWith(".")
                ? safe
                : "%s-%08x".formatted(safe.substring(Math.max(0, safe.length() - LONGEST_NAME)), program.hashCode());
    }

    private static Path file(Path stem, String ending) {
        return stem.resolveSibling(stem.getFileName() + ending);
    }

    /** The stems that have a file now, in the order of their numbers. */
    private List<Path> stems() {
        Pattern own =
                Pattern.compile(
                        names.stream().map(Pattern::quote).collect(Collectors.joining("|", "((?:", ")"))
                                + "(?:\\.\\d+)?)(?:\\"
                                + COMMAND
                                + "|\\"
                                + SCENARIO
                                + ")");
        return FileTree.children(folder)
                .map(file -> own.matcher(file.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .map(folder::resolve)
                .toList();
    }

    private List<Entry> read() throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (Path stem : stems()) {
            Entry entry = read(stem);
            boolean needsMore =
                    entry.run.or(entry::scenario).stream()
                            .flatMap(run -> TestOption.ADDED_TO_LEVELS.stream().filter(run::has))
                            .anyMatch(option -> !test.has(option));
            if (!needsMore) {
                entries.add(new Entry(stem, entry.run.map(this::withAdded), entry.scenario.map(this::withAdded)));
            }
        }
        return List.copyOf(entries);
    }

    private TestOptions withAdded(TestOptions run) {
        return run.withValueFrom(test, TestOption.INVARIANTS).withValueFrom(test, TestOption.POWER_LOSS);
    }

    /** A scenario that a correct node may fail, as earlier releases stored some, is left out. */
    private Entry read(Path stem) throws IOException {
        Optional<TestOptions> run = readRun(file(stem, COMMAND));
        return new Entry(
                stem,
                run,
                readScenario(file(stem, SCENARIO))
                        .filter(small -> ScenarioRepair.isFair(small, run.orElse(small).settings().nodes())));
    }

    private Optional<TestOptions> readRun(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String line =
                LenientText.read(file)
                        .lines()
                        .map(String::strip)
                        .filter(each -> !each.startsWith("#"))
                        .collect(Collectors.joining(" "));
        return Optional.of(parse(file, ShellWords.split(context.shown(file).toString(), line)));
    }

    private Optional<TestOptions> readScenario(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Path shown = context.shown(file);
        String text = LenientText.read(file);
        TestOptions options = parse(file, Scenario.read(shown, text, null).command());
        return Optional.of(options.withPlan(Scenario.read(shown, text, options).plan()));
    }

    private TestOptions parse(Path file, List<String> words) {
        try {
            UsageException.require(
                    words.indexOf("test") == 0 && words.contains("-w") && words.contains("--seed"),
                    "expected a command such as: test -w broadcast --seed 17");
            return CommandReader.parse(words.subList(1, words.size()));
        } catch (UsageException e) {
            throw new UsageException(
                    "%s: %s. Delete the file to forget this failure".formatted(context.shown(file), e.getMessage()));
        }
    }

    /** The entry that a run has now. Another test in the same folder may have changed the files meanwhile. */
    private Optional<Entry> find(TestOptions run) throws IOException {
        return read().stream().filter(entry -> entry.isOf(run)).findFirst();
    }

    /** Adds a run under the first free name, unless it is there already. */
    public void keep(TestOptions run) throws IOException {
        if (find(run).isPresent()) {
            return;
        }
        List<Path> taken = stems();
        Path stem = folder.resolve(names.getFirst());
        for (int number = 2; taken.contains(stem); number++) {
            stem = folder.resolve(names.getFirst() + "." + number);
        }
        Files.createDirectories(folder);
        AtomicFile.write(
                file(stem, COMMAND),
                "# This run failed. The bench replays it until it passes.\n"
                        + ShellQuoting.command(CommandWriter.write(run, true, List.of(), List.of()))
                        + "\n");
    }

    /** Gives a run that is remembered its scenario, or another one. */
    public void keepScenario(TestOptions run, TestOptions scenario, List<String> args) throws IOException {
        Optional<Entry> entry = find(run);
        if (entry.isPresent()) {
            AtomicFile.write(entry.get().scenarioFile(), new Scenario("", scenario, args, "").write());
        }
    }

    public void forget(Entry entry) throws IOException {
        Files.deleteIfExists(entry.commandFile());
        Files.deleteIfExists(entry.scenarioFile());
        try {
            Files.deleteIfExists(folder);
            Files.deleteIfExists(folder.getParent());
        } catch (DirectoryNotEmptyException e) {
            // Other failures are remembered there.
        }
    }
}
