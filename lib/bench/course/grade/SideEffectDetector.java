package bench.course.grade;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.node.go.GoPatchException;
import bench.node.go.PatchedGoBuild;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.BuildMemo;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoSideEffects;

/**
 * Finds out whether one program can have side effects: whether it may use files, ports or child processes. If it
 * cannot, its tests may run in parallel with others.
 */
final class SideEffectDetector {

    private final Context context;

    /** The builds of the program, which are shared with its tests. */
    private final BuildMemo builds;

    /** The result of {@link #isKnownSideEffectFree}; null before its first call. Guarded by this object's lock. */
    private Boolean cachedResult;

    SideEffectDetector(Context context, BuildMemo builds) {
        this.context = context;
        this.builds = builds;
    }

    /** Whether the program is known to have no side effects. The first call may build the program. */
    synchronized boolean isKnownSideEffectFree(String bin) throws IOException {
        if (cachedResult == null) {
            cachedResult = isGoWithoutSideEffects(bin);
        }
        return cachedResult;
    }

    /**
     * Whether this is a Go program whose binary has no code for files, ports or child processes. Other languages cannot
     * be inspected in this way. The program is built for the inspection, and its tests reuse that build.
     */
    private boolean isGoWithoutSideEffects(String bin) throws IOException {
        Context quiet = context.with(ActivityListener.NONE);
        Cache cache = Cache.at(context.installation().cache(), context.activities()).with(builds);
        try {
            if (!(BinParser.parse(bin, quiet) instanceof Program.GoPackage source)) {
                return false;
            }
            Path binary = PatchedGoBuild.onPath(quiet, cache).build(source);
            return !GoSideEffects.mayOccurIn(binary);
        } catch (BuildException | GoPatchException e) {
            return false; // the program's test reports the reason
        }
    }
}
