package bench.report.explain.trace;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.engine.replay.Turn;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Op;
import bench.history.Partition;
import bench.history.Thrown;
import bench.net.Header;
import bench.net.Message;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.FaultHistory;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;
import bench.workload.model.QuietRun;
import tools.jackson.databind.JsonNode;

/** Describes the events of a trace. All text of nodes is made printable here. */
final class StepText {

    private static final int MAX_VALUE_LENGTH = 90;
    /** For a list or map of records, so that a few of them are shown whole. */
    private static final int MAX_NESTED_LENGTH = 300;
    private static final int MAX_BRIEF_LENGTH = 30;
    private static final int MAX_FIELDS = 10;
    /** In a cluster of five, this shows which peer a node has left out. */
    private static final int MAX_NAMED_NODES = 3;
    private static final int LETTERS = 26;
    /** A request that arrives this shortly before the end of a run may just not have its reply yet. */
    private static final long REPLY_TIME_NANOS = 100_000_000;

    private final List<String> nodes;
    private final ValueText values;
    private final Timeline timeline;
    private final StepLines lines;
    private final Map<Op, String> clients = new HashMap<>();

    /** @param values what the finding is about */
    StepText(List<String> nodes, List<Object> values, Timeline timeline, StepLines lines) {
        this.lines = lines;
        this.nodes = nodes;
        this.values = new ValueText(values);
        this.timeline = timeline;
    }

    /** Each operation gets a letter, but the transactions of a proof keep the names that their checker gives them. */
    void nameClients(List<Op> proof, List<Entry> entries) {
        proof.stream().filter(op -> op.f().equals("txn")).forEach(op -> clients.put(op, "T" + (clients.size() + 1)));
        Optional<Op> firstTry = QuietRun.firstTry(proof);
        List<Op> others = entries.stream().filter(Entry::isOfClient).flatMap(entry -> entry.owner.operation().stream())
                .filter(op -> !clients.containsKey(op)).distinct()
                .filter(op -> firstTry.isEmpty() || !op.equals(proof.getLast())).toList();
        for (int i = 0; i < others.size(); i++) {
            clients.put(others.get(i), Character.toString('A' + i % LETTERS) + (i < LETTERS ? "" : "." + i / LETTERS));
        }
        firstTry.ifPresent(first -> clients.put(proof.getLast(), clients.getOrDefault(first, "A")));
    }

    /** By the index of each invocation. */
    Map<Integer, String> clients() {
        Map<Integer, String> byIndex = new TreeMap<>();
        clients.forEach((op, name) -> byIndex.put(op.index(), name));
        return byIndex;
    }

    String actors(Fold fold) {
        Entry first = fold.first();
        List<String> receivers = fold.entries.stream().map(entry -> name(entry.dest, entry)).distinct().sorted()
                .toList();
        boolean isCounted = receivers.size() > (receivers.size() == nodes.size() ? 2 : MAX_NAMED_NODES);
        String all = isCounted ? receivers.size() + " nodes" : String.join(",", receivers);
        if (fold.form == Fold.Form.SERIES) {
            return "… → " + all;
        }
        return first instanceof Entry.Replayed ? all
                : name(first.src, first) + (first instanceof MessageEntry ? " → " + all : "");
    }

    /** A client without an operation is the bench itself. */
    private String name(String id, Entry entry) {
        Optional<MessageEntry> origin = timeline.originOf(entry);
        if (!Message.isClient(id) || origin.isPresent() && !origin.get().src.equals(id)) {
            return Printable.text(id);
        }
        return origin.isPresent() && entry.owner.operation().isEmpty() ? "bench" : clientOf(entry).orElse(id);
    }

    private Optional<String> clientOf(Entry entry) {
        return entry.owner.operation().map(clients::get);
    }

    private String whose(Entry entry) {
        return clientOf(entry).map(name -> name + "'s").orElse("a");
    }

    String what(Fold fold) {
        return Printable.text(fold.form == Fold.Form.SERIES ? series(fold) : switch (fold.first()) {
            case MessageEntry message -> message.isInit() ? message.type()
                    : waitingClient(message) + describe(message, message.type());
            case Entry.Replayed replayed -> switch (replayed.activity) {
                case Entry.Runs(Turn turn) when turn.followsStall() && fold.entries.size() == 1 ->
                        whose(replayed) + " thread " + describe(turn);
                case Entry.Runs(Turn turn) -> commonClient(fold) + describe(turn);
                case Entry.Waits(WaitGraph.Chain chain) -> waitingClient(replayed) + of(chain).ofStep();
                case Entry.Stalls(Stall stall) -> String.format(Locale.ROOT, "%s %s is held up for %.2f ms",
                        whose(replayed), stall.stack().getFirst().file().endsWith(".go") ? "goroutine" : "thread",
                        (stall.endNanos() - stall.beginNanos()) / 1e6);
            };
            case Entry.Log log -> describe(log.event);
            case Entry.Fault fault -> describe(fault.event)
                    + fault.end.map(end -> ", until " + Times.exact(end.nanos())).orElse("");
            case Entry.NodeChange change -> switch (change.event.state()) {
                case STARTED -> "restarts";
                case DEAF -> "is no longer heard";
                default -> "has broken the test";
            };
            case Entry.Operation end when end.isTimeout() -> "gives up: no reply from " + end.dest;
            case Entry.Operation it -> "%s on %s: %s %s%s".formatted(it.op.type().label(), it.dest, it.op.f(),
                    Phrases.brief(it.op.value()), Phrases.because(it.op));
        });
    }

    /** Such as {@code 12× send and 3× poll, like those above}. */
    private static String series(Fold fold) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        fold.entries.forEach(request -> counts.merge(request.shape().type(), 1, Integer::sum));
        return Nouns.list(counts.keySet().stream().map(type -> counts.get(type) + "× " + type).toList())
                + ", like those above";
    }

    WaitText of(WaitGraph.Chain chain) {
        return new WaitText(chain, this::nameOf);
    }

    private String nameOf(Task task) {
        if (!(timeline.message(task.origin()).orElse(null) instanceof MessageEntry message)) {
            return task.origin() == Cause.TIMER ? "a timer" : "another handler";
        }
        return message.isClientRequest() && clientOf(message).isPresent() ? clientOf(message).get() + "'s handler"
                : "the handler of " + Printable.brief(message.type());
    }

    /** What the helper logs of a mistake is a finding, whose sentence stands above or below the trace. */
    private static String describe(Event.Log log) {
        if (LogReader.exceptionIn(log).orElse(null) instanceof Thrown it) {
            return it.rpcError().isPresent() ? "does not catch the error of a call"
                    : "throws " + it.type() + (it.fate() == Thrown.Fate.PERIODIC ? ", which ends a periodic task" : "");
        }
        return HelperLine.parse(log.line()).filter(line -> line.code().matches("handler|misuse")).isPresent()
                ? "the helper logs a mistake" : "logs: " + Printable.brief(HelperLine.withoutCodes(log.line()));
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
            return "handles the %s that came at %s".formatted(Printable.brief(message.get().type()),
                    Times.exact(message.get().nanos()));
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
        return fault.target() instanceof Partition partition ? "partition: " + partition.describe(nodes)
                : FaultHistory.describe(fault, nodes);
    }

    /** Names the operation for which a server acts, if that is known, and does not have its reply already. */
    private String waitingClient(Entry entry) {
        boolean isAnswered = timeline.originOf(entry).flatMap(Entry::reply)
                .filter(reply -> reply.begin.position() < entry.begin.position()).isPresent();
        return entry.isOfClient() || isAnswered || entry instanceof MessageEntry it && it.hasDoubtfulOwner ? ""
                : clientOf(entry).map(name -> name + ": ").orElse("");
    }

    private String commonClient(Fold fold) {
        return fold.entries.stream().allMatch(entry -> entry.owner.equals(fold.first().owner))
                ? waitingClient(fold.first()) : "";
    }

    private String describe(MessageEntry message, String type) {
        return describeFields(message, type) + sharedId(message);
    }

    /** An id matters only if it fails to tell requests apart. */
    private String sharedId(MessageEntry message) {
        MessageEntry request = message.request.orElse(message);
        if (!timeline.calls.withEqualIds.contains(request) || !timeline.answeredTypes.contains(request.type())) {
            return "";
        }
        return (request == message ? " msg_id=" : " in_reply_to=") + Printable.brief(request.linked.header().msgId());
    }

    private String describeFields(MessageEntry message, String type) {
        JsonNode body = message.body();
        if (message.isError()) {
            return ("error " + brief(body.path("code")) + " "
                    + Printable.brief(body.path("text").asString(""))).strip();
        }
        List<String> fields = fields(body).limit(MAX_FIELDS + 1)
                .map(name -> " " + (message.type().replace("_ok", "").equals(name) ? ""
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

    static String brief(JsonNode value) {
        return Printable.shortened(value.toString(), MAX_BRIEF_LENGTH);
    }

    /** @param tries how often the quiet run has sent this request; 0 if it has not repeated it */
    String outcome(Fold fold, int tries) {
        if (fold.form == Fold.Form.SERIES) {
            return "until " + Times.exact(fold.entries.getLast().nanos());
        }
        Set<Long> counts = Set.copyOf(fold.entries.stream()
                .collect(Collectors.groupingBy(entry -> entry.dest, Collectors.counting())).values());
        String repetitions = counts.equals(Set.of(1L)) ? lastStart(fold)
                : (counts.size() == 1 ? counts.iterator().next() + "×" : fold.entries.size() + " in all")
                + " until " + Times.exact(fold.entries.getLast().nanos());
        Stream<String> parts = fold.first() instanceof MessageEntry message
                ? Stream.of(fate(message), message.surprise, lines.ignoredAt(fold).isPresent() ? "changes nothing" : "",
                        tries > 0 ? "the last of " + tries + " tries" : "", repetitions)
                : Stream.of(fold.first().kind() == Trace.Kind.DEADLOCK ? "a deadlock" : "", repetitions);
        return Printable.text(parts.filter(part -> !part.isEmpty()).collect(Collectors.joining("; ")));
    }

    /** Empty unless the step is the init of nodes that started at different times. */
    private static String lastStart(Fold fold) {
        String last = Times.exact(fold.entries.getLast().nanos());
        return fold.first().isInit() && !last.equals(Times.exact(fold.first().nanos())) ? "the last at " + last : "";
    }

    private String fate(MessageEntry message) {
        if (message.loss().isPresent()) {
            return switch (message.loss().get()) {
                case CUT -> "dropped by the partition";
                case LOSS -> "dropped";
                case DEAD -> "lost: the receiver is down";
            };
        } else if (message.isCopy) {
            return "a duplicate";
        } else if (!message.hasArrived()) {
            return "still under way at the end";
        } else if (message.isDelayed()) {
            String sent = Times.exact(message.begin.nanos());
            return sent.equals(Times.exact(message.nanos())) ? "overtaken" : "late: sent at " + sent;
        }
        boolean lacksReply = message.wantsReply && message.reply.isEmpty()
                && timeline.endNanos() - message.nanos() > REPLY_TIME_NANOS;
        // Nodes may number messages that they confirm in another way, or not at all. The helper numbers only calls.
        boolean expectsOne = message.isClientRequest() || timeline.answeredTypes.contains(message.type())
                || lines.turns().senderOf(message).flatMap(Turn::fields).isPresent();
        return lacksReply && expectsOne ? "never answered" : "";
    }
}
