package bench.cli.scorecard;

import static bench.base.UsageException.require;
import static bench.base.UsageException.requireRange;

import module java.base;
import bench.cli.Subcommand;
import bench.cli.options.Completions;
import bench.cli.print.JUnitFile;
import bench.course.discover.ClassroomLayout;
import bench.history.format.Json;
import bench.report.ClassroomTable;
import bench.verify.TestResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom scorecard}: runs all challenges, and prints what the scripts reach. */
@Command(name = "scorecard",
        description = "Tests each program on its levels and prints a table of the results (Markdown in a pipe).")
public final class ScorecardCommand extends Subcommand {

    @Parameters(arity = "0..*", paramLabel = "DIR", description = "A folder or repository with your programs. A "
            + "program is tested on the level in its name (3a-broadcast), on the levels of the workload in its name or "
            + "its '// test:' line, or else on the workloads whose requests it answers. A line such as "
            + "'// test 3e: -- 1740' gives it arguments at one level. The default is this project's solutions. Several "
            + "folders, or a folder with a folder for each person, give a table with one row per person.")
    private List<Path> folders = new ArrayList<>();

    @Option(names = "--engine", paramLabel = "ENGINE", completionCandidates = Completions.OfEngines.class,
            description = "jepsen, live or sim; by default, the engine that 'test' would choose.")
    private String engine;

    @Option(names = "--junit", paramLabel = "FILE", description = "Also " + JUnitFile.DESCRIPTION)
    private Path junit;

    @Option(names = "--csv", description = "Prints the table with one row per person as CSV.")
    private boolean csv;

    @Option(names = "--json", description = "Prints the results as JSON.")
    private boolean json;

    @Option(names = "--patience", paramLabel = "SECONDS", defaultValue = "120", description = "How long one test of a "
            + "person's program may take, in real time. Default: ${DEFAULT-VALUE}.")
    private int patienceSeconds;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<JUnitFile> report = Optional.ofNullable(junit).map(JUnitFile::new);
        report.ifPresent(JUnitFile::check);
        requireRange("--patience", patienceSeconds, 1, 1_000_000);
        folders.forEach(folder -> require(Files.isDirectory(folder), "There is no folder " + folder));
        List<String> judge = engine == null ? List.of() : List.of("--engine", engine);
        Map<String, Path> people = new ClassroomLayout(context()).people(folders, csv);
        require(!csv || !json, "--csv and --json cannot be combined");
        require(!csv || !people.isEmpty(), "--csv needs one person's folder, or a folder with one for each person");
        boolean isSimulated = engine == null ? !cli.engines.haveMaelstrom() : engine.equals("sim");
        List<TestResult> results = people.isEmpty()
                ? new Scorecard(cli.engines.builder(), cli.processes, folders.stream().findFirst(), judge, isSimulated)
                        .fill(json ? context().out().redirectedTo(OutputStream.nullOutputStream()) : context().out())
                : ofClass(people, new ClassroomGrader(cli.engines.builder(), cli.processes, judge,
                Duration.ofSeconds(patienceSeconds)));
        if (json && people.isEmpty()) {
            context().out().println(Json.print(results.stream().map(TestResult::toMap).toList()));
        }
        report.ifPresent(file -> file.write(results, context().err()));
        return results.stream().mapToInt(result -> result.ending().status()).max().orElseThrow();
    }

    private List<TestResult> ofClass(Map<String, Path> people, ClassroomGrader card) throws InterruptedException {
        card.judge(people);
        ClassroomTable table = card.table();
        context().out().println(json ? table.json() : csv ? table.csv().stripTrailing()
                : context().out().isTerminal() ? table.forTerminal(context().out()) : table.markdown());
        return card.results();
    }
}
