package bench.check.raft;

import module java.base;
import bench.history.Event.Send;
import bench.history.Op;
import tools.jackson.databind.JsonNode;

/**
 * Checks Raft's Log Matching property: an index and a term always name the same entry, after the same predecessor. For
 * example, a leader breaks it by sending "write 3" as entry 5 of term 2, and later "write 4" as entry 5 of term 2.
 */
final class LogMatching {

    /** How many of a log's latest terms contribute a client operation that shrinking tries to keep. */
    private static final int TERMS_FOR_SHRINKING = 2;

    private final Logs logs;
    private final Breaches breaches;

    /** Each entry as a leader first sent it. */
    private final Map<Position, SentEntry> firstSentEntries = new HashMap<>();

    /**
     * A log entry within an {@code append_entries}.
     *
     * @param previousTerm  the term of the entry before it
     * @param lastOperation the latest client invocation at that time, which has probably caused the entry
     */
    private record SentEntry(JsonNode json, long previousTerm, Send send, List<Op> lastOperation) {}

    LogMatching(Logs logs, Breaches breaches) {
        this.logs = logs;
        this.breaches = breaches;
    }

    /** Checks an entry that a leader sends, given its position and that of the entry before it. */
    void check(Send send, Position position, Position previous, JsonNode json) {
        SentEntry entry = new SentEntry(json, previous.term(), send, breaches.lastOperation());
        SentEntry first = firstSentEntries.putIfAbsent(position, entry);
        if (first == null) {
            logs.noteTermBeginning(position.term(), previous);
            return;
        }
        boolean hasSamePredecessor = first.previousTerm == entry.previousTerm;
        if (hasSamePredecessor && isSameJson(first.json, entry.json)) {
            return;
        }

        String leader = entry.send.src();
        String difference = hasSamePredecessor ? "with other contents" : "after another entry";
        String firstSender = first.send.src().equals(leader) ? "it" : first.send.src();
        String claim = "%s sends %s %s than %s has sent before.".formatted(leader, position, difference, firstSender);
        breaches.add(RaftRule.LOG_MATCHING, entry.send, List.of(first.send), claim);
    }

    /** Whether two JSON trees are equal. 1 equals 1.0 here, because some languages write 1.0 after reading 1. */
    private static boolean isSameJson(JsonNode first, JsonNode second) {
        // Jackson takes a comparator, but only asks whether it returns 0.
        Comparator<JsonNode> zeroIfSame = (a, b) -> isSameScalar(a, b) ? 0 : 1;
        return first.equals(zeroIfSame, second);
    }

    private static boolean isSameScalar(JsonNode a, JsonNode b) {
        boolean isIntegerAndFloat = a.isNumber() && b.isNumber() && a.isIntegralNumber() != b.isIntegralNumber();
        return isIntegerAndFloat ? a.doubleValue() == b.doubleValue() : a.equals(b);
    }

    /** Returns the client operations that probably caused the last entry of each of a log's latest terms. */
    Stream<Op> operationsBehind(Position logEnd) {
        return logs.endsOfTerms(logEnd).stream()
                .limit(TERMS_FOR_SHRINKING)
                .map(firstSentEntries::get)
                .filter(Objects::nonNull)
                .flatMap(entry -> entry.lastOperation.stream());
    }
}
