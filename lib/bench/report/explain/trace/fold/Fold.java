package bench.report.explain.trace.fold;

import module java.base;
import bench.base.text.Nouns;
import bench.engine.replay.FieldPath;
import bench.engine.replay.Snapshot;
import bench.engine.replay.Turn.Effect;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * The events that one step of a trace shows. Usually these are an event and its repetitions, such as a message that is
 * sent five times, or to five nodes. If the fold includes replies, each message is shown together with its reply.
 */
public final class Fold {
    public final Form form;

    /** The events, without the replies. The list is filled by the class that creates the fold. */
    final List<Entry> entries = new ArrayList<>();

    /** The strongest role of the events so far. */
    Role role = Role.CONTEXT;

    private final boolean includesReplies;
    private final TurnEntries turnEntries;

    /** Why the events of a fold share a step. */
    public enum Form {
        /** The events are equal, and no earlier fold has such an event. */
        NEW,
        /** The events are equal, and repeat those of an earlier fold. */
        REPETITION,
        /** The events are the requests of operations whose own steps are left out: see {@link RepeatFolder}. */
        SERIES,
        /** The events are heartbeats, timers and retries that show nothing new: see {@link PeriodicEvents}. */
        PERIODIC
    }

    Fold(Form form, boolean includesReplies, TurnEntries turnEntries) {
        this.form = form;
        this.includesReplies = includesReplies;
        this.turnEntries = turnEntries;
    }

    static Fold withoutReplies(Form form, TurnEntries turnEntries) {
        return new Fold(form, false, turnEntries);
    }

    public List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    /** Returns the strongest role of the fold's events. */
    public Role role() {
        return role;
    }

    public Entry first() {
        return entries.getFirst();
    }

    /** Whether the step only counts its events, which need not be equal. */
    public boolean isSummary() {
        return form == Form.SERIES || form == Form.PERIODIC;
    }

    public Trace.Kind kind() {
        return switch (form) {
            case NEW, REPETITION -> first().kind();
            case SERIES -> Trace.Kind.SERIES;
            case PERIODIC -> Trace.Kind.PERIODIC;
        };
    }

    /** Returns the reply to the first event, if the fold includes replies. */
    public Optional<MessageEntry> reply() {
        return includedReplyTo(first());
    }

    private Optional<MessageEntry> includedReplyTo(Entry entry) {
        return includesReplies ? entry.reply() : Optional.empty();
    }

    /** Returns the fold's events, and the reply to the first if that is included. */
    public Stream<Entry> eventsAndReply() {
        return Stream.concat(entries.stream(), reply().stream());
    }

    /** Returns the source lines of the {@link #turns}. */
    public List<Frame> executedLines() {
        return turns().stream().flatMap(turn -> turn.lines().stream()).toList();
    }

    /**
     * Returns what the nodes did in this step: the turn that handled the first event at each receiver, and the turn
     * that handled its included reply. A summary has none.
     */
    public List<Turn> turns() {
        if (isSummary()) {
            return List.of();
        }
        Map<String, Entry> firstByReceiver = new LinkedHashMap<>();
        entries.forEach(entry -> firstByReceiver.putIfAbsent(entry.dest, entry));
        return firstByReceiver.values().stream().flatMap(this::turnsAt).toList();
    }

    private Stream<Turn> turnsAt(Entry entry) {
        Optional<Turn> turnOfReply = includedReplyTo(entry).flatMap(turnEntries::turnAt);
        return Stream.concat(turnEntries.turnAt(entry).stream(), turnOfReply.stream());
    }

    /**
     * Returns what this step has changed in the nodes. The changes that many events have made to one field are merged:
     * {@code n0.term: 1 → 2}, {@code 2 → 3} and {@code 3 → 4} become {@code n0.term: 1 → … → 4}.
     */
    public List<Effect> effects() {
        return switch (form) {
            case NEW, SERIES -> effectsOfFirstEvents();
            case REPETITION -> {
                Map<FieldPath, List<Effect>> byField = allEffectsByField();
                yield effectsOfFirstEvents().stream()
                        .map(effect -> asRange(byField.get(fieldOf(effect))).orElse(effect))
                        .toList();
            }
            case PERIODIC -> allEffectsByField().values().stream().map(Fold::merge).toList();
        };
    }

    private List<Effect> effectsOfFirstEvents() {
        if (first().isInit()) {
            return List.of(); // the first init only sets the fields up
        }
        return turns().stream().flatMap(turn -> turn.effects().stream()).toList();
    }

    /** Returns the effects on each field in the order of the run. The fields are sorted by name. */
    private Map<FieldPath, List<Effect>> allEffectsByField() {
        Map<FieldPath, List<Effect>> byField = new TreeMap<>(Comparator.comparing(FieldPath::toString));
        entries.stream()
                .flatMap(this::turnsAt)
                .flatMap(turn -> turn.effects().stream())
                .forEach(effect -> byField.computeIfAbsent(fieldOf(effect), _ -> new ArrayList<>()).add(effect));
        return byField;
    }

    /** The entries of a map count as one field if their keys are numbers, such as the ids of requests. */
    private static FieldPath fieldOf(Effect effect) {
        return effect.subject().withAnyNumericKey();
    }

    /** Returns a field's only change, or else the range of its values, or else the count of its changes. */
    private static Effect merge(List<Effect> ofOneField) {
        if (ofOneField.size() == 1) {
            return ofOneField.getFirst();
        }
        return asRange(ofOneField).orElseGet(() -> summary(ofOneField, Nouns.count(ofOneField.size(), "change")));
    }

    /** Names the first and the last value of a field. Empty unless several effects each replace its whole value. */
    private static Optional<Effect> asRange(List<Effect> ofOneField) {
        FieldPath field = fieldOf(ofOneField.getFirst());
        List<Snapshot.Change> replacements =
                ofOneField.stream()
                        .flatMap(effect -> effect.change().stream())
                        .filter(change -> change.isReplacement() && change.subject().equals(field))
                        .toList();
        if (ofOneField.size() == 1 || replacements.size() < ofOneField.size()) {
            return Optional.empty();
        }
        String range = replacements.getFirst().oldValue() + " → … → " + replacements.getLast().newValue();
        return Optional.of(summary(ofOneField, range));
    }

    /** Returns an effect that stands for all of these, and has the source line of the first. */
    private static Effect summary(List<Effect> ofOneField, String text) {
        Effect first = ofOneField.getFirst();
        return new Effect(fieldOf(first), fieldOf(first) + ": " + text, first.line(), Optional.empty());
    }
}
