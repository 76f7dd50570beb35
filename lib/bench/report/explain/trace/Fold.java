package bench.report.explain.trace;

import module java.base;
import bench.engine.replay.Turn;
import bench.report.explain.trace.Trace.Role;

/** An event with its equals, and their replies if these are folded, too: what one step of a trace shows. */
final class Fold {
    final List<Entry> entries = new ArrayList<>();
    final boolean hasReply;
    /** Whether an earlier fold has an equal event. */
    final boolean isRepetition;
    Role role = Role.CONTEXT;
    int rank;

    Fold(boolean hasReply, boolean isRepetition) {
        this.hasReply = hasReply;
        this.isRepetition = isRepetition;
    }

    Entry first() {
        return entries.getFirst();
    }

    /** The first of its events at each receiver. */
    List<Entry> firstOfEachReceiver() {
        Set<String> receivers = new HashSet<>();
        return entries.stream().filter(entry -> receivers.add(entry.dest)).toList();
    }

    /** The turns that these have begun, with those that their folded replies have begun. */
    List<Turn> turns() {
        return firstOfEachReceiver().stream().flatMap(entry -> turnsOf(entry, hasReply)).toList();
    }

    static Stream<Turn> turnsOf(Entry entry, boolean withReply) {
        return Stream.of(entry.turn, withReply ? entry.reply.turn : null).filter(Objects::nonNull);
    }

    /** What its turns have changed. The first init only sets the fields up. */
    List<Turn.Effect> effects() {
        return first().isInit() ? List.of() : turns().stream().flatMap(turn -> turn.effects().stream()).toList();
    }
}
