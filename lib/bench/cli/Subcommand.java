package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The base class of the subcommands of {@code maelstrom}. {@link #call} runs one, and returns its exit status. */
public abstract class Subcommand implements Callable<Integer> {

    /** The command {@code maelstrom} itself. Picocli sets this field. */
    @ParentCommand public RootCommand cli;

    /** Picocli's model of this subcommand and its options. Picocli sets this field. */
    @Spec public CommandSpec spec;

    /** Returns the arguments that the user typed after the name of the subcommand. */
    protected Arguments typed() {
        List<String> withName = spec.root().commandLine().getParseResult().originalArgs();
        return new Arguments(withName.subList(1, withName.size()));
    }

    protected Context context() {
        return cli.context;
    }
}
