///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Kafka-style log in which each node has offsets of its own
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/even_odd_logs.java
// test: -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
//
// What it does. n0 gives out even offsets and n1 odd ones, so no offset is used twice. A node acknowledges a send at
// once, and sends the other node a copy.
//
// Buggy: it fails even without faults. Exercise 4 of ../docs/guide/kafka.md asks you for a scenario that shows how.

record Send(String key, long msg) {}
record SendOk(long offset) {}
record Poll(Map<String, Long> offsets) {}
record PollOk(Map<String, List<List<Long>>> msgs) {}
record CommitOffsets(Map<String, Long> offsets) {}
record CommitOffsetsOk() {}
record ListCommittedOffsets(Set<String> keys) {}
record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

record Copy(String key, long offset, long msg) {}

final Map<String, TreeMap<Long, Long>> logs = new HashMap<>();
final Map<String, Long> committed = new TreeMap<>();

TreeMap<Long, Long> log(String key) {
    return logs.computeIfAbsent(key, _ -> new TreeMap<>());
}

/** Takes this node's first offset after all that it knows of. */
SendOk send(Maelstrom.Node node, Send request) {
    TreeMap<Long, Long> log = log(request.key());
    long offset = log.isEmpty() ? 0 : log.lastKey() + 1;
    while (offset % node.nodes().size() != node.nodes().indexOf(node.id())) {
        offset++;
    }
    log.put(offset, request.msg());
    for (String peer : node.peers()) {
        node.send(peer, new Copy(request.key(), offset, request.msg()));
    }
    return new SendOk(offset);
}

PollOk poll(Poll request) {
    Map<String, List<List<Long>>> messages = new TreeMap<>();
    request.offsets().forEach((key, from) -> log(key).tailMap(from).forEach(
            (offset, msg) -> messages.computeIfAbsent(key, _ -> new ArrayList<>()).add(List.of(offset, msg))));
    return new PollOk(messages);
}

void main() {
    Maelstrom.serve(node -> {
        node.on(Send.class, request -> send(node, request));
        node.hear(Copy.class, (copy, _) -> log(copy.key()).put(copy.offset(), copy.msg()));
        node.on(Poll.class, this::poll);
        node.on(CommitOffsets.class, request -> {
            request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
            return new CommitOffsetsOk();
        });
        node.on(ListCommittedOffsets.class, request -> new ListCommittedOffsetsOk(request.keys().stream()
                .filter(committed::containsKey).collect(Collectors.toMap(key -> key, committed::get))));
    });
}
