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
 * Replays a run, or the start of a long one, while its nodes record their stacks, and checks how far it has the same
 * events in the same order.
 *
 * <p>Log lines are not compared, because they may contain addresses and temporary paths. Neither are times: each read
 * of the clock takes virtual time, and Python reads it for every import, so loading a hook can shift a whole run.
 */
public final class StackReplay {

    /** The original journal, up to the limit or a crash. */
    private final List<Timed> original = new ArrayList<>();
    private final int maxEvents;
    private final Optional<String> loopingTurn;
    private boolean isCut;
    private int matched;
    private boolean hasDiverged;
    private boolean isOver;
    private EventLoop loop;

    private record Timed(long nanos, Event event) {
    }

    /**
     * Reads the original journal.
     *
     * @param maxEvents   how many events to replay at most
     * @param loopingTurn the {@linkplain Simulator#loopingTurn turn} in which the run was given up, if it was
     */
    public StackReplay(Consumer<Journal> events, int maxEvents, Optional<String> loopingTurn) {
        this.maxEvents = maxEvents;
        this.loopingTurn = loopingTurn;
        events.accept((nanos, event) -> {
            if (!(event instanceof Event.Log)) {
                isCut |= isCrash(event) || original.size() == maxEvents;
                if (!isCut) {
                    original.add(new Timed(nanos, event));
                }
            }
        });
    }

    private static boolean isCrash(Event event) {
        return event instanceof Event.NodeChange change && change.state() == Event.State.CRASHED;
    }

    /** Whether the replay stops before the end of the original run. */
    public boolean isPartial() {
        return isCut && loopingTurn.isEmpty();
    }

    /** Passes on the original journal. From where the replay differed, it only says which messages arrived. */
    public synchronized void events(Journal journal) {
        for (int i = 0; i < original.size(); i++) {
            Timed each = original.get(i);
            if (i < matched || !hasDiverged || each.event instanceof Event.Recv) {
                journal.record(each.nanos, each.event);
            }
        }
    }

    /**
     * Plays the run again, once, and returns whether it had the events of the original. After a looping node is killed,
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
            hasDiverged |= loopingTurn.isEmpty() ? matched < original.size()
                    : !loopingTurn.equals(Optional.ofNullable(outcome.broken()).flatMap(Simulator::loopingTurn));
            return !hasDiverged;
        }
    }

    private synchronized void compare(long nanos, Event event) {
        if (isOver || event instanceof Event.Log) {
            return;
        }
        if (matched < original.size() && isSame(original.get(matched).event, event)) {
            matched++;
            return;
        }
        isOver = true;
        hasDiverged = !(isCut && matched == original.size() || loopingTurn.isPresent() && isCrash(event));
        if (loop != null && (hasDiverged || loopingTurn.isEmpty() || matched == maxEvents)) {
            loop.stop();
        }
    }

    /** Leaves out the times inside events. An operation's values are compared as part of its messages. */
    private static boolean isSame(Event one, Event other) {
        if (one instanceof Event.Operation(var op, _, _) && other instanceof Event.Operation(var again, _, _)) {
            return op.index() == again.index() && op.process() == again.process() && op.type() == again.type();
        }
        return one instanceof Event.Late late && other instanceof Event.Late again ? late.id() == again.id()
                : one.equals(other);
    }
}
