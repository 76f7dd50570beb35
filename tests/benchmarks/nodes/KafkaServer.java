import module java.base;

/** The requests of the kafka workload, for naive nodes that differ only in how they keep their logs in lin-kv. */
abstract class KafkaServer {

    record Send(String key, long msg) {}
    record SendOk(long offset) {}
    record Poll(Map<String, Long> offsets) {}
    record PollOk(Map<String, List<List<Long>>> msgs) {}
    record CommitOffsets(Map<String, Long> offsets) {}
    record CommitOffsetsOk() {}
    record ListCommittedOffsets(List<String> keys) {}
    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    private static final long NOT_COMMITTED = -1;

    final Maelstrom.Node node;

    KafkaServer(Maelstrom.Node node) {
        this.node = node;
    }

    /** Appends a message to a log, and returns its offset. */
    abstract long append(String key, long message);

    /** Returns the messages of a log from this offset on, which have consecutive offsets. */
    abstract List<Long> readFrom(String key, long offset);

    void registerHandlers() {
        node.on(Send.class, send -> new SendOk(append(send.key(), send.msg())));
        node.on(Poll.class, this::poll);
        node.on(CommitOffsets.class, this::commit);
        node.on(ListCommittedOffsets.class, this::listCommitted);
    }

    private PollOk poll(Poll poll) {
        Map<String, List<List<Long>>> entriesByKey = new TreeMap<>();
        poll.offsets().forEach((key, firstOffset) -> {
            List<List<Long>> entries = new ArrayList<>();
            for (long message : readFrom(key, firstOffset)) {
                entries.add(List.of(firstOffset + entries.size(), message));
            }
            entriesByKey.put(key, entries);
        });
        return new PollOk(entriesByKey);
    }

    private CommitOffsetsOk commit(CommitOffsets commit) {
        commit.offsets().forEach((key, offset) ->
                node.linKv().update("committed/" + key, NOT_COMMITTED, committed -> Math.max(committed, offset)));
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk listCommitted(ListCommittedOffsets request) {
        Map<String, Long> offsets = new TreeMap<>();
        for (String key : request.keys()) {
            offsets.put(key, node.linKv().readOr("committed/" + key, NOT_COMMITTED));
        }
        offsets.values().removeIf(offset -> offset == NOT_COMMITTED);
        return new ListCommittedOffsetsOk(offsets);
    }
}
