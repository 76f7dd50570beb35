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

    public static final String REPEATED_ELEMENT = "repeated-element";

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

    /** Finds the first read of a set in which an element occurs more often than clients have added it. */
    public static Optional<Violation> findRepeatedElement(History history) {
        Map<Object, Integer> timesAdded = new HashMap<>();
        for (Op op : history.clientOps().toList()) {
            boolean isAddition = op.f().equals("add") || op.f().equals("broadcast");
            if (op.isInvoke() && isAddition) {
                timesAdded.merge(op.value(), 1, Integer::sum);
            } else if (isSuccessfulRead(op)) {
                Optional<Violation> repetition = findRepetitionIn(op, timesAdded);
                if (repetition.isPresent()) {
                    return repetition;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Violation> findRepetitionIn(Op read, Map<Object, Integer> timesAdded) {
        Map<Object, Integer> timesSeen = HashMap.newHashMap(read.elements().size());
        for (Object element : read.elements()) {
            int seen = timesSeen.merge(element, 1, Integer::sum);
            // UnwrittenValueChecker reports the elements that nobody has added.
            if (seen > 1 && seen > timesAdded.getOrDefault(element, seen)) {
                int added = timesAdded.get(element);
                Violation.Proof proof = clients -> List.of(describeRepetition(clients, read, element, added));
                return Optional.of(new Violation(REPEATED_ELEMENT, List.of(element), List.of(read), proof));
            }
        }
        return Optional.empty();
    }

    private static String describeRepetition(Violation.Clients clients, Op read, Object element, int added) {
        int seen = Collections.frequency(read.elements(), element);
        return "The value %s occurs %s in the read of %s, but clients sent it %s."
                .formatted(Json.write(element), times(seen), clients.at(read), times(added));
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
