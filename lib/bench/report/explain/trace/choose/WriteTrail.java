package bench.report.explain.trace.choose;

import module java.base;
import bench.base.text.Nouns;
import bench.engine.replay.Snapshot;
import bench.engine.replay.Turn.Effect;
import bench.history.FaultType.Property;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Finds where a {@link MissedWrite}, a write that a later read should have seen, appeared in the fields of nodes, and
 * where it disappeared from them. The changes of fields are known from a replay.
 *
 * <p>The result lets a trace say, for example: "The value 7, with key 2, appears in n0.log (step 4). It disappears from
 * n0.log (step 9)."
 */
public final class WriteTrail {
    /** The most gains, and the most losses, that are named. Enough for a log and a table on each of three nodes. */
    private static final int MAX_PLACES = 6;

    private final MissedWrite write;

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

    /**
     * A change that puts the write into a field, or removes it.
     *
     * @param element the text of the value, or of the collection's element, that contains the write
     * @param entries the event that made the change, and those that a reader needs to understand it
     */
    private record Move(Effect effect, String element, List<Entry> entries) {

        /** Returns the path of the field, such as {@code n0.log}. */
        String field() {
            return effect.subject();
        }
    }

    /** @param entries the events from the request of the write to the failure, in order */
    WriteTrail(MissedWrite write, List<Entry> entries, TurnEntries turnEntries) {
        this.write = write;

        // A node's fields only count once a message has brought it the write.
        Set<String> informedNodes = new HashSet<>();
        for (Entry entry : entries) {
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

        Optional<Move> earlierGain = held.stream().filter(move -> change.overlaps(move.field())).findFirst();
        if (addsWrite && earlierGain.isEmpty() && !mayBeCounter(change)) {
            noteGain(new Move(effect, added.getFirst(), List.of(entry)), change);
        } else if (removesWrite && earlierGain.isPresent()) {
            held.remove(earlierGain.get());
            losses.add(new Move(effect, removed.getFirst(), withPrecedingKill(entry)));
        }
    }

    /** If a write has no key, a number that replaces another is more likely a count than the element of a set. */
    private boolean mayBeCounter(Snapshot.Change change) {
        boolean replacesValue = !change.isOfItems() && !change.removed().isEmpty();
        return !write.access().hasKey() && replacesValue;
    }

    private void noteGain(Move gain, Snapshot.Change change) {
        held.add(gain);
        boolean undoesLoss = losses.removeIf(loss -> change.overlaps(loss.field()));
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

        String field = withoutNode(change.subject());
        Optional<Move> firstGain = gains.stream().filter(gain -> withoutNode(gain.field()).equals(field)).findFirst();
        if (!change.isOfItems() || firstGain.isEmpty()) {
            return matches;
        }
        return matches.stream().filter(firstGain.get().element::contains).toList();
    }

    /** Turns a path such as {@code n0.log} into {@code log}. */
    private static String withoutNode(String path) {
        return path.substring(path.indexOf('.') + 1);
    }

    /** Returns the entries that explain a loss. A loss that shows in a node's init is due to the kill before it. */
    private List<Entry> withPrecedingKill(Entry entry) {
        List<Entry> kill = entry.isInit() ? kills.getOrDefault(entry.dest, List.of()) : List.of();
        return Stream.concat(kill.stream(), Stream.of(entry)).toList();
    }

    private List<Move> firstGains() {
        return gains.subList(0, Math.min(MAX_PLACES, gains.size()));
    }

    private List<Move> lastLosses() {
        return losses.subList(Math.max(0, losses.size() - MAX_PLACES), losses.size());
    }

    private Stream<Move> namedMoves() {
        return Stream.concat(firstGains().stream(), lastLosses().stream());
    }

    /** Returns the events that a trace needs in order to show where the write was stored and lost. */
    public List<Entry> entries() {
        return namedMoves().flatMap(move -> move.entries.stream()).toList();
    }

    /** Returns the text of an effect. If that text was shortened and lacks the write, the write's element is added. */
    public String textOf(Effect effect) {
        String omittedElements =
                namedMoves()
                        .filter(move -> move.effect == effect)
                        .map(move -> Snapshot.brief(move.element))
                        .filter(element -> !effect.text().contains(element))
                        .map(" (among them %s)"::formatted)
                        .collect(Collectors.joining());
        return effect.text() + omittedElements;
    }

    /** Returns when the write was requested. */
    public long beginNanos() {
        return write.operation().time();
    }

    /**
     * Returns up to two sentences, which name the steps in which the write was stored and lost.
     *
     * @param effectsByStep the effects of each step of the trace
     */
    public List<String> sentences(List<List<Effect>> effectsByStep) {
        List<String> storedAt = describePlaces(firstGains(), effectsByStep);
        List<String> lostAt = describePlaces(lastLosses(), effectsByStep);

        List<String> sentences = new ArrayList<>();
        if (!storedAt.isEmpty()) {
            sentences.add("%s appears in %s.".formatted(write.asSubject(), Nouns.list(storedAt)));
            if (!lostAt.isEmpty()) {
                sentences.add("It disappears from %s.".formatted(Nouns.list(lostAt)));
            }
        }
        return sentences;
    }

    /** Returns a phrase such as {@code n0.log (step 4)} for each move that a step of the trace shows. */
    private static List<String> describePlaces(List<Move> moves, List<List<Effect>> effectsByStep) {
        List<String> places = new ArrayList<>();
        for (Move move : moves) {
            for (int i = 0; i < effectsByStep.size(); i++) {
                // Compared by identity, because other steps may make an equal change.
                if (effectsByStep.get(i).stream().anyMatch(effect -> effect == move.effect)) {
                    places.add("%s (step %d)".formatted(move.field(), i + 1));
                }
            }
        }
        return places;
    }
}
