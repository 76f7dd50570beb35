package bench.cli.watch;

import module java.base;
import bench.base.UsageException;
import bench.base.term.Keys;
import bench.cli.Subcommand;
import bench.cli.options.Completions;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.engine.RunFlag;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code maelstrom watch}, which leads a learner through the levels and tests their file on every save. */
@Command(
        name = "watch",
        description = {
            "Guides you through the levels, and tests your file on every save.",
            "Run it in a folder that 'maelstrom init' has made. It never uses upstream Maelstrom."
        })
public final class WatchCommand extends Subcommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "LEVEL",
            completionCandidates = Completions.OfLevels.class,
            description = "The level to begin with. Default: the one at which you stopped.")
    private String level;

    @Option(names = "--log-stderr", description = "Shows all that the nodes print, as they print it.")
    private boolean logsStderr;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<Challenge> requestedLevel = Optional.ofNullable(level).map(Catalogue::require);
        UsageException.require(
                Exercise.isInWorkshopFolder(context()),
                "This is not a workshop folder. Make one: maelstrom init my-glomers; then run maelstrom watch in it");

        // Every save stores a run. Marking the runs as disposable allows the session to delete old ones.
        Set<RunFlag> flags = logsStderr ? Set.of(RunFlag.DISPOSABLE, RunFlag.LOG_STDERR) : Set.of(RunFlag.DISPOSABLE);

        WatchLoop loop = new WatchLoop(context());
        CourseState state = new CourseState();
        try (Keys keys = new Keys(context().in());
                CourseView view = openView(state, keys, loop);
                WatchRunner runner = new WatchRunner(view.context(), cli.launcher)) {
            loop.run(new CourseSession(loop, state, view, runner, requestedLevel, flags), keys);
        }
        return ExitCode.OK;
    }

    /** Opens the full-screen view if the terminal supports it and no logs are shown, and otherwise the plain view. */
    private CourseView openView(CourseState state, Keys keys, WatchLoop loop) {
        boolean isTerminal = context().out().isTerminal();
        boolean readsSingleKeys = isTerminal && keys.isTerminal();
        if (readsSingleKeys && !logsStderr) {
            return new ScreenView(context(), state, keys, loop);
        }

        if (isTerminal && !readsSingleKeys) {
            context().err().println("Note: this terminal cannot read single keys, so press Enter after each.");
        }
        return new AppendingView(context(), state);
    }
}
