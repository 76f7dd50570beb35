package bench.check;

import module java.base;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;

/**
 * Finds reads that no delay can explain. Upstream Maelstrom checks only the final reads of a
 * counter, and only which elements a set has, not how often.
 */
public final class ReadChecker {

    private ReadChecker() {}

    /**
     * Finds a read of a counter that is outside the range of all sums of the additions that had begun. There is none to
     * report if a final read is outside, too, because then the verdict says it.
     */
    public static Optional<Violation> impossibleTotal(History history) {
        long lowest = 0;
        long highest = 0;
        List<Violation> found = new ArrayList<>();
        for (Op op : history.clientOps().toList()) {
            if (op.isInvoke() && op.f().equals("add") && op.value() instanceof Long delta) {
                lowest += Math.min(delta, 0);
                highest += Math.max(delta, 0);
            } else if (isRead(op) && op.value() instanceof Long total && (total < lowest || total > highest)) {
                if (op.isFinal()) {
                    return Optional.empty();
                }
                String bound = total < lowest ? "at least " + lowest : "at most " + highest;
                found.add(
                        new Violation(
                                "impossible-total",
                                List.of(),
                                List.of(op),
                                clients ->
                                        List.of(
                                                "%s read %d, but any sum of the additions so far is %s."
                                                        .formatted(clients.at(op), total, bound))));
            }
        }
        return found.stream()
                .findFirst()
                .map(first ->
                        new Violation(
                                first.anomaly(),
                                first.values(),
                                first.operations(),
                                first.proof(),
                                new Violation.Others(found.size() - 1, "read", List.of())));
    }

    /**
     * Finds an element that a read of a set has more often than clients added it. Sets only grow, so the last read of
     * each process is enough.
     */
    public static Optional<Violation> repeatedElement(History history) {
        Map<Object, Integer> added = new HashMap<>();
        Map<Integer, Op> lastReads = new TreeMap<>();
        history.clientOps()
                .forEach(op -> {
                    if (op.isInvoke() && (op.f().equals("add") || op.f().equals("broadcast"))) {
                        added.merge(op.value(), 1, Integer::sum);
                    } else if (isRead(op)) {
                        lastReads.put(op.process(), op);
                    }
                });
        for (Op read : lastReads.values()) {
            Map<Object, Integer> seen = new HashMap<>();
            for (Object element : read.elements()) {
                if (added.containsKey(element) && seen.merge(element, 1, Integer::sum) > added.get(element)) {
                    return Optional.of(repeated(read, element, added.get(element)));
                }
            }
        }
        return Optional.empty();
    }

    /** Finds the first read of a value that no client had begun to write to that key. It does not suit counters. */
    public static Optional<Violation> unwrittenValue(History history, KeyAccess.Reader accesses) {
        Map<Object, Set<Object>> written = new HashMap<>();
        for (Op op : history.clientOps().filter(each -> each.isInvoke() || each.isOk()).toList()) {
            for (KeyAccess access : accesses.of(op)) {
                Set<Object> known = written.computeIfAbsent(access.key(), _ -> new HashSet<>());
                if (op.isInvoke() && access.isWrite()) {
                    known.add(access.value());
                } else if (op.isOk() && !access.isWrite() && access.value() != null) {
                    for (Object value : access.value() instanceof List<?> all ? all : List.of(access.value())) {
                        if (!known.contains(value)) {
                            return Optional.of(unwritten(op, access, value, Phrases.lookalike(value, known)));
                        }
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static Violation unwritten(Op read, KeyAccess access, Object value, Object lookalike) {
        return new Violation(
                "left-over",
                Arrays.asList(access.key(), access.value()),
                List.of(read),
                clients ->
                        List.of(
                                "%s read %s%s, which no client had written%s."
                                        .formatted(
                                                clients.at(read),
                                                Phrases.brief(value),
                                                KeyAccess.ONLY_KEY.equals(access.key())
                                                        ? ""
                                                        : " from key " + Json.write(access.key()),
                                                Phrases.difference(lookalike, value))));
    }

    private static Violation repeated(Op read, Object element, int added) {
        return new Violation(
                "repeated-element",
                List.of(element),
                List.of(read),
                clients ->
                        List.of(
                                "%s read the value %s %s, but clients sent it %s."
                                        .formatted(
                                                clients.at(read),
                                                Json.write(element),
                                                times(Collections.frequency(read.elements(), element)),
                                                times(added))));
    }

    private static String times(int count) {
        return count == 1 ? "once" : count == 2 ? "twice" : count + " times";
    }

    private static boolean isRead(Op op) {
        return op.isOk() && op.f().equals("read");
    }
}
