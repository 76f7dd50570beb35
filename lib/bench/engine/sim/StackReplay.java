package bench.engine.sim;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.report.explain.source.RecordedStacks;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;

/**
 * Replays a run while its nodes record their stacks, and checks that it is the same run. Log lines are not compared,
 * because they may contain addresses and temporary paths.
 */
public final class StackReplay {

    private final List<Timed> original = new ArrayList<>();
    private final int maxEvents;
    private final Optional<String> loopingTurn;
    private int matched;
    private boolean hasDiverged;
    /** The original run ends where it was given up. */
    private boolean isOriginalOver;
    private boolean isReplayOver;
    private EventLoop loop;

    private record Timed(long nanos, Event event) {
    }

    /**
     * Reads the original journal.
     *
     * @param maxEvents   the length of the longest journal that is worth a replay
     * @param loopingTurn the {@linkplain Simulator#loopingTurn turn} in which the run was given up, if it was
     */
    public StackReplay(Consumer<Journal> events, int maxEvents, Optional<String> loopingTurn) {
        this.maxEvents = maxEvents;
        this.loopingTurn = loopingTurn;
        events.accept((nanos, event) -> {
            isOriginalOver |= isCrash(event);
            if (!isOriginalOver && !(event instanceof Event.Log) && !isTooLong()) {
                original.add(new Timed(nanos, event));
            }
        });
    }

    private static boolean isCrash(Event event) {
        return event instanceof Event.NodeChange change && change.state() == Event.State.CRASHED;
    }

    public boolean isTooLong() {
        return original.size() > maxEvents;
    }

    /**
     * Plays the run again, once, and returns whether its journal equals the original. After a looping node is killed,
     * the others go on for a moment that depends on the machine. Such runs must agree as far as both go, and must be
     * given up in the same turn.
     */
    public boolean play(TestOptions options, Player player, RecordedStacks stacks) {
        NodeFactory nodes = player.nodes().madeBy(around -> {
            loop = around.loop();
            return player.nodes().create(around.with(stacks.listener(around.id())));
        });
        TestRun.Outcome outcome;
        try (NodeDisks disks = NodeDisks.temporary()) {
            outcome = Simulator.run(options, nodes, disks::of, this::compare, TestRun.Observer.NOBODY,
                    player.patience());
        }
        synchronized (this) {
            return !hasDiverged && (loopingTurn.isEmpty() ? outcome.broken() == null && matched == original.size()
                    : loopingTurn.equals(Optional.ofNullable(outcome.broken()).flatMap(Simulator::loopingTurn)));
        }
    }

    private synchronized void compare(long nanos, Event event) {
        isReplayOver |= loopingTurn.isPresent() && (matched == original.size() || isCrash(event));
        if (isReplayOver || event instanceof Event.Log) {
            return;
        }
        if (matched < original.size() && original.get(matched).equals(new Timed(nanos, event))) {
            matched++;
        } else {
            hasDiverged = true;
            isReplayOver = true;
            Optional.ofNullable(loop).ifPresent(EventLoop::stop);
        }
    }
}
