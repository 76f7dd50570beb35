package bench.report.explain.trace.fold;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Op;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.MessageEntry.Field;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Reads the events of a run in order, and tells which of them show something new, unlike the hundredth heartbeat.
 *
 * <p>An event is new if it is the first of its type and outcome, executes a new source line, brings a new value to a
 * node, or changes a file or a field. Counters and timestamps do not count, or else {@code beat seq=11} would be new
 * after {@code beat seq=10}. They are recognized by how often they change.
 */
final class NoveltyDetector {

    /** A field that changes at least this often, plus the allowance for the operations, is a counter or a timestamp. */
    private static final int MIN_COUNTER_CHANGES = 4;

    /** How many changes of an ordinary field each operation of a client may account for. */
    private static final int CHANGES_PER_OPERATION = 2;

    private final TurnEntries turnEntries;

    /** A cache of the parsed fields of messages, by their content. */
    private final Map<String, List<Field>> fieldsByContent = new HashMap<>();

    /** The names of the counters and timestamps among the fields of nodes and of messages. */
    private final Set<String> counters = new HashSet<>();

    private final Set<Example> examples = new HashSet<>();
    private final Set<Frame> executedLines = new HashSet<>();

    /** By node, the values that messages have brought to it. */
    private final Map<String, Set<Field>> receivedValues = new HashMap<>();

    /** The values of the last message of each type and outcome that arrived from each sender at each receiver. */
    private final Map<Shape.Link, List<Field>> lastValuesByLink = new HashMap<>();

    /**
     * The events since the last operation or fault, except for the messages that arrived. Each is a list of its sender
     * and its content, which is only compared for equality.
     */
    private final Set<List<?>> recentEvents = new HashSet<>();

    /**
     * A kind of event, of which the trace always shows one example: the first. Kinds differ in type and outcome. The
     * events of an operation also differ by that operation and by their receiver.
     *
     * @param receiver empty for events that serve no operation
     */
    private record Example(Shape shape, Optional<Op> operation, String receiver) {}

    /** @param entries all events that will be read, from which the counters are found */
    NoveltyDetector(List<Entry> entries, TurnEntries turnEntries) {
        this.turnEntries = turnEntries;
        findCounters(entries);
    }

    /** Whether this is a client's request for an operation other than a final read. */
    static boolean beginsOperation(Entry entry) {
        Optional<Op> operation = entry.owner.operation();
        return entry.isClientRequest() && operation.isPresent() && !operation.get().isFinal();
    }

    private void findCounters(List<Entry> entries) {
        long operationCount = entries.stream().filter(NoveltyDetector::beginsOperation).count();
        long minChanges = MIN_COUNTER_CHANGES + CHANGES_PER_OPERATION * operationCount;

        // Both streams have the name of a field once for each change. In messages, each distinct value is a change.
        Stream<String> changesInNodes = entries.stream().flatMap(this::fieldsChangedBy);
        Stream<String> changesInMessages =
                MessageEntry.among(entries)
                        .filter(message -> !message.involvesClient())
                        .flatMap(message -> fieldsOf(message).stream())
                        .distinct()
                        .map(Field::name);

        Map<String, Integer> changeCounts = new HashMap<>();
        Stream.concat(changesInNodes, changesInMessages).forEach(field -> changeCounts.merge(field, 1, Integer::sum));
        changeCounts.forEach((field, count) -> {
            if (count >= minChanges) {
                counters.add(field);
            }
        });
    }

    /** Makes the next event of each type and outcome count as new again. */
    void forgetExamples() {
        examples.clear();
    }

    /** Remembers the next event of the run, and returns whether it shows something new. */
    boolean note(Entry entry) {
        if (entry.isFault() || beginsOperation(entry)) { // an equal message may now have another effect
            lastValuesByLink.keySet().removeIf(link -> link.dest().equals(entry.dest));
            recentEvents.clear();
        }

        // Each of these four remembers something, so none may be skipped.
        boolean isFirstExample = examples.add(exampleOf(entry));
        boolean executesNewLine = executedLines.addAll(linesOf(entry));
        boolean bringsNewValue = noteReceivedValues(entry);
        boolean hasNewContent = noteContent(entry);

        if (isFirstExample || executesNewLine || entry.involvesClient() || entry.isInjected()) {
            return true;
        }
        Turn.Change changeOfNode = turnEntries.turnAt(entry).map(Turn::change).orElse(Turn.Change.UNKNOWN);
        return switch (changeOfNode) {
            case NONE -> hasNewContent && !(entry instanceof MessageEntry);
            case UNKNOWN -> hasNewContent || bringsNewValue;
            case SOME -> bringsNewValue || !fieldsChangedBy(entry).allMatch(counters::contains);
            case FILE -> true;
        };
    }

    private static Example exampleOf(Entry entry) {
        Optional<Op> operation = entry.owner.operation();
        return new Example(entry.shape(), operation, operation.isPresent() ? entry.dest : "");
    }

    private List<Frame> linesOf(Entry entry) {
        Stream<Frame> linesOfTurn = turnEntries.turnAt(entry).stream().flatMap(turn -> turn.lines().stream());
        return Stream.concat(linesOfTurn, turnEntries.furtherLinesOf(entry).stream()).toList();
    }

    /** Remembers the values that a message brings to its receiver, and returns whether any is new there. */
    private boolean noteReceivedValues(Entry entry) {
        if (!(entry instanceof MessageEntry message && message.hasArrived())) {
            return false;
        }
        return receivedValues.computeIfAbsent(message.dest, _ -> new HashSet<>()).addAll(valuesOf(message));
    }

    /** Remembers the content of an event, and returns whether it differs from that of similar recent events. */
    private boolean noteContent(Entry entry) {
        if (!(entry instanceof MessageEntry message)) {
            String contentWithoutNumbers = entry.content().replaceAll("\\d+", "");
            return recentEvents.add(List.of(entry.src, contentWithoutNumbers));
        }

        List<Field> values = new ArrayList<>(valuesOf(message));
        message.request.ifPresent(request -> values.addAll(valuesOf(request)));

        boolean differs;
        if (message.hasArrived()) {
            List<Field> previousValues = lastValuesByLink.put(message.link(), values);
            differs = !values.equals(previousValues);
        } else {
            differs = recentEvents.add(List.of(message.src, message.type(), values));
        }
        return differs && !values.isEmpty(); // one empty heartbeat says what all of them say
    }

    private Stream<String> fieldsChangedBy(Entry entry) {
        return turnEntries.effectsAt(entry).stream().map(EffectMerger::fieldOf);
    }

    /** Returns the fields of a message without its counters and timestamps. */
    private List<Field> valuesOf(MessageEntry message) {
        return fieldsOf(message).stream().filter(field -> !counters.contains(field.name())).toList();
    }

    private List<Field> fieldsOf(MessageEntry message) {
        return fieldsByContent.computeIfAbsent(message.content(), _ -> message.fields());
    }
}
