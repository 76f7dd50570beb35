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
 * node, or changes a file or a field. {@link Counters} and timestamps are ignored, or else {@code beat seq=11} would
 * be new after {@code beat seq=10}.
 */
final class NoveltyDetector {

    private final TurnEntries turnEntries;

    private final Counters counters;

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

    NoveltyDetector(Counters counters, TurnEntries turnEntries) {
        this.counters = counters;
        this.turnEntries = turnEntries;
    }

    /** Whether this is a client's request for an operation other than a final read. */
    static boolean beginsOperation(Entry entry) {
        Optional<Op> operation = entry.owner.operation();
        return entry.isClientRequest() && operation.isPresent() && !operation.get().isFinal();
    }

    /** Makes the next event of each type and outcome count as new again. */
    void forgetExamples() {
        examples.clear();
    }

    /** Remembers the next event of the run, and returns whether it shows something new. */
    boolean recordAndCheckNew(Entry entry) {
        if (entry.isFault() || beginsOperation(entry)) { // an equal message may now have another effect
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
            case SOME -> bringsNewValue || counters.changesOrdinaryField(entry);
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
        return receivedValues
                .computeIfAbsent(message.dest, _ -> new HashSet<>())
                .addAll(counters.ordinaryFieldsOf(message));
    }

    /** Remembers the content of an event, and returns whether it differs from that of similar recent events. */
    private boolean noteContent(Entry entry) {
        if (!(entry instanceof MessageEntry message)) {
            String contentWithoutNumbers = entry.repetitionKey().replaceAll("\\d+", "");
            return recentLocalEvents.add(new LocalEvent(entry.src, contentWithoutNumbers));
        }

        List<Field> values = new ArrayList<>(counters.ordinaryFieldsOf(message));
        message.request.ifPresent(request -> values.addAll(counters.ordinaryFieldsOf(request)));

        boolean differs;
        if (message.hasArrived()) {
            List<Field> previousValues = lastValuesByLink.put(message.linkKey(), values);
            differs = !values.equals(previousValues);
        } else {
            differs = recentUndelivered.add(new UndeliveredMessage(message.src, message.type(), values));
        }
        return differs && !values.isEmpty(); // one empty heartbeat says what all of them say
    }
}
