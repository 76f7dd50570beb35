package bench.net;

import module java.base;
import bench.history.OpError;
import bench.history.format.Edn;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** A key-value store or timestamp oracle beside the nodes. They send it messages by name, like to a node. */
public interface Service {

    /**
     * Performs a request of a node, and returns the body of the reply, without {@code in_reply_to}. As in Maelstrom, an
     * unknown request gets none: null.
     */
    ObjectNode handle(String client, ObjectNode request);

    /** From now on, a store that may answer from old states answers from its newest one. */
    default void stopLagging() {
    }

    List<String> NAMES = List.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

    /**
     * All services of a test by name, each empty.
     *
     * @param lags whether seq-kv often shows a client nothing newer than it has seen, which is rare in Maelstrom
     */
    static Map<String, Service> all(RandomGenerator random, boolean lags) {
        Map<String, Service> services = new LinkedHashMap<>();
        services.put("lin-kv", ignoringUnknown(store(Step.Dialect.PERSISTENT)));
        services.put("seq-kv", new SeqKv(random, lags));
        services.put("lww-kv", ignoringUnknown(lastWriteWins(random)));
        services.put("lin-tso", oracle());
        return services;
    }

    private static Service ignoringUnknown(Service store) {
        return (client, request) -> Step.knows(request) ? store.handle(client, request) : null;
    }

    /** A timestamp oracle. It counts up from 0 and never returns the same number twice. */
    private static Service oracle() {
        long[] next = {0};
        return (_, request) -> request.path("type").asString("").equals("ts")
                ? JsonNodeFactory.instance.objectNode().put("type", "ts_ok").put("ts", next[0]++) : null;
    }

    /** A linearizable key-value store: one map, changed by one request after the other. */
    private static Service store(Step.Dialect dialect) {
        Map<JsonNode, JsonNode> values = new HashMap<>();
        return (_, request) -> {
            JsonNode key = Step.field(request, "key");
            Step step = Step.of(request, values.get(key), dialect);
            if (step.written() != null) {
                values.put(key, step.written());
            }
            return step.reply();
        };
    }

    /**
     * A last-write-wins key-value store whose replicas never converge, like Maelstrom's. One of two replicas, chosen at
     * random, performs each request. Maelstrom means to merge the replicas, but its service.clj (0.2.4) overwrites the
     * merged state before anybody sees it. So half of all reads miss a key that was written once. Unlike the other
     * stores, this one has no {@code create_if_not_exists}.
     */
    private static Service lastWriteWins(RandomGenerator random) {
        List<Service> replicas = List.of(store(Step.Dialect.LAST_WRITE_WINS), store(Step.Dialect.LAST_WRITE_WINS));
        return (client, request) -> replicas.get(random.nextInt(replicas.size())).handle(client, request);
    }

    /**
     * A sequentially consistent key-value store, as stale as Maelstrom's. It remembers its last 32 states. It tries a
     * request on a random one of them, but never on an older one than its client has seen. If the request changes
     * nothing there, that is the answer. Otherwise it acts on the newest state.
     *
     * <p>This surprises people in two ways. A write of a value that the key has had before may not refresh what
     * its client sees. And a compare-and-set may fail on an old state although it would succeed on the newest one.
     */
    final class SeqKv implements Service {

        private static final int STATES = 32;

        private final RandomGenerator random;
        private final boolean lags;
        /** The values of each key, by the state from which on it has them, as far back as states are remembered. */
        private final Map<JsonNode, NavigableMap<Long, JsonNode>> versions = new HashMap<>();
        private final Map<String, Long> lastSeen = new HashMap<>();
        private long newest = 0;
        private boolean isCurrent;

        SeqKv(RandomGenerator random, boolean lags) {
            this.random = random;
            this.lags = lags;
        }

        @Override
        public void stopLagging() {
            isCurrent = true;
        }

        @Override
        public ObjectNode handle(String client, ObjectNode request) {
            if (!Step.knows(request)) {
                return null;
            }
            JsonNode key = Step.field(request, "key");
            long seen = isCurrent ? newest : lastSeen.getOrDefault(client, 0L);
            long state = lags && random.nextBoolean() ? seen : seen + random.nextLong(newest - seen + 1);
            JsonNode old = valueAt(key, remembered(state));
            Step step = Step.of(request, old, Step.Dialect.PERSISTENT);
            if (step.written() == null || step.written().equals(old)) {
                lastSeen.put(client, state);
                return step.reply();
            }
            step = Step.of(request, valueAt(key, newest), Step.Dialect.PERSISTENT);
            newest++; // even if the newest state then refuses the request
            lastSeen.put(client, newest);
            if (step.written() != null) {
                write(key, step.written());
            }
            return step.reply();
        }

        /**
         * The remembered state that replaces a given one, which may be too old. Maelstrom keeps states in a ring, and
         * an offset beyond its length wraps around. So a client that lags by more than 32 states can see any of them,
         * and can even go backwards.
         */
        private long remembered(long state) {
            long length = Math.min(STATES, newest + 1);
            return newest - (newest - state) % length;
        }

        private JsonNode valueAt(JsonNode key, long state) {
            Map.Entry<Long, JsonNode> version = versions.getOrDefault(key, new TreeMap<>()).floorEntry(state);
            return version == null ? null : version.getValue();
        }

        private void write(JsonNode key, JsonNode value) {
            NavigableMap<Long, JsonNode> ofKey = versions.computeIfAbsent(key, _ -> new TreeMap<>());
            ofKey.put(newest, value);
            Long oldest = ofKey.floorKey(newest - STATES + 1);
            if (oldest != null) {
                ofKey.headMap(oldest).clear();
            }
        }
    }

    /** What a request does to the value of its key; null if it writes nothing. All key-value services share this. */
    record Step(ObjectNode reply, JsonNode written) {

        /** The differences between Maelstrom's stores. */
        enum Dialect {
            PERSISTENT, LAST_WRITE_WINS;

            /** lww-kv prints the expected value without quotes, and null as nothing. */
            private String expected(JsonNode value) {
                boolean bare = this == LAST_WRITE_WINS && (value.isString() || value.isNull());
                return bare ? value.asString() : Edn.write(Json.read(value));
            }
        }

        static boolean knows(ObjectNode request) {
            return List.of("read", "write", "cas").contains(request.path("type").asString(""));
        }

        /** A field of a request. A missing field counts as null, which is a key and a value like any other. */
        static JsonNode field(ObjectNode request, String name) {
            return Objects.requireNonNullElse(request.get(name), NullNode.getInstance());
        }

        /** Performs a known request on the current value of its key, which is null if the key does not exist. */
        static Step of(ObjectNode request, JsonNode current, Dialect dialect) {
            return switch (request.get("type").asString()) {
                case "read" -> current == null ? noSuchKey() : new Step(body("read_ok").set("value", current), null);
                case "write" -> new Step(body("write_ok"), field(request, "value"));
                default -> compareAndSet(request, current, dialect);
            };
        }

        private static Step compareAndSet(ObjectNode request, JsonNode current, Dialect dialect) {
            boolean canCreate = dialect == Dialect.PERSISTENT && isTruthy(field(request, "create_if_not_exists"));
            if (current == null && !canCreate) {
                return noSuchKey();
            }
            JsonNode expected = field(request, "from");
            if (current != null && !current.equals(expected)) {
                return error(OpError.PRECONDITION_FAILED,
                        "current value " + Edn.write(Json.read(current)) + " is not " + dialect.expected(expected));
            }
            return new Step(body("cas_ok"), field(request, "to"));
        }

        /** Maelstrom is written in Clojure, where only false and null are not true. */
        private static boolean isTruthy(JsonNode value) {
            return !value.isNull() && !(value.isBoolean() && !value.booleanValue());
        }

        private static Step noSuchKey() {
            return error(OpError.KEY_DOES_NOT_EXIST, "key does not exist");
        }

        private static Step error(int code, String text) {
            return new Step(body("error").put("code", code).put("text", text), null);
        }

        static ObjectNode body(String type) {
            return JsonNodeFactory.instance.objectNode().put("type", type);
        }
    }
}
