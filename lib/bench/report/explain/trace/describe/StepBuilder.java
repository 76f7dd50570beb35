package bench.report.explain.trace.describe;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace.Execution;
import bench.report.explain.trace.Trace.Place;
import bench.report.explain.trace.Trace.Step;
import bench.report.explain.trace.Trace.Wording;
import bench.report.explain.trace.choose.Selection;
import bench.report.explain.trace.choose.WriteTrail;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;

/**
 * Turns each fold, a group of events that belong together, into a {@link Step} of the stored trace. It puts together
 * the step's text, its sender and receivers, and what the program did in it.
 */
public final class StepBuilder {

    private final int nodeCount;

    /** If a read has missed a write, where the nodes stored and lost that write. */
    private final Optional<WriteTrail> trail;

    private final ClientNames clients;
    private final StepLines lines;
    private final StepText text;
    private final FlowBuilder flows;

    /** @param folds all folds of the trace, in order */
    public StepBuilder(Selection selection, List<Fold> folds, List<String> nodes, Replay replay) {
        List<Entry> shownEvents = folds.stream().filter(fold -> !fold.isSummary()).map(Fold::first).toList();
        List<Object> valuesOfFinding =
                selection.trail.map(WriteTrail::writtenValueAsList).orElse(selection.proof.values);
        Timeline timeline = selection.timeline;

        this.nodeCount = nodes.size();
        this.trail = selection.trail;
        this.clients = new ClientNames(nodes, timeline, selection.proof.invocations, shownEvents);
        this.lines = new StepLines(replay, selection.turnEntries);
        this.text = new StepText(nodes, timeline, clients, new MessageText(valuesOfFinding, timeline));
        this.flows = new FlowBuilder(selection, folds, nodes, clients, lines);
    }

    /** Returns the name that the steps give to the client of each operation, by the index of its invocation. */
    public Map<Integer, String> clientNames() {
        return clients.byIndex();
    }

    public Step buildStep(Fold fold, int rank) {
        Flow flow = flows.flowOf(fold);
        Place place = placeOf(fold);
        Wording wording = wordingOf(fold, flow);
        Execution execution = executionOf(fold, place.messages());
        return new Step(place, fold.kind(), fold.role(), rank, wording, execution, Optional.of(flow));
    }

    private static Place placeOf(Fold fold) {
        Entry first = fold.first();
        String node = first instanceof Entry.Replayed ? first.dest : "";
        return new Place(first.position(), first.nanos(), node, messageNumbersOf(fold));
    }

    /** Returns the numbers of all requests of a series. For other steps, those of the first message and its reply. */
    private static List<Long> messageNumbersOf(Fold fold) {
        List<Entry> events =
                fold.form == Fold.Form.SERIES
                        ? fold.entries()
                        : Stream.concat(Stream.of(fold.first()), fold.reply().stream()).toList();
        return MessageEntry.messagesIn(events).map(MessageEntry::id).toList();
    }

    private Wording wordingOf(Fold fold, Flow flow) {
        String actors = fold.first() instanceof Entry.Fault ? "" : flow.describeParties(nodeCount);
        return new Wording(actors, text.describe(fold), text.describeReply(fold), flow.describeOutcome());
    }

    private Execution executionOf(Fold fold, List<Long> messages) {
        List<String> changes = new ArrayList<>();
        Map<String, Frame> changedAt = new LinkedHashMap<>();
        for (EqualChanges change : EqualChanges.group(fold.effects(), this::textOf)) {
            changes.add(change.text());
            change.line().ifPresent(line -> changedAt.put(change.text(), line));
        }

        Map<String, Map<String, String>> fieldsByNode = new TreeMap<>();
        for (Turn turn : fold.turns()) {
            turn.fields().ifPresent(fields -> fieldsByNode.put(turn.node(), fields));
        }
        return new Execution(mainLineOf(fold, messages), changes, changedAt, lines.allLines(fold), fieldsByNode);
    }

    private String textOf(Turn.Effect effect) {
        return trail.isPresent() ? trail.get().textOf(effect) : effect.text();
    }

    /** Returns the source line that best explains a step. For a wait, its sentence says what the task waits for. */
    private Optional<SourceExcerpt> mainLineOf(Fold fold, List<Long> messages) {
        if (fold.isSummary()) {
            return Optional.empty();
        }
        Optional<SourceExcerpt> mainLine = lines.mainLine(fold, messages);
        if (fold.first() instanceof Entry.Replayed entry && entry.activity instanceof Entry.Waits(var chain)) {
            return mainLine.map(line -> line.withText(text.describeWaitAsSentence(chain)));
        }
        return mainLine;
    }
}
