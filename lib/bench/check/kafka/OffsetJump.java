package bench.check.kafka;

import static bench.check.kafka.KafkaChecker.Case.message;
import static bench.check.kafka.KafkaChecker.Case.name;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation.Clients;
import bench.check.kafka.KafkaChecker.Case;
import bench.check.kafka.KeyLog.Entry;
import bench.history.Op;
import bench.history.format.Keyword;

/**
 * Describes a client's illegal move between two messages of a log: it skipped messages, or it failed to move forward.
 * Each factory method returns one of Jepsen's anomalies, with details for {@code results.edn} and a sentence for the
 * user. The prefix {@code int-} (internal) marks a move within a single operation. Longer jumps count as more severe.
 *
 * @param from the message that the client saw first
 * @param to   the message that the client saw next
 */
record OffsetJump(String key, KeyLog log, Entry from, Entry to) {

    /** Returns the move between two values. Empty if it is to the next message, or the place of a value is unknown. */
    static Optional<OffsetJump> between(String key, KeyLog log, Object from, Object to) {
        Optional<Entry> start = log.placeOf(from);
        Optional<Entry> end = log.placeOf(to);
        if (start.isEmpty() || end.isEmpty() || end.get().index() == start.get().index() + 1) {
            return Optional.empty();
        }
        return Optional.of(new OffsetJump(key, log, start.get(), end.get()));
    }

    /** Whether the move goes forward, and so leaves out messages. */
    boolean isSkip() {
        return step() > 0;
    }

    /** Returns how many messages later {@code to} is in the log: 0 or less for a backward move. */
    private int step() {
        return to.index() - from.index();
    }

    /** Returns the anomaly of a poll that leaves out messages between two that it returns. */
    Case skipWithin(Op poll) {
        Supplier<Map<Keyword, Object>> details =
                () -> Keyword.map("key", key, "values", fromAndTo(), "delta", step(), "skipped", skipped(), "op", poll);
        Function<Clients, String> claim = clients -> describeSkipWithin(name(clients, poll));
        return new Case("int-poll-skip", step(), key, List.of(firstSkippedSend(), poll), details, claim);
    }

    private String describeSkipWithin(String poll) {
        return "%s has %s followed directly by %s; it leaves out %s"
                .formatted(poll, withOffset(from), withOffset(to), describeSkipped());
    }

    /** Returns the anomaly of a poll whose messages are out of order. */
    Case backwardWithin(Op poll) {
        Supplier<Map<Keyword, Object>> details =
                () -> Keyword.map("key", key, "values", fromAndTo(), "delta", step(), "op", poll);
        Function<Clients, String> claim = clients -> describeBackwardWithin(name(clients, poll));
        return new Case("int-nonmonotonic-poll", -step(), key, List.of(poll), details, claim);
    }

    private String describeBackwardWithin(String poll) {
        return "%s has %s followed by %s; within an operation offsets must grow"
                .formatted(poll, withOffset(from), withOffset(to));
    }

    /** Returns the anomaly of a poll that leaves out the messages after the previous poll of its process. */
    Case skipBetween(Op previous, Op poll) {
        List<Op> polls = List.of(previous, poll);
        Supplier<Map<Keyword, Object>> details =
                () -> Keyword.map("key", key, "delta", step(), "skipped", skipped(), "ops", polls);
        Function<Clients, String> claim = clients -> describeSkipBetween(name(clients, previous), poll);
        return new Case("poll-skip", step(), key, List.of(firstSkippedSend(), previous, poll), details, claim);
    }

    private String describeSkipBetween(String previous, Op next) {
        return "%s ended with %s, and its next, at %s, began with %s; it skips %s"
                .formatted(previous, withOffset(from), Times.seconds(next.time()), withOffset(to), describeSkipped());
    }

    /** Returns the anomaly of a send or a poll that does not get beyond the previous one of its process. */
    Case backwardBetween(Op previous, Op next) {
        List<Op> operations = List.of(previous, next);
        Supplier<Map<Keyword, Object>> details =
                () -> Keyword.map("key", key, "values", fromAndTo(), "delta", step(), "ops", operations);
        Function<Clients, String> claim = clients -> describeBackwardBetween(name(clients, previous), next);
        return new Case("nonmonotonic-" + next.f(), -step(), key, operations, details, claim);
    }

    private String describeBackwardBetween(String previous, Op next) {
        return "%s ended with %s, and its next, at %s, went back to %s"
                .formatted(previous, withOffset(from), Times.seconds(next.time()), withOffset(to));
    }

    private List<Object> fromAndTo() {
        return List.of(from.value(), to.value());
    }

    private List<Entry> skippedEntries() {
        return log.entries.subList(from.index() + 1, to.index());
    }

    private List<Object> skipped() {
        return skippedEntries().stream().map(Entry::value).toList();
    }

    /** Returns the send of the first skipped message, which proves that there was something to skip. */
    private Op firstSkippedSend() {
        return log.senders.get(skipped().getFirst());
    }

    private String describeSkipped() {
        List<Entry> skipped = skippedEntries();
        String first = withOffset(skipped.getFirst());
        return skipped.size() == 1 ? first : "%d messages, the first of them %s".formatted(skipped.size(), first);
    }

    /** Returns a phrase such as "message 7 (offset 3)". */
    private static String withOffset(Entry entry) {
        return "%s (offset %d)".formatted(message(entry.value()), entry.offset());
    }
}
