package bench.cli.scorecard;

import static bench.base.UsageException.require;
import static bench.base.UsageException.requireRange;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.cli.Subcommand;
import bench.cli.options.Completions;
import bench.cli.options.SearchOptions;
import bench.cli.print.file.JUnitFile;
import bench.course.discover.ClassroomLayout;
import bench.course.grade.Classroom;
import bench.course.grade.Grade;
import bench.course.grade.Grader;
import bench.course.grade.Scorecard;
import bench.engine.EngineKind;
import bench.engine.RunFlag;
import bench.history.format.Json;
import bench.report.ClassroomTable;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom scorecard}: runs all challenges, and prints what the scripts reach. */
@Command(name = "scorecard", sortOptions = false,
        description = "Tests each program on its levels and prints a table of the results (Markdown in a pipe).")
public final class ScorecardCommand extends Subcommand {

    @Parameters(arity = "0..*", paramLabel = "DIR", description = "A folder or repository with your programs. A "
            + "program is tested on the level in its name (3a-broadcast), on the levels of the workload in its name or "
            + "its '// test:' line, or else on the workloads whose requests it answers. A line such as "
            + "'// test 3e: -- 1740' gives it arguments at one level. The default is this project's solutions. Several "
            + "folders, or a folder with a folder for each person, give a table with one row per person.")
    private List<Path> folders = new ArrayList<>();

    @Option(names = "--engine", paramLabel = "ENGINE", completionCandidates = Completions.OfEngines.class,
            description = "jepsen, live or sim; by default, the engine that 'test' would choose. Use sim for a "
                    + "class, because latency in real time depends on the machine's load.")
    private String engine;

    @Option(names = "--junit", paramLabel = "FILE", description = "Also " + JUnitFile.DESCRIPTION)
    private Path junit;

    @Option(names = "--csv", description = "Prints the table with one row per person as CSV.")
    private boolean csv;

    @Option(names = "--json", description = "Prints the results as JSON.")
    private boolean json;

    @Option(names = "--patience", paramLabel = "SECONDS", defaultValue = "120", description = "How long one test of a "
            + "person's program may take, in real time, before it fails. Default: ${DEFAULT-VALUE}.")
    private int patienceSeconds;

    @Override
    public Integer call() throws IOException, InterruptedException {
        cli.resultFiles.identify("scorecard", "maelstrom");
        cli.resultFiles.open(Optional.ofNullable(junit), Optional.empty());
        requireRange("--patience", patienceSeconds, 1, 1_000_000);
        folders.forEach(folder -> require(Files.isDirectory(folder), "There is no folder " + folder));
        Map<String, Path> people = new ClassroomLayout(context()).people(folders, csv);
        require(!csv || !json, "--csv and --json cannot be combined");
        require(!csv || !people.isEmpty(), "--csv needs one person's folder, or a folder with one for each person");
        Optional<EngineKind> kind = Optional.ofNullable(engine).map(EngineKind::named);
        Set<RunFlag> flags = json && people.isEmpty() ? Set.of(RunFlag.JSON_RESULT) : Set.of();
        Grader grader = new Grader(context(), cli.launcher, test -> configure(test, kind, flags));
        List<TestResult> results = people.isEmpty() ? ofRepository(grader) : ofClass(grader, people);
        cli.resultFiles.publish(results);
        return results.stream().mapToInt(result -> result.ending().status()).max().orElseThrow();
    }

    /** Applies the command's options to the test of one level. */
    private TestSpec configure(TestSpec level, Optional<EngineKind> kind, Set<RunFlag> flags) {
        TestSpec test = kind.map(level::withEngine).orElse(level).withFlags(flags);
        if (!json) { // the metrics in JSON must describe a whole run
            test = test.allowingEarlyStop();
        }
        return SearchOptions.ofEnvironment(context()).apply(test);
    }

    private List<TestResult> ofRepository(Grader grader) throws IOException, InterruptedException {
        Path top = folders.isEmpty() ? context().home() : folders.getFirst();
        ScorecardPrinter printer = new ScorecardPrinter(context(), top,
                engine == null ? List.of() : List.of("--engine", engine));
        NotePrinter listener = json ? new NotePrinter(context()) : printer;
        Runnable publishEndedTests = () -> cli.resultFiles.publishEndedTestsOnSignal(listener.resultsSoFar());
        Scorecard card;
        try (ShutdownHook _ = ShutdownHook.onSignal(publishEndedTests)) {
            card = folders.isEmpty() ? grader.gradeSolutions(listener) : grader.gradeRepository(top, listener);
        }
        ShutdownHook.haltIfEnding(); // a signal kills the nodes, and the last grades would blame them for that
        if (json) {
            context().out().println(Json.print(card.grades().stream().map(Grade::toMap).toList()));
        } else {
            printer.printSummary(card);
        }
        return card.results();
    }

    private List<TestResult> ofClass(Grader grader, Map<String, Path> people) throws IOException, InterruptedException {
        ClassProgressPrinter progress = new ClassProgressPrinter(context());
        Classroom classroom = Classroom.grade(grader, people, Duration.ofSeconds(patienceSeconds), progress);
        progress.clear();
        ClassroomTable table = classroom.table();
        context().out().println(json ? table.json() : csv ? table.csv().stripTrailing()
                : context().out().isTerminal() ? table.forTerminal(context().out()::dim, context().out()::good)
                : table.markdown());
        return classroom.results();
    }
}
