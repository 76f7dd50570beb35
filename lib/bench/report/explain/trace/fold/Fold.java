package bench.report.explain.trace.fold;

import module java.base;
import bench.base.text.Nouns;
import bench.engine.replay.Snapshot;
import bench.engine.replay.Turn;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.TurnEntries;

/** An event with its equals, and their replies if these are folded, too: what one step of a trace shows. */
public final class Fold {
    final List<Entry> entries = new ArrayList<>();
    public final Form form;
    Role role = Role.CONTEXT;

    private final boolean hasReply;
    private final TurnEntries recorded;

    public enum Form {
        /** No earlier fold has an equal event. */
        NEW,
        REPETITION,
        /** The requests of operations whose own steps are left out: see {@link RepeatFolder}. */
        SERIES,
        /** Events of any kind that only repeat earlier ones: see {@link PeriodicEvents}. */
        PERIODIC
    }

    Fold(Form form, boolean hasReply, TurnEntries recorded) {
        this.form = form;
        this.hasReply = hasReply;
        this.recorded = recorded;
    }

    public List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    /** The strongest role of its entries. */
    public Role role() {
        return role;
    }

    public Entry first() {
        return entries.getFirst();
    }

    /** Whether it only counts its events, which need not be equal. */
    public boolean isSummary() {
        return form == Form.SERIES || form == Form.PERIODIC;
    }

    public Trace.Kind kind() {
        return form == Form.SERIES ? Trace.Kind.SERIES : form == Form.PERIODIC ? Trace.Kind.PERIODIC : first().kind();
    }

    /** The reply to its first event, if that is folded. */
    public Optional<MessageEntry> reply() {
        return hasReply ? first().reply() : Optional.empty();
    }

    boolean hasAny(Collection<Entry> events) {
        return Stream.concat(entries.stream(), reply().stream()).anyMatch(events::contains);
    }

    /** The turns that its first event at each receiver has begun, with those that their folded replies have begun. */
    public List<Turn> turns() {
        Set<String> receivers = new HashSet<>();
        return entries.stream()
                .filter(entry -> !isSummary() && receivers.add(entry.dest))
                .flatMap(this::turnsAt)
                .toList();
    }

    private Stream<Turn> turnsAt(Entry entry) {
        return Stream.concat(Stream.of(entry), entry.reply().filter(_ -> hasReply).stream())
                .flatMap(each -> recorded.turnAt(each).stream());
    }

    /** What its turns have changed. The first init only sets the fields up. */
    public List<Turn.Effect> effects() {
        List<Turn.Effect> ofFirst =
                first().isInit() ? List.of() : turns().stream().flatMap(turn -> turn.effects().stream()).toList();
        if (form == Form.NEW || form == Form.SERIES) {
            return ofFirst;
        }
        Map<String, List<Turn.Effect>> all =
                entries.stream()
                        .flatMap(this::turnsAt)
                        .flatMap(turn -> turn.effects().stream())
                        .collect(Collectors.groupingBy(Fold::fieldOf, TreeMap::new, Collectors.toList()));
        return form == Form.REPETITION
                ? ofFirst.stream().map(effect -> fromFirstToLast(all.get(fieldOf(effect))).orElse(effect)).toList()
                : all.values().stream()
                        .map(same ->
                                fromFirstToLast(same)
                                        .orElse(
                                                same.size() == 1
                                                        ? same.getFirst()
                                                        : merged(same, Nouns.count(same.size(), "change"))))
                        .toList();
    }

    /** The entries of a map count as one field if their keys are numbers, such as the ids of requests. */
    static String fieldOf(Turn.Effect effect) {
        return effect.subject().replaceAll("\\[\\d+]", "[…]");
    }

    /** Empty unless there are several changes, and each replaces the value of the same field. */
    private static Optional<Turn.Effect> fromFirstToLast(List<Turn.Effect> all) {
        List<Snapshot.Change> changes =
                all.stream()
                        .flatMap(effect -> effect.change().stream())
                        .filter(change -> !change.isOfItems() && change.subject().equals(fieldOf(all.getFirst())))
                        .toList();
        return all.size() == 1 || changes.size() < all.size()
                ? Optional.empty()
                : Optional.of(
                        merged(
                                all,
                                changes.getFirst().difference().replaceFirst(" → .*", " → …")
                                        + changes.getLast().difference().replaceFirst(".*(?= → )", "")));
    }

    private static Turn.Effect merged(List<Turn.Effect> all, String text) {
        String field = fieldOf(all.getFirst());
        return new Turn.Effect(field, field + ": " + text, all.getFirst().line(), Optional.empty());
    }
}
