package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.trace.Replay;

/** Chooses the waits and stalls of a replay that are worth a step. */
record Pauses(Replay replay, TurnPlaces places, Set<Frame> plumbing) {

    /** Shrinking leaves at most this many stalls, as a rule, and the failure needs each of them. */
    private static final int FEW_STALLS = 4;

    /** Each entry with the lines that have led to it, unless the step of a message has those. */
    SequencedMap<Entry.Replayed, List<Frame>> entries() {
        SequencedMap<Entry.Replayed, List<Frame>> entries = new LinkedHashMap<>();
        Map<Turn, Stall> stalls = ofThreads();
        WaitGraph waits = new WaitGraph();
        Map<Map.Entry<String, Task>, Set<Frame>> linesOfTasks = new HashMap<>();
        for (Turn turn : replay.turns()) {
            waits.add(turn);
            var lines = linesOfTasks.computeIfAbsent(Map.entry(turn.node(), turn.task()), _ -> new LinkedHashSet<>());
            lines.addAll(turn.lines());
            if (stalls.containsKey(turn)) {
                entries.put(
                        places.entryAfter(turn, new Entry.Stalls(stalls.get(turn))),
                        turn.task().origin() instanceof Cause.Arrival ? List.of() : List.copyOf(lines));
            } else if (turn.waitsFor().filter(Pauses::isWorthAStep).isPresent() && !waits.from(turn).endsWithStall()) {
                entries.put(places.entryAfter(turn, new Entry.Waits(waits.from(turn))), List.copyOf(lines));
            }
        }
        ofGoroutines().forEach(stall -> entries.put(places.entryOf(stall, entries.size()), List.of()));
        return entries;
    }

    /** The messages of a call show that its task waits, and the times show a sleep. */
    private static boolean isWorthAStep(Wait wait) {
        return wait.target() instanceof Wait.Lock || wait.target() instanceof Wait.BlockingSleep;
    }

    /** By the turn that each ends. */
    private Map<Turn, Stall> ofThreads() {
        List<ThreadStall> all =
                IntStream.range(0, replay.turns().size())
                        .boxed()
                        .flatMap(index -> ThreadStall.following(replay.turns(), index).stream())
                        .toList();
        Map<Turn, Stall> shown = new IdentityHashMap<>();
        all.stream()
                .filter(it -> all.size() <= FEW_STALLS && it.letsAnotherRun() || it.matters(plumbing))
                .forEach(it -> shown.put(it.before(), it.stall()));
        return shown;
    }

    /** Those during which their node has taken a turn. */
    private Stream<Stall> ofGoroutines() {
        Map<String, TreeSet<Long>> times =
                replay.turns().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Turn::node,
                                        Collectors.mapping(Turn::nanos, Collectors.toCollection(TreeSet::new))));
        return replay.stalls().stream()
                .filter(stall ->
                        !stall.stack().isEmpty()
                                && times.containsKey(stall.node())
                                && times.get(stall.node()).higher(stall.beginNanos()) instanceof Long next
                                && next < stall.endNanos());
    }
}
