package bench.report.explain;

import module java.base;
import bench.check.Violation;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import tools.jackson.databind.JsonNode;

/**
 * A value of a broadcast, or a write of a transaction, that a later read has missed. It says where the value's way from
 * node to node has ended.
 *
 * @param reader    the node whose read lacks the value
 * @param readNanos when that read ended
 */
public record MissedValue(ClientWrite write, String reader, long readNanos) {

    /** Where a value's way has ended, the furthest first. Its <i>origin</i> is the node that got it from a client. */
    public enum End {
        /** The reader is the origin. */
        NOT_KEPT,
        /** The reader has returned the value to a client before. */
        FORGOTTEN,
        /** A message with the value has reached the reader. */
        ARRIVED,
        /** All messages with the value to the reader were lost. */
        NOT_REPEATED,
        /** The value has gone to other nodes, but nobody has sent it to the reader. */
        SENT_ELSEWHERE,
        /** The origin has sent the value only to itself. */
        SENT_TO_ITSELF,
        /** The origin has sent messages since, but none with the value. */
        LEFT_OUT,
        /** The origin has sent nothing but replies since. */
        NOT_SENT
    }

    /** Returns how far the value got that a violation misses. Empty if it misses none, or if that is unknown. */
    static Optional<End> endOfWay(Violation violation, Run run) {
        return find(violation, run).flatMap(missed -> missed.follow(run));
    }

    private static Optional<MissedValue> find(Violation violation, Run run) {
        if (violation.operations().isEmpty()) {
            return Optional.empty();
        }
        Op last = violation.operations().getLast();
        return switch (violation.anomaly()) {
            case "lost" -> {
                String value = Json.write(violation.values().getFirst());
                Stream<ClientWrite> writes = ClientWrite.allIn(run).stream();
                yield missedBy(last, writes.filter(write -> write.value().equals(value)), run);
            }
            case "wrong-reply" -> missedBy(last, absentFromReply(last, run), run);
            case "diverged-replicas" -> onlyWriteOf(Json.write(violation.values().getFirst()), run);
            default -> Optional.empty();
        };
    }

    private static Optional<MissedValue> missedBy(Op read, Stream<ClientWrite> writes, Run run) {
        Optional<String> reader = Optional.ofNullable(run.nodeOf(read));
        return writes.findFirst().flatMap(write -> reader.map(node -> new MissedValue(write, node, read.time())));
    }

    /** If two nodes differ in a key that was written only once, one of them lacks that write. This takes the peer. */
    private static Optional<MissedValue> onlyWriteOf(String key, Run run) {
        List<ClientWrite> ofKey = ClientWrite.allIn(run).stream().filter(write -> write.hasKey(key)).toList();
        if (ofKey.size() != 1 || run.nodes().size() != 2) {
            return Optional.empty();
        }
        ClientWrite write = ofKey.getFirst();
        Optional<String> peer = run.nodes().stream().filter(node -> !node.equals(write.origin())).findFirst();
        return peer.map(node -> new MissedValue(write, node, Long.MAX_VALUE));
    }

    /** Returns the writes of earlier requests that a reply of the quiet run should show, but does not. */
    private static Stream<ClientWrite> absentFromReply(Op end, Run run) {
        JsonNode reply = Json.tree(Json.write(end.value()));
        long beginNanos = run.history.invocationOf(end).time();
        List<ClientWrite> earlier =
                ClientWrite.allIn(run).stream().filter(write -> write.nanos() < beginNanos).toList();
        if (reply.path("messages").isArray()) {
            List<String> returned = reply.path("messages").valueStream().map(JsonNode::toString).toList();
            return earlier.stream().filter(write -> !returned.contains(write.value()));
        }

        List<ClientWrite> absent = new ArrayList<>();
        Set<String> ownKeys = new HashSet<>();
        for (JsonNode step : reply.path("txn")) {
            String key = step.path(1).toString();
            if (ClientWrite.isWrite(step)) {
                ownKeys.add(key);
            } else if (!ownKeys.contains(key)) {
                earlier.reversed().stream()
                        .filter(write -> write.hasKey(key))
                        .findFirst()
                        .filter(newest -> !newest.value().equals(step.path(2).toString()))
                        .ifPresent(absent::add);
            }
        }
        return absent.stream();
    }

    /** Returns the furthest point that the value has reached. Empty if that does not explain why it is missed. */
    private Optional<End> follow(Run run) {
        if (reader.equals(write.origin())) {
            return Optional.of(End.NOT_KEPT);
        }
        List<String> nodes = run.nodes();
        SortedSet<End> reached = new TreeSet<>(Set.of(End.NOT_SENT));
        Set<Long> inFlight = new HashSet<>();
        Set<String> stores = new HashSet<>();
        run.replay((nanos, event) -> {
            if (nanos < write.nanos() || nanos > readNanos) {
                return;
            }
            switch (event) {
                case Event.Send send when nodes.contains(send.src()) && mayMatter(send, nodes) -> {
                    boolean hasValue = write.isIn(send.body());
                    if (hasValue && send.dest().equals(reader)) {
                        inFlight.add(send.id());
                    } else if (hasValue && !Message.isClient(send.dest()) && !nodes.contains(send.dest())) {
                        stores.add(send.dest());
                    } else {
                        shownBy(send, hasValue).ifPresent(reached::add);
                    }
                }
                case Event.Recv arrival when inFlight.remove(arrival.id()) -> reached.add(End.ARRIVED);
                case Event.Lost loss when inFlight.remove(loss.id()) -> reached.add(End.NOT_REPEATED);
                default -> {}
            }
        });
        boolean hasArrived = reached.contains(End.ARRIVED);
        boolean isUnderWay = !stores.isEmpty() || (!hasArrived && !inFlight.isEmpty());
        boolean mayBeReplaced = reached.first() == End.LEFT_OUT && hasRivalWrite(run);
        return isUnderWay || mayBeReplaced ? Optional.empty() : Optional.of(reached.first());
    }

    /** Whether a node's message is worth parsing. Most messages of a large cluster are not. */
    private boolean mayMatter(Event.Send send, List<String> nodes) {
        if (Message.isClient(send.dest())) {
            return send.src().equals(reader);
        }
        return send.src().equals(write.origin()) || send.dest().equals(reader) || !nodes.contains(send.dest());
    }

    /** Whether the key has another write, which may have replaced this one before its origin could send it. */
    private boolean hasRivalWrite(Run run) {
        if (write.key().isEmpty()) {
            return false;
        }
        return ClientWrite.allIn(run).stream().filter(other -> other.hasKey(write.key().get())).count() > 1;
    }

    /** Returns what a node's message shows that does not carry the value to the reader or to a store. */
    private Optional<End> shownBy(Event.Send send, boolean hasValue) {
        if (Message.isClient(send.dest())) {
            // In the reply to a transaction, the two numbers may belong to different steps.
            boolean isReturned = hasValue && write.key().isEmpty() && send.src().equals(reader);
            return isReturned ? Optional.of(End.FORGOTTEN) : Optional.empty();
        }
        if (!send.src().equals(write.origin())) {
            return Optional.empty();
        }
        if (hasValue) {
            return Optional.of(send.dest().equals(write.origin()) ? End.SENT_TO_ITSELF : End.SENT_ELSEWHERE);
        }
        return Header.of(send.body()).isReply() ? Optional.empty() : Optional.of(End.LEFT_OUT);
    }
}
