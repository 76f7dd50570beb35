package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.cli.print.ActivityPrinter;
import bench.engine.Engines;
import bench.verify.TestService;

/** What the command {@code maelstrom} provides to its subcommands. */
public abstract class RootCommand {

    public final Context context;
    public final Engines engines;
    public final TestProcess processes;

    protected RootCommand(Context context, CommandLauncher launcher) {
        this.context = context.with(new ActivityPrinter(context.err()));
        this.engines = new TestService(this.context).engines();
        this.processes = new TestProcess(this.context, launcher);
    }
}
