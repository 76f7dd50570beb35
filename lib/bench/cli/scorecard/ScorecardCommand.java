package bench.cli.scorecard;

import static bench.cli.UsageException.require;
import static bench.cli.UsageException.requireRange;

import module java.base;
import bench.cli.Subcommand;
import bench.cli.help.CompletionCommand;
import bench.cli.print.JUnitFile;
import bench.cli.print.TestResult;
import bench.history.format.Json;
import bench.report.ClassroomTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom scorecard}: runs all challenges one after the other, and prints what the scripts reach. */
@Command(name = "scorecard",
        description = "Runs all challenges and prints a table of what the scripts reach; in a pipe, as Markdown.")
public final class ScorecardCommand extends Subcommand {

    @Parameters(arity = "0..*", paramLabel = "DIR", description = "A folder of your own scripts. A script belongs to "
            + "the levels of the workload in its '// test:' line, or in its name. A line such "
            + "as '// test 3e: -- 1740' gives it arguments at a level. By default, the scripts of this repository. "
            + "A folder with a folder for each person, or several folders, give a table with a line for each.")
    private List<Path> folders = new ArrayList<>();

    @Option(names = "--engine", paramLabel = "ENGINE", completionCandidates = CompletionCommand.OfEngines.class,
            description = "jepsen, live or sim; by default as for a test.")
    private String engine;

    @Option(names = "--junit", paramLabel = "FILE", description = "Also " + JUnitFile.DESCRIPTION)
    private Path junit;

    @Option(names = "--csv", description = "Prints the table of people for a spreadsheet.")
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
        require(!csv || !json, "--csv and --json: choose one");
        require(!csv || !people.isEmpty(), "--csv needs the folder of a person, or a folder with many");
        List<TestResult> results = people.isEmpty()
                ? new Scorecard(context(), cli.processes, folders.stream().findFirst(), judge)
                        .fill(json ? context().out().redirectedTo(OutputStream.nullOutputStream()) : context().out())
                : ofClass(people, new ClassroomGrader(context(), cli.processes, judge,
                Duration.ofSeconds(patienceSeconds)));
        if (json && people.isEmpty()) {
            context().out().println(Json.print(results.stream().map(TestResult::toMap).toList()));
        }
        report.ifPresent(file -> file.write(results, context().err()));
        return results.stream().mapToInt(result -> result.ending().status()).max().orElseThrow();
    }

    private List<TestResult> ofClass(Map<String, Path> people, ClassroomGrader card) {
        card.judge(people);
        ClassroomTable table = card.table();
        context().out().println(json ? table.json() : csv ? table.csv().stripTrailing()
                : context().out().isTerminal() ? table.forTerminal(context().out()) : table.markdown());
        return card.results();
    }
}
