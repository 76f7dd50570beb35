///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Kafka-style log on one node (level 5a): a list for each key
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/one_log.java
// test: -w kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000
//
// What it does. Each key has a list, and an offset is an index in it. Handlers take turns, so no two sends get the same
// offset. Committed offsets are only bookmarks: they change no log.
//
// What is left out. With a second node, each has logs of its own, and both give out the same offsets.

record Send(String key, long msg) {}
record SendOk(long offset) {}
record Poll(Map<String, Long> offsets) {}
record PollOk(Map<String, List<List<Long>>> msgs) {}
record CommitOffsets(Map<String, Long> offsets) {}
record CommitOffsetsOk() {}
record ListCommittedOffsets(Set<String> keys) {}
record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

final Map<String, List<Long>> logs = new HashMap<>();
final Map<String, Long> committed = new TreeMap<>();

SendOk send(Send request) {
    List<Long> log = logs.computeIfAbsent(request.key(), _ -> new ArrayList<>());
    log.add(request.msg());
    return new SendOk(log.size() - 1);
}

PollOk poll(Poll request) {
    return new PollOk(read(request.offsets()));
}

Map<String, List<List<Long>>> read(Map<String, Long> offsets) {
    Map<String, List<List<Long>>> messages = new TreeMap<>();
    offsets.forEach((key, from) -> {
        List<Long> log = logs.getOrDefault(key, List.of());
        if (from < log.size()) {
            messages.put(key, LongStream.range(from, log.size())
                    .mapToObj(offset -> List.of(offset, log.get((int) offset))).toList());
        }
    });
    return messages;
}

CommitOffsetsOk commit(CommitOffsets request) {
    request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
    return new CommitOffsetsOk();
}

ListCommittedOffsetsOk listCommitted(ListCommittedOffsets request) {
    Map<String, Long> offsets = new TreeMap<>(committed);
    offsets.keySet().retainAll(request.keys());
    return new ListCommittedOffsetsOk(offsets);
}

void main() {
    Maelstrom.serve(node -> {
        node.on(Send.class, this::send);
        node.on(Poll.class, this::poll);
        node.on(CommitOffsets.class, this::commit);
        node.on(ListCommittedOffsets.class, this::listCommitted);
    });
}
