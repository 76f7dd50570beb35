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
 * Replays a run, or the start of a long one, while its nodes record their stacks. A stack is kept only if the
 * {@link ReplayMatcher} shows that it belongs to a message of the original run.
 */
public final class StackReplay {

    /** The original journal, up to the limit or a crash. */
    private final List<Timed> original = new ArrayList<>();
    private final int maxEvents;
    private final Optional<String> loopingTurn;
    private final ReplayMatcher matcher = new ReplayMatcher();
    private boolean isCut;
    private int replayedEvents;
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
                    matcher.expect(event);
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

    /** The time of the last event that is replayed. */
    public long endNanos() {
        return original.isEmpty() ? 0 : original.getLast().nanos;
    }

    /** Passes on the part of the journal that is replayed. */
    public void events(Journal journal) {
        original.forEach(each -> journal.record(each.nanos, each.event));
    }

    /**
     * Plays the run again, once, and returns whether no node behaved differently. After a looping node is killed,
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
            stacks.forgetMessages(matcher.unmatched());
            return !matcher.hasDiverged() && (loopingTurn.isEmpty() ? isCut || matcher.isComplete()
                    : loopingTurn.equals(Optional.ofNullable(outcome.broken()).flatMap(Simulator::loopingTurn)));
        }
    }

    private synchronized void compare(long nanos, Event event) {
        if (isOver || event instanceof Event.Log) {
            return;
        }
        isOver = loopingTurn.isPresent() && isCrash(event);
        if (!isOver) {
            matcher.observe(event);
            isOver = ++replayedEvents > original.size();
        }
        if (isOver && loop != null && (matcher.hasDiverged() || loopingTurn.isEmpty() || replayedEvents > maxEvents)) {
            loop.stop();
        }
    }
}
