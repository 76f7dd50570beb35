package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.trace.Replay;

/**
 * Connects the turns of a replay with the entries of a {@link Timeline}.
 *
 * <p>A turn that handles an arriving message is attached to the entry of that message. Other turns, such as those of
 * timers, have no event in the journal. They get entries of their own, and so do waits and stalls.
 */
public final class TurnEntries {
    public final LineUse lineUse;

    /** The entries for turns that have changed something or timed out, and for the waits and stalls worth a step. */
    public final List<Entry.Replayed> activeEntries = new ArrayList<>();

    /** The entries for timers that have executed lines, but have neither changed nor sent anything. */
    public final List<Entry.Replayed> idleTimers = new ArrayList<>();

    private final Timeline timeline;
    private final TurnPlaces places;

    /** By message, the turn in which its receiver handled it on arrival. */
    private final Map<MessageEntry, Turn> deliveries = new HashMap<>();

    /** By message or log entry, the turn that sent or logged it. */
    private final Map<Entry, Turn> producers = new HashMap<>();

    /** In order, the turns that neither handle a message which has just arrived nor start their node. */
    private final List<Turn> unattachedTurns = new ArrayList<>();

    /** By entry, the source lines that belong to it besides those of its own turn. */
    private final Map<Entry, Set<Frame>> furtherLines = new HashMap<>();

    /** Connects the turns of a replay with a timeline, and makes the entries that only the replay shows. */
    public TurnEntries(Timeline timeline, Replay replay) {
        // A replay may go on after the timeline has ended. Its later turns have no place, so nothing may use them.
        List<Turn> recordedTurns = replay.turns().stream().filter(turn -> !timeline.isCutOff(turn.nanos())).toList();
        this.timeline = timeline;
        this.places = new TurnPlaces(timeline, recordedTurns);

        // What a node does in a row, at one moment and for one reason, counts as a single turn.
        List<Turn> turns = Turn.mergeConsecutive(Turn.withoutQueueing(recordedTurns), Turn::attribution);
        turns.forEach(this::attach);
        this.lineUse = LineUse.of(turns, deliveries, replay.hasOwnLoop());

        SequencedMap<Entry.Replayed, List<Frame>> waitsAndStalls =
                new WaitsAndStalls(recordedTurns, replay.stalls(), places, lineUse.dispatchLines()).chooseEntries();
        List<Stall> stalls = new ArrayList<>();
        for (Entry.Replayed entry : waitsAndStalls.keySet()) {
            if (entry.activity instanceof Entry.Stalls(Stall stall)) {
                stalls.add(stall);
            }
        }
        unattachedTurns.forEach(turn -> addUnattachedTurn(turn, stalls));
        waitsAndStalls.forEach(this::addWaitOrStall);
    }

    private void attach(Turn turn) {
        places.outputOf(turn).forEach(entry -> producers.put(entry, turn));

        Optional<MessageEntry> delivered = places.messageDeliveredIn(turn);
        if (delivered.isPresent() && handles(turn, delivered.get())) {
            deliveries.merge(delivered.get(), turn, Turn::followedBy);
        } else if (turn.cause() != Cause.START) {
            unattachedTurns.add(turn);
        }
    }

    /**
     * Whether a turn handles the message that woke its node. That is not so if the message's real handler has only
     * woken the task of this turn, for example by releasing a lock.
     */
    private boolean handles(Turn turn, MessageEntry message) {
        Turn firstHandler = deliveries.get(message);
        if (firstHandler == null || firstHandler.attribution().equals(turn.attribution())) {
            return true;
        }
        boolean isReply = message.request.isPresent();
        return isReply && places.ownerOf(turn).equals(message.owner);
    }

    /** Whether the replay has recorded which lines were executed. */
    public boolean hasLines() {
        return !lineUse.turnCounts().isEmpty();
    }

    /** Returns the turn that an entry stands for, or the turn that has handled the entry's message. */
    public Optional<Turn> turnAt(Entry entry) {
        if (entry instanceof Entry.Replayed replayed && replayed.activity instanceof Entry.Runs(Turn turn)) {
            return Optional.of(turn);
        }
        return Optional.ofNullable(deliveries.get(entry));
    }

    /** Returns what the {@linkplain #turnAt turn at an entry} has changed. Empty if there is no such turn. */
    public List<Turn.Effect> effectsAt(Entry entry) {
        return turnAt(entry).map(Turn::effects).orElse(List.of());
    }

    /** Whether an event is known to have left its node as it was. */
    public boolean changesNothing(Entry entry) {
        return turnAt(entry).filter(turn -> turn.change() == Turn.Change.NONE).isPresent();
    }

    /** Returns the turn in which a message was sent, or a line was logged. */
    public Optional<Turn> turnThatProduced(Entry entry) {
        return Optional.ofNullable(producers.get(entry));
    }

    /**
     * Returns the source lines that belong to an entry besides those of {@linkplain #turnAt its turn}. These are the
     * lines that led to a wait or to a timer's message, and those that a handler has executed after a wait.
     */
    public Set<Frame> furtherLinesOf(Entry entry) {
        return furtherLines.getOrDefault(entry, Set.of());
    }

    /**
     * Gives a turn an active entry if it has changed something, has timed out, or may be the other half of a race. Any
     * other turn passes its lines on to what it has sent, or else to the message that it works for.
     */
    private void addUnattachedTurn(Turn turn, List<Stall> stalls) {
        boolean mayRace = turn.sent().isEmpty() && stalls.stream().anyMatch(stall -> runsDuring(turn, stall));
        if (!turn.effects().isEmpty() || turn.timeout().isPresent() || mayRace) {
            activeEntries.add(places.entryOf(turn));
            return;
        }

        Stream<Frame> lineThatSetTimer = turn.task().setAt().stream().limit(1);
        List<Frame> lines = Stream.concat(lineThatSetTimer, turn.lines().stream()).toList();
        if (!turn.sent().isEmpty()) {
            places.outputOf(turn).forEach(output -> addFurtherLines(output, lines));
            return;
        }

        timeline.message(turn.attribution().owner()).ifPresent(message -> addFurtherLines(message, lines));
        if (isIdleTimerWorthShowing(turn)) {
            idleTimers.add(places.entryOf(turn));
        }
    }

    /** Whether a turn executes code of the program while another thread of its node is stalled. */
    public boolean runsDuring(Turn turn, Stall stall) {
        boolean isInTime = stall.beginNanos() <= turn.nanos() && turn.nanos() < stall.endNanos();
        if (!isInTime || !turn.node().equals(stall.node())) {
            return false;
        }
        boolean leadsToStall =
                turn.waitsFor().filter(wait -> wait.isStall() && wait.stack().equals(stall.stack())).isPresent();
        return !leadsToStall && !lineUse.dispatchLines().containsAll(turn.lines());
    }

    /** Whether a turn that has neither changed nor sent anything may help to explain why nothing happened. */
    private boolean isIdleTimerWorthShowing(Turn turn) {
        boolean isWokenByMessage = turn.message().isPresent();
        boolean isSplitByStall = turn.followsStall() || turn.waitsFor().filter(Wait::isStall).isPresent();
        if (isWokenByMessage || isSplitByStall) {
            return false;
        }

        boolean hasPeers = timeline.nodeCount() > 1;
        boolean isTaskUnknown = turn.task().equals(Task.UNKNOWN);
        return (hasPeers || isTaskUnknown) && !lineUse.dispatchLines().containsAll(turn.lines());
    }

    private void addWaitOrStall(Entry.Replayed entry, List<Frame> linesBefore) {
        activeEntries.add(entry);
        addFurtherLines(entry, linesBefore);
    }

    private void addFurtherLines(Entry entry, List<Frame> lines) {
        furtherLines.computeIfAbsent(entry, _ -> new LinkedHashSet<>()).addAll(lines);
    }
}
