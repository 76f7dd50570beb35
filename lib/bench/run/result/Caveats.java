package bench.run.result;

import module java.base;
import bench.check.kafka.OpRecords;
import bench.history.History;
import bench.history.format.Json;
import bench.net.EventLoop.Lateness;
import bench.run.TestOptions;

/** Facts about a test that a reader should know before trusting its verdict. */
public final class Caveats {

    /** If events are this late, the bench may distort a latency quantile noticeably. */
    private static final long LATE_MILLIS = 5;

    private Caveats() {
    }

    /** Says that the machine was too busy for exact latencies; empty if it was not. */
    public static Optional<String> lateness(Lateness lateness) {
        return Optional.of(lateness.quantileMillis(0.99)).filter(late -> late >= LATE_MILLIS)
                .map(late -> ("the bench itself was late because the machine is busy: 1 %% of events came at least "
                        + "%d ms late, so latencies may be too long by that much (at most %d ms)")
                        .formatted(late, lateness.quantileMillis(1)));
    }

    /**
     * Says that Kafka polls named a key, but only ever with an empty list. That is correct for a key without messages,
     * but upstream Maelstrom's checker throws an exception when it looks for the key's last polled message.
     */
    public static Optional<String> alwaysEmptyKey(History history, TestOptions options) {
        if (!options.workload().equals("kafka")) {
            return Optional.empty();
        }
        Map<String, Boolean> isAlwaysEmpty = new LinkedHashMap<>();
        history.clientOps().filter(op -> op.isOk() && op.f().equals("poll")).forEach(poll -> OpRecords.of(poll)
                .messages().forEach((key, polled) -> isAlwaysEmpty.merge(key, polled.isEmpty(), Boolean::logicalAnd)));
        return isAlwaysEmpty.keySet().stream().filter(isAlwaysEmpty::get).findFirst().map(key ->
                ("polls named key %s, but never with a message. Upstream Maelstrom gives no verdict on such a run, so "
                        + "leave keys without messages out of poll_ok").formatted(Json.write(key)));
    }
}
