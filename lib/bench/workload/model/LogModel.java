package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;

/**
 * A log and a committed offset for each key. Offsets may have gaps, polls may be short and late, and a commit need be
 * known only to the node that has acknowledged it.
 */
public final class LogModel implements Model {

    /** Enough keys that each node of a small cluster owns some, however it divides them. */
    private static final int MIN_ROUNDS = 6;

    /** The keys of one round, each with its messages by offset. */
    private final SortedMap<String, NavigableMap<Long, Long>> logs = new TreeMap<>();
    private final Map<String, Long> lastPolled = new HashMap<>();
    private final Map<String, Long> committed = new TreeMap<>();
    private long lastMessage = 100; // so that no message looks like its offset

    @Override
    public void exercise(QuietClient client) {
        for (int round = 0; round < Math.max(MIN_ROUNDS, client.nodes().size()); round++) {
            List<String> keys = List.of(Integer.toString(2 * round), Integer.toString(2 * round + 1));
            String node = client.node(round);
            client.forgetChanges();
            logs.clear();
            committed.clear();
            keys.forEach(key -> logs.put(key, new TreeMap<>()));

            send(client, node, keys.getFirst());
            pollEverywhere(client, _ -> 0);
            list(client, node);
            for (int turn = round; turn < round + 3; turn++) {
                for (String key : keys) {
                    send(client, client.node(turn), key);
                }
            }
            pollEverywhere(client, _ -> 0);
            pollEverywhere(client, log -> log.firstKey() + 1);
            commit(client, node, keys, log -> log.lowerKey(log.lastKey()));
            commit(client, node, keys.subList(0, 1), NavigableMap::lastKey);
            pollEverywhere(client, _ -> 0);
            pollEverywhere(client, log -> log.lastKey() + 1);
        }
    }

    private void send(QuietClient client, String node, String key) {
        NavigableMap<Long, Long> log = logs.get(key);
        long lowest = lastPolled.getOrDefault(key, -1L) + 1;
        Due unused = Due.like("offset", new Due.Description("an unused offset from " + lowest + " on"),
                value -> value instanceof Long offset && offset >= lowest && !log.containsKey(offset));
        long message = ++lastMessage;
        log.put((Long) client.change(node, body("send", "key", key, "msg", message), unused), message);
    }

    private void pollEverywhere(QuietClient client, ToLongFunction<NavigableMap<Long, Long>> start) {
        client.nodes().forEach(node -> pollToEnd(client, node, offsets(logs.keySet(), start)));
    }

    private void pollToEnd(QuietClient client, String node, Map<String, Long> from) {
        do {
            Map<String, List<List<Long>>> rest = messages(from);
            Map<?, ?> polled = (Map<?, ?>) client.await(node, body("poll", "offsets", new TreeMap<>(from)),
                    Due.like("msgs", rest, value -> value instanceof Map<?, ?> some && isStartOf(rest, some)));
            rest.forEach((key, messages) -> messages.stream().limit(pairs(polled, key).size()).forEach(message -> {
                from.put(key, message.getFirst() + 1);
                lastPolled.merge(key, message.getFirst(), Math::max);
            }));
        } while (!messages(from).isEmpty());
    }

    /** The whole reply to a poll. */
    private Map<String, List<List<Long>>> messages(Map<String, Long> from) {
        Map<String, List<List<Long>>> all = new TreeMap<>();
        from.forEach((key, start) -> logs.get(key).tailMap(start).forEach((offset, message) ->
                all.computeIfAbsent(key, _ -> new ArrayList<>()).add(List.of(offset, message))));
        return all;
    }

    /** Whether a poll has nothing but the first messages of each log, and has one if there is any. */
    private boolean isStartOf(Map<String, List<List<Long>>> all, Map<?, ?> polled) {
        return logs.keySet().stream()
                .allMatch(key -> Collections.indexOfSubList(pairs(all, key), pairs(polled, key)) == 0)
                && (all.isEmpty() || all.keySet().stream().anyMatch(key -> !pairs(polled, key).isEmpty()));
    }

    private static List<?> pairs(Map<?, ?> byKey, String key) {
        return byKey.get(key) instanceof List<?> pairs ? pairs : List.of();
    }

    private void commit(QuietClient client, String node, List<String> keys,
                        ToLongFunction<NavigableMap<Long, Long>> offset) {
        client.change(node, body("commit_offsets", "offsets", offsets(keys, offset)), Due.OK);
        committed.putAll(offsets(keys, offset));
        list(client, node);
    }

    /** Many nodes list 0 or -1 for a key without a commit, which the protocol leaves out. */
    private void list(QuietClient client, String node) {
        client.await(node, body("list_committed_offsets", "keys", List.copyOf(logs.keySet())),
                Due.like("offsets", new TreeMap<>(committed), offsets -> hasCommits(offsets, Objects::isNull))
                        .warningOf(reply -> hasCommits(reply.get("offsets"),
                                none -> none == null || none instanceof Long offset && offset <= 0)));
    }

    private boolean hasCommits(Object offsets, Predicate<Object> meansNone) {
        return offsets instanceof Map<?, ?> listed && logs.keySet().stream().allMatch(key -> committed.containsKey(key)
                ? committed.get(key).equals(listed.get(key)) : meansNone.test(listed.get(key)));
    }

    private Map<String, Long> offsets(Collection<String> keys, ToLongFunction<NavigableMap<Long, Long>> offset) {
        Map<String, Long> offsets = new TreeMap<>();
        keys.forEach(key -> offsets.put(key, offset.applyAsLong(logs.get(key))));
        return offsets;
    }
}
