package bench.search.soak;

import module java.base;
import bench.search.pool.NodeProgram;
import bench.search.seeds.Series;
import bench.search.seeds.Tally;

/**
 * A level to soak, with its program.
 *
 * @param command the arguments after {@code maelstrom} that soak it
 */
public record SoakTask(List<String> command, NodeProgram program, Series series) {

    /** The command line that repeats one run. */
    public String repeat(long run) {
        return program.command(series.runs().apply(run).test());
    }

    /** Adds to a result this task's command, and those that repeat its failing runs. */
    public Tally name(Tally runs) {
        return new Tally(
                command,
                runs.seeds(),
                runs.ran(),
                runs.failures().stream()
                        .map(failure -> failure.test() != null ? failure : failure.withTest(repeat(failure.seed())))
                        .toList(),
                runs.counts(),
                runs.warnings());
    }
}
