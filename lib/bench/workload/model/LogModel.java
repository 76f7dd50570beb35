package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.workload.model.Expected.Description;
import bench.workload.model.Expected.Kind;

/**
 * A log and a committed offset for each key. Offsets may have gaps, polls may be short and late, and a commit need be
 * known only to the node that has acknowledged it. A client commits, and polls from, only as far as polls of the same
 * node have reached.
 *
 * <p>Checking ends at a commit or a poll beyond that, at a commit that goes backwards or whose offset has no message,
 * at a request to list another node's commit, and at a message that its key already has.
 */
public final class LogModel implements Model {

    /** Enough keys that each node of a small cluster owns some, however it divides them. */
    private static final int MIN_ROUNDS = 6;

    /** So that no message looks like its offset. */
    private static final long FIRST_MESSAGE = 101;

    private final long maxOffset;
    private final boolean listsOnlyNumbers;
    private final Map<String, Log> logs = new HashMap<>();
    private int sends;

    /** What is known about one key. */
    private static final class Log {

        final NavigableMap<Long, Long> messages = new TreeMap<>();

        /** For each node, the offset after the highest one that its polls have returned. */
        final Map<String, Long> polledEnds = new HashMap<>();

        /** Null until the first commit. */
        Long committed;

        String committedAt;

        long polledEnd(String node) {
            return polledEnds.getOrDefault(node, 0L);
        }

        /** The messages from this offset on, as a poll returns them. */
        List<List<Long>> from(long offset) {
            return messages.tailMap(offset).entrySet().stream()
                    .map(each -> List.of(each.getKey(), each.getValue()))
                    .toList();
        }
    }

    /** @param listsOnlyNumbers whether a list of committed offsets must not have null, or anything else */
    public LogModel(long maxOffset, boolean listsOnlyNumbers) {
        this.maxOffset = maxOffset;
        this.listsOnlyNumbers = listsOnlyNumbers;
    }

    private Log log(String key) {
        return logs.computeIfAbsent(key, _ -> new Log());
    }

    @Override
    public void exercise(QuietClient client) {
        for (int round = 0; round < Math.max(MIN_ROUNDS, client.nodes().size()); round++) {
            List<String> keys = List.of(Integer.toString(2 * round), Integer.toString(2 * round + 1));
            String node = client.node(round);
            Map<String, Object> list = body("list_committed_offsets", "keys", keys.stream().sorted().toList());

            send(client, node, keys.getFirst());
            pollEverywhere(client, keys, _ -> 0);
            client.ask(node, list);
            for (int turn = round; turn < round + 3; turn++) {
                for (String key : keys) {
                    send(client, client.node(turn), key);
                }
            }
            pollEverywhere(client, keys, _ -> 0);
            pollEverywhere(client, keys, log -> log.firstKey() + 1);
            client.ask(node, body("commit_offsets", "offsets", choose(keys, log -> log.lowerKey(log.lastKey()))));
            client.ask(node, list);
            client.ask(node, body("commit_offsets", "offsets", choose(keys.subList(0, 1), NavigableMap::lastKey)));
            client.ask(node, list);
            pollEverywhere(client, keys, _ -> 0);
            pollEverywhere(client, keys, log -> log.lastKey() + 1);
        }
    }

    @Override
    public boolean buildsOnReplies() {
        return true;
    }

    private void send(QuietClient client, String node, String key) {
        client.ask(node, body("send", "key", key, "msg", FIRST_MESSAGE + sends));
    }

    /** Polls each node until it has returned all messages. */
    private void pollEverywhere(QuietClient client, List<String> keys, ToLongFunction<NavigableMap<Long, Long>> start) {
        for (String node : client.nodes()) {
            Map<String, Long> from = choose(keys, start);
            do {
                Map<?, ?> reply = client.ask(node, body("poll", "offsets", new TreeMap<>(from)));
                from.replaceAll((key, offset) -> endOf(pairs(reply.get("msgs"), key)).orElse(offset));
            } while (!messages(from).isEmpty());
        }
    }

    private Map<String, Long> choose(List<String> keys, ToLongFunction<NavigableMap<Long, Long>> offset) {
        Map<String, Long> offsets = new TreeMap<>();
        keys.forEach(key -> offsets.put(key, offset.applyAsLong(log(key).messages)));
        return offsets;
    }

    @Override
    public Optional<Expected> expect(Request request) {
        if (keys(request).isEmpty()) {
            return Optional.empty();
        }
        return switch (request.type()) {
            case "send" -> expectSend(request);
            case "poll" -> expectPoll(request);
            case "commit_offsets" -> expectCommit(request);
            default -> expectList(request);
        };
    }

    /** Maelstrom's clients never send a message to the same key twice. */
    private Optional<Expected> expectSend(Request request) {
        Log log = log(keys(request).getFirst());
        if (!(request.get("msg") instanceof Long message) || log.messages.containsValue(message)) {
            return Optional.empty();
        }
        long lowest = log.polledEnds.values().stream().reduce(0L, Math::max);
        return Optional.of(
                Expected.like(
                                Kind.CHANGE,
                                "offset",
                                new Description("an unused offset from " + lowest + " on"),
                                value ->
                                        value instanceof Long offset
                                                && offset >= lowest
                                                && !log.messages.containsKey(offset))
                        .inForm(
                                new Description("an offset of at most " + maxOffset),
                                value -> !(value instanceof Long offset) || offset <= maxOffset));
    }

    private Optional<Expected> expectPoll(Request request) {
        Map<String, Long> from = offsets(request);
        if (from.keySet().stream().anyMatch(key -> from.get(key) > log(key).polledEnd(request.node()))) {
            return Optional.empty();
        }
        return Optional.of(
                Expected.like(
                        Kind.LAGGING_READ,
                        "msgs",
                        messages(from),
                        polled -> polled instanceof Map && wrongKeys(from, polled).isEmpty()));
    }

    /** The longest correct reply to a poll. */
    private Map<String, List<List<Long>>> messages(Map<String, Long> from) {
        Map<String, List<List<Long>>> all = new TreeMap<>();
        from.forEach((key, offset) -> all.put(key, log(key).from(offset)));
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** A poll must have nothing but the first messages of each log, and must have one if there is any. */
    private Set<String> wrongKeys(Map<String, Long> from, Object polled) {
        Map<String, List<List<Long>>> all = messages(from);
        if (from.keySet().stream().allMatch(key -> pairs(polled, key).isEmpty())) {
            return all.keySet();
        }
        return from.keySet().stream()
                .filter(key -> Collections.indexOfSubList(pairs(all, key), pairs(polled, key)) != 0)
                .collect(Collectors.toSet());
    }

    /** If a commit went backwards, a node could keep either offset. */
    private Optional<Expected> expectCommit(Request request) {
        boolean isPlausible =
                offsets(request).entrySet().stream()
                        .allMatch(commit -> {
                            Log log = log(commit.getKey());
                            long offset = commit.getValue();
                            return log.messages.containsKey(offset)
                                    && offset < log.polledEnd(request.node())
                                    && (log.committed == null || offset >= log.committed);
                        });
        return isPlausible ? Optional.of(Expected.ACKNOWLEDGED_CHANGE) : Optional.empty();
    }

    /** Many nodes list 0 or -1 for a key without a commit, which the protocol leaves out. */
    private Optional<Expected> expectList(Request request) {
        List<String> keys = keys(request);
        Map<String, Long> committed = new TreeMap<>();
        keys.stream().filter(key -> log(key).committed != null).forEach(key -> committed.put(key, log(key).committed));
        if (committed.keySet().stream().anyMatch(key -> !log(key).committedAt.equals(request.node()))) {
            return Optional.empty();
        }
        return Optional.of(
                Expected.like(
                                Kind.LAGGING_READ,
                                "offsets",
                                committed,
                                offsets -> hasCommits(offsets, keys, Objects::isNull))
                        .warningOf(reply ->
                                hasCommits(
                                        reply.get("offsets"),
                                        keys,
                                        none -> none == null || none instanceof Long offset && offset <= 0))
                        .inForm(
                                new Description("a whole number for each key with a commit, and no other key"),
                                offsets -> !listsOnlyNumbers || hasOnlyNumbers(offsets)));
    }

    private static boolean hasOnlyNumbers(Object offsets) {
        return !(offsets instanceof Map<?, ?> listed) || listed.values().stream().allMatch(Long.class::isInstance);
    }

    private boolean hasCommits(Object offsets, List<String> keys, Predicate<Object> meansNone) {
        return offsets instanceof Map<?, ?> listed
                && keys.stream()
                        .allMatch(key ->
                                log(key).committed == null
                                        ? meansNone.test(listed.get(key))
                                        : log(key).committed.equals(listed.get(key)));
    }

    @Override
    public void apply(Exchange exchange) {
        Request request = exchange.request();
        for (String key : keys(request)) {
            Log log = log(key);
            switch (request.type()) {
                case "send" -> {
                    log.messages.put((Long) exchange.reply().get("offset"), (Long) request.get("msg"));
                    sends++;
                }
                case "poll" ->
                        endOf(pairs(exchange.reply().get("msgs"), key))
                                .ifPresent(end -> log.polledEnds.merge(request.node(), end, Math::max));
                case "commit_offsets" -> {
                    log.committed = offsets(request).get(key);
                    log.committedAt = request.node();
                }
                default -> {}
            }
        }
    }

    /** The changes of the same keys. If a poll has missed a message, then its send is the only send among them. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        if (!failed.request().type().equals("poll")) {
            return changesOf(keys(failed.request()), changes);
        }
        Map<String, Long> from = offsets(failed.request());
        Object polled = failed.reply().get("msgs");
        List<Exchange> related = changesOf(wrongKeys(from, polled), changes);
        Optional<Exchange> missed = related.stream().filter(change -> isMissed(change, from, polled)).findFirst();
        if (missed.isEmpty()) {
            return related;
        }
        return changesOf(keys(missed.get().request()), related).stream()
                .filter(change -> change == missed.get() || !change.request().type().equals("send"))
                .toList();
    }

    private static List<Exchange> changesOf(Collection<String> keys, List<Exchange> changes) {
        return changes.stream().filter(change -> !Collections.disjoint(keys, keys(change.request()))).toList();
    }

    private static boolean isMissed(Exchange change, Map<String, Long> from, Object polled) {
        return change.request().get("key") instanceof String key
                && change.reply().get("offset") instanceof Long offset
                && offset >= from.get(key)
                && !pairs(polled, key).contains(List.of(offset, change.request().get("msg")));
    }

    /** The keys that a request names; empty if it is malformed, or of an unknown type. */
    private static List<String> keys(Request request) {
        Object named =
                switch (request.type()) {
                    case "send" -> Collections.singleton(request.get("key"));
                    case "poll", "commit_offsets" -> offsets(request).keySet();
                    case "list_committed_offsets" -> request.get("keys");
                    default -> null;
                };
        return named instanceof Collection<?> keys && keys.stream().allMatch(String.class::isInstance)
                ? keys.stream().map(String.class::cast).toList()
                : List.of();
    }

    /** The offsets of a poll or a commit; empty if they are malformed. */
    private static Map<String, Long> offsets(Request request) {
        Map<String, Long> offsets = new TreeMap<>();
        if (request.get("offsets") instanceof Map<?, ?> given
                && given.values().stream().allMatch(value -> value instanceof Long offset && offset >= 0)) {
            given.forEach((key, offset) -> offsets.put((String) key, (Long) offset));
        }
        return offsets;
    }

    /** The offsets and messages that a poll's reply has for a key. */
    private static List<?> pairs(Object byKey, String key) {
        return byKey instanceof Map<?, ?> map && map.get(key) instanceof List<?> pairs ? pairs : List.of();
    }

    /** The offset after the last of these correct pairs. */
    private static Optional<Long> endOf(List<?> pairs) {
        return pairs.isEmpty() ? Optional.empty() : Optional.of((Long) ((List<?>) pairs.getLast()).getFirst() + 1);
    }
}
