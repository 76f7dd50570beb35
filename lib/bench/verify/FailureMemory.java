package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.base.shell.ShellQuoting;
import bench.engine.Engine.Request;
import bench.finding.Code;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.scenario.CommandReader;
import bench.scenario.CommandWriter;
import bench.scenario.Scenario;
import bench.search.shrink.Fairness;

/**
 * The last failure of one program in one test, as two text files: the command of the run, and its shrunk scenario.
 * The next search replays them, so a bug that was seen once is seen until it is fixed.
 *
 * @param stem the path of both files, without their endings
 */
public record FailureMemory(Context context, Path stem, Consumer<Finding> notes) {

    private static final String FOLDER = ".maelstrom-failures";
    private static final int LONGEST_NAME = 80;

    /** What is remembered of a failure. Either file may have been deleted. */
    record Failure(Optional<TestOptions> run, Optional<TestOptions> scenario) {
    }

    static FailureMemory of(Context context, TestSpec spec, Request request, Consumer<Finding> notes) {
        String program = request.isCommand() && request.build().isEmpty() ? spec.bin()
                : context.shown(request.file()).toString();
        Path folder = context.resolve(FOLDER).resolve(folderName(program));
        String prefix = spec.level().orElse(request.options().workload());
        List<FailureMemory> candidates = CommandWriter.spellings(request.options(), request.args())
                .map(test -> spec.level().isPresent() && request.args().isEmpty() ? prefix
                        : "%s-%08x".formatted(prefix, test.hashCode()))
                .map(name -> new FailureMemory(context, folder.resolve(name), notes)).toList();
        return candidates.stream().filter(each -> Files.exists(each.commandFile()) || Files.exists(each.scenarioFile()))
                .findFirst().orElse(candidates.getFirst());
    }

    /** Whether a failure of any program at this level is remembered in a working directory. */
    public static boolean hasAny(Path folder, String level) {
        return list(folder.resolve(FOLDER).toFile()).flatMap(FailureMemory::list)
                .anyMatch(file -> file.getName().matches(level + "[-.].*"));
    }

    /** Empty if there is no such folder, which a test that is running may have just deleted. */
    private static Stream<File> list(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private static String folderName(String program) {
        String safe = program.replaceAll("[^\\w.-]", "_");
        return safe.equals(program) && safe.length() <= LONGEST_NAME && !safe.startsWith(".") ? safe
                : "%s-%08x".formatted(safe.substring(Math.max(0, safe.length() - LONGEST_NAME)), program.hashCode());
    }

    Path folder() {
        return stem.getParent();
    }

    Path commandFile() {
        return stem.resolveSibling(stem.getFileName() + ".command");
    }

    Path scenarioFile() {
        return stem.resolveSibling(stem.getFileName() + ".scenario");
    }

    /**
     * Empty if no failure is remembered. A scenario that a correct node may fail, as earlier releases stored some, is
     * left out, and so is forgotten with its run.
     */
    Optional<Failure> recall() throws IOException {
        Optional<TestOptions> run = Files.exists(commandFile()) ? Optional.of(readRun()) : Optional.empty();
        Optional<TestOptions> scenario = Files.exists(scenarioFile()) ? Optional.of(readScenario()) : Optional.empty();
        Optional<TestOptions> fair = scenario
                .filter(test -> Fairness.isFair(test, run.orElse(test).settings().nodes()));
        return run.isEmpty() && scenario.isEmpty() ? Optional.empty() : Optional.of(new Failure(run, fair));
    }

    private TestOptions readRun() throws IOException {
        String line = LenientText.read(commandFile()).lines().map(String::strip)
                .filter(each -> !each.startsWith("#")).collect(Collectors.joining(" "));
        return parse(commandFile(), ShellWords.split(context.shown(commandFile()).toString(), line));
    }

    private TestOptions readScenario() throws IOException {
        Path shown = context.shown(scenarioFile());
        String text = LenientText.read(scenarioFile());
        TestOptions test = parse(scenarioFile(), Scenario.read(shown, text, null).command());
        return test.withPlan(Scenario.read(shown, text, test).plan());
    }

    private TestOptions parse(Path file, List<String> words) {
        try {
            UsageException.require(words.indexOf("test") == 0 && words.contains("-w") && words.contains("--seed"),
                    "expected a command such as: test -w broadcast --seed 17");
            return CommandReader.parse(words.subList(1, words.size()));
        } catch (UsageException e) {
            throw new UsageException("%s: %s. Delete the file to forget this failure".formatted(context.shown(file),
                    e.getMessage()));
        }
    }

    /** @param shrunk is kept if it has a plan */
    void keep(TestOptions run, TestOptions shrunk, List<String> args) {
        try {
            Files.createDirectories(folder());
            AtomicFile.write(commandFile(), "# This run failed. The bench replays it until it passes.\n"
                    + ShellQuoting.command(CommandWriter.write(run, true, List.of(), List.of())) + "\n");
            if (!shrunk.hasPlan()) {
                Files.deleteIfExists(scenarioFile());
            } else {
                AtomicFile.write(scenarioFile(), new Scenario("", shrunk, args, "").write());
            }
        } catch (IOException e) {
            notes.accept(Finding.of(Code.NOT_REMEMBERED).with("error", e));
        }
    }

    void forget() {
        try {
            Files.deleteIfExists(commandFile());
            Files.deleteIfExists(scenarioFile());
            Files.deleteIfExists(folder());
            Files.deleteIfExists(folder().getParent());
        } catch (DirectoryNotEmptyException e) {
            // Other failures are remembered there.
        } catch (IOException e) {
            notes.accept(Finding.of(Code.NOT_FORGOTTEN).with("error", e));
        }
    }
}
