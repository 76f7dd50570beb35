package bench.report.explain.trace.choose;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.engine.replay.FieldPath;
import bench.engine.replay.Snapshot;
import bench.engine.replay.Turn.Effect;
import bench.history.FaultType.Property;
import bench.history.format.Json;
import bench.report.explain.Run;
import bench.report.explain.Spread;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Follows a write that a later read has missed through the nodes' fields, as far as a replay has recorded them. A
 * change that puts the write into a field is a <i>gain</i>, and one that removes it is a <i>loss</i>. The
 * {@link Spread} says which messages have carried the write.
 *
 * <p>The trail lets a trace say, for example: "The value 7, with key 2, appears in n0.log (step 4). It disappears from
 * n0.log (step 9)."
 */
public final class WriteTrail {
    /** The most gains, and the most losses, that are named. Enough for a log and a table on each of three nodes. */
    private static final int MAX_PLACES = 6;

    /** The most losses from an outbox that are named. Further ones only repeat the same mistake. */
    private static final int MAX_OUTBOX_LOSSES = 2;

    /** Whether the write sets a key. Otherwise it adds an element to a set or a log. */
    final boolean canBeOverwritten;

    private final Spread write;
    private final List<String> nodes;
    private final TurnEntries turnEntries;

    /** The carriers between servers, in order. */
    private final List<MessageEntry> carriers = new ArrayList<>();

    /** The nodes to which a message has brought the write. In any other node's fields, a match would be chance. */
    private final Set<String> informedNodes = new HashSet<>();

    /** For each field, the first change that put the write into it. In the end, only those that are named. */
    private final List<Move> gains = new ArrayList<>();

    /** The losses from the fields to which the write has not come back. In the end, only those that are named. */
    private final List<Loss> losses = new ArrayList<>();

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
     */
    private record Move(Entry event, Effect effect, String element) {

        FieldPath field() {
            return effect.subject();
        }
    }

    /**
     * A change that removes the write from a field.
     *
     * @param kill if the loss shows in a node's init, the node's last turn and the kill that followed it
     */
    private record Loss(Move gain, Move removal, List<Entry> kill) {

        String node() {
            return removal.event.dest;
        }
    }

    private WriteTrail(Spread write, List<String> nodes, TurnEntries turnEntries) {
        this.write = write;
        this.nodes = nodes;
        this.turnEntries = turnEntries;
        this.canBeOverwritten = write.access.hasKey() && !write.invocation.f().equals("send");
    }

    /** Returns the trail if the failure is a missed write, given the events of its run in order. */
    static Optional<WriteTrail> find(Run run, ProofEvents proof, List<Entry> entries, TurnEntries turnEntries) {
        if (proof.spread.isEmpty() || proof.showsAtEnd || proof.namedEvents.isEmpty()) {
            return Optional.empty();
        }

        WriteTrail trail = new WriteTrail(proof.spread.get(), run.nodes(), turnEntries);
        for (Entry entry : entries) {
            if (entry.begin.nanos() >= trail.beginNanos()) {
                trail.noteIfCarrier(entry);
            }
            if (entry.nanos() >= trail.beginNanos() && entry.position() <= proof.endPosition) {
                trail.noteEffects(entry);
            }
        }
        trail.keepWhatIsNamed();
        return Optional.of(trail);
    }

    // ---- following the write ----

    private void noteIfCarrier(Entry entry) {
        if (entry instanceof MessageEntry message && write.mayBeCarriedBy(message.linked)) {
            if (write.isCarriedBy(message.linked) && !message.involvesClient()) {
                carriers.add(message);
            }
            if (message.hasArrived()) {
                informedNodes.add(message.dest);
            }
        }
    }

    private void noteEffects(Entry entry) {
        if (entry instanceof Entry.Fault fault && fault.event.type().has(Property.LOSES_MEMORY)) {
            for (String node : fault.event.target().nodes()) {
                kills.put(node, List.of(lastTurns.getOrDefault(node, fault), fault));
            }
        } else if (informedNodes.contains(entry.dest) && turnEntries.turnAt(entry).isPresent()) {
            turnEntries.effectsAt(entry).forEach(effect -> noteEffect(entry, effect));
            lastTurns.put(entry.dest, entry);
        }
    }

    private void noteEffect(Entry entry, Effect effect) {
        if (effect.change().isEmpty() || mayBeCounter(effect.change().get())) {
            return;
        }
        Snapshot.Change change = effect.change().get();
        List<String> added = elementsWithWrite(change, change.added());
        List<String> removed = elementsWithWrite(change, change.removed());
        Optional<Move> earlierGain = held.stream().filter(move -> change.subject().overlaps(move.field())).findFirst();

        if (!added.isEmpty() && removed.isEmpty() && earlierGain.isEmpty()) {
            Move gain = new Move(entry, effect, added.getFirst());
            held.add(gain);
            boolean undoesLoss = losses.removeIf(loss -> change.subject().overlaps(loss.removal.field()));
            if (!undoesLoss) {
                gains.add(gain);
            }
        } else if (!removed.isEmpty() && added.isEmpty() && earlierGain.isPresent()) {
            held.remove(earlierGain.get());
            List<Entry> kill = entry.isInit() ? kills.getOrDefault(entry.dest, List.of()) : List.of();
            losses.add(new Loss(earlierGain.get(), new Move(entry, effect, removed.getFirst()), kill));
        }
    }

    /**
     * Whether a change may have the written value only by chance. For example, after a broadcast of 7, a field or
     * an entry of a map that becomes 7 is more likely a count than the element of a set.
     */
    private boolean mayBeCounter(Snapshot.Change change) {
        if (canBeOverwritten || change.isOfItems()) {
            return false;
        }
        boolean replacesValue = !change.removed().isEmpty() && !change.added().isEmpty();
        boolean isBareNumber = !write.access.hasKey() && change.added().contains(String.valueOf(write.access.value()));
        return replacesValue || isBareNumber;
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

    // ---- which places matter ----

    /**
     * Keeps as many gains and losses as a sentence can name. If the write has left an outbox too early, that is the
     * whole explanation, and the other fields that have the write would only distract from it.
     */
    private void keepWhatIsNamed() {
        losses.removeIf(loss -> isFromOutbox(loss) && isPassedOn(loss));
        if (!losses.isEmpty() && losses.stream().allMatch(this::isFromOutbox)) {
            losses.subList(0, Math.max(0, losses.size() - MAX_OUTBOX_LOSSES)).clear();
            gains.clear();
            losses.forEach(loss -> gains.add(loss.gain));
        } else if (losses.isEmpty() && !canBeOverwritten) {
            gains.clear(); // the element stays wherever it arrives, so the carriers show all there is to see
        } else {
            losses.subList(0, Math.max(0, losses.size() - MAX_PLACES)).clear();
            gains.subList(Math.min(MAX_PLACES, gains.size()), gains.size()).clear();
        }
    }

    /**
     * Whether a field has only held an element until it was sent: the node keeps it in another field, and is not the
     * one that has missed it.
     */
    private boolean isFromOutbox(Loss loss) {
        boolean isKept = held.stream().anyMatch(move -> move.event.dest.equals(loss.node()));
        return !canBeOverwritten && isKept && loss.kill.isEmpty() && !write.isMissedBy(loss.node());
    }

    /** Whether a write that has left an outbox has reached its receiver, or has only moved to another field. */
    private boolean isPassedOn(Loss loss) {
        Optional<String> receiver = receiverOf(loss);
        boolean hasMoved = gains.stream().anyMatch(gain -> gain.event == loss.removal.event);
        boolean hasArrived =
                receiver.isPresent()
                        ? informedNodes.contains(receiver.get())
                        : triesOf(loss).anyMatch(MessageEntry::hasArrived);
        return hasMoved || hasArrived;
    }

    /** Returns the node for which an outbox held the write: its key in a map, or the node whose message emptied it. */
    private Optional<String> receiverOf(Loss loss) {
        for (String node : nodes) {
            if (loss.removal.field().parts().contains(new FieldPath.Part(Json.write(node), /* isKey= */ true))) {
                return Optional.of(node);
            }
        }
        return Optional.of(loss.removal.event.src)
                .filter(sender -> nodes.contains(sender) && !sender.equals(loss.node()));
    }

    /** Returns the carriers that the node of a loss has sent, as far as they are for the receiver of its outbox. */
    private Stream<MessageEntry> triesOf(Loss loss) {
        Optional<String> receiver = receiverOf(loss);
        return carriers.stream()
                .filter(carrier -> carrier.src.equals(loss.node()))
                .filter(carrier -> receiver.isEmpty() || receiver.get().equals(carrier.dest));
    }

    private boolean isUnsent(Loss loss) {
        if (!isFromOutbox(loss) || triesOf(loss).findAny().isPresent()) {
            return false;
        }
        return !write.mayBeSentUnnoticed(loss.node(), loss.gain.event.nanos(), loss.removal.event.nanos());
    }

    // ---- results ----

    /** Returns the field that the write has left without having been sent, if there is one. */
    public Optional<String> unsentFrom() {
        return losses.stream().filter(this::isUnsent).map(loss -> loss.removal.field().toString()).findFirst();
    }

    /** Returns the events in which the write left a field for good. */
    List<Entry> lossEvents() {
        return losses.stream().map(loss -> loss.removal.event).toList();
    }

    /** Returns the events in which the write was stored, and the kills that have lost it. */
    List<Entry> supportingEvents() {
        Stream<Entry> killEvents = losses.stream().flatMap(loss -> loss.kill.stream());
        return Stream.concat(gains.stream().map(Move::event), killEvents).toList();
    }

    /** Returns, for each receiver, the first carrier that arrived, and the first failed try before it. */
    List<MessageEntry> firstCarriers() {
        Set<String> reached = new HashSet<>();
        Set<String> triedInVain = new HashSet<>();
        List<MessageEntry> first = new ArrayList<>();
        for (MessageEntry carrier : carriers) {
            Set<String> receivers = carrier.hasArrived() ? reached : triedInVain;
            if (!reached.contains(carrier.dest) && receivers.add(carrier.dest)) {
                first.add(carrier);
            }
        }
        return first;
    }

    /** Returns all events that show what became of the write. */
    public List<Entry> events() {
        return Stream.of(lossEvents(), supportingEvents(), firstCarriers()).<Entry>flatMap(List::stream).toList();
    }

    /** Returns a list whose only element is the written value, which may be null. */
    public List<Object> writtenValueAsList() {
        return Collections.singletonList(write.access.value());
    }

    /** Returns when the write was requested. */
    public long beginNanos() {
        return write.invocation.time();
    }

    /** Returns the text of an effect. If that text was shortened and lacks the write, the write's element is added. */
    public String textOf(Effect effect) {
        String omittedElements =
                Stream.concat(gains.stream(), losses.stream().map(Loss::removal))
                        .filter(move -> move.effect == effect)
                        .map(move -> Snapshot.brief(move.element))
                        .filter(element -> !effect.text().contains(element))
                        .map(" (among them %s)"::formatted)
                        .collect(Collectors.joining());
        return effect.text() + omittedElements;
    }

    /**
     * Returns the sentences that name the steps in which the write was stored and lost.
     *
     * @param effectsByStep the effects of each step of the trace
     */
    public List<String> sentences(List<List<Effect>> effectsByStep) {
        List<String> storedAt = gains.stream().flatMap(gain -> describePlace(gain, effectsByStep).stream()).toList();
        if (storedAt.isEmpty()) {
            return List.of();
        }

        // Losses share a sentence if it ends in the same way for them.
        Map<String, List<String>> lostAtByEnding = new LinkedHashMap<>();
        for (Loss loss : losses) {
            String receiver = receiverOf(loss).map(" to "::concat).orElse("");
            String ending = isUnsent(loss) ? " without having been sent" + receiver : "";
            describePlace(loss.removal, effectsByStep)
                    .ifPresent(place -> lostAtByEnding.computeIfAbsent(ending, _ -> new ArrayList<>()).add(place));
        }

        List<String> sentences = new ArrayList<>();
        sentences.add("%s appears in %s.".formatted(describeWrite(), Nouns.list(storedAt)));
        lostAtByEnding.forEach(
                (ending, places) -> sentences.add("It disappears from " + Nouns.list(places) + ending + "."));
        return sentences;
    }

    /** Returns the subject of a sentence about the write, such as {@code The value 7, with key 2,}. */
    private String describeWrite() {
        String value = "The value " + Json.write(write.access.value());
        String key = write.access.hasKey() ? ", with key " + Json.write(write.access.key()) + "," : "";
        return Printable.text(value + key);
    }

    /** Returns a phrase such as {@code n0.log (step 4)}, if a step of the trace shows the move. */
    private static Optional<String> describePlace(Move move, List<List<Effect>> effectsByStep) {
        for (int i = 0; i < effectsByStep.size(); i++) {
            // Compared by identity, because other steps may make an equal change.
            if (effectsByStep.get(i).stream().anyMatch(effect -> effect == move.effect)) {
                return Optional.of("%s (step %d)".formatted(move.field(), i + 1));
            }
        }
        return Optional.empty();
    }
}
