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
     * The stall of a Java thread.
     *
     * @param before    what the thread did up to the stall
     * @param meanwhile the turns of the node's other threads during the stall
     * @param after     what the thread did after the stall, until it next waited
     */
    private record ThreadStall(Turn before, List<Turn> meanwhile, Turn after) {

        Stall toStall() {
            return new Stall(before.node(), before.nanos(), after.nanos(), before.task().origin(), stack());
        }

        /** Returns where the thread was stalled, innermost frame first. */
        List<Frame> stack() {
            return before.waitsFor().orElseThrow().stack();
        }

        /** Whether another thread has executed any of the user's code during the stall. */
        boolean letsAnotherThreadRun() {
            return meanwhile.stream().anyMatch(other -> !other.lines().isEmpty());
        }

        /** Whether the thread changes state, logs a line, or waits for a lock once it continues. */
        boolean actsAfterwards() {
            boolean waitsForLock = after.waitsFor().filter(wait -> wait.target() instanceof Wait.Lock).isPresent();
            return !after.effects().isEmpty() || !after.logged().isEmpty() || waitsForLock;
        }
    }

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
        Map<Turn, Stall> chosen = new IdentityHashMap<>();
        for (int i = 0; i < turns.size(); i++) {
            threadStallAfter(i)
                    .filter(stall -> (isShrunk() && stall.letsAnotherThreadRun()) || mayCauseRace(stall))
                    .ifPresent(stall -> chosen.put(stall.before, stall.toStall()));
        }
        return chosen;
    }

    private boolean isShrunk() {
        return stallsOfGoroutines.size() <= MAX_STALLS_OF_SHRUNK_RUN;
    }

    /**
     * Returns the stall that follows the turn with this index. Empty unless the turn ends with a stall in the user's
     * code, and the thread later continues.
     */
    private Optional<ThreadStall> threadStallAfter(int index) {
        Turn before = turns.get(index);
        if (!endsWithStallInUserCode(before)) {
            return Optional.empty();
        }

        List<Turn> meanwhile = new ArrayList<>();
        for (Turn next : turns.subList(index + 1, turns.size())) {
            if (!next.node().equals(before.node())) {
                continue;
            }
            if (next.task().number() == before.task().number()) {
                // If this turn does not follow a stall, the node has restarted, and another thread has the number.
                return next.followsStall() ? Optional.of(new ThreadStall(before, meanwhile, next)) : Optional.empty();
            }
            meanwhile.add(next);
        }
        return Optional.empty();
    }

    private static boolean endsWithStallInUserCode(Turn turn) {
        return turn.waitsFor().filter(wait -> wait.isStall() && !wait.stack().isEmpty()).isPresent();
    }

    /**
     * Whether another thread has changed what the stalled thread may have read, or has got ahead of what the stalled
     * thread does next. The dispatch lines rarely use shared data.
     */
    private boolean mayCauseRace(ThreadStall stall) {
        boolean isStalledOutsideDispatch = !dispatchLines.containsAll(stall.stack());
        boolean othersChangeState = stall.meanwhile.stream().anyMatch(other -> !other.effects().isEmpty());
        if (othersChangeState) {
            return stall.actsAfterwards() || isStalledOutsideDispatch;
        }

        boolean othersRunOutsideDispatch =
                stall.meanwhile.stream().anyMatch(other -> !dispatchLines.containsAll(other.lines()));
        return stall.actsAfterwards() && isStalledOutsideDispatch && othersRunOutsideDispatch;
    }

    /**
     * Returns the stalls of goroutines in the user's code. Of many, it returns only those during which their node has
     * taken a turn.
     */
    private List<Stall> goroutineStalls() {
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
            if (isShrunk() || (nextTurnNanos != null && nextTurnNanos < stall.endNanos())) {
                chosen.add(stall);
            }
        }
        return chosen;
    }
}
