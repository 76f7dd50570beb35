package bench.cli.course;

import module java.base;
import bench.base.Version;
import bench.base.io.LenientText;
import bench.base.shell.Arguments;
import bench.check.Status;
import bench.cli.Subcommand;
import bench.cli.options.Completions;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.run.storage.Store.StoredCommand;
import bench.scenario.ScenarioFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom hint}: the next hint for a level, and what the last failing run says about itself. */
@Command(name = "hint", description = "Shows the next hint for a level, by default the level that you tried last.")
public final class HintCommand extends Subcommand {

    @Parameters(arity = "0..1", paramLabel = "LEVEL", completionCandidates = Completions.OfLevels.class,
            description = "A level such as 3c or broadcast-fault-tolerant.")
    private String level;

    @Option(names = "--earlier", description = "Shows the hints so far, also those that were skipped.")
    private boolean showsEarlier;

    @Override
    public Integer call() throws IOException {
        ProgressFiles progress = Levels.progress(context());
        Optional<StoredRun> latest = StoredRun.latest(store());
        Optional<Explanation> failure = latest.isEmpty() ? Optional.empty() : failureOf(latest.get());
        Optional<Catalogue.Challenge> challenge = level == null ? suggested(latest, failure, progress.read())
                : Optional.of(Catalogue.require(level));
        HintPrinter printer = new HintPrinter(context());
        Optional<Lesson> lesson = challenge.map(each -> Lesson.of(each.level(), checkedRaft(each.workload())));
        if (showsEarlier && lesson.isPresent()) {
            printer.earlier(lesson.get(), progress.read());
            return ExitCode.OK;
        }
        if (failure.isPresent()
                && (challenge.isEmpty() || challenge.get().workload().equals(latest.get().workload()))) {
            printer.advice(failure.get());
        }
        if (lesson.isEmpty()) {
            context().out().println(
                    "No level has the workload " + latest.orElseThrow().workload() + ", so there is no other hint.");
            return ExitCode.OK;
        }
        String name = lesson.get().level();
        boolean isOfLevel =
                failure.isPresent() && new RunSummary(latest.get()).attemptedLevel().equals(Optional.of(name));
        if (printer.next(lesson.get(), progress, failure.filter(_ -> isOfLevel))) {
            String command = "maelstrom hint " + name + " --earlier";
            context().out().println("Your node is past the hints before this one. To read them: " + command);
        }
        lesson.filter(progress.read()::hasSeenAllHints).ifPresent(printer::pointToSolution);
        return ExitCode.OK;
    }

    private Path store() {
        return context().absoluteFolder().resolve("store");
    }

    /** Whether the last run of a workload had {@code --invariants raft}. */
    private boolean checkedRaft(String workload) {
        Optional<StoredRun> last = StoredRun.allIn(store()).stream()
                .filter(run -> run.workload().equals(workload) && run.isComplete()).findFirst();
        try {
            return last.isPresent() && new Arguments(commandOf(last.get())).value("--invariants").isPresent();
        } catch (IOException | LenientText.Unreadable | Version.Newer e) {
            return false; // a damaged run must not cost a hint
        }
    }

    /** The options of a shrunk run are in its scenario. */
    private static List<String> commandOf(StoredRun run) throws IOException {
        Path scenario = run.folder().resolve("test.scenario");
        return Files.exists(scenario) ? ScenarioFile.parse(scenario, LenientText.read(scenario)).command()
                : StoredCommand.read(run.folder()).map(StoredCommand::command).orElse(List.of());
    }

    /**
     * Of the last run's workload, the level tried last, or else the first not passed; none if no level has it. After a
     * run of a Raft, only the levels with hints for Raft count.
     */
    private Optional<Catalogue.Challenge> suggested(Optional<StoredRun> latest, Optional<Explanation> failure,
                                                    Progress progress) throws IOException {
        List<Catalogue.Challenge> all = Catalogue.levels();
        List<Catalogue.Challenge> fitting = all.stream()
                .filter(each -> latest.isEmpty() || each.workload().equals(latest.get().workload())).toList();
        List<Catalogue.Challenge> ofRaft = fitting.stream()
                .filter(each -> Lesson.existsForRaft(each.level()) && checkedRaft(each.workload())).toList();
        List<Catalogue.Challenge> levels = !ofRaft.isEmpty() ? ofRaft
                : fitting.isEmpty() && failure.isEmpty() ? all : fitting;
        return levels.stream().filter(each -> each.level().equals(progress.last())).findFirst()
                .or(() -> levels.stream().filter(each -> !progress.passed().containsKey(each.level())).findFirst())
                .or(() -> levels.stream().reduce((_, last) -> last));
    }

    /** What went wrong in a run, if that can be told. */
    private static Optional<Explanation> failureOf(StoredRun run) throws IOException {
        return run.ending().equals(Optional.of(Status.VALID)) ? Optional.empty()
                : run.findings().errors().stream().findFirst();
    }
}
