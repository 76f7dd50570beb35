package bench.workload;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Violation;
import bench.history.Op;

/**
 * What the additions add up to.
 *
 * @param sum        that of the acknowledged ones
 * @param acceptable the sums with any of those whose outcome is unknown
 */
public record CounterTotal(long sum, List<Op> undecided, List<Range> acceptable) {

    /** The whole numbers from low to high, both included. */
    record Range(long low, long high) {

        boolean contains(long value) {
            return low <= value && value <= high;
        }

        String words() {
            return low == high ? Long.toString(low) : low + " to " + high;
        }
    }

    public static CounterTotal of(List<Op> ops) {
        List<Op> adds = ops.stream().filter(op -> op.f().equals("add")).toList();
        long sum = adds.stream().filter(Op::isOk).mapToLong(CounterTotal::number).sum();
        List<Op> undecided = adds.stream().filter(Op::isInfo).toList();
        List<Range> acceptable = List.of(new Range(sum, sum));
        Map<Long, Long> counts =
                undecided.stream()
                        .collect(Collectors.groupingBy(CounterTotal::number, TreeMap::new, Collectors.counting()));
        for (var entry : counts.entrySet()) {
            acceptable = withUpTo(entry.getValue(), entry.getKey(), acceptable);
        }
        return new CounterTotal(sum, undecided, acceptable);
    }

    /** How far a value is from the nearest acceptable sum, up to the largest int. */
    public int distance(long value) {
        return (int)
                acceptable.stream()
                        .mapToDouble(range -> Math.abs((double) value - Math.clamp(value, range.low, range.high)))
                        .min()
                        .orElseThrow();
    }

    public Violation violatedBy(Op read) {
        return new Violation(
                "wrong-total",
                List.of(number(read), sum),
                List.of(read),
                clients -> {
                    String known =
                            "%s read %d, but the acknowledged additions add up to %d."
                                    .formatted(clients.at(read), number(read), sum);
                    return undecided.isEmpty()
                            ? List.of(known)
                            : List.of(
                                    known,
                                    "Given %s whose outcome is unknown, such as %d of %s, it can only be %s."
                                            .formatted(
                                                    Nouns.count(undecided.size(), "addition"),
                                                    number(undecided.getFirst()),
                                                    clients.at(undecided.getFirst()),
                                                    acceptable.stream()
                                                            .map(Range::words)
                                                            .collect(Collectors.joining(" or "))));
                });
    }

    static long number(Op op) {
        return ((Number) op.value()).longValue();
    }

    /**
     * The sums with the same delta added up to {@code times} times. The steps 1, 2, 4, … and a remainder, each added or
     * not, give every number, so even many additions need few steps.
     */
    private static List<Range> withUpTo(long times, long delta, List<Range> sums) {
        List<Range> all = sums;
        long left = times;
        for (long together = 1; left > 0; together *= 2) {
            all = withOrWithout(all, Math.min(together, left) * delta);
            left -= together;
        }
        return all;
    }

    /** The result is sorted. Ranges that touch are merged, which keeps the list short. */
    private static List<Range> withOrWithout(List<Range> sums, long delta) {
        List<Range> union = new ArrayList<>();
        Stream.concat(sums.stream(), sums.stream().map(range -> new Range(range.low + delta, range.high + delta)))
                .sorted(Comparator.comparingLong(Range::low))
                .forEach(next -> {
                    boolean touches = !union.isEmpty() && next.low <= union.getLast().high + 1;
                    Range last = touches ? union.removeLast() : next;
                    union.add(new Range(last.low, Math.max(last.high, next.high)));
                });
        return union;
    }
}
