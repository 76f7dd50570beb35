package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Op;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Follows the newest value of each key in the key-value services. It notes two things that no message shows: that a
 * read was stale, and that a write replaced a value which its sender had not seen.
 */
final class StoreModel {

    /** By operation and key: by how much the newest number was larger than the last one that was read. */
    final Map<Op, Map<Key, Long>> shortfalls = new HashMap<>();

    private final Map<Key, Version> newest = new HashMap<>();

    /** The version that each has last read or written. */
    private final Map<Reader, Version> seen = new HashMap<>();

    private final Set<Map.Entry<Key, JsonNode>> writtenValues = new HashSet<>();

    record Key(String service, JsonNode name) {}

    private record Reader(Key key, String node, Owner owner) {}

    /** @param isCertain false if seq-kv may have applied the write to an old state, which had its value already */
    private record Version(JsonNode value, Optional<MessageEntry> write, boolean isCertain) {
        static final Version NONE = new Version(MissingNode.getInstance(), Optional.empty(), false);
    }

    /** Takes a request at the moment when its service answers it. */
    void apply(MessageEntry request, JsonNode reply) {
        JsonNode body = request.body();
        Key key = new Key(request.dest, body.path("key"));
        Reader reader = new Reader(key, request.src, request.owner);
        Version current = newest.getOrDefault(key, Version.NONE);
        request.lastWrite = current.write;
        if (request.type().equals("read")) {
            boolean isStale = current.isCertain && !reply.path("value").equals(current.value);
            seen.put(reader, isStale ? Version.NONE : current);
            if (isStale) {
                request.surprise = "stale: the newest is " + MessageEntry.brief(current.value);
            }
            request.owner
                    .operation()
                    .ifPresent(operation ->
                            shortfalls
                                    .computeIfAbsent(operation, _ -> new HashMap<>())
                                    .put(key, isStale ? current.value.asLong(0) - reply.path("value").asLong(0) : 0));
        } else if (body.has("key") && !reply.path("type").asString("").equals("error")) {
            boolean isBlind = request.type().equals("write");
            JsonNode value = body.path(isBlind ? "value" : "to");
            if (!isBlind && current.write.isPresent() && value.equals(body.path("from"))) {
                return; // it changes nothing, whichever state it has met
            }
            boolean isCertain =
                    writtenValues.add(Map.entry(key, value))
                            || !isBlind
                            || !request.dest.equals("seq-kv")
                            || current.isCertain && current.value.equals(value);
            if (isBlind && isCertain && current.isCertain && !seen.getOrDefault(reader, current).equals(current)) {
                request.surprise = "overwrites " + MessageEntry.brief(current.value);
                request.destroys = !current.value.equals(value);
            }
            Version written = new Version(value, Optional.of(request), isCertain);
            newest.put(key, written);
            seen.replace(reader, written);
        }
    }
}
