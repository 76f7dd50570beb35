package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.engine.replay.Turn;
import bench.history.Cause;
import bench.history.Op;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;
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

    private static final double NANOS_PER_MILLI = 1e6;

    private final List<String> nodes;
    private final Timeline timeline;
    private final ClientNames clients;
    private final MessageText messages;

    /** @param valuesOfFinding the values that a shortened message must still show, such as a lost element */
    StepText(List<String> nodes, List<Object> valuesOfFinding, Timeline timeline, ClientNames clients) {
        this.nodes = nodes;
        this.timeline = timeline;
        this.clients = clients;
        this.messages = new MessageText(valuesOfFinding, timeline);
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
        return Printable.text(waitText(chain).asSentence());
    }

    private String describeFirstEvent(Fold step) {
        return switch (step.first()) {
            case MessageEntry init when init.isInit() -> init.type();
            case MessageEntry message -> clientPrefix(message) + messages.describe(message);
            case Entry.Replayed replayed -> describeActivity(step, replayed);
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
            default -> "a timer";
        };
    }

    private static String describeRanges(List<Entry> events) {
        if (events.getFirst() instanceof MessageEntry first && events.getLast() instanceof MessageEntry last) {
            return MessageText.describeRanges(first, last);
        }
        return "";
    }

    /** Describes what a replay has recorded inside a node. */
    private String describeActivity(Fold step, Entry.Replayed entry) {
        return switch (entry.activity) {
            case Entry.Runs(Turn turn) when turn.followsStall() && step.entries().size() == 1 ->
                    whose(entry) + " thread " + describeTurn(turn);
            case Entry.Runs(Turn turn) -> commonClientPrefix(step) + describeTurn(turn);
            case Entry.Waits(WaitGraph.Chain chain) -> clientPrefix(entry) + waitText(chain).forStep();
            case Entry.Stalls(Stall stall) -> describeStall(entry, stall);
        };
    }

    /** Describes a turn, which is what a task does from waking until it waits, by what has woken the task. */
    private String describeTurn(Turn turn) {
        if (turn.timeout().isPresent()) {
            return "timeout: " + turn.timeout().get().text();
        }
        // A turn without effects only has a step if it is an idle timer.
        return describeTrigger(turn.trigger()) + (turn.effects().isEmpty() ? ", and sends nothing" : "");
    }

    private String describeTrigger(Turn.Trigger trigger) {
        if (trigger.endedWait().isPresent()) {
            Wait wait = trigger.endedWait().get();
            return wait.isStall() ? "goes on" : "goes on after waiting in " + wait.call();
        }

        Optional<MessageEntry> cause = timeline.message(trigger.cause());
        boolean hasWaitedInInbox = cause.isPresent() && !trigger.isDelivery();
        if (hasWaitedInInbox) {
            MessageEntry message = cause.get();
            return "handles the %s that came at %s"
                    .formatted(Printable.brief(message.type()), Times.exact(message.nanos()));
        }
        return trigger.cause() == Cause.TIMER ? "a timer fires" : "goes on";
    }

    private String describeStall(Entry entry, Stall stall) {
        String noun = stall.stack().getFirst().file().endsWith(".go") ? "goroutine" : "thread";
        double millis = (stall.endNanos() - stall.beginNanos()) / NANOS_PER_MILLI;
        return String.format(Locale.ROOT, "%s %s is stalled for %.2f ms", whose(entry), noun, millis);
    }

    private WaitText waitText(WaitGraph.Chain chain) {
        return new WaitText(chain, this::nameOf);
    }

    /** Names a task after what started it, as in {@code A's handler} or {@code the handler of gossip}. */
    private String nameOf(Task task) {
        Optional<MessageEntry> origin = timeline.message(task.origin());
        if (origin.isEmpty()) {
            return task.origin() == Cause.TIMER ? "a timer" : "another handler";
        }

        MessageEntry message = origin.get();
        Optional<String> client = clients.clientServedBy(message);
        if (message.isClientRequest() && client.isPresent()) {
            return client.get() + "'s handler";
        }
        return "the handler of " + Printable.brief(message.type());
    }

    /** Returns {@code A's} for an event that serves the client A, and otherwise the article {@code a}. */
    private String whose(Entry entry) {
        return clients.clientServedBy(entry).map(name -> name + "'s").orElse("a");
    }

    /**
     * Returns the prefix that names the client for which a server acts. It is empty if the client takes part in the
     * event itself, is not known for certain, or no longer waits.
     */
    private String clientPrefix(Entry entry) {
        Optional<MessageEntry> replyToClient = timeline.originOf(entry).flatMap(Entry::reply);
        boolean isAnswered = replyToClient.isPresent() && replyToClient.get().begin.position() < entry.begin.position();
        boolean isClientInDoubt = entry instanceof MessageEntry message && message.hasDoubtfulOwner();
        if (entry.involvesClient() || isClientInDoubt || isAnswered) {
            return "";
        }
        return clients.clientServedBy(entry).map(name -> name + ": ").orElse("");
    }

    /** Returns the {@link #clientPrefix} if all events of a step serve the same request. */
    private String commonClientPrefix(Fold step) {
        boolean haveOneOwner = step.entries().stream().allMatch(entry -> entry.owner.equals(step.first().owner));
        return haveOneOwner ? clientPrefix(step.first()) : "";
    }
}
