package bench.report.explain.trace.choose;

import module java.base;
import bench.base.text.Nouns;
import bench.engine.replay.Snapshot;
import bench.engine.replay.Turn;
import bench.engine.replay.Turn.Effect;
import bench.history.FaultType.Property;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.TurnEntries;

/** The steps in which a {@link MissedWrite} has appeared in the fields of nodes, and has disappeared from them. */
public final class WriteTrail {
    /** Enough for a log and a table on each of three nodes. */
    private static final int MAX_PLACES = 6;

    private final MissedWrite write;

    /** The first one of each field. */
    private final List<Move> gains = new ArrayList<>();

    /** Those after which the write has not come back to its field. */
    private final List<Move> losses = new ArrayList<>();

    /** The gains that no loss has undone so far. */
    private final List<Move> held = new ArrayList<>();

    /** By node, its last kill, and what it was doing before that. */
    private final Map<String, List<Entry>> kills = new HashMap<>();

    private final Map<String, Entry> lastTurns = new HashMap<>();

    /**
     * @param part    the element or the value that has the write
     * @param entries the event of the effect, and those without which it makes no sense
     */
    private record Move(Effect effect, String part, List<Entry> entries) {}

    /** @param entries in order, from the request of the write to the failure */
    WriteTrail(MissedWrite write, List<Entry> entries, TurnEntries recorded) {
        this.write = write;
        Set<String> informed = new HashSet<>();
        for (Entry entry : entries) {
            if (entry instanceof Entry.Fault fault && fault.event.type().has(Property.LOSES_MEMORY)) {
                fault.event
                        .target()
                        .nodes()
                        .forEach(node -> kills.put(node, List.of(lastTurns.getOrDefault(node, fault), fault)));
            } else if (entry instanceof MessageEntry message
                    && message.hasArrived()
                    && !informed.contains(entry.dest)
                    && write.isIn(message.body())) {
                informed.add(entry.dest);
            }
            if (informed.contains(entry.dest) && recorded.turnAt(entry).orElse(null) instanceof Turn turn) {
                turn.effects().forEach(effect -> follow(entry, effect));
                lastTurns.put(entry.dest, entry);
            }
        }
    }

    private void follow(Entry entry, Effect effect) {
        if (!(effect.change().orElse(null) instanceof Snapshot.Change change)) {
            return;
        }
        List<String> added = withWrite(change, change.added());
        List<String> removed = withWrite(change, change.removed());
        Optional<Move> gain = held.stream().filter(move -> change.overlaps(move.effect.subject())).findFirst();
        // Without a key, a number that replaces another one is more likely a count than an element of a set.
        boolean mayBeCount = !write.access().hasKey() && !change.isOfItems() && !change.removed().isEmpty();
        if (gain.isEmpty() && removed.isEmpty() && !added.isEmpty() && !mayBeCount) {
            held.add(new Move(effect, added.getFirst(), List.of(entry)));
            boolean isBack = losses.removeIf(loss -> change.overlaps(loss.effect.subject()));
            if (!isBack) {
                gains.add(held.getLast());
            }
        } else if (gain.isPresent() && added.isEmpty() && !removed.isEmpty()) {
            held.remove(gain.get());
            losses.add(new Move(effect, removed.getFirst(), withKill(entry)));
        }
    }

    /**
     * Of the elements of a collection, only copies of the first one count. A later one may have the same key and value
     * for another reason, as a compare-and-set does that expects this value.
     */
    private List<String> withWrite(Snapshot.Change change, List<String> parts) {
        Optional<Move> first =
                gains.stream()
                        .filter(gain -> fieldOf(gain.effect.subject()).equals(fieldOf(change.subject())))
                        .findFirst();
        return parts.stream()
                .filter(part -> write.isIn(change.subject() + " " + part))
                .filter(part -> !change.isOfItems() || first.isEmpty() || first.get().part.contains(part))
                .toList();
    }

    /** A path without its node. */
    private static String fieldOf(String subject) {
        return subject.substring(subject.indexOf('.') + 1);
    }

    private List<Entry> withKill(Entry entry) {
        List<Entry> before = entry.isInit() ? kills.getOrDefault(entry.dest, List.of()) : List.of();
        return Stream.concat(before.stream(), Stream.of(entry)).toList();
    }

    private List<Move> firstGains() {
        return gains.subList(0, Math.min(MAX_PLACES, gains.size()));
    }

    private List<Move> lastLosses() {
        return losses.subList(Math.max(0, losses.size() - MAX_PLACES), losses.size());
    }

    private Stream<Move> moves() {
        return Stream.concat(firstGains().stream(), lastLosses().stream());
    }

    public List<Entry> entries() {
        return moves().flatMap(move -> move.entries.stream()).toList();
    }

    /** The text of an effect, with the element that has the write, if that was cut off. */
    public String textOf(Effect effect) {
        return effect.text()
                + moves().filter(move -> move.effect == effect)
                        .map(move -> Snapshot.brief(move.part))
                        .filter(part -> !effect.text().contains(part))
                        .map(" (among them %s)"::formatted)
                        .collect(Collectors.joining());
    }

    /** When the write was requested. */
    public long beginNanos() {
        return write.operation().time();
    }

    /** Sentences that point to steps by their numbers. The argument has the effects of each step. */
    public List<String> sentences(List<List<Effect>> steps) {
        List<String> stored = places(firstGains(), steps);
        List<String> lost = places(lastLosses(), steps);
        List<String> sentences = new ArrayList<>();
        if (!stored.isEmpty()) {
            sentences.add("%s appears in %s.".formatted(write.asSubject(), Nouns.list(stored)));
            if (!lost.isEmpty()) {
                sentences.add("It disappears from %s.".formatted(Nouns.list(lost)));
            }
        }
        return sentences;
    }

    private static List<String> places(List<Move> moves, List<List<Effect>> steps) {
        List<String> places = new ArrayList<>();
        for (Move move : moves) {
            IntStream.range(0, steps.size())
                    .filter(i -> steps.get(i).stream().anyMatch(effect -> effect == move.effect))
                    .forEach(i -> places.add("%s (step %d)".formatted(move.effect.subject(), i + 1)));
        }
        return places;
    }
}
