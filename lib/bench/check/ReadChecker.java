package bench.check;

import module java.base;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;

/**
 * Finds reads whose results are wrong, however stale the node may be. Upstream Maelstrom misses these: it checks only
 * the final reads of a counter, and only which elements a set has, not how often they occur.
 */
public final class ReadChecker {

    private ReadChecker() {}

    /** A read of a counter whose total is outside the range from {@code lowest} to {@code highest}. */
    private record ImpossibleRead(Op read, long total, long lowest, long highest) {

        String describe(Violation.Clients clients) {
            String bound = total < lowest ? "at least " + lowest : "at most " + highest;
            return "%s read %d, but any sum of the additions so far is %s.".formatted(clients.at(read), total, bound);
        }
    }

    /**
     * Finds a read of a counter that is lower or higher than any sum of the additions that had begun. Returns empty if
     * a final read is out of range, because the workload's own checker then reports the bug.
     */
    public static Optional<Violation> impossibleTotal(History history) {
        long lowest = 0;
        long highest = 0;
        List<ImpossibleRead> impossible = new ArrayList<>();
        for (Op op : history.clientOps().toList()) {
            boolean beginsAddition = op.isInvoke() && op.f().equals("add");
            if (beginsAddition && op.value() instanceof Long delta) {
                lowest += Math.min(delta, 0);
                highest += Math.max(delta, 0);
            } else if (isSuccessfulRead(op) && op.value() instanceof Long total) {
                if (total < lowest || total > highest) {
                    impossible.add(new ImpossibleRead(op, total, lowest, highest));
                }
            }
        }

        boolean includesFinalRead = impossible.stream().map(ImpossibleRead::read).anyMatch(Op::isFinal);
        if (impossible.isEmpty() || includesFinalRead) {
            return Optional.empty();
        }
        ImpossibleRead first = impossible.getFirst();
        Violation.Proof proof = clients -> List.of(first.describe(clients));
        Violation.Others others = new Violation.Others(impossible.size() - 1, "read", List.of());
        return Optional.of(new Violation("impossible-total", List.of(), List.of(first.read), proof, others));
    }

    /**
     * Finds an element that occurs more often in a read of a set than clients added it. Sets only grow, so checking the
     * last read of each process is enough.
     */
    public static Optional<Violation> repeatedElement(History history) {
        Map<Object, Integer> timesAdded = new HashMap<>();
        Map<Integer, Op> lastReadByProcess = new TreeMap<>();
        for (Op op : history.clientOps().toList()) {
            boolean isAddition = op.f().equals("add") || op.f().equals("broadcast");
            if (op.isInvoke() && isAddition) {
                timesAdded.merge(op.value(), 1, Integer::sum);
            } else if (isSuccessfulRead(op)) {
                lastReadByProcess.put(op.process(), op);
            }
        }

        for (Op read : lastReadByProcess.values()) {
            Map<Object, Integer> timesSeen = new HashMap<>();
            for (Object element : read.elements()) {
                Integer added = timesAdded.get(element);
                if (added == null) {
                    continue; // unwrittenValue reports elements that nobody added
                }
                int seen = timesSeen.merge(element, 1, Integer::sum);
                if (seen > added) {
                    Violation.Proof proof = clients -> List.of(describeRepetition(clients, read, element, added));
                    return Optional.of(new Violation("repeated-element", List.of(element), List.of(read), proof));
                }
            }
        }
        return Optional.empty();
    }

    private static String describeRepetition(Violation.Clients clients, Op read, Object element, int added) {
        int seen = Collections.frequency(read.elements(), element);
        return "%s read the value %s %s, but clients sent it %s."
                .formatted(clients.at(read), Json.write(element), times(seen), times(added));
    }

    private static String times(int count) {
        return switch (count) {
            case 1 -> "once";
            case 2 -> "twice";
            default -> count + " times";
        };
    }

    /**
     * Finds the first read of a value that no client had begun to write to that key. Do not use this for a counter,
     * whose reads are sums of what was written.
     */
    public static Optional<Violation> unwrittenValue(History history, KeyAccess.Reader accesses) {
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

    private static boolean isSuccessfulRead(Op op) {
        return op.isOk() && op.f().equals("read");
    }
}
