package bench.check.kafka;

import static bench.check.kafka.KafkaChecker.Case.message;
import static bench.check.kafka.KafkaChecker.Case.name;

import module java.base;
import bench.check.Violation.Clients;
import bench.check.kafka.KafkaChecker.Case;
import bench.check.kafka.OpRecords.Message;
import bench.history.Op;
import bench.history.format.Keyword;

/**
 * Checks the contents of each key's log, as reconstructed from all sends and polls: each offset has one message, each
 * message has one offset, no acknowledged message is lost, and no message is polled before it was sent.
 *
 * <p>Each anomaly becomes a {@link Case}, with details for Jepsen's {@code results.edn} and a sentence for the user. A
 * message is identified by its value. Its <i>witness</i> at an offset is the first operation that saw it there. Offsets
 * may have gaps; a message's <i>index</i> is its position in the log without those gaps.
 */
final class LogChecker {

    /** A sentence lists this many items, and only counts the rest. */
    private static final int MAX_LISTED = 3;

    /** The severity of anomalies whose cases are all equally bad, so that the first case is shown. */
    private static final int UNRANKED = 0;

    private LogChecker() {}

    /** Finds offsets at which different operations saw different messages. */
    static List<Case> inconsistent(KafkaHistory kafka) {
        List<Case> anomalies = new ArrayList<>();
        kafka.logs()
                .forEach((key, log) -> {
                    for (KeyLog.Entry entry : log.entries) {
                        if (entry.values().size() > 1) {
                            anomalies.add(new SharedOffset(key, entry).toCase());
                        }
                    }
                });
        return anomalies;
    }

    /** Finds messages that were seen at several offsets. */
    static List<Case> duplicate(KafkaHistory kafka) {
        List<Case> anomalies = new ArrayList<>();
        kafka.logs()
                .forEach((key, log) -> {
                    List<Object> values =
                            log.entries.stream().flatMap(entry -> entry.values().stream()).distinct().toList();
                    for (Object value : values) {
                        if (log.entriesWith(value).size() > 1) {
                            anomalies.add(new Duplicate(key, value, log.entriesWith(value)).toCase());
                        }
                    }
                });
        return anomalies;
    }

    /**
     * Finds messages that were certainly written but never polled, although a later message of the log was. Messages
     * after the last polled one may still be polled later, so they are not lost.
     */
    static List<Case> lostWrites(KafkaHistory kafka) {
        List<Case> anomalies = new ArrayList<>();
        for (String key : kafka.polledKeys()) {
            anomalies.addAll(lostWritesIn(key, kafka.log(key)));
        }
        return anomalies;
    }

    private static List<Case> lostWritesIn(String key, KeyLog log) {
        // If a message has several offsets, a poll of it proves only that polls reached the first of them.
        Object lastPolled = Collections.max(log.polledValuesWithOffset(), Comparator.comparing(log::firstIndex));
        List<KeyLog.Entry> reached = log.entries.subList(0, log.firstIndex(lastPolled) + 1);

        List<Case> anomalies = new ArrayList<>();
        for (KeyLog.Entry entry : reached) {
            for (Object value : entry.values()) {
                boolean isLastOffsetOfValue = log.entriesWith(value).getLast() == entry;
                if (isLastOffsetOfValue && !log.pollers.containsKey(value)) {
                    anomalies.add(new LostWrite(key, log, value, lastPolled).toCase());
                }
            }
        }
        return anomalies;
    }

    /**
     * Finds messages that were polled although their send failed (G1a), or before their send began (G1c-realtime).
     *
     * <p>Elle would also look for longer cycles of sends and polls. That is unnecessary: the earliest poll of such a
     * cycle returned a message whose send began later, so this check finds that pair.
     */
    static List<Case> tooEarly(KafkaHistory kafka) {
        List<Case> anomalies = new ArrayList<>();
        for (KeyLog.Sighting sighting : kafka.sightings()) {
            if (sighting.by().isSend()) {
                continue;
            }
            String key = sighting.key();
            KeyLog log = kafka.log(key);
            Object value = sighting.message().value();
            Op poll = sighting.by().op();
            Op send = log.senders.get(value);
            if (send.isFail()) {
                anomalies.add(new ImpossiblePoll(key, value, send, poll).ofFailedSend());
            }

            boolean isFirstPollOfMessage = log.pollers.get(value) == poll;
            if (isFirstPollOfMessage && poll.index() < kafka.history().invocationOf(send).index()) {
                anomalies.add(new ImpossiblePoll(key, value, send, poll).ofLaterSend());
            }
        }
        return anomalies;
    }

    /**
     * Returns the acknowledged messages that nobody has polled, for each key that has any.
     *
     * <p>This copies a quirk of Jepsen: if the last operation is a poll, and the first operation on one of its keys,
     * then the messages that it polled from that key count as unseen.
     */
    static SortedMap<String, SequencedSet<Object>> unseen(KafkaHistory kafka) {
        SortedMap<String, SequencedSet<Object>> unseen = new TreeMap<>();
        Set<String> usedKeys = new HashSet<>();
        List<OpRecords> transfers = kafka.transfers();
        for (OpRecords transfer : transfers) {
            boolean isLastOperation = transfer == transfers.getLast();
            for (var keyAndMessages : transfer.messages().entrySet()) {
                String key = keyAndMessages.getKey();
                List<Message> messages = keyAndMessages.getValue();
                boolean isFirstUseOfKey = usedKeys.add(key);
                if (transfer.isSend()) {
                    Object value = messages.getFirst().value(); // a send has exactly one message
                    if (!kafka.log(key).pollers.containsKey(value)) {
                        unseen.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(value);
                    }
                } else if (isLastOperation && isFirstUseOfKey && !messages.isEmpty()) {
                    unseen.put(key, new LinkedHashSet<>(kafka.log(key).pollers.keySet()));
                }
            }
        }
        return unseen;
    }

    /** An offset at which several messages were seen. */
    private record SharedOffset(String key, KeyLog.Entry entry) {

        Case toCase() {
            List<Op> witnesses = valuesInOrderSeen().stream().map(entry::witness).toList();
            int severity = witnesses.size();
            return new Case("inconsistent-offsets", severity, key, witnesses, this::details, this::describe);
        }

        private List<Object> valuesInOrderSeen() {
            Comparator<Object> byWitness = Comparator.comparingInt(value -> entry.witness(value).index());
            return entry.values().stream().sorted(byWitness).toList();
        }

        private Map<Keyword, Object> details() {
            return Keyword.map("key", key, "offset", entry.offset(), "index", entry.index(), "values", entry.values());
        }

        private String describe(Clients clients) {
            Function<Object, String> sighting = value -> message(value) + " in " + name(clients, entry.witness(value));
            return "offset %d can hold only one message, but it had %s"
                    .formatted(entry.offset(), listFirstFew(valuesInOrderSeen(), sighting));
        }
    }

    /** A message that was seen at several places of a log, which are given in the order of their offsets. */
    private record Duplicate(String key, Object value, List<KeyLog.Entry> places) {

        Case toCase() {
            List<Op> witnesses = placesInOrderSeen().stream().map(place -> place.witness(value)).toList();
            int severity = places.size();
            return new Case("duplicate", severity, key, witnesses, this::details, this::describe);
        }

        private List<KeyLog.Entry> placesInOrderSeen() {
            return places.stream().sorted(Comparator.comparingInt(place -> place.witness(value).index())).toList();
        }

        private Map<Keyword, Object> details() {
            List<Long> offsets = places.stream().map(KeyLog.Entry::offset).toList();
            return Keyword.map("key", key, "value", value, "count", places.size(), "offsets", offsets);
        }

        private String describe(Clients clients) {
            Function<KeyLog.Entry, String> sighting =
                    place -> "offset %d in %s".formatted(place.offset(), name(clients, place.witness(value)));
            return message(value) + " was sent once, but it had " + listFirstFew(placesInOrderSeen(), sighting);
        }
    }

    /** A message that was never polled, although polls got as far as the message {@code lastPolled}. */
    private record LostWrite(String key, KeyLog log, Object value, Object lastPolled) {

        Case toCase() {
            return new Case("lost-write", UNRANKED, key, List.of(send(), lastPoll()), this::details, this::describe);
        }

        private Op send() {
            return log.senders.get(value);
        }

        private Op lastPoll() {
            return log.pollers.get(lastPolled);
        }

        private Map<Keyword, Object> details() {
            return Keyword.map(
                    "key", key,
                    "value", value,
                    "index", log.firstIndex(value),
                    "max-read-index", log.firstIndex(lastPolled),
                    "writer", send(),
                    "max-read", lastPoll());
        }

        private String describe(Clients clients) {
            String sent = "%s has offset %d since %s".formatted(message(value), offsetOf(value), name(clients, send()));
            String polled = "%s of offset %d".formatted(message(lastPolled), offsetOf(lastPolled));
            return "%s, but no poll ever returned it, though %s returned %s"
                    .formatted(sent, name(clients, lastPoll()), polled);
        }

        private long offsetOf(Object message) {
            return log.entriesWith(message).getFirst().offset();
        }
    }

    /** A poll that returned a message which cannot have been in the log at that time. */
    private record ImpossiblePoll(String key, Object value, Op send, Op poll) {

        Case ofFailedSend() {
            return toCase("G1a", "%s came in %s, although %s had failed");
        }

        Case ofLaterSend() {
            return toCase("G1c-realtime", "%s came in %s, before %s began");
        }

        /** Returns the case. The format of its sentence takes the message, the poll and the send, in this order. */
        private Case toCase(String anomaly, String format) {
            Function<Clients, String> claim =
                    clients -> format.formatted(message(value), name(clients, poll), name(clients, send));
            return new Case(anomaly, UNRANKED, key, List.of(send, poll), this::details, claim);
        }

        private Map<Keyword, Object> details() {
            return Keyword.map("key", key, "value", value, "writer", send, "reader", poll);
        }
    }

    /** Returns a phrase such as "a, and b, and c, and 2 more". */
    private static <T> String listFirstFew(List<T> items, Function<T, String> describe) {
        String listed = items.stream().limit(MAX_LISTED).map(describe).collect(Collectors.joining(", and "));
        int omitted = items.size() - MAX_LISTED;
        return omitted > 0 ? listed + ", and %d more".formatted(omitted) : listed;
    }
}
