package bench.report.cost;

import module java.base;
import bench.history.format.Json;
import bench.report.cost.Profile.Latency;
import tools.jackson.databind.JsonNode;

/**
 * Measures how far the polls of the Kafka workload lag behind the acknowledged messages.
 *
 * <p>For example, offset 5 of a key is acknowledged at 1.0 s. A poll is sent at 1.3 s, and returns that key only up to
 * offset 4. Its lag is then 0.3 s. A poll of several keys has the largest lag among them, and a poll that misses
 * nothing has a lag of 0.
 */
final class PollLag {

    /** The bodies of the sends and polls that have no reply yet. */
    private final Map<ProfiledMessage, String> openRequests = new HashMap<>();

    /** By key and offset, when the message was first acknowledged. */
    private final Map<String, NavigableMap<Long, Long>> ackNanosByKey = new HashMap<>();

    private final LongStream.Builder lagsNanos = LongStream.builder();

    /** Notes a client's request of any type. */
    void noteRequest(ProfiledMessage request, String body) {
        if (request.header.type().equals("send") || request.header.type().equals("poll")) {
            openRequests.put(request, body);
        }
    }

    /** Notes the first reply to a request of any type. */
    void noteReply(ProfiledMessage reply, String body) {
        ProfiledMessage request = reply.request;
        String requestBody = openRequests.remove(request);
        if (requestBody == null) {
            return;
        }
        if (reply.header.type().equals("send_ok")) {
            // A reply without an offset gets -1, which is below all real offsets.
            long offset = Json.tree(body).path("offset").asLong(-1);
            ackNanosByOffset(request.header.key()).putIfAbsent(offset, reply.sentNanos);
        } else if (reply.header.type().equals("poll_ok")) {
            JsonNode requestedOffsets = Json.tree(requestBody).path("offsets");
            JsonNode returnedMessages = Json.tree(body).path("msgs");
            lagsNanos.add(lagNanos(request.sentNanos, requestedOffsets, returnedMessages));
        }
    }

    /** Returns the lag of one poll. Both JSON objects have an entry for each key. */
    private long lagNanos(long pollNanos, JsonNode requestedOffsets, JsonNode returnedMessages) {
        long lagNanos = 0;
        for (Map.Entry<String, JsonNode> requested : requestedOffsets.properties()) {
            String key = requested.getKey();
            long nextOffset = nextOffset(requested.getValue(), returnedMessages.path(key));
            Map.Entry<Long, Long> firstMissing = ackNanosByOffset(key).ceilingEntry(nextOffset);
            if (firstMissing != null) {
                lagNanos = Math.max(lagNanos, pollNanos - firstMissing.getValue());
            }
        }
        return lagNanos;
    }

    /** Returns the offset that follows what a poll has returned for one key, as pairs of offset and message. */
    private static long nextOffset(JsonNode requestedOffset, JsonNode pairs) {
        if (pairs.isEmpty()) {
            return requestedOffset.asLong(0);
        }
        JsonNode lastPair = pairs.path(pairs.size() - 1);
        return lastPair.path(0).asLong(0) + 1;
    }

    private NavigableMap<Long, Long> ackNanosByOffset(String key) {
        return ackNanosByKey.computeIfAbsent(key, _ -> new TreeMap<>());
    }

    /** Returns the median and the worst lag, or empty if no poll was answered. It can be called only once. */
    Optional<Latency> buildLatency() {
        int failed = 0; // a failed poll has no lag, and is not counted
        Latency lag = Latency.of("poll", lagsNanos.build().toArray(), failed);
        return lag.count() > 0 ? Optional.of(lag) : Optional.empty();
    }
}
