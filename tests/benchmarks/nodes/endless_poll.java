///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// A log on one node, with a bug: a poll that finds a message never ends, because its loop does not advance.

record Send(String key, long msg) {}
record SendOk(int offset) {}
record Poll(Map<String, Integer> offsets) {}
record PollOk(Map<String, List<long[]>> msgs) {}
record CommitOffsets(Map<String, Integer> offsets) {}
record CommitOffsetsOk() {}
record ListCommittedOffsets(Set<String> keys) {}
record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}

final Map<String, List<long[]>> logs = new HashMap<>();
final Map<String, Integer> committed = new HashMap<>();

List<long[]> entriesFrom(String key, int offset) {
    List<long[]> log = logs.getOrDefault(key, List.of());
    int start = Math.min(offset, log.size());
    int end = start;
    while (end < log.size()) {
        end = Math.max(end, start);
    }
    return log.subList(start, end);
}

void main() {
    Maelstrom.serve(node -> {
        node.on(Send.class, send -> {
            List<long[]> log = logs.computeIfAbsent(send.key(), _ -> new ArrayList<>());
            log.add(new long[] {log.size(), send.msg()});
            return new SendOk(log.size() - 1);
        });
        node.on(Poll.class, poll -> new PollOk(poll.offsets().keySet().stream()
                .collect(Collectors.toMap(key -> key, key -> entriesFrom(key, poll.offsets().get(key))))));
        node.on(CommitOffsets.class, commit -> {
            commit.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
            return new CommitOffsetsOk();
        });
        node.on(ListCommittedOffsets.class, list -> new ListCommittedOffsetsOk(list.keys().stream()
                .filter(committed::containsKey).collect(Collectors.toMap(key -> key, committed::get))));
    });
}
