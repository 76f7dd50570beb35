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
 * node, or changes a file or a field. Counters and timestamps are ignored, or else {@code beat seq=11} would be new
 * after {@code beat seq=10}.
 *
 * <p>A counter or a timestamp is a field of a node or a message that changes far more often than an ordinary field. For
 * example, in a run with 3 operations, the field {@code seq} of a heartbeat is a counter if it takes 50 values. A set
 * that grows once for each operation is not.
 */
final class NoveltyDetector {

    /** A field that changes at least this often, plus the allowance for the operations, is a counter or a timestamp. */
    private static final int MIN_COUNTER_CHANGES = 4;

    /** How many changes of an ordinary field each operation of a client may account for. */
    private static final int CHANGES_PER_OPERATION = 2;

    private final TurnEntries turnEntries;

    /** The names of the counters and timestamps. */
    private final Set<String> counters = new HashSet<>();

    /** A cache of the parsed fields of messages, by their content. */
    private final Map<String, List<Field>> fieldsByContent = new HashMap<>();

    private final Set<Example> examples = new HashSet<>();
    private final Set<Frame> executedLines = new HashSet<>();

    /** By node, the values that messages have brought to it. */
    private final Map<String, Set<Field>> receivedValues = new HashMap<>();

    /** The values of the last message of each type and outcome that arrived from each sender at each receiver. */
    private final Map<Shape.Link, List<Field>> lastValuesByLink = new HashMap<>();

    /** The messages since the last operation or fault that did not arrive. */
    private final Set<UndeliveredMessage> recentUndelivered = new HashSet<>();

    /** The events since the last operation or fault that are no messages, such as log lines and timers. */
    private final Set<LocalEvent> recentLocalEvents = new HashSet<>();

    private record UndeliveredMessage(String sender, String type, List<Field> values) {}

    private record LocalEvent(String node, String contentWithoutNumbers) {}

    /**
     * A kind of event, of which the trace always shows one example: the first. Kinds differ in type and outcome. The
     * events of an operation also differ by that operation and by their receiver.
     *
     * @param receiver empty for events that serve no operation
     */
    private record Example(Shape shape, Optional<Op> operation, String receiver) {}

    /** @param entries all events of the run, which tell its counters */
    NoveltyDetector(List<Entry> entries, TurnEntries turnEntries) {
        this.turnEntries = turnEntries;

        long operationCount = entries.stream().filter(Entry::beginsOperation).count();
        long minChanges = MIN_COUNTER_CHANGES + CHANGES_PER_OPERATION * operationCount;
        countChanges(entries)
                .forEach((field, count) -> {
                    if (count >= minChanges) {
                        counters.add(field);
                    }
                });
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

    /** Makes the next event of each type and outcome count as new again. */
    void forgetExamples() {
        examples.clear();
    }

    /** Remembers the next event of the run, and returns whether it shows something new. */
    boolean recordAndCheckNew(Entry entry) {
        if (entry.isFault() || entry.beginsOperation()) { // an equal message may now have another effect
            lastValuesByLink.keySet().removeIf(link -> link.dest().equals(entry.dest));
            recentUndelivered.clear();
            recentLocalEvents.clear();
        }

        // Each of these four remembers something, so none may be skipped.
        boolean isFirstExample = examples.add(exampleOf(entry));
        boolean executesNewLine = executedLines.addAll(linesOf(entry));
        boolean bringsNewValue = noteReceivedValues(entry);
        boolean hasNewContent = noteContent(entry);

        if (isFirstExample || executesNewLine) {
            return true;
        }
        if (entry.involvesClient() || entry.isInjected()) {
            return true; // what clients and the scenario do is always shown
        }

        // The more the replay knows about the event's effect on its node, the less the content matters.
        Turn.Change changeOfNode = turnEntries.turnAt(entry).map(Turn::change).orElse(Turn.Change.UNKNOWN);
        return switch (changeOfNode) {
            // A message without any effect is not new, whatever it says. A log line may still be.
            case NONE -> hasNewContent && !(entry instanceof MessageEntry);
            case UNKNOWN -> hasNewContent || bringsNewValue;
            case SOME -> bringsNewValue || changesOrdinaryField(entry);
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
        return receivedValues.computeIfAbsent(message.dest, _ -> new HashSet<>()).addAll(ordinaryFieldsOf(message));
    }

    /** Remembers the content of an event, and returns whether it differs from that of similar recent events. */
    private boolean noteContent(Entry entry) {
        if (!(entry instanceof MessageEntry message)) {
            String contentWithoutNumbers = entry.repetitionKey().replaceAll("\\d+", "");
            return recentLocalEvents.add(new LocalEvent(entry.src, contentWithoutNumbers));
        }

        List<Field> values = new ArrayList<>(ordinaryFieldsOf(message));
        message.request.ifPresent(request -> values.addAll(ordinaryFieldsOf(request)));

        boolean differs;
        if (message.hasArrived()) {
            List<Field> previousValues = lastValuesByLink.put(message.linkKey(), values);
            differs = !values.equals(previousValues);
        } else {
            differs = recentUndelivered.add(new UndeliveredMessage(message.src, message.type(), values));
        }
        return differs && !values.isEmpty(); // one empty heartbeat says what all of them say
    }

    /** Whether an event changes a field of its node that is no counter or timestamp. */
    private boolean changesOrdinaryField(Entry entry) {
        return !fieldsChangedBy(entry).allMatch(counters::contains);
    }

    /** Returns the fields of a message without its counters and timestamps. */
    private List<Field> ordinaryFieldsOf(MessageEntry message) {
        return fieldsOf(message).stream().filter(field -> !counters.contains(field.name())).toList();
    }

    private Stream<String> fieldsChangedBy(Entry entry) {
        return turnEntries.effectsAt(entry).stream().map(effect -> effect.subject().withAnyNumericKey().toString());
    }

    private List<Field> fieldsOf(MessageEntry message) {
        return fieldsByContent.computeIfAbsent(message.repetitionKey(), _ -> message.fields());
    }
}
