package bench.workload.backlog;

import module java.base;
import bench.check.kafka.OpRecords;
import bench.check.kafka.OpRecords.Message;
import bench.history.Op;

/** A set of messages in Kafka logs. Each is identified by its key and offset, and remembers the send that added it. */
final class SentMessages {

    /** By key and offset, the completion of each send. No key has an empty map. */
    private final Map<String, NavigableMap<Long, Op>> sends;

    /** Creates an empty set. */
    SentMessages() {
        this(new HashMap<>());
    }

    private SentMessages(Map<String, NavigableMap<Long, Op>> sends) {
        this.sends = sends;
    }

    /** Adds the message of a completed send. */
    void add(Op send) {
        Map<String, Long> offsetByKey = OpRecords.of(send).maxOffsets();
        offsetByKey.forEach((key, offset) -> sends.computeIfAbsent(key, _ -> new TreeMap<>()).put(offset, send));
    }

    /** Returns a new set with the messages of these keys. */
    SentMessages copyOfKeys(List<String> keys) {
        Map<String, NavigableMap<Long, Op>> copy = new TreeMap<>();
        for (String key : keys) {
            if (sends.containsKey(key)) {
                copy.put(key, new TreeMap<>(sends.get(key)));
            }
        }
        return new SentMessages(copy);
    }

    /** Removes the messages at the offsets that a poll has returned. */
    void removeAll(Map<String, List<Message>> polledByKey) {
        for (Map.Entry<String, List<Message>> polled : polledByKey.entrySet()) {
            NavigableMap<Long, Op> sendsOfKey = sends.get(polled.getKey());
            if (sendsOfKey == null) {
                continue;
            }
            for (Message message : polled.getValue()) {
                sendsOfKey.remove(message.offset());
            }
            if (sendsOfKey.isEmpty()) {
                sends.remove(polled.getKey());
            }
        }
    }

    int size() {
        return sends.values().stream().mapToInt(Map::size).sum();
    }

    /** Returns the lowest offset of each key that has any message. */
    SortedMap<String, Long> firstOffsets() {
        SortedMap<String, Long> offsets = new TreeMap<>();
        sends.forEach((key, sendsOfKey) -> offsets.put(key, sendsOfKey.firstKey()));
        return offsets;
    }

    /** Returns the send of a message in this set. */
    Op sendAt(String key, long offset) {
        return sends.get(key).get(offset);
    }
}
