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
    public static Optional<Violation> findImpossibleTotal(History history) {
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
    public static Optional<Violation> findRepeatedElement(History history) {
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
                    continue; // UnwrittenValueChecker reports elements that nobody added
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

    private static boolean isSuccessfulRead(Op op) {
        return op.isOk() && op.f().equals("read");
    }
}
