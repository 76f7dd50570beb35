package bench.report.explain;

import module java.base;
import bench.check.Violation;
import bench.history.Op;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/**
 * A value of a broadcast, or a write of a transaction, that a later read has missed. This class finds it in a
 * violation, and {@link MissedValueTracker} follows it through the journal.
 *
 * @param reader    the node whose read lacks the value
 * @param readNanos when that read ended
 */
public record MissedValue(ClientWrite write, String reader, long readNanos) {

    /**
     * How far a value got towards its reader, the furthest first. The value's <i>origin</i> is the node that got it
     * from a client.
     */
    public enum Progress {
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

    /** Returns the value that is missing in a violation. Empty if there is none, or if its reader is unknown. */
    static Optional<MissedValue> find(Violation violation, Run run) {
        if (violation.operations().isEmpty()) {
            return Optional.empty();
        }
        Op lastOp = violation.operations().getLast();
        return switch (violation.anomaly()) {
            case "lost" -> missedBy(lastOp, firstWriteOf(firstValueOf(violation), run), run);
            case "wrong-reply" -> missedBy(lastOp, firstWriteMissingFromReply(lastOp, run), run);
            case "diverged-replicas" -> missedByOnlyPeer(firstValueOf(violation), run);
            default -> Optional.empty();
        };
    }

    /** Returns, as JSON, the first value that was lost, or the first key in which replicas differ. */
    private static String firstValueOf(Violation violation) {
        return Json.write(violation.values().getFirst());
    }

    private static Optional<ClientWrite> firstWriteOf(String value, Run run) {
        return ClientWrite.allIn(run).stream().filter(write -> write.value().equals(value)).findFirst();
    }

    private static Optional<MissedValue> missedBy(Op read, Optional<ClientWrite> write, Run run) {
        String reader = run.nodeOf(read);
        if (write.isEmpty() || reader == null) {
            return Optional.empty();
        }
        return Optional.of(new MissedValue(write.get(), reader, read.time()));
    }

    /**
     * Returns the only write of a key in which the two nodes of a cluster differ. One of them must lack that write, and
     * this method assumes that it is the origin's peer. Returns empty if there are more writes or more nodes.
     */
    private static Optional<MissedValue> missedByOnlyPeer(String key, Run run) {
        List<ClientWrite> writes = ClientWrite.allIn(run).stream().filter(write -> write.hasKey(key)).toList();
        if (writes.size() != 1 || run.nodes().size() != 2) {
            return Optional.empty();
        }
        ClientWrite write = writes.getFirst();
        String peer = run.nodes().stream().filter(node -> !node.equals(write.origin())).findFirst().orElseThrow();
        return Optional.of(new MissedValue(write, peer, /* readNanos= */ Long.MAX_VALUE));
    }

    /** Returns the first write of an earlier request that a reply of the quiet run should show, but does not. */
    private static Optional<ClientWrite> firstWriteMissingFromReply(Op end, Run run) {
        long beginNanos = run.history.invocationOf(end).time();
        List<ClientWrite> earlierWrites =
                ClientWrite.allIn(run).stream().filter(write -> write.nanos() < beginNanos).toList();

        JsonNode reply = Json.tree(Json.write(end.value()));
        if (reply.path("messages").isArray()) {
            List<String> returned = reply.path("messages").valueStream().map(JsonNode::toString).toList();
            return earlierWrites.stream().filter(write -> !returned.contains(write.value())).findFirst();
        }
        return firstWriteMissingFromTransaction(reply.path("txn"), earlierWrites);
    }

    /** Finds the first read that does not return the newest earlier write of its key, and returns that write. */
    private static Optional<ClientWrite> firstWriteMissingFromTransaction(JsonNode txn, List<ClientWrite> earlier) {
        Set<String> keysWrittenByTxn = new HashSet<>();
        for (TransactionStep step : TransactionStep.allIn(txn)) {
            if (step.isWrite()) {
                keysWrittenByTxn.add(step.key());
            } else if (!keysWrittenByTxn.contains(step.key())) {
                List<ClientWrite> writesOfKey = earlier.stream().filter(write -> write.hasKey(step.key())).toList();
                if (!writesOfKey.isEmpty() && !writesOfKey.getLast().value().equals(step.value())) {
                    return Optional.of(writesOfKey.getLast());
                }
            }
        }
        return Optional.empty();
    }
}
