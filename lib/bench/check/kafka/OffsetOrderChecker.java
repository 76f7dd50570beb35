package bench.check.kafka;

import static bench.check.kafka.KafkaChecker.Case.message;
import static bench.check.kafka.KafkaChecker.Case.name;

import module java.base;
import bench.base.text.Times;
import bench.check.kafka.Evidence.KeyLog;
import bench.check.kafka.KafkaChecker.Case;
import bench.check.kafka.OpRecords.Message;
import bench.history.Op;
import bench.history.format.Keyword;

/**
 * Follows each process along each log. Its polls and its sends must move forward, and its polls must not skip anything.
 * An assignment ends this for the keys that it drops.
 *
 * <p>The offsets of two processes are not compared. A later send of another client may get a lower offset, as long as
 * no poll has passed that offset.
 */
final class OffsetOrderChecker {

    private final Evidence evidence;
    private final List<Case> anomalies = new ArrayList<>();

    /** The way of a process along a log, by its sends or by its polls. */
    private record Way(String f, String key) {}

    /** Where a process was last. The value is null if a poll returned nothing. */
    private record Position(Op op, Object value) {}

    OffsetOrderChecker(Evidence evidence) {
        this.evidence = evidence;
    }

    List<Case> anomalies() {
        Map<Integer, Map<Way, Position>> byProcess = new HashMap<>();
        for (OpRecords end : evidence.ends) {
            Op op = end.op();
            Map<Way, Position> positions = byProcess.computeIfAbsent(op.process(), _ -> new HashMap<>());
            if (op.f().equals("assign") && !op.isFail()) {
                List<String> keys = OpRecords.assignedKeys(op.value());
                positions.keySet().removeIf(way -> !keys.contains(way.key()));
            } else if (!op.isFail()) {
                end.messages()
                        .forEach((key, messages) -> {
                            Position last =
                                    positions.put(
                                            new Way(op.f(), key),
                                            new Position(op, messages.isEmpty() ? null : messages.getLast().value()));
                            checkWithin(op, key, messages);
                            if (last != null && last.value() != null && !messages.isEmpty()) {
                                checkSince(last, op, key, messages.getFirst().value());
                            }
                        });
            }
        }
        return anomalies;
    }

    /** Compares each message of one poll with the message before it. */
    private void checkWithin(Op op, String key, List<Message> messages) {
        KeyLog log = evidence.log(key);
        for (int i = 1; i < messages.size(); i++) {
            Object from = messages.get(i - 1).value();
            Object to = messages.get(i).value();
            int step = log.step(from, to);
            if (step > 1) {
                anomalies.add(
                        new Case(
                                "int-poll-skip",
                                step,
                                key,
                                skip(log, from, to, op),
                                () ->
                                        Keyword.map(
                                                "key",
                                                key,
                                                "values",
                                                List.of(from, to),
                                                "delta",
                                                step,
                                                "skipped",
                                                log.between(from, to),
                                                "op",
                                                op),
                                clients ->
                                        "%s has %s followed directly by %s; it leaves out %s"
                                                .formatted(
                                                        name(clients, op),
                                                        place(log, from),
                                                        place(log, to),
                                                        skipped(log, from, to))));
            } else if (step < 1) {
                anomalies.add(
                        new Case(
                                "int-nonmonotonic-poll",
                                -step,
                                key,
                                List.of(op),
                                () -> Keyword.map("key", key, "values", List.of(from, to), "delta", step, "op", op),
                                clients ->
                                        "%s has %s followed by %s; within an operation offsets must grow"
                                                .formatted(name(clients, op), place(log, from), place(log, to))));
            }
        }
    }

    /** Compares the first message of an operation with the last message of the operation before it. */
    private void checkSince(Position last, Op op, String key, Object to) {
        KeyLog log = evidence.log(key);
        Object from = last.value();
        int step = log.step(from, to);
        if (step > 1 && op.f().equals("poll")) {
            anomalies.add(
                    new Case(
                            "poll-skip",
                            step,
                            key,
                            skip(log, from, to, last.op(), op),
                            () ->
                                    Keyword.map(
                                            "key",
                                            key,
                                            "delta",
                                            step,
                                            "skipped",
                                            log.between(from, to),
                                            "ops",
                                            List.of(last.op(), op)),
                            clients ->
                                    "%s ended with %s, and its next, at %s, began with %s; it skips %s"
                                            .formatted(
                                                    name(clients, last.op()),
                                                    place(log, from),
                                                    Times.seconds(op.time()),
                                                    place(log, to),
                                                    skipped(log, from, to))));
        } else if (step < 1) {
            anomalies.add(
                    new Case(
                            "nonmonotonic-" + op.f(),
                            -step,
                            key,
                            List.of(last.op(), op),
                            () ->
                                    Keyword.map(
                                            "key",
                                            key,
                                            "values",
                                            List.of(from, to),
                                            "delta",
                                            step,
                                            "ops",
                                            List.of(last.op(), op)),
                            clients ->
                                    "%s ended with %s, and its next, at %s, went back to %s"
                                            .formatted(
                                                    name(clients, last.op()),
                                                    place(log, from),
                                                    Times.seconds(op.time()),
                                                    place(log, to))));
        }
    }

    /** The operations that prove a skip: these, and the send of the first message that was skipped. */
    private static List<Op> skip(KeyLog log, Object from, Object to, Op... operations) {
        Op sender = log.senders.get(log.between(from, to).getFirst());
        return Stream.concat(Stream.of(sender), Stream.of(operations)).toList();
    }

    private static String place(KeyLog log, Object value) {
        return "%s (offset %d)".formatted(message(value), log.offset(value));
    }

    private static String skipped(KeyLog log, Object from, Object to) {
        List<Object> between = log.between(from, to);
        return between.size() == 1
                ? place(log, between.getFirst())
                : "%d messages, the first of them %s".formatted(between.size(), place(log, between.getFirst()));
    }
}
