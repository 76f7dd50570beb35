package bench.check.kafka;

import module java.base;
import bench.check.ClojureSets;
import bench.check.kafka.OpRecords.Message;
import bench.history.History;
import bench.history.Op;

/** What all checks share: what each operation sent or polled, and the log of each key. */
final class Evidence {

    final History history;
    /** How operations ended, in the order of the history: completions, and invocations that never completed. */
    final List<OpRecords> ends;
    final Map<String, KeyLog> logs = new LinkedHashMap<>();
    /** The keys of which a successful poll returned a message. An empty list says the same as a missing key. */
    final Set<String> polledKeys = new LinkedHashSet<>();

    Evidence(History history) {
        this.history = history;
        this.ends = history.clientOps().filter(op -> history.completionOf(op) == op).map(OpRecords::of).toList();
        forEachMessage((key, message, end) -> {
            if (message.hasPlace()) {
                log(key).place(message, end.op());
            }
        });
        logs.values().forEach(KeyLog::settle);
        forEachMessage((key, message, end) -> {
            if (end.isSend()) {
                log(key).senders.put(message.value(), end.op());
            } else {
                log(key).pollers.putIfAbsent(message.value(), end.op());
            }
        });
        ends.stream().filter(end -> !end.isSend()).forEach(end -> polledKeys.addAll(end.messages().keySet()));
        polledKeys.removeIf(key -> log(key).pollers.isEmpty());
    }

    /** Takes a message with its key and with the operation that sent or polled it. */
    interface Visitor {

        void visit(String key, Message message, OpRecords end);
    }

    void forEachMessage(Visitor visitor) {
        ends.forEach(end -> end.messages().forEach((key, messages) ->
                messages.forEach(message -> visitor.visit(key, message, end))));
    }

    KeyLog log(String key) {
        return logs.computeIfAbsent(key, _ -> new KeyLog());
    }

    /** The successful sends and polls. */
    List<OpRecords> transfers() {
        return ends.stream().filter(end -> end.op().isOk() && !end.op().f().equals("assign")).toList();
    }

    /** The key of the message at this offset, if all keys share one log; in logs of their own, offsets repeat. */
    Optional<String> keyInOneLog(Message message) {
        List<Long> offsets = new ArrayList<>();
        Map<Message, String> keys = new HashMap<>();
        transfers().stream().filter(OpRecords::isSend).forEach(end -> end.messages().forEach((key, sent) -> {
            offsets.add(sent.getFirst().offset());
            keys.put(sent.getFirst(), key);
        }));
        boolean isOneLog = Set.copyOf(offsets).size() == offsets.size();
        return isOneLog ? Optional.ofNullable(keys.get(message)) : Optional.empty();
    }

    /**
     * The log of one key, reconstructed from every offset that a send or a poll has revealed: Jepsen's version order.
     * Offsets may have gaps. A message's <em>index</em> is its position without the gaps.
     */
    static final class KeyLog {

        /**
         * The values seen at an offset: one if all is well; of several, the first in Jepsen's order counts. The
         * witnesses are the operations that saw each value there first.
         */
        record Entry(int index, long offset, List<Object> values, Map<Object, Op> witnesses) {

            Object value() {
                return values.getFirst();
            }

            Op witness(Object value) {
                return witnesses.get(value);
            }
        }

        private static final List<Entry> NOWHERE = List.of(new Entry(-1, -1, List.of(), Map.of()));

        /** The operation that tried to send each message. */
        final Map<Object, Op> senders = new LinkedHashMap<>();
        /** The first successful operation that polled each message. */
        final Map<Object, Op> pollers = new LinkedHashMap<>();
        final List<Entry> entries = new ArrayList<>();
        /** For each record offset, when it was first known to exist; those below it exist at the latest then. */
        final NavigableMap<Long, Long> knownSince = new TreeMap<>();
        private final SortedMap<Long, Map<Object, Op>> witnesses = new TreeMap<>();
        private final Map<Object, List<Entry>> places = new HashMap<>();
        private final Map<Object, Entry> order = new HashMap<>();

        private void place(Message message, Op op) {
            witnesses.computeIfAbsent(message.offset(), _ -> new LinkedHashMap<>(2)).putIfAbsent(message.value(), op);
            if (!op.isFail() && (knownSince.isEmpty() || knownSince.lastKey() < message.offset())) {
                knownSince.put(message.offset(), op.time());
            }
        }

        /** Puts the messages in order, once all are known. */
        private void settle() {
            witnesses.forEach((offset, byValue) -> {
                List<Object> values = new ArrayList<>(byValue.keySet());
                values.sort(ClojureSets.ORDER);
                Entry entry = new Entry(entries.size(), offset, values, byValue);
                entries.add(entry);
                order.put(entry.value(), entry);
                values.forEach(value -> places.computeIfAbsent(value, _ -> new ArrayList<>(1)).add(entry));
            });
        }

        /** Where a value was seen, the lowest offset first; if nowhere, one entry of index -1. */
        List<Entry> places(Object value) {
            return places.getOrDefault(value, NOWHERE);
        }

        int firstIndex(Object value) {
            return places(value).getFirst().index();
        }

        /** How far one value is behind another in the log: 1 for the next one, or if a place is unknown. */
        int step(Object from, Object to) {
            Entry start = order.get(from);
            Entry end = order.get(to);
            return start == null || end == null ? 1 : end.index() - start.index();
        }

        /** The values strictly between two values of the log. */
        List<Object> between(Object from, Object to) {
            return entries.subList(order.get(from).index() + 1, order.get(to).index()).stream()
                    .map(Entry::value).toList();
        }

        long offset(Object value) {
            return order.get(value).offset();
        }
    }
}
