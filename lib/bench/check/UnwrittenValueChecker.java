package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;

/**
 * Finds reads of data that no client wrote. Upstream Maelstrom misses these, because it does not ask where the elements
 * of a set come from.
 */
public final class UnwrittenValueChecker {
    private UnwrittenValueChecker() {}

    /**
     * Finds a read of a value that no client had begun to write to that key, such as a read of 0 from a register to
     * which only 3 and 4 were written. If {@link #leftOver} also finds a violation, returns that one instead, because
     * it points to the cause. This does not apply to a counter, whose reads are sums of what was written.
     */
    public static Optional<Violation> unwritten(History history, KeyAccess.Reader accesses) {
        Optional<Violation> unwritten = firstUnwritten(history, accesses);
        if (unwritten.isEmpty()) {
            return Optional.empty();
        }
        Optional<Violation> leftOver = leftOver(history, accesses);
        return leftOver.isPresent() ? leftOver : unwritten;
    }

    private static Optional<Violation> firstUnwritten(History history, KeyAccess.Reader accesses) {
        Map<Object, Set<Object>> writtenByKey = new HashMap<>();
        for (Op op : invocationsAndSuccesses(history)) {
            for (KeyAccess access : accesses.of(op)) {
                Set<Object> written = writtenByKey.computeIfAbsent(access.key(), _ -> new HashSet<>());
                if (op.isInvoke() && access.isWrite()) {
                    written.add(access.value());
                } else if (op.isOk() && !access.isWrite()) {
                    Optional<Violation> violation = checkRead(op, access, written);
                    if (violation.isPresent()) {
                        return violation;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Returns a violation for the first value of a read that is not among those written to its key. */
    private static Optional<Violation> checkRead(Op read, KeyAccess access, Set<Object> written) {
        for (Object value : valuesRead(access)) {
            if (!written.contains(value)) {
                return Optional.of(unwrittenViolation(read, access, value, written));
            }
        }
        return Optional.empty();
    }

    private static List<?> valuesRead(KeyAccess read) {
        return switch (read.value()) {
            case null -> List.of();
            case List<?> values -> values;
            case Object value -> List.of(value);
        };
    }

    private static Violation unwrittenViolation(Op read, KeyAccess access, Object value, Set<Object> written) {
        Optional<?> lookalike = TypeMismatch.findLookalike(value, written);
        String remark = lookalike.map(expected -> TypeMismatch.remark(expected, value)).orElse("");
        String claim =
                "%s%s, which no client had written%s.".formatted(Phrases.brief(value), access.fromKeyClause(), remark);
        Violation.Proof proof = clients -> List.of(clients.at(read) + " read " + claim);
        return new Violation("left-over", Arrays.asList(access.key(), access.value()), List.of(read), proof);
    }

    /**
     * Finds the first read that returned more values than clients had begun to write to its key, such as a set of 40
     * elements after two additions. Such values are usually left over from an earlier run.
     */
    public static Optional<Violation> leftOver(History history, KeyAccess.Reader accesses) {
        Map<Object, Integer> writesByKey = new HashMap<>();
        for (Op op : invocationsAndSuccesses(history)) {
            for (KeyAccess access : accesses.of(op)) {
                if (op.isInvoke() && access.isWrite()) {
                    writesByKey.merge(access.key(), 1, Integer::sum);
                } else if (op.isOk() && !access.isWrite()) {
                    int writes = writesByKey.getOrDefault(access.key(), 0);
                    if (access.hasMoreValuesThan(writes)) {
                        return Optional.of(leftOverViolation(op, access, writes));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static Violation leftOverViolation(Op read, KeyAccess access, int writes) {
        Violation.Proof proof = clients -> List.of(describeLeftOver(clients, read, access, writes));
        return new Violation("left-over", List.of(access.key(), access.value()), List.of(read), proof);
    }

    private static String describeLeftOver(Violation.Clients clients, Op read, KeyAccess access, int writes) {
        Object value = access.value();
        String found = value instanceof Collection<?> items ? Nouns.count(items.size(), "value") : Json.write(value);
        String written = writes == 0 ? "nothing" : "only " + writes;
        return "%s read %s%s at %s, but until then clients had written %s there."
                .formatted(clients.of(read), found, access.fromKeyClause(), Times.seconds(read.time()), written);
    }

    private static List<Op> invocationsAndSuccesses(History history) {
        return history.clientOps().filter(op -> op.isInvoke() || op.isOk()).toList();
    }
}
