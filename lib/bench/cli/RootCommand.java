package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.cli.print.ActivityPrinter;
import bench.engine.Engines;
import bench.search.pool.NodeProgram;
import bench.search.pool.SeedPool;
import bench.search.seeds.Series;
import bench.verify.TestService;

/** What the command {@code maelstrom} provides to its subcommands. */
public abstract class RootCommand {

    public final Context context;
    public final Engines engines;
    public final CommandLauncher launcher;

    protected RootCommand(Context context, CommandLauncher launcher) {
        this.context = context.with(new ActivityPrinter(context.err()));
        this.engines = new TestService(this.context).engines();
        this.launcher = launcher;
    }

    /** Workers for many runs of a program. Only their stderr is shown. */
    public SeedPool seedPool(NodeProgram program, Series runs) {
        return new SeedPool(
                context,
                launcher,
                output -> {
                    if (output.isStderr()) {
                        context.err().writeBytes(output.bytes());
                    }
                },
                program,
                runs);
    }
}
