package bench.engine.replay;

import module java.base;
import bench.engine.replay.NodeTimeline.Step;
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
 * Runs some nodes of a finished run again, while they record their stacks. A {@link ReplayPlan} says which nodes, and
 * how far. The original run's journal stands in for the network, the clients and all other nodes.
 *
 * <p>A recorded stack counts only if its node has, up to that point, sent the same messages as in the original run.
 */
public final class StackReplay {

    /** The speed of a clock that is not skewed. */
    private static final int NORMAL_SPEED_PERCENT = 100;

    private final ReplayPlan plan;
    private final SimulatedLauncher launcher;
    private final RecordedStacks stacks;
    private final Map<String, NodeReplay> nodes = new LinkedHashMap<>();

    /** The target of the latest fault of each type. The journal names a target only where a fault begins. */
    private final Map<FaultType, FaultTarget> faultTargets = new HashMap<>();

    private StackReplay(ReplayPlan plan, SimulatedLauncher launcher, NodeDisks disks, RecordedStacks stacks) {
        this.plan = plan;
        this.launcher = launcher;
        this.stacks = stacks;
        for (String id : plan.nodes()) {
            nodes.put(id, new NodeReplay(id, plan, launcher, disks, stacks, this::stopIfAllAreOver));
        }
    }

    /**
     * Replays a plan, and returns whether all nodes behaved as in the original run. The replay ends early if it
     * exhausts its {@link ReplayBudget}.
     *
     * @param stacks      receives what the nodes record
     * @param loopingTurn the {@linkplain NodeFailure#loopingTurn turn} in which a node of the original run looped until
     *                    the simulator gave up; empty if none did
     */
    public static boolean play(
            ReplayPlan plan, TestOptions options, Player player, RecordedStacks stacks, Optional<String> loopingTurn) {
        Map<String, SimulatedNode> startedNodes = new HashMap<>();
        NodeFactory recording = recordingNodes(player, stacks, startedNodes);

        try (NodeDisks disks = NodeDisks.temporary()) {
            SimulatedLauncher launcher =
                    new SimulatedLauncher(options, recording, disks::of, Journal.NOBODY, player.patience(), List.of());
            StackReplay replay = new StackReplay(plan, launcher, disks, stacks);
            plan.replayBudget().whenExhausted(() -> cancel(launcher, startedNodes.values()));

            Optional<NodeFailure> failure =
                    Simulator.watch(launcher, TestRun.Observer.NOBODY, replay::run, Optional::of);
            boolean endsAlike = failure.flatMap(NodeFailure::loopingTurn).equals(loopingTurn);
            replay.keepTrustworthyRecords(endsAlike);

            boolean sentSameMessages = replay.nodes.values().stream().allMatch(NodeReplay::matchesOriginal);
            return sentSameMessages && (endsAlike || plan.isPartial()); // a partial replay need not reach the loop
        }
    }

    /** Returns a factory whose nodes report their lines and stacks. It puts each new node into {@code startedNodes}. */
    private static NodeFactory recordingNodes(
            Player player, RecordedStacks stacks, Map<String, SimulatedNode> startedNodes) {
        NodeFactory instrumented = player.nodes().reportingLines();
        return instrumented.madeBy(nodeContext -> {
            SimulatedNode node = instrumented.create(nodeContext.with(stacks.listener(nodeContext.id())));
            startedNodes.put(nodeContext.id(), node);
            return node;
        });
    }

    private static void cancel(SimulatedLauncher launcher, Collection<SimulatedNode> nodes) {
        launcher.loop.stop();
        nodes.forEach(SimulatedNode::cancel); // otherwise a node would finish its turn, however long that is
    }

    /**
     * Confirms the stacks of the messages that were repeated, and drops what may differ from the original run.
     *
     * @param endsAlike whether both runs ended in the same loop, or both without a loop
     */
    private void keepTrustworthyRecords(boolean endsAlike) {
        nodes.forEach((id, node) -> {
            stacks.confirm(node.repeatedMessages());
            if (!node.matchesOriginal()) {
                stacks.forgetStalls(id);
            }
            boolean showsEndOfRun = endsAlike && node.matchesOriginal() && plan.reachesEnd(id);
            if (!showsEndOfRun) {
                stacks.forgetThreads(id);
            }
        });
    }

    /** Runs the event loop to its end. The result is always empty: only the simulator's watchdog reports a failure. */
    private Optional<NodeFailure> run() {
        // Faults are scheduled first, so that a fault precedes a node's step at the same time, such as its kill.
        armKillPoints();
        for (Step step : plan.startsAndFaults()) {
            launcher.loop.at(step.nanos(), () -> applyStartOrFault(step.event()));
        }
        nodes.values().forEach(NodeReplay::schedule);
        launcher.loop.soon(this::stopIfAllAreOver);

        try {
            launcher.loop.run();
            return Optional.empty();
        } finally {
            nodes.values().forEach(NodeReplay::kill);
        }
    }

    /**
     * Makes nodes halt at the places where the original run killed them in the middle of a turn. Halting is enough,
     * because the kill itself is among the node's own steps.
     */
    private void armKillPoints() {
        PlannedKills kills = new PlannedKills(launcher.loop, _ -> {});
        for (Step step : plan.startsAndFaults()) {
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

    private void applyStartOrFault(Event event) {
        switch (event) {
            case Event.NodeChange start -> startOrSkip(start.node());
            case Event.Fault fault -> inject(fault);
            default -> throw new IllegalArgumentException(event.toString());
        }
    }

    /**
     * Starts a node, or tells the launcher that its start is left out. The random numbers of a node depend on how many
     * starts came before it, so every start must be counted, in the original order.
     */
    private void startOrSkip(String id) {
        if (plan.covers(id, launcher.loop.now())) {
            nodes.get(id).advance();
        } else {
            launcher.skip(id);
        }
    }

    /** Applies a clock fault. Other faults need no action: a node's steps already show all that they did to it. */
    private void inject(Event.Fault fault) {
        if (fault.begins()) {
            faultTargets.put(fault.type(), fault.target());
        }
        boolean affectsClock =
                switch (fault.type()) {
                    case CLOCK, CLOCK_BACK -> true;
                    case PARTITION, KILL, PAUSE, LOSS, DUPLICATE, REORDER, SLOW, HOLD, DROP -> false;
                };
        if (affectsClock) {
            setClock(faultTargets.get(fault.type()), fault.begins());
        }
    }

    /** Applies a clock fault to its target if {@code begins} is true, and otherwise ends that fault. */
    private void setClock(FaultTarget target, boolean begins) {
        if (target instanceof Skew(String id, long leapMillis, int percent) && nodes.containsKey(id)) {
            long leapNanos = begins ? TimeUnit.MILLISECONDS.toNanos(leapMillis) : 0;
            nodes.get(id).skew(leapNanos, begins ? percent : NORMAL_SPEED_PERCENT);
        } else if (target instanceof ClockStep(String id, long backMillis)) {
            long lagNanos = begins ? TimeUnit.MILLISECONDS.toNanos(backMillis) : 0;
            launcher.wallClocks.setLag(id, lagNanos);
        }
    }
}
