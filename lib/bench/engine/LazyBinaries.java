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
 * What the system starts if a program is no Java script. The simulator and real time need different builds of a program
 * in Go, so each is made when an engine needs it.
 */
final class LazyBinaries {

    private final Program program;
    private final Builder builder;
    private final Map<LaunchSpec, Optional<StartScript>> scripts = new HashMap<>();
    private Path file;
    private Path withClock;
    private GoPatchException whyNoClock;

    LazyBinaries(Program program, Builder builder) {
        this.program = program;
        this.builder = builder;
    }

    synchronized Path file() {
        file = file == null ? builder.executable(program) : file;
        return file;
    }

    /** Empty if the command has no shell script. One is examined once for each test. */
    synchronized Optional<StartScript> startScript(LaunchSpec command) {
        return scripts.computeIfAbsent(command, JavaStandIn::examine);
    }

    /**
     * A Go program, built with the patched runtime.
     *
     * @throws GoPatchException if it cannot have that runtime
     */
    synchronized Path withClock() {
        if (withClock == null && whyNoClock == null) {
            try {
                withClock =
                        PatchedGoBuild.onPath(builder.context(), builder.cache()).build((Program.GoPackage) program);
            } catch (GoPatchException e) {
                whyNoClock = e;
            }
        }
        if (whyNoClock != null) {
            throw whyNoClock;
        }
        return withClock;
    }
}
