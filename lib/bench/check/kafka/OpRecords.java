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

        /**
         * Whether this message's place in its log is known, which takes an offset of 0 or more. A send that times out,
         * for example, never learns its offset.
         */
        boolean hasPlace() {
            return offset != null && offset >= 0;
        }
    }

    /** Parses the value of an operation: {@code [[:send key message]]} or {@code [[:poll {key [messages]}]]}. */
    public static OpRecords of(Op op) {
        if (op.f().equals("send")) {
            return new OpRecords(op, parseSend(op.value()));
        }
        if (op.f().equals("poll") && op.isOk()) {
            return new OpRecords(op, parsePoll(op.value()));
        }
        return new OpRecords(op, new LinkedHashMap<>(INITIAL_KEY_CAPACITY));
    }

    /** Parses a value such as {@code [[:send "a" [0 7]]]}: message 7 got offset 0 of key "a". */
    private static Map<String, List<Message>> parseSend(Object value) {
        Mop send = Mop.all(value).getFirst();
        List<Message> sent = List.of(Message.of(send.value()));
        return Collections.singletonMap((String) send.key(), sent);
    }

    /** Parses a value such as {@code [[:poll {"a" [[0 7] [1 8]]}]]}, whose pairs are an offset and a message. */
    private static Map<String, List<Message>> parsePoll(Object value) {
        List<?> steps = (List<?>) value;
        List<?> poll = (List<?>) steps.getFirst();
        Map<?, ?> pairsByKey = (Map<?, ?>) poll.get(1);

        Map<String, List<Message>> messages = new LinkedHashMap<>(INITIAL_KEY_CAPACITY);
        for (var entry : pairsByKey.entrySet()) {
            messages.put((String) entry.getKey(), parsePairs((List<?>) entry.getValue()));
        }
        return messages;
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

    /**
     * Encodes the result of a poll as the value of its operation, which {@link #of} parses again. For example, message
     * 7 at offset 0 of key "a" becomes {@code [[:poll {"a" [[0 7]]}]]}.
     */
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
