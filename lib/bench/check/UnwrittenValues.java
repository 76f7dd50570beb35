package bench.check;

import module java.base;
import bench.history.History;
import bench.history.Op;

/**
 * Finds a read of a value that no client had begun to write to that key, such as a read of 0 from a register to which
 * only 3 and 4 were written. It does not apply to a counter, whose reads are sums of what was written.
 */
final class UnwrittenValues {

    private UnwrittenValues() {}

    /** Returns a violation for the first such read. */
    static Optional<Violation> findFirst(History history, KeyAccess.Reader accesses) {
        Map<Object, Set<Object>> writtenByKey = new HashMap<>();
        List<Op> invocationsAndSuccesses = history.clientOps().filter(op -> op.isInvoke() || op.isOk()).toList();
        for (Op op : invocationsAndSuccesses) {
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
        Object lookalike = Phrases.lookalike(value, written);
        Violation.Proof proof = clients -> List.of(describeUnwritten(clients.at(read), access, value, lookalike));
        return new Violation("left-over", Arrays.asList(access.key(), access.value()), List.of(read), proof);
    }

    /**
     * Returns the sentence for a value that no client wrote.
     *
     * @param lookalike a written value that differs only in its type, as 1 does from "1"; null if there is none
     */
    private static String describeUnwritten(String reader, KeyAccess access, Object value, Object lookalike) {
        return "%s read %s%s, which no client had written%s."
                .formatted(reader, Phrases.brief(value), access.fromKeyClause(), Phrases.difference(lookalike, value));
    }
}
