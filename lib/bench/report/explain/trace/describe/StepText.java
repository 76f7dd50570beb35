package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.engine.replay.Turn;
import bench.history.Cause;
import bench.history.Op;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.WaitGraph;

/**
 * Describes what happens in each step of a trace, such as {@code A: cas key=1 from=2 to=3} or {@code a timer fires}.
 * The prefix {@code A:} names the client for which a server acts.
 *
 * <p>The text may quote what a node has sent or logged, so control characters are escaped in every result.
 */
final class StepText {

    private final List<String> nodes;
    private final ClientNames clients;
    private final MessageText messages;
    private final TaskText tasks;

    /** @param valuesOfFinding the values that a shortened message must still show, such as a lost element */
    StepText(List<String> nodes, List<Object> valuesOfFinding, Timeline timeline, ClientNames clients) {
        this.nodes = nodes;
        this.clients = clients;
        this.messages = new MessageText(valuesOfFinding, timeline);
        this.tasks = new TaskText(timeline, clients);
    }

    /** Returns what happens in a step, without the reply. */
    String describe(Fold step) {
        return Printable.text(step.isSummary() ? describeSummary(step) : describeFirstEvent(step));
    }

    /** Returns the reply that shares the step of its request, or an empty string. */
    String describeReply(Fold step) {
        if (!(step.first() instanceof MessageEntry request) || step.reply().isEmpty()) {
            return "";
        }
        return Printable.text(messages.describeReply(request, step.reply().get()));
    }

    /** Returns a whole sentence that says what a task waits for, and what that waits for in turn. */
    String describeWaitAsSentence(WaitGraph.Chain chain) {
        return Printable.text(tasks.waitText(chain).asSentence());
    }

    private String describeFirstEvent(Fold step) {
        return switch (step.first()) {
            case MessageEntry init when init.isInit() -> init.type();
            case MessageEntry message -> clients.prefixFor(message) + messages.describe(message);
            case Entry.Replayed replayed -> tasks.describe(step, replayed);
            case Entry.Log log -> LogText.describe(log);
            case Entry.Fault fault -> FaultText.describe(fault, nodes);
            case Entry.NodeChange change -> FaultText.describe(change);
            case Entry.PowerLoss loss -> FaultText.describe(loss);
            case Entry.Operation operation -> describeOperation(operation);
        };
    }

    private static String describeOperation(Entry.Operation entry) {
        if (entry.isTimeout()) {
            return "gives up: no reply from " + entry.dest;
        }
        Op op = entry.op;
        return "%s on %s: %s %s%s"
                .formatted(op.type().label(), entry.dest, op.f(), Phrases.brief(op.value()), Phrases.because(op));
    }

    /** Returns a text such as {@code 12× send and 3× ping seq=2…4, like those above}. */
    private static String describeSummary(Fold step) {
        Map<String, List<Entry>> byType =
                step.entries().stream()
                        .collect(Collectors.groupingBy(StepText::typeOf, LinkedHashMap::new, Collectors.toList()));

        List<String> counts = new ArrayList<>();
        byType.forEach((type, events) -> {
            String ranges = step.form == Fold.Form.PERIODIC ? describeRanges(events) : "";
            counts.add(events.size() + "× " + type + ranges);
        });
        return Nouns.list(counts) + ", like those above";
    }

    private static String typeOf(Entry entry) {
        return switch (entry) {
            case MessageEntry message -> message.type();
            case Entry.Log _ -> "a log line";
            case Entry.Replayed replayed -> typeOf(replayed.activity);
            case Entry.Operation _ -> "a client's timeout";
            case Entry.Fault _, Entry.NodeChange _, Entry.PowerLoss _ -> "a fault";
        };
    }

    private static String typeOf(Entry.Activity activity) {
        return switch (activity) {
            case Entry.Runs(Turn turn) when turn.timeout().isPresent() -> "a timeout";
            case Entry.Runs(Turn turn) -> turn.cause() == Cause.TIMER ? "a timer" : "a task that goes on";
            case Entry.Waits _ -> "a wait";
            case Entry.Stalls _ -> "a stall";
        };
    }

    private static String describeRanges(List<Entry> events) {
        if (events.getFirst() instanceof MessageEntry first && events.getLast() instanceof MessageEntry last) {
            return MessageText.describeRanges(first, last);
        }
        return "";
    }
}
