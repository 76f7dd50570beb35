package bench.report.cost;

import module java.base;
import bench.history.Body;
import bench.report.cost.Profile.Latency;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;
import tools.jackson.databind.JsonNode;

/**
 * Measures how far the polls of the Kafka workload lag behind the acknowledged messages.
 *
 * <p>For example, offset 5 of a key is acknowledged at 1.0 s. A poll is sent at 1.3 s, and returns that key only up to
 * offset 4. Its lag is then 0.3 s. A poll of several keys has the largest lag among them, and a poll that misses
 * nothing has a lag of 0.
 */
final class PollLag {

    /** The offsets for which the polls without a reply so far have asked. */
    private final Map<LinkedMessage, JsonNode> requestedOffsets = new HashMap<>();

    /** By key and offset, when the message was first acknowledged. */
    private final Map<String, NavigableMap<Long, Long>> ackNanosByKey = new HashMap<>();

    private final LongStream.Builder lagsNanos = LongStream.builder();

    private PollLag() {}

    /** Returns the median and the worst lag among these requests, or empty if no poll was answered. */
    static Optional<Latency> measure(RunIndex index, List<LinkedMessage> requests) {
        Set<LinkedMessage> wanted = new HashSet<>();
        for (LinkedMessage request : requests) {
            String replyType = request.reply().map(LinkedMessage::type).orElse("");
            if (replyType.equals("send_ok") || replyType.equals("poll_ok")) {
                wanted.add(request);
                wanted.add(request.reply().orElseThrow());
            }
        }
        PollLag meter = new PollLag();
        index.forEachBody(wanted::contains, meter::read);

        int failed = 0; // a failed poll has no lag, and is not counted
        Latency lag = Latency.of("poll", meter.lagsNanos.build().toArray(), failed);
        return lag.count() > 0 ? Optional.of(lag) : Optional.empty();
    }

    private void read(LinkedMessage message, Body body) {
        switch (message.type()) {
            case "poll" -> requestedOffsets.put(message, body.json().path("offsets"));
            case "send_ok" -> {
                // A reply without an offset gets -1, which is below all real offsets.
                long offset = body.json().path("offset").asLong(-1);
                String key = message.request().orElseThrow().header().key();
                ackNanosByOffset(key).putIfAbsent(offset, message.nanos());
            }
            case "poll_ok" -> {
                LinkedMessage poll = message.request().orElseThrow();
                if (requestedOffsets.remove(poll) instanceof JsonNode offsets) {
                    lagsNanos.add(lagNanos(poll.nanos(), offsets, body.json().path("msgs")));
                }
            }
            default -> {}
        }
    }

    /** Returns the lag of one poll. Both JSON objects have an entry for each key. */
    private long lagNanos(long pollNanos, JsonNode offsets, JsonNode returnedMessages) {
        long lagNanos = 0;
        for (Map.Entry<String, JsonNode> requested : offsets.properties()) {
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
}
