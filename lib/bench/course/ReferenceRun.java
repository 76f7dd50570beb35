package bench.course;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/** The official run of a level with this project's own solution. It prints nothing, and leaves no files. */
public final class ReferenceRun {

    private ReferenceRun() {}

    public static TestResult of(Context context, Solution ours, long seed) throws IOException, InterruptedException {
        String solution = context.home().resolve(ours.script()).toAbsolutePath().toString();
        TestSpec spec = Catalogue.require(ours.level()).benchSpec(context, solution, seed).with(Policy.ONCE);
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers")) {
            return new TestService(context.in(scratch.path())).run(spec, TestListener.NONE);
        }
    }
}
