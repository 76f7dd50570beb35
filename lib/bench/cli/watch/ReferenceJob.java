package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.course.ReferenceRun;
import bench.course.Solution;
import bench.search.pool.WorkerMessage;
import bench.verify.TestResult;

/**
 * A job that measures one of this project's own solutions, so that a learner can compare costs with it. It runs in the
 * session's worker process, whose JVM is already warmed up and has a large enough heap.
 */
public record ReferenceJob(Solution solution) implements WorkerMessage.Job {

    /** Fixed, so that every learner sees the same metrics for our solution. */
    private static final long SEED = 1;

    /** Runs the solution's official test in this JVM, and returns its {@link TestResult} as JSON. */
    public String run(Context context) throws IOException, InterruptedException {
        TestResult test = ReferenceRun.run(context.with(ActivityListener.NONE), solution, SEED);
        return test.toJson();
    }
}
