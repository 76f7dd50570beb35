package bench.check.kafka;

import static bench.check.kafka.KafkaChecker.Case.message;
import static bench.check.kafka.KafkaChecker.Case.name;

import module java.base;
import bench.check.kafka.Evidence.KeyLog;
import bench.check.kafka.KafkaChecker.Case;
import bench.check.kafka.OpRecords.Message;
import bench.history.Op;
import bench.history.format.Keyword;

/** Checks each log: every message has its own offset, and polls return all, none too early, and in order. */
final class LogChecker {

    private LogChecker() {}

    /** Offsets at which different operations saw different messages. */
    static List<Case> inconsistent(Evidence evidence) {
        List<Case> anomalies = new ArrayList<>();
        evidence.logs.forEach((key, log) ->
                log.entries.stream()
                        .filter(entry -> entry.values().size() > 1)
                        .forEach(entry -> anomalies.add(inconsistent(key, entry))));
        return anomalies;
    }

    private static Case inconsistent(String key, KeyLog.Entry entry) {
        List<Object> values =
                entry.values().stream().sorted(Comparator.comparingInt(value -> entry.witness(value).index())).toList();
        return new Case(
                "inconsistent-offsets",
                values.size(),
                key,
                values.stream().map(entry::witness).toList(),
                () ->
                        Keyword.map(
                                "key", key, "offset", entry.offset(), "index", entry.index(), "values", entry.values()),
                clients ->
                        "offset %d can hold only one message, but it had %s"
                                .formatted(
                                        entry.offset(),
                                        listed(
                                                values,
                                                value ->
                                                        "%s in %s"
                                                                .formatted(
                                                                        message(value),
                                                                        name(clients, entry.witness(value))))));
    }

    /** Messages that have several offsets. */
    static List<Case> duplicate(Evidence evidence) {
        List<Case> anomalies = new ArrayList<>();
        evidence.logs.forEach((key, log) ->
                log.entries.stream()
                        .flatMap(entry -> entry.values().stream())
                        .distinct()
                        .filter(value -> log.places(value).size() > 1)
                        .forEach(value -> anomalies.add(duplicate(key, value, log.places(value)))));
        return anomalies;
    }

    private static Case duplicate(String key, Object value, List<KeyLog.Entry> places) {
        List<KeyLog.Entry> inTime =
                places.stream().sorted(Comparator.comparingInt(place -> place.witness(value).index())).toList();
        return new Case(
                "duplicate",
                places.size(),
                key,
                inTime.stream().map(place -> place.witness(value)).toList(),
                () ->
                        Keyword.map(
                                "key",
                                key,
                                "value",
                                value,
                                "count",
                                places.size(),
                                "offsets",
                                places.stream().map(KeyLog.Entry::offset).toList()),
                clients ->
                        "%s was sent once, but it had %s"
                                .formatted(
                                        message(value),
                                        listed(
                                                inTime,
                                                place ->
                                                        "offset %d in %s"
                                                                .formatted(
                                                                        place.offset(),
                                                                        name(clients, place.witness(value))))));
    }

    /** The first few of several items. */
    private static <T> String listed(Collection<T> things, Function<T, String> words) {
        return things.stream().limit(3).map(words).collect(Collectors.joining(", and "))
                + (things.size() > 3 ? ", and %d more".formatted(things.size() - 3) : "");
    }

    /**
     * Finds messages that were certainly written but never polled, although a later message of the log was. Messages
     * after the last polled one may still be polled later, so they are not lost.
     */
    static List<Case> lostWrites(Evidence evidence) {
        List<Case> anomalies = new ArrayList<>();
        for (String key : evidence.polledKeys) {
            KeyLog log = evidence.log(key);
            // If a message has several offsets, a poll of it proves that polls reached the first one only.
            Object latest = Collections.max(log.pollers.keySet(), Comparator.comparing(log::firstIndex));
            for (KeyLog.Entry entry : log.entries.subList(0, log.firstIndex(latest) + 1)) {
                entry.values().stream()
                        .filter(value -> log.places(value).getLast() == entry && !log.pollers.containsKey(value))
                        .forEach(value -> anomalies.add(lostWrite(key, log, value, latest)));
            }
        }
        return anomalies;
    }

    private static Case lostWrite(String key, KeyLog log, Object value, Object latest) {
        Op sender = log.senders.get(value);
        Op poller = log.pollers.get(latest);
        return new Case(
                "lost-write",
                0,
                key,
                List.of(sender, poller),
                () ->
                        Keyword.map(
                                "key",
                                key,
                                "value",
                                value,
                                "index",
                                log.firstIndex(value),
                                "max-read-index",
                                log.firstIndex(latest),
                                "writer",
                                sender,
                                "max-read",
                                poller),
                clients ->
                        "%s has offset %d since %s, but no poll ever returned it, though %s returned %s of offset %d"
                                .formatted(
                                        message(value),
                                        log.places(value).getFirst().offset(),
                                        name(clients, sender),
                                        name(clients, poller),
                                        message(latest),
                                        log.places(latest).getFirst().offset()));
    }

    /**
     * Finds messages that were polled before they were sent, or although their send failed. Elle would look for longer
     * cycles too. Each of them contains such a pair: its earliest poll returned a message that was sent later still.
     */
    static List<Case> tooEarly(Evidence evidence) {
        List<Case> anomalies = new ArrayList<>();
        evidence.forEachMessage((key, message, end) -> {
            Object value = message.value();
            Op reader = end.op();
            Op writer = evidence.log(key).senders.get(value);
            if (end.isSend()) {
                return;
            }
            if (writer.isFail()) {
                anomalies.add(tooEarly("G1a", key, value, writer, reader, "%s came in %s, although %s had failed"));
            }
            if (evidence.log(key).pollers.get(value) == reader
                    && reader.index() < evidence.history.invocationOf(writer).index()) {
                anomalies.add(tooEarly("G1c-realtime", key, value, writer, reader, "%s came in %s, before %s began"));
            }
        });
        return anomalies;
    }

    private static Case tooEarly(String type, String key, Object value, Op writer, Op reader, String pattern) {
        return new Case(
                type,
                0,
                key,
                List.of(writer, reader),
                () -> Keyword.map("key", key, "value", value, "writer", writer, "reader", reader),
                clients -> pattern.formatted(message(value), name(clients, reader), name(clients, writer)));
    }

    /**
     * The acknowledged messages that nobody has polled, for each key that has any. If the last operation is a poll and
     * the first one on a key, Jepsen counts the messages that it polled as unseen, and so do we.
     */
    static SortedMap<String, SequencedSet<Object>> unseen(Evidence evidence) {
        SortedMap<String, SequencedSet<Object>> unseen = new TreeMap<>();
        Set<String> known = new HashSet<>();
        List<OpRecords> transfers = evidence.transfers();
        for (OpRecords end : transfers) {
            end.messages()
                    .forEach((key, messages) -> {
                        boolean isFirst = known.add(key);
                        if (end.isSend()) {
                            messages.stream()
                                    .map(Message::value)
                                    .filter(value -> !evidence.log(key).pollers.containsKey(value))
                                    .forEach(value ->
                                            unseen.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(value));
                        } else if (isFirst && end == transfers.getLast() && !messages.isEmpty()) {
                            unseen.put(key, new LinkedHashSet<>(evidence.log(key).pollers.keySet()));
                        }
                    });
        }
        return unseen;
    }
}
