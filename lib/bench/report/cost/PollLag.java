package bench.report.cost;

import module java.base;
import bench.history.format.Json;
import bench.report.cost.Profile.Latency;
import tools.jackson.databind.JsonNode;

/**
 * Measures how far the polls of a log lag behind. For each key, the next message after those that a poll returns may
 * have been acknowledged before the poll was sent. The lag is the longest such time, or 0.
 */
final class PollLag {
    private final Map<Sent, String> open = new HashMap<>();

    /** By key and offset, when the message was acknowledged. */
    private final Map<String, NavigableMap<Long, Long>> acknowledged = new HashMap<>();

    private final LongStream.Builder lags = LongStream.builder();

    void request(Sent request, String body) {
        if (request.header.type().equals("send") || request.header.type().equals("poll")) {
            open.put(request, body);
        }
    }

    void reply(Sent reply, String body) {
        if (!(open.remove(reply.request) instanceof String request)) {
            return;
        }
        if (reply.header.type().equals("send_ok")) {
            log(reply.request.header.key()).putIfAbsent(Json.tree(body).path("offset").asLong(-1), reply.nanos);
        } else if (reply.header.type().equals("poll_ok")) {
            lags.add(lag(reply.request.nanos, Json.tree(request).path("offsets"), Json.tree(body).path("msgs")));
        }
    }

    private long lag(long nanos, JsonNode offsets, JsonNode polled) {
        long lag = 0;
        for (Map.Entry<String, JsonNode> asked : offsets.properties()) {
            JsonNode pairs = polled.path(asked.getKey());
            long next =
                    pairs.isEmpty() ? asked.getValue().asLong(0) : pairs.path(pairs.size() - 1).path(0).asLong(0) + 1;
            if (log(asked.getKey()).ceilingEntry(next) instanceof Map.Entry<Long, Long> missing) {
                lag = Math.max(lag, nanos - missing.getValue());
            }
        }
        return lag;
    }

    private NavigableMap<Long, Long> log(String key) {
        return acknowledged.computeIfAbsent(key, _ -> new TreeMap<>());
    }

    /** Call this once. Empty if no poll was answered. */
    Optional<Latency> result() {
        return Optional.of(Latency.of("poll", lags.build().toArray(), 0)).filter(lag -> lag.count() > 0);
    }
}
