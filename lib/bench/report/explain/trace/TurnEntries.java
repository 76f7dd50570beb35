package bench.report.explain.trace;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Event;
import bench.node.stack.Stall;

/** Links the turns of a replay to the entries of a timeline, and makes entries of what the journal does not have. */
final class TurnEntries {
    /** The lines with which a program takes any message, such as its main loop. A script leaves that to the helper. */
    final Set<Frame> plumbing = new HashSet<>();
    /** The lines that a script executes before it gets init. */
    final SequencedSet<Frame> startLines = new LinkedHashSet<>();
    /** By line, the types of message for which it was executed. */
    final Map<Frame, Set<String>> typesByLine = new HashMap<>();
    /** By line, how many turns have executed it. */
    final Map<Frame, Integer> turnsByLine = new HashMap<>();
    /** The timers that have changed something or timed out, and the stalls during which their node went on. */
    final List<Entry> active = new ArrayList<>();
    /** The timers that have executed lines, but have neither changed nor sent anything. */
    final List<Entry> idle = new ArrayList<>();

    private final Timeline timeline;

    TurnEntries(Timeline timeline, Replay replay) {
        this.timeline = timeline;
        Map<String, NavigableSet<Long>> turnTimes = new HashMap<>();
        for (Turn turn : replay.turns()) {
            turnTimes.computeIfAbsent(turn.node(), _ -> new TreeSet<>()).add(turn.nanos());
            List<Entry> logs = turn.logged().isEmpty() ? List.of() : timeline.at(turn.nanos()).stream()
                    .filter(entry -> entry.event instanceof Event.Log log && log.node().equals(turn.node())
                            && turn.logged().containsKey(log.line())).toList();
            List<Entry> output = Stream.concat(logs.stream(),
                    turn.sent().stream().map(timeline.messages::get).filter(Objects::nonNull)).toList();
            output.forEach(entry -> entry.sentIn = turn);
            turn.lines().forEach(line -> turnsByLine.merge(line, 1, Integer::sum));
            switch (turn.trigger()) {
                case START -> startLines.addAll(turn.lines());
                case MESSAGE -> link(timeline.messages.get(turn.message().orElseThrow()), turn);
                case TIMER, END_OF_PAUSE -> addTimer(turn, output);
            }
        }
        replay.stalls().stream().filter(stall -> !stall.stack().isEmpty() && !turnTimes
                        .getOrDefault(stall.node(), new TreeSet<>())
                        .subSet(stall.beginNanos(), false, stall.endNanos(), false).isEmpty())
                .forEach(this::addStall);
    }

    private void link(Entry message, Turn turn) {
        if (message == null) {
            return; // the timeline of a very long run has only a part of it
        }
        (message.turn != null && message.duplicate != null ? message.duplicate : message).turn = turn;
        if (!message.isInit()) {
            turn.lines().forEach(line -> typesByLine.computeIfAbsent(line, _ -> new HashSet<>()).add(message.type));
        } else if (turn.fields().isEmpty()) {
            plumbing.addAll(turn.lines());
        }
    }

    /** A timer stands before what it has logged or sent. */
    private void addTimer(Turn turn, List<Entry> output) {
        Optional<Entry> first = output.stream().min(Comparator.comparingLong(entry -> entry.sentPosition));
        Entry entry = new Entry(null, turn.node(), turn.node(),
                first.map(own -> own.sentPosition).orElseGet(() -> timeline.positionAfter(turn.nanos())),
                first.map(own -> own.sentNanos).orElse(turn.nanos()));
        entry.turn = turn;
        if (!turn.effects().isEmpty() || turn.timeout().isPresent()) {
            active.add(entry);
        } else if (turn.sent().isEmpty() && timeline.nodeCount() > 1 && !plumbing.containsAll(turn.lines())) {
            idle.add(entry);
        }
    }

    /** A goroutine belongs to the operation whose message had just arrived when it was started. */
    private void addStall(Stall stall) {
        Entry entry = new Entry(null, stall.node(), stall.node(), timeline.positionAfter(stall.beginNanos()),
                stall.beginNanos());
        entry.stall = stall;
        timeline.at(stall.startedNanos()).stream().filter(each -> each.hasArrived && each.dest.equals(stall.node()))
                .findFirst().ifPresent(entry::belongTo);
        active.add(entry);
    }
}
