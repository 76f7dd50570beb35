package bench.workload;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Violation;
import bench.history.Op;

/**
 * The values that a counter may have after a series of additions.
 *
 * <p>There can be several, because an addition whose outcome is unknown, as after a timeout, may or may not have taken
 * effect. For example, if the acknowledged additions come to 10, and additions of 1 and 5 have timed out, then the
 * counter may be 10 to 11, or 15 to 16.
 *
 * @param sum        the sum of the acknowledged additions
 * @param undecided  the additions whose outcome is unknown
 * @param acceptable all values that the counter may have, in ascending order
 */
public record CounterTotal(long sum, List<Op> undecided, List<Range> acceptable) {

    /** The whole numbers from low to high, both included. */
    record Range(long low, long high) {

        boolean contains(long value) {
            return low <= value && value <= high;
        }

        /** Returns how far a value is outside of this range. It is a double, because a long could overflow. */
        double distanceTo(long value) {
            long nearest = Math.clamp(value, low, high);
            return Math.abs((double) value - nearest);
        }

        Range plus(long delta) {
            return new Range(low + delta, high + delta);
        }

        String describe() {
            return low == high ? Long.toString(low) : low + " to " + high;
        }
    }

    /** Returns the total of the additions among these operations. */
    public static CounterTotal of(List<Op> ops) {
        List<Op> additions = ops.stream().filter(op -> op.f().equals("add")).toList();
        long sum = additions.stream().filter(Op::isOk).mapToLong(CounterTotal::valueOf).sum();
        List<Op> undecided = additions.stream().filter(Op::isInfo).toList();

        Map<Long, Long> countByDelta = new TreeMap<>();
        for (Op addition : undecided) {
            countByDelta.merge(valueOf(addition), 1L, Long::sum);
        }
        List<Range> acceptable = List.of(new Range(sum, sum));
        for (Map.Entry<Long, Long> entry : countByDelta.entrySet()) {
            acceptable = maybeAddRepeatedly(acceptable, entry.getKey(), entry.getValue());
        }
        return new CounterTotal(sum, undecided, acceptable);
    }

    /**
     * Returns the sums that result if a delta is added any number of times from 0 to {@code maxTimes}.
     *
     * <p>It adds the delta in batches of 1, 2, 4, … and a remainder, each of which may be left out. These combine to
     * every number of times, so even many additions need few steps.
     */
    private static List<Range> maybeAddRepeatedly(List<Range> sums, long delta, long maxTimes) {
        List<Range> result = sums;
        long remaining = maxTimes;
        for (long batch = 1; remaining > 0; batch *= 2) {
            result = maybeAdd(result, Math.min(batch, remaining) * delta);
            remaining -= batch;
        }
        return result;
    }

    /** Returns the sums with and without this delta, sorted. Ranges that touch are merged, to keep the list short. */
    private static List<Range> maybeAdd(List<Range> sums, long delta) {
        List<Range> candidates = new ArrayList<>(sums);
        for (Range range : sums) {
            candidates.add(range.plus(delta));
        }
        candidates.sort(Comparator.comparingLong(Range::low));

        List<Range> merged = new ArrayList<>();
        for (Range next : candidates) {
            boolean touchesPrevious = !merged.isEmpty() && next.low <= merged.getLast().high + 1;
            if (touchesPrevious) {
                Range previous = merged.removeLast();
                merged.add(new Range(previous.low, Math.max(previous.high, next.high)));
            } else {
                merged.add(next);
            }
        }
        return merged;
    }

    /** Whether this read has returned an acceptable value. */
    boolean allows(Op read) {
        long value = valueOf(read);
        return acceptable.stream().anyMatch(range -> range.contains(value));
    }

    /** Returns how far a value is from the nearest acceptable one, but at most {@link Integer#MAX_VALUE}. */
    public int distanceToAcceptable(long value) {
        return (int) acceptable.stream().mapToDouble(range -> range.distanceTo(value)).min().orElseThrow();
    }

    /** Returns the acceptable values as pairs {@code [low high]}, as {@code results.edn} has them. */
    List<List<Long>> acceptableAsPairs() {
        return acceptable.stream().map(range -> List.of(range.low, range.high)).toList();
    }

    /** Returns the violation for a read whose value is not acceptable. */
    public Violation violationFor(Op read) {
        List<Object> values = List.of(valueOf(read), sum);
        return new Violation("wrong-total", values, List.of(read), clients -> explain(read, clients));
    }

    private List<String> explain(Op read, Violation.Clients clients) {
        String claim =
                "%s read %d, but the acknowledged additions add up to %d."
                        .formatted(clients.at(read), valueOf(read), sum);
        if (undecided.isEmpty()) {
            return List.of(claim);
        }

        String count = Nouns.count(undecided.size(), "addition");
        Op example = undecided.getFirst();
        String ranges = acceptable.stream().map(Range::describe).collect(Collectors.joining(" or "));
        String allowance =
                "Given %s whose outcome is unknown, such as %d of %s, it can only be %s."
                        .formatted(count, valueOf(example), clients.at(example), ranges);
        return List.of(claim, allowance);
    }

    /** Returns the delta of an addition, or the result of a read. */
    private static long valueOf(Op op) {
        return ((Number) op.value()).longValue();
    }
}
