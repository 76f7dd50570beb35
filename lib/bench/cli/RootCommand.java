package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.cli.print.file.ResultFiles;
import bench.cli.print.progress.ActivityPrinter;
import bench.engine.Engines;
import bench.search.pool.SeedPool;
import bench.search.pool.WorkerMessage;
import bench.search.seeds.Series;
import bench.verify.TestService;

/** The base class of the command {@code maelstrom}. It holds the services that all subcommands share. */
public abstract class RootCommand {

    /** The command's working directory, environment and streams. */
    public final Context context;

    /** The three ways to run a test: sim, live and jepsen. */
    public final Engines engines;

    /** Starts further commands of the bench, such as worker processes. */
    public final CommandLauncher launcher;

    /** The files of {@code --json} and {@code --junit}. They also get the error if a subcommand throws. */
    public final ResultFiles resultFiles;

    protected RootCommand(Context context, CommandLauncher launcher, ResultFiles resultFiles) {
        this.context = context.with(new ActivityPrinter(context.err()));
        this.engines = new TestService(this.context).engines();
        this.launcher = launcher;
        this.resultFiles = resultFiles;
    }

    /** Returns a pool of workers that run a program many times. Their stderr is shown, and their stdout is dropped. */
    public SeedPool seedPool(Series series) {
        return new SeedPool(context, launcher, this::forwardStderr, series);
    }

    private void forwardStderr(WorkerMessage.Output output) {
        if (output.channel() == WorkerMessage.Channel.STDERR) {
            context.err().writeBytes(output.bytes());
        }
    }
}
