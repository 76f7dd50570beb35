package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** What every subcommand of {@code maelstrom} knows. */
public abstract class Subcommand implements Callable<Integer> {

    @ParentCommand public RootCommand cli;

    @Spec public CommandSpec spec;

    /** The arguments that follow the name of the command. */
    protected Arguments typed() {
        List<String> all = spec.root().commandLine().getParseResult().originalArgs();
        return new Arguments(all.subList(1, all.size()));
    }

    protected Context context() {
        return cli.context;
    }
}
