package bench.engine.replay;

import module java.base;
import bench.engine.sim.Player;
import bench.history.ClockStep;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.KillPoint;
import bench.history.Skew;
import bench.net.nemesis.PlannedKills;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.SimulatedNode;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.simulation.SimulatedLauncher;

/**
 * Runs the nodes of a {@link ReplayPlan} while they record their stacks. The journal stands in for the network, the
 * clients and all other nodes. A stack counts only if its node has so far done the same as in the original run.
 */
public final class StackReplay {

    private static final int EXACT_PERCENT = 100;

    private final ReplayPlan plan;
    private final SimulatedLauncher launcher;
    private final Map<String, NodeReplay> nodes = new LinkedHashMap<>();

    /** The journal names the target of a fault only where it begins. */
    private final Map<FaultType, FaultTarget> targets = new HashMap<>();

    private StackReplay(ReplayPlan plan, SimulatedLauncher launcher, NodeDisks disks, RecordedStacks stacks) {
        this.plan = plan;
        this.launcher = launcher;
        plan.steps
                .keySet()
                .forEach(
                        id -> nodes.put(id, new NodeReplay(id, plan, launcher, disks, stacks, this::stopIfAllAreOver)));
    }

    /**
     * Returns whether no node behaved differently. The replay ends early if it exhausts its {@link ReplayBudget}.
     *
     * @param loopingTurn the {@linkplain NodeFailure#loopingTurn turn} in which the run was given up, if it was
     */
    public static boolean play(
            ReplayPlan plan, TestOptions options, Player player, RecordedStacks stacks, Optional<String> loopingTurn) {
        NodeFactory probed = player.nodes().reportingLines();
        Map<String, SimulatedNode> running = new HashMap<>();
        NodeFactory recording =
                probed.madeBy(around -> {
                    SimulatedNode node = probed.create(around.with(stacks.listener(around.id())));
                    running.put(around.id(), node);
                    return node;
                });
        try (NodeDisks disks = NodeDisks.temporary()) {
            StackReplay replay =
                    new StackReplay(
                            plan,
                            new SimulatedLauncher(
                                    options, recording, disks::of, Journal.NOBODY, player.patience(), List.of()),
                            disks,
                            stacks);
            plan.replayBudget()
                    .whenExhausted(() -> {
                        replay.launcher.loop.stop();
                        running.values().forEach(SimulatedNode::cancel); // a long turn would go on otherwise
                    });
            boolean endsAlike =
                    Simulator.watch(replay.launcher, TestRun.Observer.NOBODY, replay::run, Optional::of)
                            .flatMap(NodeFailure::loopingTurn)
                            .equals(loopingTurn);
            replay.nodes.forEach((id, node) -> {
                stacks.confirm(node.repeated());
                if (!node.isSame()) {
                    stacks.forgetStalls(id);
                }
                if (!endsAlike || !node.isSame() || !plan.reachesEnd(id)) {
                    stacks.forgetThreads(id);
                }
            });
            return (endsAlike || plan.isPartial()) && replay.nodes.values().stream().allMatch(NodeReplay::isSame);
        }
    }

    /** Faults are scheduled first, so one comes before a node's own step at the same time, such as its kill. */
    private Optional<NodeFailure> run() {
        planKillsInsideSteps();
        plan.surroundings.forEach(step -> launcher.loop.at(step.nanos(), () -> apply(step.event())));
        nodes.values().forEach(NodeReplay::schedule);
        launcher.loop.soon(this::stopIfAllAreOver);
        try {
            launcher.loop.run();
            return Optional.empty();
        } finally {
            nodes.values().forEach(NodeReplay::kill);
        }
    }

    /** These only stop a node. Its own steps have the kill. */
    private void planKillsInsideSteps() {
        PlannedKills kills = new PlannedKills(launcher.loop, _ -> {});
        for (NodeTrace.Step step : plan.surroundings) {
            if (step.event() instanceof Event.Fault(_, _, _, KillPoint point)) {
                kills.add(step.nanos(), point);
                launcher.connect(kills);
            }
        }
    }

    private void stopIfAllAreOver() {
        if (nodes.values().stream().allMatch(NodeReplay::isOver)) {
            launcher.loop.stop();
        }
    }

    /** Nodes restart in their original order, because their random numbers depend on it. */
    private void apply(Event event) {
        switch (event) {
            case Event.NodeChange(String id, _, _) when plan.covers(id, launcher.loop.now()) -> nodes.get(id).advance();
            case Event.NodeChange start -> launcher.skip(start.node());
            case Event.Fault fault -> inject(fault);
            default -> throw new IllegalArgumentException(event.toString());
        }
    }

    private void inject(Event.Fault fault) {
        if (fault.begins()) {
            targets.put(fault.type(), fault.target());
        }
        Consumer<FaultTarget> effect =
                switch (fault.type()) {
                    case CLOCK, CLOCK_BACK -> target -> setClock(target, fault.begins());
                    // A node's own steps show all that these do to it.
                    case PARTITION, KILL, PAUSE, LOSS, DUPLICATE, REORDER, SLOW, HOLD, DROP -> _ -> {};
                };
        effect.accept(targets.get(fault.type()));
    }

    private void setClock(FaultTarget target, boolean begins) {
        if (target instanceof Skew(String id, long leapMillis, int percent) && nodes.containsKey(id)) {
            nodes.get(id).skew(begins ? nanos(leapMillis) : 0, begins ? percent : EXACT_PERCENT);
        } else if (target instanceof ClockStep(String id, long backMillis)) {
            launcher.wallClocks.setLag(id, begins ? nanos(backMillis) : 0);
        }
    }

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
