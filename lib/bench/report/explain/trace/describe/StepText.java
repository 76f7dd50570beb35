package bench.report.explain.trace.describe;

import static bench.report.explain.trace.timeline.MessageEntry.brief;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.engine.replay.Turn;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Partition;
import bench.history.Thrown;
import bench.net.Header;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.FaultHistory;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.WaitGraph;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;
import tools.jackson.databind.JsonNode;

/** Describes the events of a trace. All text of nodes is made printable here. */
final class StepText {

    private static final int MAX_VALUE_LENGTH = 90;

    /** For a list or map of records, so that a few of them are shown whole. */
    private static final int MAX_NESTED_LENGTH = 300;

    private static final int MAX_FIELDS = 10;
    private static final int MAX_LOG_LINES = 5;

    /** Enough for a log, a state file and a snapshot. If more files lose bytes in one restart, they are summed up. */
    private static final int MAX_DESCRIBED_FILES = 3;

    private final List<String> nodes;
    private final ValueText values;
    private final Timeline timeline;
    private final ClientNames clients;

    /** @param values what the finding is about */
    StepText(List<String> nodes, List<Object> values, Timeline timeline, ClientNames clients) {
        this.clients = clients;
        this.nodes = nodes;
        this.values = new ValueText(values);
        this.timeline = timeline;
    }

    private String whose(Entry entry) {
        return clients.of(entry).map(name -> name + "'s").orElse("a");
    }

    String what(Fold fold) {
        return Printable.text(
                fold.isSummary()
                        ? summary(fold)
                        : switch (fold.first()) {
                            case MessageEntry message ->
                                    message.isInit()
                                            ? message.type()
                                            : waitingClient(message) + describe(message, message.type());
                            case Entry.Replayed replayed ->
                                    switch (replayed.activity) {
                                        case Entry.Runs(Turn turn)
                                                when turn.followsStall() && fold.entries().size() == 1 ->
                                                whose(replayed) + " thread " + describe(turn);
                                        case Entry.Runs(Turn turn) -> commonClient(fold) + describe(turn);
                                        case Entry.Waits(WaitGraph.Chain chain) ->
                                                waitingClient(replayed) + of(chain).ofStep();
                                        case Entry.Stalls(Stall stall) ->
                                                String.format(
                                                        Locale.ROOT,
                                                        "%s %s is stalled for %.2f ms",
                                                        whose(replayed),
                                                        stall.stack().getFirst().file().endsWith(".go")
                                                                ? "goroutine"
                                                                : "thread",
                                                        (stall.endNanos() - stall.beginNanos()) / 1e6);
                                    };
                            case Entry.Log log -> describe(log);
                            case Entry.Fault fault ->
                                    describe(fault.event)
                                            + fault.end().map(end -> ", until " + Times.exact(end.nanos())).orElse("");
                            case Entry.NodeChange change ->
                                    switch (change.event.state()) {
                                        case STARTED -> "restarts";
                                        case DEAF -> "goes deaf";
                                        default -> "aborts the test";
                                    };
                            case Entry.PowerLoss loss -> describe(loss);
                            case Entry.Operation end when end.isTimeout() -> "gives up: no reply from " + end.dest;
                            case Entry.Operation it ->
                                    "%s on %s: %s %s%s"
                                            .formatted(
                                                    it.op.type().label(),
                                                    it.dest,
                                                    it.op.f(),
                                                    Phrases.brief(it.op.value()),
                                                    Phrases.because(it.op));
                        });
    }

    private static String describe(Entry.PowerLoss restart) {
        List<Event.PowerLoss> losses = restart.events;
        if (losses.size() <= MAX_DESCRIBED_FILES) {
            return "power loss: " + losses.stream().map(StepText::describe).collect(Collectors.joining("; "));
        }
        List<String> files = losses.stream().map(loss -> Printable.brief(loss.file())).toList();
        long lostBytes = losses.stream().mapToLong(Event.PowerLoss::lostBytes).sum();
        return "power loss: %s have lost %s in all (%s)"
                .formatted(Nouns.count(files.size(), "file"), Nouns.count(lostBytes, "byte"), Nouns.list(files));
    }

    private static String describe(Event.PowerLoss loss) {
        String synced =
                loss.syncedNanos().isEmpty()
                        ? "no sync since the start"
                        : "last synced at " + Times.exact(loss.syncedNanos().getAsLong());
        return "the file %s has lost %,d of %s (%s)"
                .formatted(
                        Printable.brief(loss.file()),
                        loss.lostBytes(),
                        Nouns.count(loss.lostBytes() + loss.keptBytes(), "byte"),
                        synced);
    }

    /** Such as {@code 12× send and 3× ping seq=2…4, like those above}. */
    private static String summary(Fold fold) {
        Map<String, List<Entry>> byType =
                fold.entries().stream()
                        .collect(Collectors.groupingBy(StepText::typeOf, LinkedHashMap::new, Collectors.toList()));
        return Nouns.list(
                        byType.keySet().stream()
                                .map(type ->
                                        byType.get(type).size()
                                                + "× "
                                                + type
                                                + (fold.form == Fold.Form.PERIODIC ? numbersIn(byType.get(type)) : ""))
                                .toList())
                + ", like those above";
    }

    private static String typeOf(Entry entry) {
        return switch (entry) {
            case MessageEntry message -> message.type();
            case Entry.Log _ -> "a log line";
            default -> "a timer";
        };
    }

    /** The first and the last value of each number in which these messages differ. */
    private static String numbersIn(List<Entry> entries) {
        if (!(entries.getFirst() instanceof MessageEntry first && entries.getLast() instanceof MessageEntry last)) {
            return "";
        }
        JsonNode from = first.body();
        JsonNode to = last.body();
        return fields(from)
                .filter(name -> from.get(name).isNumber() && to.has(name))
                .filter(name -> !from.get(name).equals(to.get(name)))
                .map(name -> " %s=%s…%s".formatted(Printable.brief(name), brief(from.get(name)), brief(to.get(name))))
                .collect(Collectors.joining());
    }

    WaitText of(WaitGraph.Chain chain) {
        return new WaitText(chain, this::nameOf);
    }

    private String nameOf(Task task) {
        if (!(timeline.message(task.origin()).orElse(null) instanceof MessageEntry message)) {
            return task.origin() == Cause.TIMER ? "a timer" : "another handler";
        }
        return message.isClientRequest() && clients.of(message).isPresent()
                ? clients.of(message).get() + "'s handler"
                : "the handler of " + Printable.brief(message.type());
    }

    private static String describe(Entry.Log log) {
        Optional<String> mistake = mistakeIn(log.event);
        List<String> lines = mistake.isPresent() ? log.lines.subList(0, log.lines.size() - 1) : log.lines;
        if (lines.isEmpty()) {
            return mistake.orElseThrow();
        }
        int hidden = Math.max(0, lines.size() - MAX_LOG_LINES);
        int first = Math.clamp(lines.indexOf(log.event.line()), 0, hidden);
        return "logs: "
                + lines.stream()
                        .skip(first)
                        .limit(MAX_LOG_LINES)
                        .map(HelperLine::withoutCodes)
                        .map(Printable::brief)
                        .collect(Collectors.joining(" ¶ "))
                + (hidden > 0 ? " ¶ and " + Nouns.count(hidden, "other line") : "")
                + mistake.map("; then "::concat).orElse("");
    }

    /** What the helper logs of a mistake is a finding, whose sentence stands above or below the trace. */
    private static Optional<String> mistakeIn(Event.Log log) {
        if (LogReader.exceptionIn(log).orElse(null) instanceof Thrown it) {
            String result = it.fate() == Thrown.Fate.PERIODIC ? ", which ends a periodic task" : "";
            return Optional.of(
                    it.rpcError().isPresent() ? "does not catch the error of a call" : "throws " + it.type() + result);
        }
        return HelperLine.parse(log.line())
                .filter(line -> line.code().matches("handler|misuse"))
                .map(_ -> "the helper warns of misuse");
    }

    private String describe(Turn turn) {
        if (turn.timeout().isPresent()) {
            return "timeout: " + turn.timeout().get().text();
        }
        return describe(turn.trigger()) + (turn.effects().isEmpty() ? ", and sends nothing" : "");
    }

    private String describe(Turn.Trigger trigger) {
        Optional<MessageEntry> message = timeline.message(trigger.cause());
        if (trigger.endedWait().orElse(null) instanceof Wait wait) {
            return wait.target() instanceof Wait.Stalled ? "goes on" : "goes on after waiting in " + wait.call();
        } else if (message.isPresent() && !trigger.isDelivery()) {
            return "handles the %s that came at %s"
                    .formatted(Printable.brief(message.get().type()), Times.exact(message.get().nanos()));
        }
        return trigger.cause() == Cause.TIMER ? "a timer fires" : "goes on";
    }

    /** Empty unless a reply is folded into the step. */
    String reply(Fold fold) {
        if (!(fold.first() instanceof MessageEntry request) || fold.reply().isEmpty()) {
            return "";
        }
        MessageEntry reply = fold.reply().get();
        return Printable.text(describe(reply, reply.type().replace(request.type() + "_ok", "ok")));
    }

    private String describe(Event.Fault fault) {
        return fault.target() instanceof Partition partition
                ? "partition: " + partition.describe(nodes)
                : FaultHistory.describe(fault, nodes);
    }

    /** Names the operation for which a server acts, if that is known, and does not have its reply already. */
    private String waitingClient(Entry entry) {
        boolean isAnswered =
                timeline.originOf(entry)
                        .flatMap(Entry::reply)
                        .filter(reply -> reply.begin.position() < entry.begin.position())
                        .isPresent();
        return entry.isOfClient() || isAnswered || entry instanceof MessageEntry it && it.hasDoubtfulOwner()
                ? ""
                : clients.of(entry).map(name -> name + ": ").orElse("");
    }

    private String commonClient(Fold fold) {
        return fold.entries().stream().allMatch(entry -> entry.owner.equals(fold.first().owner))
                ? waitingClient(fold.first())
                : "";
    }

    private String describe(MessageEntry message, String type) {
        return describeFields(message, type) + sharedId(message);
    }

    /** An id matters only if it fails to tell requests apart. */
    private String sharedId(MessageEntry message) {
        MessageEntry request = message.request.orElse(message);
        if (!timeline.calls().withEqualIds.contains(request) || !timeline.answeredTypes.contains(request.type())) {
            return "";
        }
        String id = Printable.brief(request.linked.header().msgId());
        return request == message ? " msg_id=" + id + " (not unique)" : " in_reply_to=" + id;
    }

    private String describeFields(MessageEntry message, String type) {
        JsonNode body = message.body();
        if (message.isError()) {
            return ("error " + brief(body.path("code")) + " " + Printable.brief(body.path("text").asString("")))
                    .strip();
        }
        List<String> fields =
                fields(body)
                        .limit(MAX_FIELDS + 1)
                        .map(name ->
                                " "
                                        + (message.type().replace("_ok", "").equals(name)
                                                ? ""
                                                : Printable.shortened(name, MAX_VALUE_LENGTH) + "=")
                                        + values.of(body.get(name), maxLength(body.get(name))))
                        .toList();
        return Printable.shortened(type, MAX_VALUE_LENGTH)
                + fields.stream().limit(MAX_FIELDS).collect(Collectors.joining())
                + (fields.size() > MAX_FIELDS ? " …" : "");
    }

    private static int maxLength(JsonNode value) {
        return value.valueStream().anyMatch(JsonNode::isObject) ? MAX_NESTED_LENGTH : MAX_VALUE_LENGTH;
    }

    private static Stream<String> fields(JsonNode body) {
        return body.propertyNames().stream().filter(name -> !Header.NAMES.contains(name));
    }
}
