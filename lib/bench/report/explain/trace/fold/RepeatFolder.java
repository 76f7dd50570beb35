package bench.report.explain.trace.fold;

import module java.base;
import bench.engine.replay.FieldPath;
import bench.finding.Frame;
import bench.history.Op;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Replaces the steps of a series of similar operations with one step, such as {@code 98× send, like those above}.
 *
 * <p>An operation joins a series if it only does what an earlier operation has done: it has messages of the same types
 * and outcomes, executes the same source lines, and changes the same fields. Any other operation ends the series, and
 * so does a fault. The last operation of a series keeps its steps, which show the state that the series has reached.
 */
final class RepeatFolder {
    /** A shorter series is shown in full, because the values or the order of its operations may matter. */
    private static final int MIN_SERIES = 4;

    private final TurnEntries turnEntries;
    private final Map<Op, List<Fold>> stepsByOperation = new LinkedHashMap<>();

    /** At first all steps. Each series replaces some of them. */
    private final Set<Fold> result;

    private final Set<Behaviour> seenBehaviours = new HashSet<>();
    private final List<Op> currentSeries = new ArrayList<>();

    /** What the nodes did for an operation, without the values. Equal for operations that are similar. */
    private record Behaviour(Set<Shape> shapes, Set<Frame> lines, Set<List<FieldPath.Part>> changedFields) {}

    private RepeatFolder(List<Fold> steps, TurnEntries turnEntries) {
        this.turnEntries = turnEntries;
        this.result = new LinkedHashSet<>(steps);
        for (Fold step : steps) {
            Optional<Op> operation = step.first().owner.operation();
            if (operation.isPresent()) {
                stepsByOperation.computeIfAbsent(operation.get(), _ -> new ArrayList<>()).add(step);
            }
        }
    }

    /**
     * Returns the steps that remain, followed by a step for each series.
     *
     * @param steps  all steps of a run, in order
     * @param exempt the operations that keep their steps in any case
     */
    static List<Fold> collapse(List<Fold> steps, Collection<Op> exempt, TurnEntries turnEntries) {
        RepeatFolder folder = new RepeatFolder(steps, turnEntries);
        for (Fold step : steps) {
            Optional<Op> operation = step.first().owner.operation();
            if (operation.isPresent() && folder.firstStepOf(operation.get()) == step) {
                folder.addOperation(operation.get(), exempt);
            } else if (step.first().isFault()) {
                folder.endSeries();
            }
        }
        folder.endSeries();
        return new ArrayList<>(folder.result);
    }

    /** Returns the operations whose reply differs from the last reply of the same node to the same request. */
    static List<Op> operationsWithNewReplies(List<Entry> entries) {
        record RequestToNode(String node, String content) {}

        Map<RequestToNode, String> lastReplies = new HashMap<>();
        List<Op> operations = new ArrayList<>();
        for (Entry request : entries.stream().filter(Entry::isClientRequest).toList()) {
            String reply = request.reply().map(Entry::repetitionKey).orElse("");
            String previousReply = lastReplies.put(new RequestToNode(request.dest, request.repetitionKey()), reply);
            if (previousReply != null && !previousReply.equals(reply)) {
                request.owner.operation().ifPresent(operations::add);
            }
        }
        return operations;
    }

    private Fold firstStepOf(Op operation) {
        return stepsByOperation.get(operation).getFirst();
    }

    /** Adds an operation to the current series if it repeats an earlier operation. Otherwise ends the series. */
    private void addOperation(Op operation, Collection<Op> exempt) {
        boolean isFirstOfItsKind = seenBehaviours.add(behaviourOf(operation));
        boolean beginsWithRequest = firstStepOf(operation).first().isClientRequest();
        boolean showsFailure =
                stepsByOperation.get(operation).stream().anyMatch(step -> step.role() == Trace.Role.FAILURE);
        if (isFirstOfItsKind || showsFailure || exempt.contains(operation) || !beginsWithRequest) {
            endSeries();
        } else {
            currentSeries.add(operation);
        }
    }

    private Behaviour behaviourOf(Op operation) {
        Set<Shape> shapes = new HashSet<>();
        Set<Frame> lines = new HashSet<>();
        Set<List<FieldPath.Part>> changedFields = new HashSet<>();
        for (Fold step : stepsByOperation.get(operation)) {
            shapes.add(step.first().shape());
            step.reply().map(Entry::shape).ifPresent(shapes::add);
            lines.addAll(step.executedLines());
            step.effects().forEach(effect -> changedFields.add(effect.subject().fields()));
        }
        return new Behaviour(shapes, lines, changedFields);
    }

    /** If the current series is long enough, replaces the steps of all its operations but the last with one step. */
    private void endSeries() {
        if (currentSeries.size() >= MIN_SERIES) {
            Fold summary = Fold.withoutReplies(Fold.Form.SERIES, turnEntries);
            summary.role = Trace.Role.CAUSE;
            for (Op operation : currentSeries.subList(0, currentSeries.size() - 1)) {
                summary.entries.add(firstStepOf(operation).first());
                stepsByOperation.get(operation).forEach(result::remove);
            }
            result.add(summary);
        }
        currentSeries.clear();
    }
}
