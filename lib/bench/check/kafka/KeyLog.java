package bench.check.kafka;

import module java.base;
import bench.check.ClojureSets;
import bench.check.kafka.OpRecords.Message;
import bench.history.Op;

/**
 * The log of one key, reconstructed from every offset that a send or a poll has revealed: Jepsen's version order.
 * Offsets may have gaps. A message's <em>index</em> is its position without the gaps.
 */
final class KeyLog {

    /** The operation that tried to send each message. */
    final Map<Object, Op> senders = new HashMap<>();

    /** The first operation that polled each message, in the order of those polls. */
    final Map<Object, Op> pollers = new LinkedHashMap<>();

    /** One entry for each known offset, the lowest first. */
    final List<Entry> entries = new ArrayList<>();

    /** For each offset that was once the highest, when it became known. Lower offsets existed by then, too. */
    final NavigableMap<Long, Long> knownSince = new TreeMap<>();

    private final Map<Object, List<Entry>> entriesByValue = new HashMap<>();

    /** A message that an operation has sent or polled. Its offset may be unknown, as after a timeout. */
    record Sighting(String key, Message message, OpRecords by) {}

    /**
     * What was seen at one offset.
     *
     * @param values one if all is well. Of several, the first in Jepsen's order counts
     * @param witnesses the operation that first saw each value here
     */
    record Entry(int index, long offset, List<Object> values, Map<Object, Op> witnesses) {

        Object value() {
            return values.getFirst();
        }

        Op witness(Object value) {
            return witnesses.get(value);
        }
    }

    /** @param sightings those of this key, in the order of the history */
    KeyLog(List<Sighting> sightings) {
        SortedMap<Long, Map<Object, Op>> witnessesByOffset = new TreeMap<>();
        for (Sighting sighting : sightings) {
            Message message = sighting.message();
            Op op = sighting.by().op();
            if (sighting.by().isSend()) {
                senders.put(message.value(), op);
            } else {
                pollers.putIfAbsent(message.value(), op);
            }

            if (message.hasPlace()) {
                Map<Object, Op> witnesses =
                        witnessesByOffset.computeIfAbsent(message.offset(), _ -> new LinkedHashMap<>(2));
                witnesses.putIfAbsent(message.value(), op);
                boolean isHighest = knownSince.isEmpty() || knownSince.lastKey() < message.offset();
                if (isHighest && !op.isFail()) {
                    knownSince.put(message.offset(), op.time());
                }
            }
        }
        witnessesByOffset.forEach(this::append);
    }

    private void append(long offset, Map<Object, Op> witnesses) {
        List<Object> values = new ArrayList<>(witnesses.keySet());
        values.sort(ClojureSets.ORDER);
        Entry entry = new Entry(entries.size(), offset, values, witnesses);
        entries.add(entry);
        values.forEach(value -> entriesByValue.computeIfAbsent(value, _ -> new ArrayList<>(1)).add(entry));
    }

    /** Returns the entries in which a value was seen, the lowest offset first. Empty if its offset is unknown. */
    List<Entry> entriesWith(Object value) {
        return entriesByValue.getOrDefault(value, List.of());
    }

    /** Returns the polled values whose offset is known. */
    List<Object> polledValuesWithOffset() {
        return pollers.keySet().stream().filter(entriesByValue::containsKey).toList();
    }

    /** Returns the lowest index of a value whose offset is known. */
    int firstIndex(Object value) {
        return entriesWith(value).getFirst().index();
    }

    /** Returns a value's place in the version order: the last entry in which it counts. Empty if there is none. */
    Optional<Entry> placeOf(Object value) {
        for (Entry entry : entriesWith(value).reversed()) {
            if (Objects.equals(entry.value(), value)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }
}
