package bench.report.explain.trace.fold;

import module java.base;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.MessageEntry.Field;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Finds the fields of nodes and messages that are counters or timestamps. Such a field changes far more often in a run
 * than an ordinary field. For example, in a run with 3 operations, the field {@code seq} of a heartbeat is a counter if
 * it takes 50 values. A set that grows once for each operation is not.
 */
final class Counters {

    /** A field that changes at least this often, plus the allowance for the operations, is a counter or a timestamp. */
    private static final int MIN_COUNTER_CHANGES = 4;

    /** How many changes of an ordinary field each operation of a client may account for. */
    private static final int CHANGES_PER_OPERATION = 2;

    private final TurnEntries turnEntries;

    /** The names of the counters and timestamps. */
    private final Set<String> names = new HashSet<>();

    /** A cache of the parsed fields of messages, by their content. */
    private final Map<String, List<Field>> fieldsByContent = new HashMap<>();

    private Counters(TurnEntries turnEntries) {
        this.turnEntries = turnEntries;
    }

    /** Finds the counters of a run from all of its events. */
    static Counters find(List<Entry> entries, TurnEntries turnEntries) {
        long operationCount = entries.stream().filter(NoveltyDetector::beginsOperation).count();
        long minChanges = MIN_COUNTER_CHANGES + CHANGES_PER_OPERATION * operationCount;

        Counters counters = new Counters(turnEntries);
        Map<String, Long> changeCounts = counters.countChanges(entries);
        changeCounts.forEach((field, count) -> {
            if (count >= minChanges) {
                counters.names.add(field);
            }
        });
        return counters;
    }

    /** Returns how often each field changes, by its name. In messages, each distinct value is a change. */
    private Map<String, Long> countChanges(List<Entry> entries) {
        Stream<String> changesInNodes = entries.stream().flatMap(this::fieldsChangedBy);
        Stream<String> changesInMessages =
                MessageEntry.messagesIn(entries)
                        .filter(message -> !message.involvesClient())
                        .flatMap(message -> fieldsOf(message).stream())
                        .distinct()
                        .map(Field::name);
        return Stream.concat(changesInNodes, changesInMessages)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    /** Whether an event changes a field of its node that is no counter or timestamp. */
    boolean changesOrdinaryField(Entry entry) {
        return !fieldsChangedBy(entry).allMatch(names::contains);
    }

    /** Returns the fields of a message without its counters and timestamps. */
    List<Field> ordinaryFieldsOf(MessageEntry message) {
        return fieldsOf(message).stream().filter(field -> !names.contains(field.name())).toList();
    }

    private Stream<String> fieldsChangedBy(Entry entry) {
        return turnEntries.effectsAt(entry).stream().map(effect -> effect.subject().withAnyNumericKey().toString());
    }

    private List<Field> fieldsOf(MessageEntry message) {
        return fieldsByContent.computeIfAbsent(message.repetitionKey(), _ -> message.fields());
    }
}
