package bench.report.explain.trace.fold;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Op;
import bench.report.explain.trace.choose.CauseFinder;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Finds the heartbeats, timers and retries that only repeat earlier ones, and folds them into a few steps. An event is
 * no repetition if it is the first of its shape, executes a new line, brings a value to a node, or changes a file or a
 * field. Counters and timestamps do not count for that. They are known by how often they change.
 */
final class PeriodicEvents {

    /** Fewer events of one type are shown one by one, and fewer in a stretch of the run join the fold before. */
    private static final int MIN_EVENTS = 6;

    /** A field that changes this often, and twice more for each operation, is a timestamp or counts rounds. */
    private static final int MIN_ROUNDS = 4;

    /** In the order of the run. */
    final Set<Entry> idle;

    private final TurnEntries recorded;
    private final Map<String, List<MessageEntry.Field>> parsed = new HashMap<>();

    /** The fields of nodes and of messages that change in each round. */
    private final Set<String> counters = new HashSet<>();

    /** An operation has examples of its own, for each receiver. */
    private final Set<List<?>> examples = new HashSet<>();

    private final Set<Frame> lines = new HashSet<>();

    /** By node, the values that messages have brought. */
    private final Map<String, Set<MessageEntry.Field>> brought = new HashMap<>();

    /** The content of the last message of each shape between two servers. */
    private final Map<Shape.Link, List<MessageEntry.Field>> latest = new HashMap<>();

    /** All other events since the last request or fault, without their numbers. */
    private final Set<List<?>> seen = new HashSet<>();

    /**
     * @param isNeeded whether an event must have its step in any case
     * @param restart  from this position on, each shape gets another example
     */
    PeriodicEvents(List<Entry> entries, TurnEntries recorded, Predicate<Entry> isNeeded, long restart) {
        this.recorded = recorded;
        this.idle = new LinkedHashSet<>(entries);
        findCounters(entries);
        long previous = -1;
        for (Entry entry : entries) { // in order, because each is compared with those before it
            if (previous < restart && restart <= entry.position()) {
                examples.clear();
            }
            previous = entry.position();
            if (isNoRepetition(entry) || isNeeded.test(entry)) {
                CauseFinder.chainOf(entry).forEach(this::keep);
            }
        }
        Map<String, Long> counts =
                idle.stream().collect(Collectors.groupingBy(entry -> entry.shape().type(), Collectors.counting()));
        idle.removeIf(entry -> counts.get(entry.shape().type()) < MIN_EVENTS);
    }

    private void findCounters(List<Entry> entries) {
        long often = MIN_ROUNDS + 2 * entries.stream().filter(PeriodicEvents::beginsOperation).count();
        Stream<String> ofMessages =
                MessageEntry.among(entries)
                        .filter(message -> !message.isOfClient())
                        .flatMap(message -> fieldsOf(message).stream())
                        .distinct()
                        .map(MessageEntry.Field::name);
        Map<String, Integer> changes = new HashMap<>();
        for (String field : Stream.concat(entries.stream().flatMap(this::changedFields), ofMessages).toList()) {
            if (changes.merge(field, 1, Integer::sum) >= often) {
                counters.add(field);
            }
        }
    }

    private static boolean beginsOperation(Entry entry) {
        return entry.isClientRequest() && !entry.owner.operation().map(Op::isFinal).orElse(true);
    }

    private Stream<String> changedFields(Entry entry) {
        return recorded.turnAt(entry).stream().flatMap(turn -> turn.effects().stream()).map(Fold::fieldOf);
    }

    private boolean isNoRepetition(Entry entry) {
        if (entry.isFault() || beginsOperation(entry)) { // an equal message may now have another effect
            latest.keySet().removeIf(link -> link.dest().equals(entry.dest));
            seen.clear();
        }
        Optional<Turn> turn = recorded.turnAt(entry);
        boolean isFirst =
                examples.add(
                        entry.owner.operation().isEmpty()
                                ? List.of(entry.shape())
                                : List.of(entry.shape(), entry.owner.operation(), entry.dest));
        boolean hasNewLine =
                lines.addAll(
                        Stream.concat(
                                        turn.stream().flatMap(it -> it.lines().stream()),
                                        recorded.furtherLinesOf(entry).stream())
                                .toList());
        boolean bringsValue =
                entry instanceof MessageEntry message
                        && message.hasArrived()
                        && brought.computeIfAbsent(entry.dest, _ -> new HashSet<>()).addAll(contentOf(message));
        boolean differs = differs(entry);
        return isFirst
                || hasNewLine
                || entry.isOfClient()
                || entry.isInjected()
                || switch (turn.map(Turn::change).orElse(Turn.Change.UNKNOWN)) {
                    case NONE -> differs && !(entry instanceof MessageEntry);
                    case UNKNOWN -> differs || bringsValue;
                    case SOME -> bringsValue || !counters.containsAll(changedFields(entry).toList());
                    case FILE -> true;
                };
    }

    private boolean differs(Entry entry) {
        if (!(entry instanceof MessageEntry message)) {
            return seen.add(List.of(entry.src, entry.content().replaceAll("\\d+", "")));
        }
        List<MessageEntry.Field> content =
                Stream.concat(Stream.of(message), message.request.stream())
                        .flatMap(each -> contentOf(each).stream())
                        .toList();
        boolean isUnlikeLast =
                message.hasArrived()
                        ? !content.equals(latest.put(message.link(), content))
                        : seen.add(List.of(entry.src, message.type(), content));
        return isUnlikeLast && !content.isEmpty(); // one heartbeat says what all of them say
    }

    private List<MessageEntry.Field> contentOf(MessageEntry message) {
        return fieldsOf(message).stream().filter(field -> !counters.contains(field.name())).toList();
    }

    private List<MessageEntry.Field> fieldsOf(MessageEntry message) {
        return parsed.computeIfAbsent(message.content(), _ -> message.fields());
    }

    private void keep(Entry entry) {
        idle.remove(entry);
        entry.reply().ifPresent(idle::remove);
    }

    /** Folds the idle events that no step counts as repetitions, between requests, faults and the last change. */
    List<Fold> foldBeside(List<Fold> steps) {
        NavigableSet<Long> borders = new TreeSet<>(Set.of(-1L));
        Set<Entry> rest = new LinkedHashSet<>(idle);
        long lastChange = -1;
        for (Fold step : steps) {
            for (Entry entry : step.entries) {
                rest.remove(entry);
                step.reply().flatMap(_ -> entry.reply()).ifPresent(rest::remove);
            }
            if (step.first().isFault() || beginsOperation(step.first())) {
                borders.add(step.first().position());
            } else if (!step.effects().isEmpty()) {
                lastChange = Math.max(lastChange, step.first().position());
            }
        }
        borders.add(lastChange);
        List<Fold> folds = new ArrayList<>();
        for (List<Entry> stretch :
                rest.stream()
                        .collect(
                                Collectors.groupingBy(
                                        entry -> borders.lower(entry.position()), TreeMap::new, Collectors.toList()))
                        .values()) {
            if (folds.isEmpty() || Math.min(stretch.size(), folds.getLast().entries.size()) >= MIN_EVENTS) {
                folds.add(new Fold(Fold.Form.PERIODIC, false, recorded));
            }
            folds.getLast().entries.addAll(stretch);
        }
        return folds;
    }
}
