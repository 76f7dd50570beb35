///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Kafka (challenge 5b), as fly.io suggests: the logs are in lin-kv, so any node may be killed
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

import tools.jackson.core.type.TypeReference;

// maelstrom test --bin lib/examples/stored_logs.java
// test: -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
//
// What it does. The nodes are stateless: logs and committed offsets are in lin-kv, Maelstrom's linearizable store. As
// in Kafka, a key's log is split into segments. Each is one value in the store:
//
//     in the store    log/a/0    log/a/1    log/a/2
//     offsets         0 to 31    32 to 63   64, 65      <- the tail, the first segment with room
//
// A send reads the tail, and appends to it by compare-and-set. If another send was faster, it tries again. This is
// optimistic concurrency control.
//
// Why it is correct. One compare-and-set both takes the offset and stores the message, and only then is the send
// acknowledged. So a killed node loses nothing, and leaves no hole, as it could between incrementing a counter and
// writing the message. Each entry has an idempotency key, so a send that tries again cannot append it twice.
//
// What it costs. A send takes two round trips to the store, and a poll at least one per key. Segments and replies are
// bounded, however long the log is. To find the tail, a node passes each full segment once, and again after a restart.
//
// What is left out. The hard part, replication, is left to the store; raft.java shows how to build one. Sends to one
// key compete, and only one wins per round trip. The group commit of kafka.java avoids that, and most messages.
//
// Try this. Add --nemesis kill. Then give leader_log.java the same test, on several seeds.

record Send(String key, Object msg) {}
record SendOk(long offset) {}
record Poll(Map<String, Long> offsets) {}
record PollOk(Map<String, List<Object[]>> msgs) {} // by key, each as [offset, msg]
record CommitOffsets(Map<String, Long> offsets) {}
record CommitOffsetsOk() {}
record ListCommittedOffsets(List<String> keys) {}
record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

record Entry(long id, Object msg) {} // the random id is the idempotency key

static final TypeReference<List<Entry>> SEGMENT = new TypeReference<>() {};
static final int SEGMENT_SIZE = 32; // entries; more would make sends larger, and fewer would make polls slower
static final int MAX_POLLED_SEGMENTS = 8; // per key; the client polls again for more

Maelstrom.Node node;
Maelstrom.Kv store;
final Map<String, Long> tails = new HashMap<>(); // by key; only a hint: all earlier segments are full

void main() {
    Maelstrom.serve(node -> {
        this.node = node;
        store = node.linKv();
        node.on(Send.class, this::send);
        node.on(Poll.class, this::poll);
        node.on(CommitOffsets.class, this::commit);
        node.on(ListCommittedOffsets.class, this::listCommitted);
    });
}

SendOk send(Send send) {
    Entry entry = new Entry(node.random().nextLong(), send.msg());
    while (true) {
        long tail = tails.getOrDefault(send.key(), 0L);
        List<Entry> stored = store.update(segmentKey(send.key(), tail), List.of(), SEGMENT, old -> with(old, entry));
        if (stored.size() == SEGMENT_SIZE) {
            tails.merge(send.key(), tail + 1, Math::max); // another send may have got further meanwhile
        }
        if (stored.contains(entry)) {
            return new SendOk(tail * SEGMENT_SIZE + stored.indexOf(entry));
        }
    }
}

/** Appends the entry, unless there is no room or it is there already. */
List<Entry> with(List<Entry> segment, Entry entry) {
    return segment.size() == SEGMENT_SIZE || segment.contains(entry) ? segment
            : Stream.concat(segment.stream(), Stream.of(entry)).toList();
}

PollOk poll(Poll poll) {
    Map<String, List<Object[]>> msgs = inParallel(poll.offsets().keySet(), key -> read(key, poll.offsets().get(key)));
    msgs.values().removeIf(List::isEmpty); // upstream Maelstrom's checker fails on a key that is always empty
    return new PollOk(msgs);
}

List<Object[]> read(String key, long from) {
    List<Object[]> found = new ArrayList<>();
    long first = Math.max(from, 0) / SEGMENT_SIZE;
    for (long index = first; index < first + MAX_POLLED_SEGMENTS; index++) {
        List<Entry> segment = store.readOr(segmentKey(key, index), List.of(), SEGMENT);
        for (int i = 0; i < segment.size(); i++) {
            long offset = index * SEGMENT_SIZE + i;
            if (offset >= from) {
                found.add(new Object[] {offset, segment.get(i).msg()});
            }
        }
        if (segment.size() < SEGMENT_SIZE) {
            break; // it may fill up at any moment, so reading the next one could skip messages
        }
    }
    return found;
}

CommitOffsetsOk commit(CommitOffsets request) {
    inParallel(request.offsets().keySet(),
            key -> store.update("committed/" + key, 0L, old -> Math.max(old, request.offsets().get(key))));
    return new CommitOffsetsOk();
}

ListCommittedOffsetsOk listCommitted(ListCommittedOffsets request) {
    Map<String, Long> offsets = inParallel(request.keys(), key -> store.readOr("committed/" + key, null, Long.class));
    offsets.values().removeIf(Objects::isNull);
    return new ListCommittedOffsetsOk(offsets);
}

/** Runs a task for each key, so that all wait for the store at the same time. Returns the results by key. */
<T> Map<String, T> inParallel(Collection<String> keys, Function<String, T> task) {
    Map<String, T> results = new HashMap<>();
    node.together(List.copyOf(keys), key -> results.put(key, task.apply(key)));
    return results;
}

String segmentKey(String key, long index) {
    return "log/" + key + "/" + index;
}
