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
import bench.run.budget.EarlyStops;
import bench.run.monitor.InvariantChecker;
import bench.run.simulation.SimulatedLauncher;

/**
 * Runs the nodes of a {@link ReplayPlan} again, one after the other, while they record their stacks. The original run's
 * journal stands in for the network, the clients and all other nodes. An instance replays one node.
 *
 * <p>A recorded stack counts only if its node has, up to that point, sent the same messages as in the original run.
 */
public final class StackReplay {

    /** If the original run has shown that a node loops, the replay stops that loop after this much processor time. */
    public static final Duration KNOWN_LOOP_TIMEOUT = Duration.ofMillis(200);

    /** The speed of a clock that is not skewed. */
    private static final int NORMAL_SPEED_PERCENT = 100;

    private final String id;
    private final ReplayPlan plan;
    private final SimulatedLauncher launcher;
    private final RecordedStacks stacks;
    private final NodeReplay node;

    /** The node's latest start, or null before the first. It is known before the node has finished its first turn. */
    private volatile SimulatedNode latestStart;

    /** The target of the latest clock fault of each type. The journal names a target only where a fault begins. */
    private final Map<FaultType, FaultTarget> clockFaults = new HashMap<>();

    private StackReplay(
            String id, ReplayPlan plan, TestOptions options, Player player, NodeDisks disks, RecordedStacks stacks) {
        NodeFactory instrumented = player.nodes().reportingLines();
        NodeFactory factory =
                instrumented.madeBy(nodeContext -> {
                    latestStart = instrumented.create(nodeContext.with(stacks.listener(id)));
                    return latestStart;
                });
        Journal noJournal = Journal.NOBODY; // the messages are compared with the original run, and not stored
        List<Supplier<InvariantChecker.Condition>> noInvariants = List.of();

        this.id = id;
        this.plan = plan;
        this.launcher =
                new SimulatedLauncher(
                        options, factory, disks::of, noJournal, player.patience(), noInvariants, EarlyStops.NONE);
        this.stacks = stacks;
        this.node = new NodeReplay(id, plan, launcher, disks, stacks);
    }

    /**
     * Replays a plan until its {@link ReplayBudget} ends, and returns whether all nodes behaved as in the original run
     * up to there.
     *
     * @param stacks      receives what the nodes record
     * @param loopingTurn the {@linkplain NodeFailure#loopingTurn turn} in which a node of the original run looped until
     *                    the simulator gave up; empty if none did
     */
    public static boolean replayAndCompare(
            ReplayPlan plan, TestOptions options, Player player, RecordedStacks stacks, Optional<String> loopingTurn) {
        boolean allMatch = true;
        int laterNodes = plan.nodes().size();
        try (NodeDisks disks = NodeDisks.temporary()) {
            for (String id : plan.nodes()) {
                if (plan.budget().isExhausted()) {
                    break;
                }
                laterNodes--;
                plan.budget().reserveFor(laterNodes);
                boolean matches = new StackReplay(id, plan, options, player, disks, stacks).replayNode(loopingTurn);
                allMatch = allMatch && matches;
            }
        }
        return allMatch;
    }

    /**
     * Replays the node, confirms the stacks of the messages that it has repeated, and drops what may differ from the
     * original run. Returns whether the node has sent the same messages, and has ended as in that run.
     */
    private boolean replayNode(Optional<String> loopingTurn) {
        plan.budget().whenExhausted(this::cancelTurn);
        if (loopingTurn.isPresent()) {
            node.onLastStep(() -> launcher.expectLoop(KNOWN_LOOP_TIMEOUT));
        }
        Optional<NodeFailure> failure = runUnderWatchdog();
        boolean isCutShort = plan.budget().isExhausted();
        boolean endsAlike = failure.flatMap(NodeFailure::loopingTurn).equals(loopingTurn);

        stacks.confirm(node.repeatedMessages());
        if (!node.matchesOriginal()) {
            stacks.forgetStalls(id);
        }
        boolean showsEndOfRun = !isCutShort && endsAlike && node.matchesOriginal() && plan.reachesEnd(id);
        if (!showsEndOfRun) {
            stacks.forgetThreads(id);
        }

        boolean isPartial = isCutShort || !plan.hasAllSteps(id); // such a replay need not reach the loop
        return node.matchesOriginal() && (endsAlike || isPartial);
    }

    /** Stops the node, which would otherwise finish its turn, however long that is. */
    private void cancelTurn() {
        if (latestStart != null) {
            latestStart.cancel();
        }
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

    /** Schedules the planned steps, runs them, and finally kills the node. */
    private void runEventLoop() {
        // Faults are scheduled first, so that a fault precedes a node's step at the same time, such as its kill.
        armKillPoints();
        for (Step step : plan.startsAndFaults()) {
            launcher.loop.at(step.nanos(), () -> applyStartOrFault(step.event()));
        }
        node.schedule();

        try {
            launcher.loop.runUntil(node::isOver);
        } finally {
            node.kill();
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

    private void applyStartOrFault(Event event) {
        switch (event) {
            case Event.NodeChange start -> startOrSkip(start.node());
            case Event.Fault fault -> applyFault(fault);
            default -> throw new IllegalArgumentException(event.toString());
        }
    }

    /**
     * Starts the node, or tells the launcher that a start is left out. The random numbers of a node depend on how many
     * starts came before it, so every start must be counted, in the original order.
     */
    private void startOrSkip(String starting) {
        if (starting.equals(id) && plan.covers(id, launcher.loop.now())) {
            node.advance();
        } else {
            launcher.skipStart(starting);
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
        if (target instanceof Skew(String skewed, long leapMillis, int percent) && skewed.equals(id)) {
            node.skew(TimeUnit.MILLISECONDS.toNanos(leapMillis), percent);
        } else if (target instanceof ClockStep(String stepped, long backMillis)) {
            launcher.wallClocks.setLag(stepped, TimeUnit.MILLISECONDS.toNanos(backMillis));
        }
    }

    private void endClockFault(FaultTarget target) {
        if (target instanceof Skew(String skewed, _, _) && skewed.equals(id)) {
            node.skew(0, NORMAL_SPEED_PERCENT);
        } else if (target instanceof ClockStep(String stepped, _)) {
            launcher.wallClocks.setLag(stepped, 0);
        }
    }
}
