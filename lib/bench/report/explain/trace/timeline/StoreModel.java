package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Op;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Tracks the newest value of each key in Maelstrom's key-value services, from the requests that they answer.
 *
 * <p>This reveals two things that no message shows, and both are noted in the request's {@link MessageEntry}: that a
 * read was stale, and that a write replaced a value which its sender had not seen. For example, if n0 reads 1, n1
 * writes 2, and n0 then writes 3, the last request gets the remark {@code overwrites 2}.
 */
final class StoreModel {

    private final Map<Key, Version> newestVersions = new HashMap<>();

    /** The version that each reader has last read or written. */
    private final Map<Reader, Version> seenVersions = new HashMap<>();

    /** Every value that each key has ever had. */
    private final Set<Map.Entry<Key, JsonNode>> writtenValues = new HashSet<>();

    /** By operation and key: by how much the number in the operation's last read was below the newest number. */
    private final Map<Op, Map<Key, Long>> shortfalls = new HashMap<>();

    private record Key(String service, JsonNode name) {}

    /** A node that uses a key on behalf of one client's request. */
    private record Reader(Key key, String node, Owner owner) {}

    /**
     * A value of a key.
     *
     * @param write     the request that wrote the value; empty if the key was never written
     * @param isCertain whether the key is known to have taken this value. That is not so if seq-kv may have applied the
     *                  write to an old state, which had the same value already
     */
    private record Version(JsonNode value, Optional<MessageEntry> write, boolean isCertain) {
        static final Version NONE = new Version(MissingNode.getInstance(), Optional.empty(), false);
    }

    /** Returns by how much, summed over all keys, the numbers that an operation read were below the newest ones. */
    long shortfallOf(Op invocation) {
        return shortfalls.getOrDefault(invocation, Map.of()).values().stream().mapToLong(Long::longValue).sum();
    }

    /** Applies a request to the model. Call this at the moment when the service sends the reply. */
    void apply(MessageEntry request, JsonNode reply) {
        JsonNode body = request.body();
        Key key = new Key(request.dest, body.path("key"));
        Reader reader = new Reader(key, request.src, request.owner);
        Version newest = newestVersions.getOrDefault(key, Version.NONE);
        request.lastWrite = newest.write;

        if (request.type().equals("read")) {
            applyRead(request, reply.path("value"), reader, newest);
        } else if (body.has("key") && !isError(reply)) {
            applyWriteOrCas(request, body, reader, newest);
        }
    }

    private static boolean isError(JsonNode reply) {
        return reply.path("type").asString("").equals("error");
    }

    private void applyRead(MessageEntry request, JsonNode valueRead, Reader reader, Version newest) {
        boolean isStale = newest.isCertain && !valueRead.equals(newest.value);
        seenVersions.put(reader, isStale ? Version.NONE : newest);
        if (isStale) {
            request.storeRemark = "stale: the newest is " + MessageEntry.brief(newest.value);
        }

        Optional<Op> operation = request.owner.operation();
        if (operation.isPresent()) {
            long shortfall = isStale ? newest.value.asLong(0) - valueRead.asLong(0) : 0;
            shortfalls.computeIfAbsent(operation.get(), _ -> new HashMap<>()).put(reader.key, shortfall);
        }
    }

    private void applyWriteOrCas(MessageEntry request, JsonNode body, Reader reader, Version newest) {
        boolean isCas = !request.type().equals("write");
        JsonNode value = body.path(isCas ? "to" : "value");
        if (isCas && newest.write.isPresent() && value.equals(body.path("from"))) {
            return; // a compare-and-set from x to x changes nothing, whichever state it has met
        }

        boolean isNewValue = writtenValues.add(Map.entry(reader.key, value));
        boolean mayHitOldState = !isCas && !isNewValue && request.dest.equals("seq-kv");
        boolean keepsNewestValue = newest.isCertain && newest.value.equals(value);
        boolean isCertain = !mayHitOldState || keepsNewestValue;

        boolean replacesKnownValue = !isCas && isCertain && newest.isCertain;
        if (replacesKnownValue && hasMissed(reader, newest)) {
            request.storeRemark = "overwrites " + MessageEntry.brief(newest.value);
            request.destroysUnseenValue = !newest.value.equals(value);
        }

        Version written = new Version(value, Optional.of(request), isCertain);
        newestVersions.put(reader.key, written);
        seenVersions.replace(reader, written); // a node that has never read the key does not become a reader
    }

    /** Whether a reader has read its key, but has not seen the newest version. */
    private boolean hasMissed(Reader reader, Version newest) {
        Version seen = seenVersions.get(reader);
        return seen != null && !seen.equals(newest);
    }
}
