package bench.report.explain.source;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.StackReplay;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.ThreadedJvm;
import bench.engine.sim.Player;
import bench.node.NodeFactory;
import bench.node.external.ExternalSimNode;
import bench.node.go.GoParser;
import bench.node.go.PatchedGoBuild;
import bench.node.go.StallDirector;
import bench.node.preload.hook.StackHook;
import bench.node.threads.stall.ExactStall;
import bench.program.Cache;
import bench.run.TestOptions;

/**
 * Replays a part of a simulated run while the nodes record their stacks. It starts the nodes in the way that their
 * language needs for that, such as with a hook in a Python process, and leaves the replay to {@link StackReplay}.
 */
record Replayer(SimEngine engine, Request request) {

    /**
     * An in-process node gets this many times the usual timeout for one turn. A long turn is then ended by the replay's
     * work budget, which is the same on every machine, and not by the clock.
     */
    private static final int IN_PROCESS_TIMEOUT_FACTOR = 6;

    /**
     * What a replay has recorded.
     *
     * @param matchesRun whether all nodes behaved as they did in the original run
     */
    record Recording(RecordedStacks stacks, boolean matchesRun) {}

    CostModel costModel() {
        return CostModel.of(request.host());
    }

    /** Returns the source files of the program. */
    SourceFiles findSourceFiles() {
        if (request.host().runtime() instanceof PatchedGo go) {
            GoParser parser = new GoParser(engine.context(), cache(), go.source().folder());
            return SourceFiles.of(go.source(), engine.context()).useGoOutlines(parser);
        }
        return SourceFiles.of(request, engine.context());
    }

    /** Returns why the program's stacks cannot be recorded, as the end of a sentence, or empty if they can. */
    Optional<String> whyNoStacks() {
        if (request.host().runtime() instanceof ThreadedJvm jvm && jvm.fallback().hasRepeated(request.options())) {
            return Optional.of("the nodes of this run are Java processes");
        }
        if (costModel() == CostModel.MANAGED) {
            return Optional.of("the nodes run as Java or .NET processes");
        }
        boolean lacksHook =
                request.host().runtime() instanceof Preloaded process && !StackHook.existsFor(process.launch());
        if (!lacksHook) {
            return Optional.empty();
        }
        return Optional.of(
                "stacks cannot be recorded for this kind of program (C, C++ and Rust need debug information)");
    }

    /**
     * Replays a run for a trace, and records as much as possible. For Go, it first tries a coverage build, which
     * also reports each executed line. If that build behaves differently, the original build is replayed instead.
     *
     * @param loopingTurn identifies the turn in which a node looped in the original run, if one did
     */
    Recording replayForTrace(ReplayPlan plan, Optional<String> loopingTurn) throws IOException {
        Optional<NodeFactory> withCoverage = buildGoWithCoverage();
        if (withCoverage.isPresent()) {
            Recording recording = replay(withCoverage.get(), plan, loopingTurn);
            if (recording.matchesRun || plan.budget().isExhausted()) {
                return recording;
            }
        }
        return replayOriginalBuild(plan, loopingTurn);
    }

    /**
     * Returns the nodes of a coverage build, if this is a short run of a Go program. Another build may well change a
     * long run. It also lacks the code that stalls on the plain lines of {@code --stall-at}.
     */
    private Optional<NodeFactory> buildGoWithCoverage() throws IOException {
        if (!(request.host().runtime() instanceof PatchedGo go)) {
            return Optional.empty();
        }
        TestOptions options = request.options();
        boolean isShort = options.hasPlan() || options.isQuietRun();
        if (!isShort || !ExactStall.plainLines(options.stallAt()).isEmpty()) {
            return Optional.empty();
        }
        PatchedGoBuild build = PatchedGoBuild.onPath(engine.context(), cache());
        Optional<StallDirector> director = StallDirector.of(options.stallAt());
        return build.buildWithProbes(go.source())
                .map(program -> ExternalSimNode.patchedGo(go.launch().of(program), director));
    }

    /** Replays the build that made the run. A process with the preloaded library gets a hook that reports stacks. */
    Recording replayOriginalBuild(ReplayPlan plan, Optional<String> loopingTurn) throws IOException {
        if (!(request.host().runtime() instanceof Preloaded process)) {
            return replay(engine.player(request).nodes(), plan, loopingTurn);
        }
        try (StackHook hook = StackHook.open(process.launch(), engine.context(), cache())) {
            NodeFactory nodes = ExternalSimNode.preloaded(process.launch(), process.library(), Optional.of(hook));
            Recording recording = replay(nodes, plan, loopingTurn);
            hook.report();
            return recording;
        }
    }

    private Recording replay(NodeFactory nodes, ReplayPlan plan, Optional<String> loopingTurn) {
        // An in-process node counts the rounds of its loops, and derives their limit from the timeout that it starts
        // with.
        boolean countsLoop = loopingTurn.isPresent() && request.host().isInProcess();
        Player player = new Player(nodes, countsLoop ? StackReplay.KNOWN_LOOP_TIMEOUT : turnTimeout());
        RecordedStacks stacks = new RecordedStacks();
        boolean matchesRun = StackReplay.replayAndCompare(plan, request.options(), player, stacks, loopingTurn);
        return new Recording(stacks, matchesRun);
    }

    private Duration turnTimeout() {
        Duration usual = engine.context().stuckTimeout();
        return request.host().isInProcess() ? usual.multipliedBy(IN_PROCESS_TIMEOUT_FACTOR) : usual;
    }

    private Cache cache() {
        return request.program().builder().cache();
    }
}
