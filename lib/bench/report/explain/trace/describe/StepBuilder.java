package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace.Execution;
import bench.report.explain.trace.Trace.Place;
import bench.report.explain.trace.Trace.Step;
import bench.report.explain.trace.Trace.Wording;
import bench.report.explain.trace.choose.Choice;
import bench.report.explain.trace.choose.WriteRoute;
import bench.report.explain.trace.choose.WriteTrail;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;

/** Makes the steps of a trace from its folds. */
public final class StepBuilder {

    private final int nodeCount;
    private final Optional<WriteTrail> trail;
    private final ClientNames clients;
    private final StepLines lines;
    private final StepText text;
    private final FlowBuilder flows;

    /** @param folds all of the trace, in order */
    public StepBuilder(Choice choice, List<Fold> folds, List<String> nodes, Replay replay) {
        List<Entry> shown = folds.stream().filter(fold -> !fold.isSummary()).map(Fold::first).toList();
        List<Object> subject = choice.route.map(WriteRoute::values).orElse(choice.proof.values);
        this.nodeCount = nodes.size();
        this.trail = choice.trail;
        this.clients = new ClientNames(nodes, choice.timeline, choice.proof.invocations, shown);
        this.lines = new StepLines(replay, choice.recorded);
        this.text = new StepText(nodes, subject, choice.timeline, clients);
        this.flows = new FlowBuilder(folds, nodes, choice.timeline, clients, lines, choice.proof.tries);
    }

    /** What the steps call the client of each operation, by the index of its invocation. */
    public Map<Integer, String> clientNames() {
        return clients.byIndex();
    }

    public Step step(Fold fold, int rank) {
        Entry first = fold.first();
        Flow flow = flows.of(fold);
        Place place =
                new Place(
                        first.position(),
                        first.nanos(),
                        first instanceof Entry.Replayed ? first.dest : "",
                        messagesOf(fold));
        Wording wording =
                new Wording(
                        first instanceof Entry.Fault ? "" : flow.describeParties(nodeCount),
                        text.what(fold),
                        text.reply(fold),
                        flow.describeOutcome());
        return new Step(place, fold.kind(), fold.role(), rank, wording, execution(fold, place), Optional.of(flow));
    }

    private static List<Long> messagesOf(Fold fold) {
        List<Entry> named =
                fold.form == Fold.Form.SERIES
                        ? fold.entries()
                        : Stream.concat(Stream.of(fold.first()), fold.reply().stream()).toList();
        return MessageEntry.among(named).map(MessageEntry::id).toList();
    }

    private Execution execution(Fold fold, Place place) {
        List<String> changes = new ArrayList<>();
        Map<String, Frame> changedAt = new LinkedHashMap<>();
        for (Turn.Effect effect : fold.effects()) {
            String change = trail.map(write -> write.textOf(effect)).orElse(effect.text());
            changes.add(change);
            effect.line().ifPresent(line -> changedAt.put(change, line));
        }
        Map<String, Map<String, String>> fields = new TreeMap<>();
        fold.turns().forEach(turn -> turn.fields().ifPresent(after -> fields.put(turn.node(), after)));
        return new Execution(source(fold, place), changes, changedAt, lines.all(fold), fields);
    }

    /** The line of a wait says what the task waits for. */
    private Optional<SourceExcerpt> source(Fold fold, Place place) {
        Optional<SourceExcerpt> main = fold.isSummary() ? Optional.empty() : lines.main(fold, place.messages());
        if (fold.first() instanceof Entry.Replayed entry && entry.activity instanceof Entry.Waits(var chain)) {
            return main.map(line -> line.withText(Printable.text(text.of(chain).ofFinding())));
        }
        return main;
    }
}
