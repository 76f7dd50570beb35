package bench.search.soak;

import module java.base;
import bench.search.pool.NodeProgram;
import bench.search.seeds.Series;
import bench.search.seeds.Tally;

/**
 * The part of a soak that tests one level: the program, and the numbered runs to make with it. A soak is a long test
 * with many seeds and conditions.
 *
 * @param command the arguments after {@code maelstrom} that soak only this level. They identify the task's results
 */
public record SoakTask(List<String> command, NodeProgram program, Series series) {

    /** Returns the command line that repeats the run with this number. */
    public String repeat(long run) {
        return program.command(series.runs().apply(run).test());
    }

    /** Labels a result with this task's command, and each of its failures with the command line that repeats it. */
    public Tally name(Tally result) {
        List<Tally.Failure> failures = result.failures().stream().map(this::withRepeatCommand).toList();
        return new Tally(command, result.seeds(), result.ran(), failures, result.counts(), result.warnings());
    }

    private Tally.Failure withRepeatCommand(Tally.Failure failure) {
        boolean hasCommand = failure.test() != null;
        return hasCommand ? failure : failure.withTest(repeat(failure.seed()));
    }
}
