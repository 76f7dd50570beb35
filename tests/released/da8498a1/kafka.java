///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 5, Kafka-style log: one leader, and followers that copy its log
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// Challenges 5a to 5c, Kafka-style log. Clients send messages to keys, poll a key's messages starting at an offset, and
// commit how far they have read.
//
//     maelstrom test -w kafka --bin kafka.java --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
//
// What it does. The first node, the leader, appends all messages to one log. An offset is a position in it, so a key's
// offsets have gaps, which is allowed:
//
//     offset           0     1     2     3
//     key, message    a 7   b 4   a 9   a 5
//
// The other nodes are followers. Every 100 ms, they fetch what is new in the log, and answer polls from their copy.
// They forward all other requests to the leader.
//
// Why it is right. One node decides the order, and each follower has a prefix of its log. So a reader may be late, but
// skips nothing.
//
// What it costs. 0.5 messages between nodes for each request. Without faults, a follower shows a message up to 100 ms
// and three trips late, even to the client that sent it. Nothing is deleted.
//
// What is left out. The leader acknowledges a message before anybody has copied it. If killed, it forgets everything
// and reuses offsets, so restart all nodes and clients. Where it does not answer within 2 s, only polls succeed. After
// an error, a send may still count.

record Send(String key, Object msg) {}
record SendOk(int offset) {}
record Poll(Map<String, Long> offsets) {}
record PollOk(Map<String, List<Object[]>> msgs) {} // by key, each as [offset, msg]
record CommitOffsets(Map<String, Long> offsets) {}
record CommitOffsetsOk() {}
record ListCommittedOffsets(List<String> keys) {}
record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

record Forward(Send send, long id) {} // a random id, to recognize duplicates
record Fetch(int from) {} // asks for the log, starting at this offset
record Fetched(int from, List<Send> sends) {}

final List<Send> log = new ArrayList<>(); // of all keys
final Map<String, TreeSet<Long>> index = new HashMap<>(); // by key, the offsets of its messages

SendOk append(Send send) {
    index.computeIfAbsent(send.key(), _ -> new TreeSet<>()).add((long) log.size());
    log.add(send);
    return new SendOk(log.size() - 1);
}

void main() {
    Maelstrom.serve(node -> {
        String leader = node.nodes().getFirst();
        node.on(Poll.class, poll -> {
            Set<Long> offsets = new TreeSet<>();
            poll.offsets().forEach((key, from) ->
                    offsets.addAll(index.getOrDefault(key, new TreeSet<>()).tailSet(from)));
            Map<String, List<Object[]>> msgs = new HashMap<>();
            for (long offset : offsets) {
                Send send = log.get((int) offset);
                msgs.computeIfAbsent(send.key(), _ -> new ArrayList<>()).add(new Object[] {offset, send.msg()});
            }
            return new PollOk(msgs);
        });
        if (node.id().equals(leader)) {
            Map<Forward, SendOk> replies = new HashMap<>(); // a duplicate is not appended again
            Map<String, Long> committed = new HashMap<>();
            node.on(Send.class, this::append);
            node.on(Forward.class, forward -> replies.computeIfAbsent(forward, _ -> append(forward.send())));
            node.hear(Fetch.class, (fetch, follower) ->
                    node.send(follower, new Fetched(fetch.from(), log.stream().skip(fetch.from()).toList())));
            node.on(CommitOffsets.class, request -> {
                request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max)); // they only grow
                return new CommitOffsetsOk();
            });
            node.on(ListCommittedOffsets.class, request -> {
                Map<String, Long> offsets = new HashMap<>(committed);
                offsets.keySet().retainAll(request.keys()); // only those that were asked for
                return new ListCommittedOffsetsOk(offsets);
            });
        } else {
            node.every(100, () -> node.send(leader, new Fetch(log.size())));
            node.hear(Fetched.class, (fetched, _) -> {
                if (fetched.from() == log.size()) { // otherwise it comes late, or twice
                // if (true) { // wrong: try it instead, with --latency 100
                    fetched.sends().forEach(this::append);
                }
            });
            node.on(Send.class, send -> node.rpc(leader, new Forward(send, node.random().nextLong()), SendOk.class));
            node.on(CommitOffsets.class, request -> node.rpc(leader, request, CommitOffsetsOk.class));
            node.on(ListCommittedOffsets.class, request -> node.rpc(leader, request, ListCommittedOffsetsOk.class));
        }
    });
}
