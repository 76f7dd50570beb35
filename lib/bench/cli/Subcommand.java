package bench.cli;

import module java.base;
import bench.base.Context;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** What every subcommand of {@code maelstrom} knows. */
public abstract class Subcommand implements Callable<Integer> {

    @ParentCommand
    public Cli cli;

    @Spec
    public CommandSpec spec;

    protected Context context() {
        return cli.context;
    }
}
