package bench.report.explain.trace;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;
import bench.history.Partition;
import bench.net.Message;
import bench.report.explain.Carriers;
import bench.report.explain.FaultHistory;
import bench.run.log.HelperLine;
import tools.jackson.databind.JsonNode;

/** Describes the events of a trace. All text of nodes is made printable here. */
final class StepText {

    private static final int MAX_VALUE_LENGTH = 90;
    private static final int MAX_BRIEF_LENGTH = 30;
    private static final int MAX_FIELDS = 10;
    private static final int LETTERS = 26;

    private final List<String> nodes;
    private final Map<Op, String> clients = new HashMap<>();

    StepText(List<String> nodes) {
        this.nodes = nodes;
    }

    /** Each operation gets a letter, but the transactions of a proof keep the names that their checker gives them. */
    void nameClients(List<Op> proof, List<Entry> entries) {
        proof.stream().filter(op -> op.f().equals("txn")).forEach(op -> clients.put(op, "T" + (clients.size() + 1)));
        List<Op> others = entries.stream().filter(Entry::isOfClient).map(entry -> entry.operation)
                .filter(op -> op != null && !clients.containsKey(op)).distinct().toList();
        for (int i = 0; i < others.size(); i++) {
            clients.put(others.get(i), Character.toString('A' + i % LETTERS) + (i < LETTERS ? "" : "." + i / LETTERS));
        }
    }

    String actors(List<Entry> fold) {
        Entry first = fold.getFirst();
        List<String> receivers = fold.stream().map(entry -> name(entry.dest, entry)).distinct().sorted().toList();
        return name(first.src, first) + (!first.isMessage() ? ""
                : " → " + (receivers.size() > 2 ? receivers.size() + " nodes" : String.join(",", receivers)));
    }

    private String name(String id, Entry entry) {
        boolean isOwnClient = Message.isClient(id) && (entry.origin == null || entry.origin.src.equals(id));
        return isOwnClient ? clients.getOrDefault(entry.operation, id) : Printable.text(id);
    }

    String what(Entry entry) {
        return Printable.text(switch (entry.event) {
            case Event.Send _ -> waitingClient(entry) + describe(entry, entry.type);
            case Event.Log log -> "logs: " + Printable.brief(HelperLine.withoutCodes(log.line()));
            case Event.Fault fault -> describe(fault)
                    + (entry.end == null ? "" : ", until " + Times.exact(entry.end.nanos));
            case Event.NodeChange change -> switch (change.state()) {
                case STARTED -> "restarts";
                case DEAF -> "is no longer heard";
                default -> "breaks the test";
            };
            case Event.Operation(Op op, String node, _) when op.error() instanceof OpError.Timeout ->
                    "gives up: no reply from " + node;
            case Event.Operation(Op op, String node, _) -> "%s on %s: %s %s%s".formatted(op.type().label(), node,
                    op.f(), Phrases.brief(op.value()), Phrases.because(op));
            default -> throw new IllegalArgumentException(entry.event.toString());
        });
    }

    static String reply(Entry request) {
        return Printable.text(describe(request.reply, request.reply.type.replace(request.type + "_ok", "ok")));
    }

    private String describe(Event.Fault fault) {
        return fault.target() instanceof Partition partition ? "partition: " + partition.describe(nodes)
                : FaultHistory.describe(fault, nodes);
    }

    /** Names the operation for which servers exchange a message, unless that has its reply already. */
    private String waitingClient(Entry entry) {
        boolean isWaiting = !entry.isOfClient() && clients.containsKey(entry.operation)
                && (entry.origin.reply == null || entry.origin.reply.sentPosition > entry.sentPosition);
        return isWaiting ? clients.get(entry.operation) + ": " : "";
    }

    private static String describe(Entry message, String type) {
        JsonNode body = message.body();
        if (message.isError()) {
            return ("error " + brief(body.path("code")) + " "
                    + Printable.shortened(body.path("text").asString(""), MAX_VALUE_LENGTH)).strip();
        }
        List<String> fields = fields(body).limit(MAX_FIELDS + 1)
                .map(name -> (message.type.replace("_ok", "").equals(name) ? "" : name + "=") + body.get(name))
                .map(field -> " " + Printable.shortened(field, MAX_VALUE_LENGTH)).toList();
        return Printable.shortened(type, MAX_VALUE_LENGTH)
                + fields.stream().limit(MAX_FIELDS).collect(Collectors.joining())
                + (fields.size() > MAX_FIELDS ? " …" : "");
    }

    private static Stream<String> fields(JsonNode body) {
        return body.propertyNames().stream().filter(name -> !Carriers.PROTOCOL.contains(name));
    }

    static boolean isBare(Entry message) {
        return fields(message.body()).findAny().isEmpty();
    }

    static String brief(JsonNode value) {
        return Printable.shortened(value.toString(), MAX_BRIEF_LENGTH);
    }

    String outcome(List<Entry> fold) {
        Entry first = fold.getFirst();
        boolean isRepeated = fold.stream().map(entry -> entry.dest).distinct().count() < fold.size();
        return Printable.text(Stream.of(first.isMessage() ? fate(first) : "", first.surprise,
                        isRepeated ? "%d× until %s".formatted(fold.size(), Times.exact(fold.getLast().nanos)) : "")
                .filter(part -> !part.isEmpty()).collect(Collectors.joining("; ")));
    }

    private static String fate(Entry message) {
        if (message.loss != null) {
            return switch (message.loss) {
                case CUT -> "dropped by the partition";
                case LOSS -> "dropped";
                case DEAD -> "lost: the receiver is down";
            };
        } else if (message.isCopy) {
            return "a duplicate";
        } else if (!message.hasArrived) {
            return "never arrived";
        } else if (message.isLate || message.isOvertaken) {
            String sent = Times.exact(message.sentNanos);
            return sent.equals(Times.exact(message.nanos)) ? "overtaken" : "late: sent at " + sent;
        }
        return message.wantsReply && message.reply == null ? "never answered" : "";
    }
}
