package bench.cli.main;

import module java.base;
import bench.base.os.CommandLauncher;
import bench.cli.Subcommand;
import bench.program.BuildException;
import bench.program.Builder;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/**
 * The training run from which {@code AotArchiveBuilder} makes the start-up archive. The JVM archives only what a run
 * has used, so this briefly tests each kind of solution, and a node that fails. The verdicts do not matter: somebody
 * may be in the middle of editing a script.
 */
@Command(name = "train")
public final class TrainCommand extends Subcommand {

    /** The level, the script, and options that make its test short. */
    private static final List<String> TESTS =
            List.of(
                    "1 echo.java",
                    "2 unique_ids.java --time-limit 1",
                    "3d broadcast.java --time-limit 5",
                    "4 counter.java --time-limit 2",
                    "5c kafka.java --time-limit 2",
                    "6c txn.java --time-limit 2",
                    "3c lib/examples/flooding.java");

    @Override
    public Integer call() {
        prepareNodes();
        for (String test : TESTS) {
            List<String> words = new ArrayList<>(List.of(test.split(" ")));
            words.set(1, context().home().resolve(words.get(1)).toString());
            words.addFirst("challenge");
            words.addAll(List.of("--engine", "sim", "--search-seed", "1", "--other-runs", "2"));
            Cli.run(context(), CommandLauncher.PROCESSES, words.toArray(String[]::new));
        }
        return ExitCode.OK;
    }

    /** Makes the nodes' own start-up archive, with which each later test tries its script as a process. */
    private void prepareNodes() {
        try {
            Builder builder = cli.engines.builder();
            builder.preparedCommand(builder.build(context().home().resolve("echo.java")));
        } catch (BuildException e) {
            context().err().println(e.getMessage());
        }
    }
}
