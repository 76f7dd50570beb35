package bench.search.pool;

import module java.base;
import bench.engine.ProcessDifference;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;

/**
 * The program under test, described so that a worker process can run its nodes in the same way as the main process.
 *
 * @param bin the program, as the value of {@code --bin}
 * @param args the arguments that each node gets
 * @param difference how a Java program behaves differently in-process and as a separate process, in which case its
 *     nodes must be processes. Empty if no difference is known
 */
public record NodeProgram(String bin, List<String> args, Optional<ProcessDifference> difference) {

    /** Returns the command line that runs a test with this program on the simulator. */
    public String command(TestOptions test) {
        List<String> programOptions = List.of("--bin", bin, "--engine", "sim");
        List<String> arguments = CommandWriter.write(test, programOptions, args);
        return "maelstrom " + ShellWords.join(arguments);
    }
}
