package bench.report.explain.trace;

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
    final Map<Op, Map<List<Object>, Long>> shortfalls = new HashMap<>();

    private final Map<List<Object>, Version> newest = new HashMap<>();
    /** By key, node and client's request: the version that was last read or written for that request. */
    private final Map<List<Object>, Version> seen = new HashMap<>();

    private final Set<List<Object>> writtenValues = new HashSet<>();

    /** @param isCertain false if seq-kv may have applied the write to an old state, which had its value already */
    private record Version(JsonNode value, Entry write, boolean isCertain) {
        static final Version NONE = new Version(MissingNode.getInstance(), null, false);
    }

    /** Takes a request at the moment when its service answers it. */
    void apply(Entry request, JsonNode reply) {
        JsonNode body = request.body();
        List<Object> key = List.of(request.dest, body.path("key"));
        List<Object> reader = Arrays.asList(key, request.src, request.origin);
        Version current = newest.getOrDefault(key, Version.NONE);
        request.lastWrite = current.write;
        if (request.type.equals("read")) {
            boolean isStale = current.isCertain && !reply.path("value").equals(current.value);
            seen.put(reader, isStale ? Version.NONE : current);
            if (isStale) {
                request.surprise = "stale: the newest is " + StepText.brief(current.value);
            }
            shortfalls.computeIfAbsent(request.operation, _ -> new HashMap<>())
                    .put(key, isStale ? current.value.asLong(0) - reply.path("value").asLong(0) : 0);
        } else if (body.has("key") && !reply.path("type").asString("").equals("error")) {
            boolean isBlind = request.type.equals("write");
            JsonNode value = body.path(isBlind ? "value" : "to");
            if (!isBlind && current.write != null && value.equals(body.path("from"))) {
                return; // it changes nothing, whichever state it has met
            }
            boolean isCertain = writtenValues.add(List.of(key, value)) || !isBlind || !request.dest.equals("seq-kv")
                    || current.isCertain && current.value.equals(value);
            if (isBlind && isCertain && current.isCertain && !seen.getOrDefault(reader, current).equals(current)) {
                request.surprise = "overwrites " + StepText.brief(current.value);
                request.destroys = !current.value.equals(value);
            }
            Version written = new Version(value, request, isCertain);
            newest.put(key, written);
            seen.replace(reader, written);
        }
    }
}
