///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Kafka (challenge 5c), in memory: one leader, and followers that copy its log
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/leader_log.java
// test: -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
//
// What it does. This is single-leader replication. The first node, the leader, appends all messages to one log. An
// offset is a position in it, so a key's offsets have gaps, which is allowed:
//
//     offset           0     1     2     3
//     key, message    a 7   b 4   a 9   a 5
//
// The other nodes are followers. Every 100 ms, they fetch what is new in the log, and answer polls from their copy.
// They forward all other requests to the leader, and retry them with backoff.
//
// Why it is correct. One node decides the order, and each follower has a prefix of its log. So a reader may be late,
// but skips nothing. A forwarded send has an idempotency key, so a retry gets the first offset again.
//
// What it costs. About 0.5 server messages per operation for the command above. Replies are bounded, however long the
// log is. Without faults, a follower shows a message up to 100 ms and three hops late, even to the client that sent it.
// Nothing is deleted.
//
// What is left out. Replication is asynchronous, and there is no failover. While the leader is unreachable, only polls
// succeed, and a failed send may still count. A killed leader forgets everything and reuses offsets.
// ../../kafka.java keeps the log in lin-kv, and survives any kill, with more messages and slower sends.
//
// Try this. Replace `fetched.from() == log.size()` with `true`, and add --latency 100. Messages appear twice.

record Send(String key, Object msg) {}
record SendOk(int offset) {}
record Poll(Map<String, Long> offsets) {}
record PollOk(Map<String, List<Object[]>> msgs) {} // by key, each as [offset, msg]
record CommitOffsets(Map<String, Long> offsets) {}
record CommitOffsetsOk() {}
record ListCommittedOffsets(List<String> keys) {}
record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

record Forward(Send send, long id) {} // the random id is the idempotency key
record Fetch(int from) {} // asks for the log, starting at this offset
record Fetched(int from, List<Send> sends) {}

static final int MAX_POLLED = 100; // messages per key; the client polls again for more
static final int MAX_FETCHED = 1_000; // messages, about 25 KB

final List<Send> log = new ArrayList<>(); // of all keys
final Map<String, TreeMap<Long, Object>> index = new HashMap<>(); // the same messages, by key and offset

void main() {
    Maelstrom.serve(node -> {
        String leader = node.nodes().getFirst();
        node.on(Poll.class, this::poll);
        if (node.id().equals(leader)) {
            lead(node);
        } else {
            follow(node, leader);
        }
    });
}

void lead(Maelstrom.Node node) {
    Map<Forward, SendOk> replies = new HashMap<>();
    Map<String, Long> committed = new HashMap<>();
    node.on(Send.class, this::append);
    node.on(Forward.class, forward -> replies.computeIfAbsent(forward, _ -> append(forward.send())));
    node.hear(Fetch.class, (fetch, follower) -> {
        if (fetch.from() < log.size()) {
            int end = Math.min(fetch.from() + MAX_FETCHED, log.size());
            node.send(follower, new Fetched(fetch.from(), log.subList(fetch.from(), end)));
        }
    });
    node.on(CommitOffsets.class, request -> {
        request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max)); // so a retry is harmless
        return new CommitOffsetsOk();
    });
    node.on(ListCommittedOffsets.class, request -> new ListCommittedOffsetsOk(request.keys().stream().distinct()
            .filter(committed::containsKey).collect(Collectors.toMap(key -> key, committed::get))));
}

void follow(Maelstrom.Node node, String leader) {
    node.every(100, () -> node.send(leader, new Fetch(log.size())));
    node.hear(Fetched.class, (fetched, _) -> {
        if (fetched.from() == log.size()) { // otherwise it comes late, or twice
            fetched.sends().forEach(this::append);
            if (fetched.sends().size() == MAX_FETCHED) {
                node.send(leader, new Fetch(log.size())); // catches up without waiting for the timer
            }
        }
    });
    node.on(Send.class, send -> ask(node, leader, new Forward(send, node.random().nextLong()), SendOk.class));
    node.on(CommitOffsets.class, request -> ask(node, leader, request, CommitOffsetsOk.class));
    node.on(ListCommittedOffsets.class, request -> ask(node, leader, request, ListCommittedOffsetsOk.class));
}

/** Makes up to three attempts. They take 3 s together, so the client still waits for the result. */
<R> R ask(Maelstrom.Node node, String leader, Object request, Class<R> replyType) {
    for (int timeoutMillis : List.of(300, 700, 2_000)) {
        try {
            return node.rpc(leader, request, replyType, timeoutMillis);
        } catch (Maelstrom.RpcError e) {
            node.log(e.getMessage());
        }
    }
    throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "the leader has not confirmed the request");
}

SendOk append(Send send) {
    index.computeIfAbsent(send.key(), _ -> new TreeMap<>()).put((long) log.size(), send.msg());
    log.add(send);
    return new SendOk(log.size() - 1);
}

PollOk poll(Poll poll) {
    Map<String, List<Object[]>> msgs = new HashMap<>();
    poll.offsets().forEach((key, from) -> {
        List<Object[]> found = new ArrayList<>();
        for (var message : index.getOrDefault(key, new TreeMap<>()).tailMap(from).entrySet()) {
            found.add(new Object[] {message.getKey(), message.getValue()});
            if (found.size() == MAX_POLLED) {
                break;
            }
        }
        if (!found.isEmpty()) { // upstream Maelstrom's checker fails on a key that is always empty
            msgs.put(key, found);
        }
    });
    return new PollOk(msgs);
}
