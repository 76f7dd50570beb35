package bench.check.kafka;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;

/**
 * Checks that a poll from offset 0 begins with the first message of its log. Upstream Maelstrom only compares a poll
 * with the same client's previous one, so it accepts a node that starts a new client anywhere, such as at the committed
 * offset.
 */
public final class FirstPollChecker {

    /** The first message that a poll returned for a key. */
    private record Start(Op poll, String key, long offset) {
    }

    private FirstPollChecker() {
    }

    /** Finds polls from offset 0 that leave out a message which an earlier poll has returned. */
    public static Optional<Violation> skippedStart(History history) {
        if (history.ops().stream().anyMatch(op -> op.f().equals("start-kill"))) {
            return Optional.empty(); // a node may have lost the start of its log, which other checkers report
        }
        Map<Integer, Set<String>> assigned = new HashMap<>();
        Map<Integer, Set<String>> atZero = new HashMap<>();
        Map<String, Start> lowest = new HashMap<>();
        List<List<Start>> skips = new ArrayList<>();
        for (Op op : history.clientOps().filter(each -> !each.isInvoke()).toList()) {
            if (op.f().equals("assign") && op.isOk()) {
                Set<String> keys = new HashSet<>(OpRecords.assignedKeys(op.value()));
                Set<String> advanced = new HashSet<>(assigned.getOrDefault(op.process(), Set.of()));
                advanced.removeAll(atZero.getOrDefault(op.process(), Set.of()));
                assigned.put(op.process(), new HashSet<>(keys));
                keys.removeAll(advanced);
                atZero.put(op.process(), keys);
            } else if (op.f().equals("poll") && !op.isOk()) {
                atZero.remove(op.process()); // if only its commit has failed, the client has moved on
            } else if (op.f().equals("poll")) {
                for (Start start : starts(op)) {
                    Start earlier = lowest.merge(start.key, start, (a, b) -> b.offset < a.offset ? b : a);
                    assigned.computeIfAbsent(op.process(), _ -> new HashSet<>()).add(start.key);
                    boolean isFromZero = atZero.computeIfAbsent(op.process(), _ -> new HashSet<>()).remove(start.key);
                    if (isFromZero && earlier.offset < start.offset) {
                        skips.add(List.of(earlier, start));
                    }
                }
            }
        }
        return skips.stream().findFirst().map(skip -> violation(skip.getFirst(), skip.getLast(), skips.size() - 1));
    }

    private static List<Start> starts(Op poll) {
        List<Start> starts = new ArrayList<>();
        OpRecords.of(poll).messages().forEach((key, messages) -> messages.stream().filter(OpRecords.Message::hasPlace)
                .mapToLong(OpRecords.Message::offset).min()
                .ifPresent(offset -> starts.add(new Start(poll, key, offset))));
        return starts;
    }

    private static Violation violation(Start earlier, Start late, int others) {
        return new Violation("skipped-start", List.of(late.key), List.of(earlier.poll, late.poll), clients -> List.of(
                "%s polled key %s from offset 0, and got messages from offset %d on.".formatted(
                        clients.at(late.poll), Json.write(late.key), late.offset),
                "The log begins earlier: %s got offset %d at %s.".formatted(clients.of(earlier.poll), earlier.offset,
                        Times.seconds(earlier.poll.time()))),
                new Violation.Others(others, "case", List.of()));
    }
}
