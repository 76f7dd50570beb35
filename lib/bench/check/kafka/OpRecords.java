package bench.check.kafka;

import module java.base;
import bench.check.KeyAccess;
import bench.check.elle.Mop;
import bench.history.Op;
import bench.history.format.Keyword;

/**
 * The messages that one operation sent or polled, for each key in the order of the operation; none if it was neither a
 * send nor a poll, or if a poll did not succeed.
 */
public record OpRecords(Op op, Map<String, List<Message>> messages) {

    /** A message as an operation saw it. The offset is null if the node did not return it. */
    public record Message(Long offset, Object value) {

        /** Reads a pair of offset and value, or the bare value of a send that was not acknowledged. */
        public static Message of(Object value) {
            return value instanceof List<?> pair && pair.size() == 2 && pair.getFirst() instanceof Long offset
                    ? new Message(offset, pair.getLast())
                    : new Message(null, value);
        }

        private List<Object> toList() {
            return Arrays.asList(offset, value);
        }

        /** A poll must never show a wrong offset. A send knows its offset only if it has succeeded. */
        boolean hasPlace() {
            return offset != null && offset >= 0;
        }
    }

    /** Reads the value of an operation: {@code [[:send key message]]} or {@code [[:poll {key [messages]}]]}. */
    public static OpRecords of(Op op) {
        if (op.f().equals("send")) {
            Mop send = Mop.all(op.value()).getFirst();
            return new OpRecords(op, Collections.singletonMap((String) send.key(), List.of(Message.of(send.value()))));
        }
        Map<String, List<Message>> messages = new LinkedHashMap<>(2);
        if (op.f().equals("poll") && op.isOk()) {
            for (var polled : ((Map<?, ?>) ((List<?>) ((List<?>) op.value()).getFirst()).get(1)).entrySet()) {
                List<?> pairs = (List<?>) polled.getValue();
                List<Message> read = new ArrayList<>(pairs.size());
                for (int i = 0; i < pairs.size(); i++) {
                    read.add(Message.of(pairs.get(i)));
                }
                messages.put((String) polled.getKey(), read);
            }
        }
        return new OpRecords(op, messages);
    }

    /** A send writes one message, and a poll reads a list of them for each key. */
    public static List<KeyAccess> accesses(Op op) {
        OpRecords records = of(op);
        List<KeyAccess> accesses = new ArrayList<>();
        records.messages.forEach((key, some) ->
                accesses.add(
                        new KeyAccess(
                                key,
                                records.isSend() ? some.getFirst().value : some.stream().map(Message::value).toList(),
                                records.isSend())));
        return accesses;
    }

    /** The value of a poll that returned these messages. */
    public static Object valueOf(Map<String, List<Message>> polled) {
        Map<String, Object> messages = LinkedHashMap.newLinkedHashMap(polled.size());
        polled.forEach((key, some) ->
                messages.put(key, some.isEmpty() ? List.of() : some.stream().map(Message::toList).toList()));
        return List.of(List.of(Keyword.of("poll"), messages));
    }

    /** Reads the value of an assignment, the operation that chooses which logs to poll. */
    public static List<String> assignedKeys(Object value) {
        return ((List<?>) value).stream().map(String.class::cast).toList();
    }

    public boolean isSend() {
        return op.f().equals("send");
    }

    /** For each key, the highest offset that was returned; -1 if none was. */
    public Map<String, Long> maxOffsets() {
        Map<String, Long> offsets = new LinkedHashMap<>();
        messages.forEach((key, seen) -> offsets.put(key, maxOffset(seen)));
        return offsets;
    }

    /** The highest offset among these messages; -1 if none has one. */
    public static long maxOffset(List<Message> messages) {
        long highest = -1;
        for (int i = 0; i < messages.size(); i++) {
            Long offset = messages.get(i).offset;
            highest = offset == null ? highest : Math.max(highest, offset);
        }
        return highest;
    }
}
