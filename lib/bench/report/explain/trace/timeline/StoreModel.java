package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Op;
import bench.history.OpError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Tracks the newest value of each key in Maelstrom's key-value services, from the requests that they answer.
 *
 * <p>This reveals two things that no message shows: that a request met an old state, and that a write replaced a value
 * which its sender had not seen. For example, if n0 reads 1, n1 writes 2, and n0 then writes 3, the last request gets
 * the remark {@code overwrites 2}.
 */
public final class StoreModel {

    private static final String SEQ_KV = "seq-kv";

    private final Map<Key, Version> newestVersions = new HashMap<>();

    /** The values that each written key may have now: several after a write that may have had no effect. */
    private final Map<Key, Set<JsonNode>> possibleValues = new HashMap<>();

    /** The version that each reader has last read or written. */
    private final Map<Reader, Version> seenVersions = new HashMap<>();

    /** Every value that each key has ever had. */
    private final Set<Map.Entry<Key, JsonNode>> writtenValues = new HashSet<>();

    /** By operation and key: by how much the number in the operation's last read was below the newest number. */
    private final Map<Op, Map<Key, Long>> shortfalls = new HashMap<>();

    /**
     * What a request has met in a store.
     *
     * @param lastWrite           the last earlier request that wrote the same key
     * @param remark              what the sender did not know, such as {@code stale: the newest is 7} or {@code
     *                            overwrites 5}. Empty if there is nothing to note
     * @param destroysUnseenValue whether a write has replaced a value that its sender had not seen with another value
     */
    public record Outcome(Optional<MessageEntry> lastWrite, String remark, boolean destroysUnseenValue) {
        /** For a message that no store has answered. */
        static final Outcome NONE = new Outcome(Optional.empty(), "", false);

        public boolean hasRemark() {
            return !remark.isEmpty();
        }
    }

    private record Key(String service, JsonNode name) {}

    /** A node that uses a key on behalf of one client's request. */
    private record Reader(Key key, String node, Owner owner) {}

    /**
     * A value of a key.
     *
     * @param write     the request that wrote the value; empty if the key was never written
     * @param isCertain whether the key is known to have this value: see {@link StoreModel#isCertainToTakeEffect}
     */
    private record Version(JsonNode value, Optional<MessageEntry> write, boolean isCertain) {
        static final Version NONE = new Version(MissingNode.getInstance(), Optional.empty(), false);

        /** Returns the outcome of a request that has destroyed nothing, and came while this version was the newest. */
        Outcome outcome(String remark) {
            return new Outcome(write, remark, /* destroysUnseenValue= */ false);
        }

        String describeAsNewest() {
            return isCertain ? "the newest is " + MessageEntry.abbreviate(value) : "the newest differs";
        }
    }

    /** Returns by how much, summed over all keys, the numbers that an operation read were below the newest ones. */
    public long shortfallOf(Op invocation) {
        return shortfalls.getOrDefault(invocation, Map.of()).values().stream().mapToLong(Long::longValue).sum();
    }

    /** Applies a request to the model, and returns what it has met. Call this when the service sends the reply. */
    Outcome apply(MessageEntry request, JsonNode reply) {
        JsonNode body = request.body();
        Key key = new Key(request.dest, body.path("key"));
        Reader reader = new Reader(key, request.src, request.owner);
        Version newest = newestVersionOf(key);

        if (request.type().equals("read")) {
            return applyRead(reader, reply.path("value"));
        }
        if (request.type().equals("cas") && hasMetOldState(key, body, reply)) {
            String doubt = "changes nothing, so seq-kv may apply it to an old state; ";
            return newest.outcome(doubt + newest.describeAsNewest());
        }
        boolean mayChangeKey = body.has("key") && !isError(reply);
        if (mayChangeKey && request.type().equals("write")) {
            return applyWrite(request, reader, body.path("value"));
        }
        if (mayChangeKey) { // this needs no remark, because the sender has named the value that it replaces
            applyCompareAndSet(request, reader, body.path("from"), body.path("to"));
        }
        return newest.outcome("");
    }

    private static boolean isError(JsonNode reply) {
        return reply.path("type").asString("").equals("error");
    }

    /**
     * Whether seq-kv has certainly answered a compare-and-set from an old state, because the newest state would have
     * given another result. That happens only to one that changes nothing: it fails, or sets a value to itself.
     */
    private boolean hasMetOldState(Key key, JsonNode request, JsonNode reply) {
        if (!key.service.equals(SEQ_KV) || !possibleValues.containsKey(key) || !request.has("from")) {
            return false;
        }
        JsonNode from = request.get("from");
        Set<JsonNode> newestValues = possibleValues.get(key);
        if (!isError(reply)) {
            return from.equals(request.path("to")) && !newestValues.contains(from);
        }
        return switch (reply.path("code").asInt(0)) {
            case OpError.KEY_DOES_NOT_EXIST -> true; // the key has been written, and no request deletes a key
            case OpError.PRECONDITION_FAILED -> newestValues.equals(Set.of(from));
            default -> false;
        };
    }

    /** Notes what a reader has seen. A stale read gets a remark. */
    private Outcome applyRead(Reader reader, JsonNode valueRead) {
        Version newest = newestVersionOf(reader.key);
        boolean isStale = possibleValues.containsKey(reader.key) && !possibleValues.get(reader.key).contains(valueRead);
        seenVersions.put(reader, isStale ? Version.NONE : newest);

        Optional<Op> operation = reader.owner.operation();
        if (operation.isPresent()) {
            long shortfall = isStale && newest.isCertain ? newest.value.asLong(0) - valueRead.asLong(0) : 0;
            shortfalls.computeIfAbsent(operation.get(), _ -> new HashMap<>()).put(reader.key, shortfall);
        }
        return newest.outcome(isStale ? "stale: " + newest.describeAsNewest() : "");
    }

    /** Stores a value. The write gets a remark if it is known to replace a value which the writer has missed. */
    private Outcome applyWrite(MessageEntry request, Reader writer, JsonNode value) {
        Version replaced = newestVersionOf(writer.key);
        Version written = new Version(value, Optional.of(request), isCertainToTakeEffect(writer.key, value));
        boolean isOverwrite = written.isCertain && replaced.isCertain && hasMissed(writer, replaced);
        store(writer, written);

        String remark = isOverwrite ? "overwrites " + MessageEntry.abbreviate(replaced.value) : "";
        return new Outcome(replaced.write, remark, isOverwrite && !replaced.value.equals(value));
    }

    /**
     * Whether a key is sure to have this value after a write of it.
     *
     * <p>Only seq-kv leaves doubt, because it may apply a request to an old state if the request changes nothing there.
     * Suppose that a key was 1 and is now 2. A further write of 1 may meet the old state, and then the key stays 2.
     */
    private boolean isCertainToTakeEffect(Key key, JsonNode value) {
        if (!key.service.equals(SEQ_KV)) {
            return true;
        }
        if (!writtenValues.contains(Map.entry(key, value))) {
            return true; // no old state has this value
        }
        // If the key has the value already, it does not matter which state the write meets.
        Version newest = newestVersionOf(key);
        return newest.isCertain && newest.value.equals(value);
    }

    private void applyCompareAndSet(MessageEntry request, Reader writer, JsonNode from, JsonNode to) {
        boolean keyExists = newestVersionOf(writer.key).write.isPresent();
        if (keyExists && to.equals(from)) {
            return; // a compare-and-set from x to x changes nothing, whichever state it has met
        }
        store(writer, new Version(to, Optional.of(request), /* isCertain= */ true));
    }

    private void store(Reader writer, Version written) {
        writtenValues.add(Map.entry(writer.key, written.value));
        newestVersions.put(writer.key, written);
        if (written.isCertain) {
            possibleValues.remove(writer.key);
        }
        possibleValues.computeIfAbsent(writer.key, _ -> new HashSet<>()).add(written.value);
        seenVersions.replace(writer, written); // a node that has never read the key does not become a reader
    }

    private Version newestVersionOf(Key key) {
        return newestVersions.getOrDefault(key, Version.NONE);
    }

    /** Whether a reader has read its key, but has not seen the newest version. */
    private boolean hasMissed(Reader reader, Version newest) {
        Version seen = seenVersions.get(reader);
        return seen != null && !seen.equals(newest);
    }
}
