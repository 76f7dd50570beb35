package bench.cli.watch;

import module java.base;
import bench.base.UsageException;
import bench.cli.Subcommand;
import bench.cli.course.Levels;
import bench.cli.options.Completions;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.engine.RunFlag;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom watch}: the one command that a participant of a workshop needs. */
@Command(name = "watch", description = {"Guides you through the levels, and tests your file on every save.",
    "Run it in a folder that 'maelstrom init' has made."})
public final class WatchCommand extends Subcommand {

    @Parameters(arity = "0..1", paramLabel = "LEVEL", completionCandidates = Completions.OfLevels.class,
            description = "The level to begin with. Default: the one at which you stopped.")
    private String level;

    @Option(names = "--log-stderr", description = "Shows all that the nodes print, as they print it.")
    private boolean logsStderr;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ProgressFiles progress = Levels.progress(context());
        Challenge first = level == null ? resumed(progress.read()) : Catalogue.require(level);
        UsageException.require(Exercise.isWorkshop(context()),
                "This is not a workshop folder. Make one: maelstrom init my-glomers; then run maelstrom watch in it");
        Set<RunFlag> flags = logsStderr ? Set.of(RunFlag.DISPOSABLE, RunFlag.LOG_STDERR) : Set.of(RunFlag.DISPOSABLE);
        try (WatchRunner runner = new WatchRunner(context(), cli.launcher)) {
            new CourseSession(context(), progress, first, flags, runner).run();
        }
        return ExitCode.OK;
    }

    private static Challenge resumed(Progress progress) {
        return Optional.ofNullable(progress.last()).flatMap(Catalogue::named).orElse(Catalogue.levels().getFirst());
    }
}
