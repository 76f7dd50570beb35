package bench.report.explain.trace.choose;

import module java.base;
import bench.engine.replay.FieldPath;
import bench.engine.replay.Snapshot;
import bench.engine.replay.Turn.Effect;
import bench.history.FaultType.Property;
import bench.report.explain.trace.choose.WriteTrail.Move;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Follows a {@link MissedWrite} through the changes of the nodes' fields that a replay has recorded. A change that puts
 * the write into a field is a <i>gain</i>, and one that removes it is a <i>loss</i>.
 */
final class WriteTracker {
    private final MissedWrite write;
    private final TurnEntries turnEntries;

    /** The nodes to which a message has brought the write. In any other node's fields, a match would be chance. */
    private final Set<String> informedNodes = new HashSet<>();

    /** For each field, the first change that put the write into it. */
    private final List<Move> gains = new ArrayList<>();

    /** The changes that removed the write from a field, to which it has not come back. */
    private final List<Move> losses = new ArrayList<>();

    /** The changes that put the write into the fields that have it now. */
    private final List<Move> held = new ArrayList<>();

    /** By node, the last event at which the node ran any code. */
    private final Map<String, Entry> lastTurns = new HashMap<>();

    /** By node, two events: the last one at which the node ran before its latest kill, and that kill. */
    private final Map<String, List<Entry>> kills = new HashMap<>();

    private WriteTracker(MissedWrite write, TurnEntries turnEntries) {
        this.write = write;
        this.turnEntries = turnEntries;
    }

    /** Returns the trail of a write, given the events from its request to the failure, in order. */
    static WriteTrail follow(MissedWrite write, List<Entry> entries, TurnEntries turnEntries) {
        WriteTracker tracker = new WriteTracker(write, turnEntries);
        entries.forEach(tracker::noteEvent);
        return new WriteTrail(write, tracker.gains, tracker.losses);
    }

    private void noteEvent(Entry entry) {
        if (entry instanceof Entry.Fault fault && fault.event.type().has(Property.LOSES_MEMORY)) {
            noteKill(fault);
        } else if (!informedNodes.contains(entry.dest) && deliversWrite(entry)) {
            informedNodes.add(entry.dest);
        }

        if (informedNodes.contains(entry.dest) && turnEntries.turnAt(entry).isPresent()) {
            turnEntries.effectsAt(entry).forEach(effect -> noteEffect(entry, effect));
            lastTurns.put(entry.dest, entry);
        }
    }

    private boolean deliversWrite(Entry entry) {
        return entry instanceof MessageEntry message && message.hasArrived() && write.appearsIn(message.body());
    }

    private void noteKill(Entry.Fault kill) {
        for (String node : kill.event.target().nodes()) {
            kills.put(node, List.of(lastTurns.getOrDefault(node, kill), kill));
        }
    }

    private void noteEffect(Entry entry, Effect effect) {
        if (effect.change().isEmpty()) {
            return;
        }
        Snapshot.Change change = effect.change().get();
        List<String> added = elementsWithWrite(change, change.added());
        List<String> removed = elementsWithWrite(change, change.removed());
        boolean addsWrite = !added.isEmpty() && removed.isEmpty();
        boolean removesWrite = !removed.isEmpty() && added.isEmpty();

        Optional<Move> earlierGain = held.stream().filter(move -> change.subject().overlaps(move.field())).findFirst();
        if (addsWrite && earlierGain.isEmpty() && !mayBeCounter(change)) {
            noteGain(new Move(effect, added.getFirst(), List.of(entry)), change);
        } else if (removesWrite && earlierGain.isPresent()) {
            held.remove(earlierGain.get());
            losses.add(new Move(effect, removed.getFirst(), withPrecedingKill(entry)));
        }
    }

    /**
     * Whether a change may have the written value only by chance. For example, after a broadcast of 7, a field that
     * goes from 6 to 7 is more likely a count than the element of a set. A write with a key is more distinctive.
     */
    private boolean mayBeCounter(Snapshot.Change change) {
        boolean replacesValue = !change.isOfItems() && !change.removed().isEmpty();
        return !write.access().hasKey() && replacesValue;
    }

    private void noteGain(Move gain, Snapshot.Change change) {
        held.add(gain);
        boolean undoesLoss = losses.removeIf(loss -> change.subject().overlaps(loss.field()));
        if (!undoesLoss) {
            gains.add(gain);
        }
    }

    /**
     * Returns those of a change's added or removed elements that contain the write.
     *
     * <p>In a collection, only copies of the element that was first found in this field count, on whichever node. A
     * later element may have the same key and value for another reason, such as a compare-and-set that expects them.
     */
    private List<String> elementsWithWrite(Snapshot.Change change, List<String> elements) {
        List<String> matches =
                elements.stream().filter(element -> write.appearsIn(change.subject() + " " + element)).toList();

        List<FieldPath.Part> field = change.subject().parts();
        Optional<Move> firstGain = gains.stream().filter(gain -> gain.field().parts().equals(field)).findFirst();
        if (!change.isOfItems() || firstGain.isEmpty()) {
            return matches;
        }
        return matches.stream().filter(firstGain.get().element()::contains).toList();
    }

    /** Returns the entries that explain a loss. A loss that shows in a node's init is due to the kill before it. */
    private List<Entry> withPrecedingKill(Entry entry) {
        List<Entry> kill = entry.isInit() ? kills.getOrDefault(entry.dest, List.of()) : List.of();
        return Stream.concat(kill.stream(), Stream.of(entry)).toList();
    }
}
