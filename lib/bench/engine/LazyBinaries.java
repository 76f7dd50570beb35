package bench.engine;

import module java.base;
import bench.engine.sim.JavaStandIn;
import bench.engine.sim.StartScript;
import bench.node.LaunchSpec;
import bench.node.go.GoPatchException;
import bench.node.go.PatchedGoBuild;
import bench.program.Builder;
import bench.program.Program;

/**
 * Builds the executables of a program that is not a JBang script, each when an engine first needs it, and keeps them
 * for the rest of the test.
 *
 * <p>A Go program has two executables: the ordinary one for real time, and one with a patched runtime, which takes its
 * time from the simulator. Most tests need only one of the two. For a shell script, this class keeps the result of
 * examining the script, since that may take two trial starts.
 */
final class LazyBinaries {

    private final Program program;
    private final Builder builder;
    private final Map<LaunchSpec, Optional<StartScript>> examinedScripts = new HashMap<>();

    /** Null until it is built. */
    private Path ordinaryBuild;

    /** Null until it is built, and if the build has failed. */
    private Path patchedBuild;

    /** Why the patched build has failed, or null. A failed build is not tried again. */
    private GoPatchException patchFailure;

    LazyBinaries(Program program, Builder builder) {
        this.program = program;
        this.builder = builder;
    }

    /** Returns the program's ordinary executable. */
    synchronized Path file() {
        if (ordinaryBuild == null) {
            ordinaryBuild = builder.executable(program);
        }
        return ordinaryBuild;
    }

    /** Returns what the shell script in a command does to start a node, or empty if the command has no script. */
    synchronized Optional<StartScript> startScript(LaunchSpec command) {
        return examinedScripts.computeIfAbsent(command, JavaStandIn::examine);
    }

    /**
     * Returns the executable of a Go program with the patched runtime, and thus with the simulator's clock.
     *
     * @throws GoPatchException if the program cannot be built with that runtime
     */
    synchronized Path withClock() {
        if (patchedBuild == null && patchFailure == null) {
            try {
                PatchedGoBuild go = PatchedGoBuild.onPath(builder.context(), builder.cache());
                patchedBuild = go.build((Program.GoPackage) program);
            } catch (GoPatchException e) {
                patchFailure = e;
            }
        }
        if (patchFailure != null) {
            throw patchFailure;
        }
        return patchedBuild;
    }
}
