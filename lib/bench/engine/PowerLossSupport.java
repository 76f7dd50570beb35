package bench.engine;

import module java.base;
import bench.base.os.Capability;
import bench.engine.Engine.Request;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.Unsupported;
import bench.node.go.GoPatchException;
import bench.program.NotSimulatableException;
import bench.run.TestOption;

/**
 * Decides whether the simulator can cut the power of a program's nodes. A power loss discards what a node has written
 * and not yet synced, so the simulator must see each call of fsync.
 */
record PowerLossSupport(SimEngine engine, Request request) {

    /** Returns why the request cannot have {@code --power-loss}, or empty if it can. */
    Optional<String> refusal() {
        Optional<String> ofPlatform = Capability.REPLACING_OPEN_FILES.refusal(TestOption.POWER_LOSS.flag);
        if (ofPlatform.isPresent()) {
            return ofPlatform;
        }
        return whySyncsAreUnseen()
                .map(why -> why.lines().findFirst().orElseThrow())
                .map(firstLine -> "--power-loss needs to see the nodes' syncs, but " + firstLine);
    }

    /** Returns why the simulator cannot see the nodes' calls of fsync, or empty if it can. */
    private Optional<String> whySyncsAreUnseen() {
        String program = SimEngine.programName(request);
        if (engine.differenceNeedingRealTime(request).isPresent()) {
            return Optional.of(program + " works only in real time");
        }
        NodeRuntime runtime = engine.chooseRuntime(request);
        if (runtime instanceof Unsupported(String reason)) {
            return Optional.of(program + " " + reason);
        }
        if (!engine.isDeterministic(request)) {
            return Optional.of(program + " needs a process for each node, and cannot have one");
        }

        try {
            buildSyncReporting(runtime);
            return Optional.empty();
        } catch (NotSimulatableException e) {
            return Optional.of("for that, " + program + " " + e.getMessage());
        } catch (GoPatchException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Builds the variant of the Go program or of the preloaded library that reports syncs. Throws if that fails. */
    private void buildSyncReporting(NodeRuntime runtime) {
        boolean reportsSyncs = true;
        if (runtime instanceof PatchedGo go) {
            engine.programs().launchOf(go, List.of(), reportsSyncs);
        } else if (runtime instanceof Preloaded process) {
            engine.programs().libraryOf(process, reportsSyncs);
        }
    }
}
