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
import bench.node.go.CoverageBuild;
import bench.node.go.GoParser;
import bench.node.preload.hook.StackHook;
import bench.run.TestOptions;

/** Starts a {@link StackReplay} of a request's program, with the hook that its language needs. */
record Replayer(SimEngine engine, Request request) {

    /** The original run has shown that a node loops, so the replay stops it after this much processor time. */
    private static final Duration LOOP_PATIENCE = Duration.ofMillis(200);

    /** In this JVM, a long turn gets this many times its usual time, so that the work budget ends it, and no clock. */
    private static final int IN_JVM_PATIENCE_FACTOR = 6;

    /** @param isSame whether no node behaved differently */
    record Recording(RecordedStacks stacks, boolean isSame) {}

    CostModel costs() {
        return CostModel.of(engine, request);
    }

    SourceFiles files() {
        if (engine.runtime(request) instanceof PatchedGo go) {
            GoParser parser = new GoParser(engine.context(), engine.programs().builder().cache(), go.source().folder());
            return SourceFiles.of(go.source(), engine.context()).outlinedBy(parser);
        }
        return SourceFiles.of(request, engine.context());
    }

    /** Why the program's stacks cannot be recorded, as the end of a sentence; empty if they can. */
    Optional<String> refusal() {
        if (engine.runtime(request) instanceof ThreadedJvm jvm && jvm.fallback().hasRepeated(request.options())) {
            return Optional.of("the nodes of this run are Java processes");
        }
        if (!(engine.runtime(request) instanceof Preloaded process) || StackHook.existsFor(process.launch())) {
            return Optional.empty();
        }
        return Optional.of(
                costs() == CostModel.MANAGED
                        ? "the nodes run as Java or .NET processes"
                        : "stacks cannot be recorded for this kind of program (C, C++ and Rust need debug information)");
    }

    /** Records as much as it can for a trace. The lines of a {@link CoverageBuild} count only with equal messages. */
    Recording record(ReplayPlan plan, Optional<String> loopingTurn) throws IOException {
        if (coveredGo().orElse(null) instanceof NodeFactory nodes) {
            Recording covered = play(nodes, plan, loopingTurn);
            if (covered.isSame || plan.replayBudget().isExhausted()) {
                return covered;
            }
        }
        return play(plan, loopingTurn);
    }

    /** Another build may change a long run, and would stall in other places, since these depend on its addresses. */
    private Optional<NodeFactory> coveredGo() throws IOException {
        TestOptions options = request.options();
        boolean isShort = options.hasPlan() || options.isQuietRun();
        if (!(engine.runtime(request) instanceof PatchedGo go)
                || !isShort
                || options.rules().stress().stallsThreads()) {
            return Optional.empty();
        }
        return new CoverageBuild(engine.context(), engine.programs().builder().cache(), go.source())
                .build(options.losesPower())
                .map(program -> ExternalSimNode.patchedGo(go.launch().of(program)));
    }

    /** Replays the same build that made the run. */
    Recording play(ReplayPlan plan, Optional<String> loopingTurn) throws IOException {
        if (!(engine.runtime(request) instanceof Preloaded process)) {
            return play(engine.player(request).nodes(), plan, loopingTurn);
        }
        try (StackHook hook = StackHook.open(process.launch(), engine.context(), engine.programs().builder().cache())) {
            Path library = engine.programs().libraryOf(process, request.options().losesPower());
            Recording recording =
                    play(ExternalSimNode.preloaded(process.launch(), library, Optional.of(hook)), plan, loopingTurn);
            hook.report();
            return recording;
        }
    }

    private Recording play(NodeFactory nodes, ReplayPlan plan, Optional<String> loopingTurn) {
        Player player = new Player(nodes, loopingTurn.isPresent() ? LOOP_PATIENCE : patience());
        RecordedStacks stacks = new RecordedStacks();
        return new Recording(stacks, StackReplay.play(plan, request.options(), player, stacks, loopingTurn));
    }

    private Duration patience() {
        Duration usual = engine.context().patience();
        return engine.sharesJvm(request) ? usual.multipliedBy(IN_JVM_PATIENCE_FACTOR) : usual;
    }
}
