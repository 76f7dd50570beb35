package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.trace.Replay;

/** Links the turns of a replay to the entries of a timeline, and makes entries of what the journal does not have. */
public final class TurnEntries {
    public final LineUse lines;

    /** The turns that have changed something or timed out, the waits, and the stalls in which their node went on. */
    public final List<Entry.Replayed> active = new ArrayList<>();

    /** The timers that have executed lines, but have neither changed nor sent anything. */
    public final List<Entry.Replayed> idle = new ArrayList<>();

    private final Timeline timeline;
    private final TurnPlaces places;

    /** By message, what its receiver did for it when it arrived. */
    private final Map<MessageEntry, Turn> deliveries = new HashMap<>();

    private final Map<Entry, Turn> senders = new HashMap<>();
    private final Map<Entry, Set<Frame>> furtherLines = new HashMap<>();

    public TurnEntries(Timeline timeline, Replay replay) {
        this.timeline = timeline;
        List<Turn> parts = replay.turns().stream().filter(turn -> !timeline.isCutOff(turn.nanos())).toList();
        this.places = new TurnPlaces(timeline, parts);
        List<Turn> turns = Turn.joined(Turn.withoutQueueing(parts), Turn::attribution);
        List<Turn> withoutDelivery = linkToMessages(turns);
        this.lines = LineUse.of(turns, deliveries, replay.hasOwnLoop());
        withoutDelivery.forEach(this::addOwnEntry);
        new Pauses(replay, places, lines.plumbing())
                .entries()
                .forEach((pause, leading) -> {
                    active.add(pause);
                    addLines(pause, leading);
                });
    }

    /** Whether the replay has recorded which lines were executed. */
    public boolean hasLines() {
        return !lines.counts().isEmpty();
    }

    /** What a node did at this entry. */
    public Optional<Turn> turnAt(Entry entry) {
        return entry instanceof Entry.Replayed replayed && replayed.activity instanceof Entry.Runs(Turn turn)
                ? Optional.of(turn)
                : Optional.ofNullable(deliveries.get(entry));
    }

    /** Whether an event is known to have left its node as it was. */
    public boolean isInert(Entry entry) {
        return turnAt(entry).filter(turn -> turn.change() == Turn.Change.NONE).isPresent();
    }

    /** The turn in which a message was sent, or a line was logged. */
    public Optional<Turn> senderOf(Entry entry) {
        return Optional.ofNullable(senders.get(entry));
    }

    /** The lines that led to a wait or to a timer's message, and those that a handler has executed after a wait. */
    public Set<Frame> furtherLinesOf(Entry entry) {
        return furtherLines.getOrDefault(entry, Set.of());
    }

    /** Returns the turns that neither start their node nor handle a message that has just arrived. */
    private List<Turn> linkToMessages(List<Turn> turns) {
        List<Turn> others = new ArrayList<>();
        for (Turn turn : turns) {
            places.outputOf(turn).forEach(entry -> senders.put(entry, turn));
            if (places.deliveredIn(turn).orElse(null) instanceof MessageEntry message && isForMessage(turn, message)) {
                deliveries.merge(message, turn, Turn::followedBy);
            } else if (turn.cause() != Cause.START) {
                others.add(turn);
            }
        }
        return others;
    }

    /** False if the handler of the message has only woken the task of this turn, as by releasing a lock. */
    private boolean isForMessage(Turn turn, MessageEntry message) {
        return deliveries.getOrDefault(message, turn).attribution().equals(turn.attribution())
                || message.request.isPresent() && places.ownerOf(turn).equals(message.owner);
    }

    /** A turn without an effect leaves its lines to what it has sent, or to the message that it works for. */
    private void addOwnEntry(Turn turn) {
        if (!turn.effects().isEmpty() || turn.timeout().isPresent()) {
            active.add(places.entryOf(turn));
            return;
        }
        List<Frame> executed = Stream.concat(turn.task().setAt().stream().limit(1), turn.lines().stream()).toList();
        if (!turn.sent().isEmpty()) {
            places.outputOf(turn).forEach(output -> addLines(output, executed));
            return;
        }
        timeline.message(turn.attribution().owner()).ifPresent(message -> addLines(message, executed));
        boolean isPart = turn.followsStall() || turn.waitsFor().filter(Wait::isStall).isPresent();
        boolean mayMatter = !isPart && (timeline.nodeCount() > 1 || turn.task().equals(Task.UNKNOWN));
        if (turn.message().isEmpty() && mayMatter && !lines.plumbing().containsAll(turn.lines())) {
            idle.add(places.entryOf(turn));
        }
    }

    private void addLines(Entry entry, List<Frame> more) {
        furtherLines.computeIfAbsent(entry, _ -> new LinkedHashSet<>()).addAll(more);
    }
}
