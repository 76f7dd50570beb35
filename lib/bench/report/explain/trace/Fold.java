package bench.report.explain.trace;

import module java.base;
import bench.engine.replay.Turn;
import bench.report.explain.trace.Trace.Role;

/** An event with its equals, and their replies if these are folded, too: what one step of a trace shows. */
final class Fold {
    final List<Entry> entries = new ArrayList<>();
    final Form form;
    Role role = Role.CONTEXT;
    int rank;

    private final boolean hasReply;
    private final TurnEntries recorded;

    enum Form {
        /** No earlier fold has an equal event. */
        NEW,
        REPETITION,
        /** The requests of operations whose own steps are left out: see {@link LikeOperations}. */
        SERIES,
        /** Events of any kind that change nothing: see {@link PeriodicEvents}. */
        PERIODIC
    }

    Fold(Form form, boolean hasReply, TurnEntries recorded) {
        this.form = form;
        this.hasReply = hasReply;
        this.recorded = recorded;
    }

    Entry first() {
        return entries.getFirst();
    }

    /** Whether it only counts its events, which need not be equal. */
    boolean isSummary() {
        return form == Form.SERIES || form == Form.PERIODIC;
    }

    Trace.Kind kind() {
        return form == Form.SERIES ? Trace.Kind.SERIES : form == Form.PERIODIC ? Trace.Kind.PERIODIC : first().kind();
    }

    /** The reply to its first event, if that is folded. */
    Optional<MessageEntry> reply() {
        return hasReply ? first().reply() : Optional.empty();
    }

    boolean hasAny(Collection<Entry> events) {
        return Stream.concat(entries.stream(), reply().stream()).anyMatch(events::contains);
    }

    /** The turns that its first event at each receiver has begun, with those that their folded replies have begun. */
    List<Turn> turns() {
        Set<String> receivers = new HashSet<>();
        return entries.stream().filter(entry -> !isSummary() && receivers.add(entry.dest))
                .flatMap(entry -> Stream.concat(Stream.of(entry), hasReply ? entry.reply().stream() : Stream.empty()))
                .flatMap(entry -> recorded.turnAt(entry).stream()).toList();
    }

    /** What its turns have changed. The first init only sets the fields up. */
    List<Turn.Effect> effects() {
        return first().isInit() ? List.of() : turns().stream().flatMap(turn -> turn.effects().stream()).toList();
    }
}
