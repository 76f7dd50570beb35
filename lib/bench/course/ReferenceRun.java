package bench.course;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/** Tests one of this project's own solutions on the official run of its level, for example to measure its cost. */
public final class ReferenceRun {

    private ReferenceRun() {}

    /**
     * Runs the official test once, without randomized runs, and returns its result. It prints nothing, and leaves no
     * files behind.
     */
    public static TestResult run(Context context, Solution solution, long seed)
            throws IOException, InterruptedException {
        String script = context.home().resolve(solution.script()).toAbsolutePath().toString();
        TestSpec spec = Catalogue.require(solution.level()).benchSpec(context, script, seed).with(Policy.ONCE);

        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers")) {
            return new TestService(context.in(scratch.path())).run(spec, TestListener.NONE);
        }
    }
}
