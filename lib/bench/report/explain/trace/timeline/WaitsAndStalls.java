package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;

/**
 * Chooses the waits and stalls of a replay that are worth a step in a trace, and makes entries of them.
 *
 * <p>A wait is the program's own doing, such as taking a lock. A stall is a short pause that the simulator injects into
 * a thread or a goroutine, to provoke a race. A run has many of both, and most of them explain nothing. Either ends a
 * turn.
 *
 * @param turns         the turns that have a place, in the order of time
 * @param dispatchLines the lines with which the program takes any message, such as its loop over stdin
 */
record WaitsAndStalls(List<Turn> turns, List<Stall> stallsOfGoroutines, TurnPlaces places, Set<Frame> dispatchLines) {

    /** Shrinking usually leaves at most this many stalls, and then the failure needs each of them. */
    private static final int MAX_STALLS_OF_SHRUNK_RUN = 4;

    private record NodeTask(String node, Task task) {}

    /**
     * Returns the chosen entries, each with the source lines that its task has executed up to there. The stall of a
     * message's handler gets no lines, because the step of the message has them.
     */
    SequencedMap<Entry.Replayed, List<Frame>> chooseEntries() {
        SequencedMap<Entry.Replayed, List<Frame>> entries = new LinkedHashMap<>();
        Map<Turn, Stall> threadStalls = threadStalls();
        WaitGraph waitGraph = new WaitGraph();
        Map<NodeTask, Set<Frame>> linesByTask = new HashMap<>();

        for (Turn turn : turns) {
            waitGraph.add(turn);
            NodeTask task = new NodeTask(turn.node(), turn.task());
            Set<Frame> linesSoFar = linesByTask.computeIfAbsent(task, _ -> new LinkedHashSet<>());
            linesSoFar.addAll(turn.lines());

            if (threadStalls.containsKey(turn)) {
                Entry.Replayed stall = places.entryAfter(turn, new Entry.Stalls(threadStalls.get(turn)));
                boolean handlesMessage = turn.task().origin() instanceof Cause.Arrival;
                entries.put(stall, handlesMessage ? List.of() : List.copyOf(linesSoFar));
            } else if (endsWithHiddenWait(turn)) {
                WaitGraph.Chain chain = waitGraph.chainFrom(turn);
                if (!chain.endsWithStall()) {
                    entries.put(places.entryAfter(turn, new Entry.Waits(chain)), List.copyOf(linesSoFar));
                }
            }
        }

        for (Stall stall : goroutineStalls()) {
            entries.put(places.entryOf(stall, entries.size()), List.of());
        }
        return entries;
    }

    /**
     * Whether a turn ends by waiting for a lock, or by blocking its whole node. Other waits need no step: the messages
     * of a call show that its task waits, and the times show a sleep.
     */
    private static boolean endsWithHiddenWait(Turn turn) {
        if (turn.waitsFor().isEmpty()) {
            return false;
        }
        Wait.Target target = turn.waitsFor().get().target();
        return target instanceof Wait.Lock || target instanceof Wait.BlockingSleep;
    }

    /** Returns the stalls of Java threads that are worth a step, by the turn that each stall ends. */
    private Map<Turn, Stall> threadStalls() {
        List<ThreadStall> stalls = new ArrayList<>();
        for (int i = 0; i < turns.size(); i++) {
            ThreadStall.following(turns, i).ifPresent(stalls::add);
        }

        boolean isShrunk = stallsOfGoroutines.size() <= MAX_STALLS_OF_SHRUNK_RUN;
        Map<Turn, Stall> chosen = new IdentityHashMap<>();
        for (ThreadStall stall : stalls) {
            if ((isShrunk && stall.letsAnotherThreadRun()) || stall.mayCauseRace(dispatchLines)) {
                chosen.put(stall.before(), stall.toStall());
            }
        }
        return chosen;
    }

    /**
     * Returns the stalls of goroutines in the user's code. Of many, it returns only those during which their node has
     * taken a turn.
     */
    private List<Stall> goroutineStalls() {
        boolean isShrunk = stallsOfGoroutines.size() <= MAX_STALLS_OF_SHRUNK_RUN;
        Map<String, NavigableSet<Long>> turnTimesByNode = new HashMap<>();
        for (Turn turn : turns) {
            turnTimesByNode.computeIfAbsent(turn.node(), _ -> new TreeSet<>()).add(turn.nanos());
        }

        List<Stall> chosen = new ArrayList<>();
        for (Stall stall : stallsOfGoroutines) {
            if (stall.stack().isEmpty() || !turnTimesByNode.containsKey(stall.node())) {
                continue;
            }
            Long nextTurnNanos = turnTimesByNode.get(stall.node()).higher(stall.beginNanos());
            if (isShrunk || (nextTurnNanos != null && nextTurnNanos < stall.endNanos())) {
                chosen.add(stall);
            }
        }
        return chosen;
    }
}
