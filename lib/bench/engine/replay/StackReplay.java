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
import bench.run.monitor.InvariantChecker;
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

    /** The target of the latest clock fault of each type. The journal names a target only where a fault begins. */
    private final Map<FaultType, FaultTarget> clockFaults = new HashMap<>();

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
    public static boolean replayAndCompare(
            ReplayPlan plan, TestOptions options, Player player, RecordedStacks stacks, Optional<String> loopingTurn) {
        Map<String, SimulatedNode> latestStarts = new HashMap<>();
        NodeFactory instrumented = player.nodes().reportingLines();
        NodeFactory factory =
                instrumented.madeBy(nodeContext -> {
                    SimulatedNode node = instrumented.create(nodeContext.with(stacks.listener(nodeContext.id())));
                    latestStarts.put(nodeContext.id(), node);
                    return node;
                });

        try (NodeDisks disks = NodeDisks.temporary()) {
            Journal noJournal = Journal.NOBODY; // the messages are compared with the original run, and not stored
            List<Supplier<InvariantChecker.Condition>> noInvariants = List.of();
            SimulatedLauncher launcher =
                    new SimulatedLauncher(options, factory, disks::of, noJournal, player.patience(), noInvariants);
            StackReplay replay = new StackReplay(plan, launcher, disks, stacks);
            plan.replayBudget().whenExhausted(() -> cancel(launcher, latestStarts.values()));

            Optional<NodeFailure> failure = replay.runUnderWatchdog();
            boolean endsAlike = failure.flatMap(NodeFailure::loopingTurn).equals(loopingTurn);
            replay.keepTrustworthyRecords(endsAlike);
            return replay.matchesOriginal(endsAlike);
        }
    }

    private static void cancel(SimulatedLauncher launcher, Collection<SimulatedNode> nodes) {
        launcher.loop.stop();
        nodes.forEach(SimulatedNode::cancel); // otherwise a node would finish its turn, however long that is
    }

    /**
     * Whether all nodes have sent the same messages as in the original run, and the replay has ended as that run did.
     *
     * @param endsAlike whether both runs ended in the same loop, or both without a loop
     */
    private boolean matchesOriginal(boolean endsAlike) {
        boolean sentSameMessages = nodes.values().stream().allMatch(NodeReplay::matchesOriginal);
        return sentSameMessages && (endsAlike || plan.isPartial()); // a partial replay need not reach the loop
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

    /**
     * Runs the replay on a simulator thread, and waits for its end. Returns a failure if the simulator has abandoned
     * the replay, because a node is stuck or cannot be simulated.
     */
    private Optional<NodeFailure> runUnderWatchdog() {
        Callable<Optional<NodeFailure>> runToEnd =
                () -> {
                    runEventLoop();
                    return Optional.empty();
                };
        Function<NodeFailure, Optional<NodeFailure>> ifAbandoned = Optional::of;
        return Simulator.watch(launcher, TestRun.Observer.NOBODY, runToEnd, ifAbandoned);
    }

    /** Schedules the planned steps, runs them, and finally kills the nodes. */
    private void runEventLoop() {
        // Faults are scheduled first, so that a fault precedes a node's step at the same time, such as its kill.
        armKillPoints();
        for (Step step : plan.startsAndFaults()) {
            launcher.loop.at(step.nanos(), () -> applyStartOrFault(step.event()));
        }
        nodes.values().forEach(NodeReplay::schedule);
        launcher.loop.soon(this::stopIfAllAreOver);

        try {
            launcher.loop.run();
        } finally {
            nodes.values().forEach(NodeReplay::kill);
        }
    }

    /**
     * Makes nodes halt at the places where the original run killed them in the middle of a turn. Halting is enough,
     * because the kill itself is among the node's own steps.
     */
    private void armKillPoints() {
        PlannedKills kills = new PlannedKills(launcher.loop, _ -> {}); // nothing to do when a node halts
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
            case Event.Fault fault -> applyFault(fault);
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
            launcher.skipStart(id);
        }
    }

    /**
     * Begins or ends a fault, if it affects a clock. Other faults need no action: a node's steps already show all that
     * they did to the node. For example, a message that a partition dropped is not among its inputs.
     */
    private void applyFault(Event.Fault fault) {
        if (!affectsClock(fault.type())) {
            return;
        }
        if (fault.begins()) {
            clockFaults.put(fault.type(), fault.target());
            beginClockFault(fault.target());
        } else {
            endClockFault(clockFaults.get(fault.type()));
        }
    }

    private static boolean affectsClock(FaultType type) {
        return switch (type) {
            case CLOCK, CLOCK_BACK -> true;
            case PARTITION, KILL, PAUSE, LOSS, DUPLICATE, REORDER, SLOW, HOLD, DROP -> false;
        };
    }

    private void beginClockFault(FaultTarget target) {
        if (target instanceof Skew(String id, long leapMillis, int percent) && nodes.containsKey(id)) {
            nodes.get(id).skew(TimeUnit.MILLISECONDS.toNanos(leapMillis), percent);
        } else if (target instanceof ClockStep(String id, long backMillis)) {
            launcher.wallClocks.setLag(id, TimeUnit.MILLISECONDS.toNanos(backMillis));
        }
    }

    private void endClockFault(FaultTarget target) {
        if (target instanceof Skew(String id, _, _) && nodes.containsKey(id)) {
            nodes.get(id).skew(0, NORMAL_SPEED_PERCENT);
        } else if (target instanceof ClockStep(String id, _)) {
            launcher.wallClocks.setLag(id, 0);
        }
    }
}
