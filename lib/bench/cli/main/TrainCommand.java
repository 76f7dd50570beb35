package bench.cli.main;

import module java.base;
import bench.base.os.CommandLauncher;
import bench.cli.Subcommand;
import bench.program.BuildException;
import bench.program.Builder;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/**
 * The internal command {@code train}: the training run from which {@code AotArchiveBuilder} builds the AOT cache (an
 * archive of loaded classes) that makes the bench's JVM start faster.
 *
 * <p>The JVM archives only what the training run has used. So this command briefly tests each kind of solution, and a
 * node that fails. It ignores the verdicts, because somebody may be in the middle of editing a script.
 */
@Command(name = "train")
public final class TrainCommand extends Subcommand {

    /**
     * One test of the training run.
     *
     * @param script  relative to the project's folder
     * @param options further options, which make the test short
     */
    private record TrainingTest(String level, String script, List<String> options) {}

    private static final List<TrainingTest> TESTS =
            List.of(
                    new TrainingTest("1", "echo.java", List.of()),
                    new TrainingTest("2", "unique_ids.java", List.of("--time-limit", "1")),
                    new TrainingTest("3d", "broadcast.java", List.of("--time-limit", "5")),
                    new TrainingTest("4", "counter.java", List.of("--time-limit", "2")),
                    new TrainingTest("5c", "kafka.java", List.of("--time-limit", "2")),
                    new TrainingTest("6c", "txn.java", List.of("--time-limit", "2")),
                    new TrainingTest("3c", "lib/examples/flooding.java", List.of()));

    /** Gives each test a short search on the simulator, with a fixed seed. */
    private static final List<String> COMMON_OPTIONS =
            List.of("--engine", "sim", "--search-seed", "1", "--other-runs", "2");

    @Override
    public Integer call() {
        buildNodeArchive();
        for (TrainingTest test : TESTS) {
            String script = context().home().resolve(test.script()).toString();
            List<String> arguments = new ArrayList<>(List.of("challenge", test.level(), script));
            arguments.addAll(test.options());
            arguments.addAll(COMMON_OPTIONS);
            Cli.run(context(), CommandLauncher.PROCESSES, arguments.toArray(String[]::new));
        }
        return ExitCode.OK;
    }

    /**
     * Builds the archive that makes a node's JVM start faster. The tests of the training run use that archive when they
     * start their script as a separate process.
     */
    private void buildNodeArchive() {
        try {
            Builder builder = cli.engines.builder();
            builder.preparedCommand(builder.build(context().home().resolve("echo.java")));
        } catch (BuildException e) {
            context().err().println(e.getMessage());
        }
    }
}
