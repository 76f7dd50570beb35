package bench.search.pool;

import module java.base;
import bench.engine.ProcessDifference;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;

/** What a worker must know to run a program's nodes in the way that the command has chosen. */
public record NodeProgram(String bin, List<String> args, Optional<ProcessDifference> difference) {

    /** The command line that repeats a run. */
    public String command(TestOptions test) {
        return "maelstrom "
                + ShellWords.join(CommandWriter.write(test, true, List.of("--bin", bin, "--engine", "sim"), args));
    }
}
