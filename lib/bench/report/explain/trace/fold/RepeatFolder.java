package bench.report.explain.trace.fold;

import module java.base;
import bench.finding.Frame;
import bench.history.Op;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Replaces the steps of many operations in a row by one, if each of them only does what an earlier one has done: it has
 * messages of the same shapes, executes the same lines, and changes the same fields. The last of them keeps its steps,
 * which show how far they have come.
 */
final class RepeatFolder {
    /** Fewer operations are shown one by one, because their values or their order may decide. */
    private static final int MIN_SERIES = 4;

    /** What tells the entries of a map apart, and the nodes, in the path of a field. */
    private static final Pattern KEYS = Pattern.compile("^[^.]*|\\[.*]");

    private final TurnEntries recorded;
    private final Map<Op, List<Fold>> byOperation = new LinkedHashMap<>();
    private final Set<Fold> result;
    private final List<Op> series = new ArrayList<>();

    private record Manner(Set<Shape> shapes, Set<Frame> lines, Set<String> fields) {}

    private RepeatFolder(List<Fold> folds, TurnEntries recorded) {
        this.recorded = recorded;
        this.result = new LinkedHashSet<>(folds);
        folds.forEach(fold ->
                fold.first()
                        .owner
                        .operation()
                        .ifPresent(
                                operation -> byOperation.computeIfAbsent(operation, _ -> new ArrayList<>()).add(fold)));
    }

    /**
     * @param folds   all of a run, in order
     * @param singled the operations that keep their steps in any case
     */
    static List<Fold> collapse(List<Fold> folds, Collection<Op> singled, TurnEntries recorded) {
        RepeatFolder like = new RepeatFolder(folds, recorded);
        Set<Manner> known = new HashSet<>();
        for (Fold fold : folds) {
            Optional<Op> operation = fold.first().owner.operation();
            if (operation.isPresent() && like.byOperation.get(operation.get()).getFirst() == fold) {
                if (known.add(like.mannerOf(operation.get()))
                        || singled.contains(operation.get())
                        || !fold.first().isClientRequest()) {
                    like.endSeries();
                } else {
                    like.series.add(operation.get());
                }
            } else if (fold.first().isFault()) {
                like.endSeries();
            }
        }
        like.endSeries();
        return new ArrayList<>(like.result);
    }

    /** The operations that get another reply than the same request has got from their node before. */
    static List<Op> withNewAnswers(List<Entry> entries) {
        Map<List<String>, String> answers = new HashMap<>();
        List<Op> found = new ArrayList<>();
        for (Entry request : entries.stream().filter(Entry::isClientRequest).toList()) {
            String answer = request.reply().map(Entry::content).orElse("");
            if (answers.put(List.of(request.dest, request.content()), answer) instanceof String earlier
                    && !earlier.equals(answer)) {
                request.owner.operation().ifPresent(found::add);
            }
        }
        return found;
    }

    private Manner mannerOf(Op operation) {
        Manner manner = new Manner(new HashSet<>(), new HashSet<>(), new HashSet<>());
        for (Fold fold : byOperation.get(operation)) {
            manner.shapes.add(fold.first().shape());
            fold.reply().map(Entry::shape).ifPresent(manner.shapes::add);
            fold.turns().forEach(turn -> manner.lines.addAll(turn.lines()));
            fold.effects().forEach(effect -> manner.fields.add(KEYS.matcher(effect.subject()).replaceAll("")));
        }
        return manner;
    }

    private void endSeries() {
        if (series.size() >= MIN_SERIES) {
            Fold all = new Fold(Fold.Form.SERIES, false, recorded);
            all.role = Trace.Role.CAUSE;
            for (Op operation : series.subList(0, series.size() - 1)) {
                all.entries.add(byOperation.get(operation).getFirst().first());
                byOperation.get(operation).forEach(result::remove);
            }
            result.add(all);
        }
        series.clear();
    }
}
