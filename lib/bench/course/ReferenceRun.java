package bench.course;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.search.pool.WorkerMessage;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/**
 * A job that tests one of this project's own solutions on the official run of its level, for example to measure its
 * cost. {@code watch} sends it to its worker process, whose JVM is already warmed up and has a large enough heap.
 */
public record ReferenceRun(Solution solution) implements WorkerMessage.Job {

    /** Fixed, so that every machine makes the same run, and every learner sees the same metrics. */
    private static final long SEED = 1;

    /**
     * Runs the official test once in this JVM, without randomized runs, and returns its result. It prints nothing, and
     * leaves no files behind.
     */
    public TestResult run(Context context) throws IOException, InterruptedException {
        String script = context.home().resolve(solution.script()).toAbsolutePath().toString();
        TestSpec spec = Catalogue.require(solution.level()).benchSpec(context, script, SEED).with(Policy.ONCE);
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers")) {
            return new TestService(context.in(scratch.path())).run(spec, TestListener.NONE);
        }
    }
}
