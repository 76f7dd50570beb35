package bench.report.explain.trace;

import module java.base;
import bench.engine.replay.Turn;
import bench.history.Op;

/**
 * Finds the heartbeats and the rounds of gossip that change nothing, which are most of a run that passes, and folds
 * them into a few steps. Where fields are not recorded, a message counts as such if it repeats the last of its kind.
 */
final class PeriodicEvents {

    /** Fewer events of one type are shown one by one, and fewer in a stretch of the run join the fold before. */
    private static final int MIN_EVENTS = 6;
    /** A field that changes this often, and twice more for each operation, is a deadline or counts rounds. */
    private static final int MIN_ROUNDS = 8;

    /** In the order of the run. */
    final Set<Entry> idle;

    private final TurnEntries recorded;
    private final Set<String> changingEachRound = new HashSet<>();
    private final Set<Shape> shapes = new HashSet<>();
    /** The content of the last message of each shape between two servers. */
    private final Map<Shape.Link, String> latest = new HashMap<>();
    /** All other events since the last request or fault, without their numbers. */
    private final Set<String> seen = new HashSet<>();

    PeriodicEvents(List<Entry> entries, TurnEntries recorded) {
        this.recorded = recorded;
        this.idle = new LinkedHashSet<>(entries);
        long operations = entries.stream().filter(PeriodicEvents::beginsOperation).count();
        Map<String, Integer> changes = new HashMap<>();
        for (String field : entries.stream().flatMap(this::changedFields).toList()) {
            if (changes.merge(field, 1, Integer::sum) >= MIN_ROUNDS + 2 * operations) {
                changingEachRound.add(field);
            }
        }
        for (Entry entry : entries) { // in order, because each is compared with those before it
            if (matters(entry)) {
                keepWithCauses(entry);
            }
        }
        Map<String, Long> counts = idle.stream()
                .collect(Collectors.groupingBy(entry -> entry.shape().type(), Collectors.counting()));
        idle.removeIf(entry -> counts.get(entry.shape().type()) < MIN_EVENTS);
    }

    private static boolean beginsOperation(Entry entry) {
        return entry.isClientRequest() && !entry.owner.operation().map(Op::isFinal).orElse(true);
    }

    private Stream<String> changedFields(Entry entry) {
        return recorded.turnAt(entry).stream().flatMap(turn -> turn.effects().stream()).map(Turn.Effect::subject);
    }

    /** The first event of each shape stays, as an example of the others. */
    private boolean matters(Entry entry) {
        boolean isFirst = shapes.add(entry.shape());
        if (entry.isFault() || beginsOperation(entry)) { // an equal message may now have another effect
            latest.keySet().removeIf(link -> link.dest().equals(entry.dest));
            seen.clear();
        }
        boolean isNew = isNew(entry);
        if (isFirst || entry.isOfClient() || entry.owner.operation().isPresent() || entry.isInjected()) {
            return true;
        }
        return switch (recorded.turnAt(entry).map(Turn::change).orElse(Turn.Change.UNKNOWN)) {
            case NONE -> isNew && !(entry instanceof MessageEntry);
            case SOME -> !changingEachRound.containsAll(changedFields(entry).toList());
            case UNKNOWN -> isNew;
        };
    }

    private boolean isNew(Entry entry) {
        if (entry instanceof MessageEntry message && message.hasArrived()) {
            String content = message.content() + message.request.map(Entry::content).orElse("");
            return !content.equals(latest.put(message.link(), content));
        }
        return seen.add(entry.src + entry.content().replaceAll("\\d+", ""));
    }

    private void keepWithCauses(Entry entry) {
        for (Entry kept : Slice.causesOf(entry)) {
            idle.remove(kept);
            kept.reply().ifPresent(idle::remove);
        }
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
        for (List<Entry> stretch : rest.stream().collect(Collectors.groupingBy(
                entry -> borders.lower(entry.position()), TreeMap::new, Collectors.toList())).values()) {
            if (folds.isEmpty() || stretch.size() >= MIN_EVENTS) {
                folds.add(new Fold(Fold.Form.PERIODIC, false, recorded));
            }
            folds.getLast().entries.addAll(stretch);
        }
        return folds;
    }
}
