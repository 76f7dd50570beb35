package bench.check.kafka;

import module java.base;
import bench.check.KeyAccess;
import bench.check.elle.Mop;
import bench.history.Op;
import bench.history.format.Keyword;

/**
 * The messages that one operation of the Kafka workload sent or polled, parsed from the history.
 *
 * @param messages by key, in the order in which the operation has them. Empty if the operation is neither a send nor a
 *                 successful poll
 */
public record OpRecords(Op op, Map<String, List<Message>> messages) {

    private static final long NO_OFFSET = -1;

    /** Most polls return few keys, and a long run has many polls, so their maps start small. */
    private static final int INITIAL_KEY_CAPACITY = 2;

    /** A message as an operation saw it. The offset is null if the node did not return one. */
    public record Message(Long offset, Object value) {

        /** Parses a pair {@code [offset value]}, or the bare value of a send that was not acknowledged. */
        public static Message of(Object value) {
            if (value instanceof List<?> pair && pair.size() == 2 && pair.getFirst() instanceof Long offset) {
                return new Message(offset, pair.getLast());
            }
            return new Message(/* offset= */ null, value);
        }

        private List<Object> toList() {
            return Arrays.asList(offset, value);
        }

        /** Whether this message has an offset of 0 or more. A send learns its offset only if it succeeds. */
        boolean hasPlace() {
            return offset != null && offset >= 0;
        }
    }

    /** Parses the value of an operation: {@code [[:send key message]]} or {@code [[:poll {key [messages]}]]}. */
    public static OpRecords of(Op op) {
        if (op.f().equals("send")) {
            Mop send = Mop.all(op.value()).getFirst();
            List<Message> sent = List.of(Message.of(send.value()));
            return new OpRecords(op, Collections.singletonMap((String) send.key(), sent));
        }

        Map<String, List<Message>> messages = new LinkedHashMap<>(INITIAL_KEY_CAPACITY);
        if (op.f().equals("poll") && op.isOk()) {
            List<?> steps = (List<?>) op.value();
            List<?> poll = (List<?>) steps.getFirst();
            Map<?, ?> pairsByKey = (Map<?, ?>) poll.get(1);
            for (var entry : pairsByKey.entrySet()) {
                messages.put((String) entry.getKey(), parsePairs((List<?>) entry.getValue()));
            }
        }
        return new OpRecords(op, messages);
    }

    private static List<Message> parsePairs(List<?> pairs) {
        List<Message> messages = new ArrayList<>(pairs.size());
        for (int i = 0; i < pairs.size(); i++) {
            messages.add(Message.of(pairs.get(i)));
        }
        return messages;
    }

    /** Returns the accesses of an operation. A send writes one value, and a poll reads a list of values per key. */
    public static List<KeyAccess> accesses(Op op) {
        OpRecords records = of(op);
        boolean isSend = records.isSend();
        List<KeyAccess> accesses = new ArrayList<>();
        records.messages.forEach((key, messages) -> {
            Object value = isSend ? messages.getFirst().value : messages.stream().map(Message::value).toList();
            accesses.add(new KeyAccess(key, value, isSend));
        });
        return accesses;
    }

    /** Returns the value that the history stores for a poll which returned these messages. */
    public static Object valueOf(Map<String, List<Message>> polled) {
        Map<String, Object> pairsByKey = LinkedHashMap.newLinkedHashMap(polled.size());
        polled.forEach((key, messages) -> pairsByKey.put(key, toPairs(messages)));
        return List.of(List.of(Keyword.of("poll"), pairsByKey));
    }

    private static List<List<Object>> toPairs(List<Message> messages) {
        return messages.isEmpty() ? List.of() : messages.stream().map(Message::toList).toList();
    }

    /** Parses the value of an {@code assign}, the operation that chooses which logs a client polls. */
    public static List<String> assignedKeys(Object value) {
        return ((List<?>) value).stream().map(String.class::cast).toList();
    }

    public boolean isSend() {
        return op.f().equals("send");
    }

    /** Returns the highest offset of each key, or -1 for a key without any offset. */
    public Map<String, Long> maxOffsets() {
        Map<String, Long> offsets = new LinkedHashMap<>();
        messages.forEach((key, messagesOfKey) -> offsets.put(key, maxOffset(messagesOfKey)));
        return offsets;
    }

    /** Returns the highest offset among these messages, or -1 if none has an offset. */
    public static long maxOffset(List<Message> messages) {
        long highest = NO_OFFSET;
        for (int i = 0; i < messages.size(); i++) {
            Long offset = messages.get(i).offset;
            if (offset != null) {
                highest = Math.max(highest, offset);
            }
        }
        return highest;
    }
}
