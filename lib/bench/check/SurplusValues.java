package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;

/**
 * Finds a read that returned more values than clients had begun to write to its key, such as a set of 40 elements after
 * two additions. Such values are usually left over from an earlier run.
 */
final class SurplusValues {

    private SurplusValues() {}

    /** Returns a violation for the first such read. */
    static Optional<Violation> findFirst(History history, KeyAccess.Reader accesses) {
        Map<Object, Integer> writesByKey = new HashMap<>();
        List<Op> invocationsAndSuccesses = history.clientOps().filter(op -> op.isInvoke() || op.isOk()).toList();
        for (Op op : invocationsAndSuccesses) {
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
}
