package bench.workload;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Checker;
import bench.check.DurabilityChecker;
import bench.check.ReadChecker;
import bench.check.SafetyChecker;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;
import bench.rules.Rule;
import bench.workload.larger.Keys;
import bench.workload.larger.NumberOperations;
import bench.workload.larger.Operations;
import bench.workload.larger.Ranges;
import bench.workload.model.Model;
import bench.workload.model.SumModel;

/**
 * A counter. Clients add up to five, read all the time, and once more at the end.
 *
 * @param onlyGrows whether clients add no negative numbers: {@code g-counter} in place of {@code pn-counter}
 */
public record Counter(Settings settings, boolean onlyGrows) implements Workload {

    @Override
    public List<String> operations() {
        return List.of("add 7", "read nil");
    }

    @Override
    public Generator generator(RandomGenerator random) {
        Generator all = Generator.mix(random, List.of(
                () -> new Invocation("add", random.nextInt(10) - 5L),
                () -> new Invocation("read", null)));
        return (thread, nowNanos) -> {
            Invocation invocation = all.next(thread, nowNanos);
            while (onlyGrows && invocation.value() instanceof Long delta && delta < 0) {
                invocation = all.next(thread, nowNanos);
            }
            return invocation;
        };
    }

    @Override
    public Generator finalGenerator() {
        return Generator.deal(settings.concurrency(), List.of(Invocation.FINAL_READ));
    }

    /** Maelstrom's checker looks at every node, so only a node that may be slow has a backlog. */
    @Override
    public List<Backlog> backlogs(History history) {
        return settings.rules().contains(Rule.TOLERATE_LAG) ? SumBacklog.in(history, settings) : List.of();
    }

    @Override
    public Client client() {
        return Client.ofNumbers("delta", "value", ClientStep.Reply::integer);
    }

    @Override
    public boolean hasRounds() {
        return true;
    }

    /** As in Maelstrom, even after a definite error the outcome of an operation counts as unknown. */
    @Override
    public boolean failsOn(String f, boolean definite) {
        return false;
    }

    @Override
    public Coordination coordination() {
        return Coordination.CONFLICTS;
    }

    @Override
    public Ranges ranges() {
        return Ranges.of("sum", "addition").withBacklog();
    }

    @Override
    public Operations largerRunOperations(Keys keys, RandomGenerator random) {
        return new NumberOperations(settings, "add", () -> random.nextLong(onlyGrows ? 1 : -5, 5));
    }

    @Override
    public Model model() {
        return new SumModel(onlyGrows);
    }

    @Override
    public Checker checker() {
        return Counter::check;
    }

    @Override
    public SafetyChecker safetyChecker() {
        return SafetyChecker.of(history ->
                DurabilityChecker.leftOver(history).or(() -> ReadChecker.impossibleTotal(history)));
    }

    @Override
    public boolean survivesKills() {
        return true;
    }

    /** The whole numbers from low to high, both included. */
    private record Range(long low, long high) {

        boolean contains(long value) {
            return low <= value && value <= high;
        }

        String words() {
            return low == high ? Long.toString(low) : low + " to " + high;
        }
    }

    /**
     * What the additions add up to.
     *
     * @param sum        that of the acknowledged ones
     * @param acceptable the sums with any of those whose outcome is unknown
     */
    record Total(long sum, List<Op> undecided, List<Range> acceptable) {

        static Total of(List<Op> ops) {
            List<Op> adds = ops.stream().filter(op -> op.f().equals("add")).toList();
            long sum = adds.stream().filter(Op::isOk).mapToLong(Counter::number).sum();
            List<Op> undecided = adds.stream().filter(Op::isInfo).toList();
            List<Range> acceptable = List.of(new Range(sum, sum));
            Map<Long, Long> counts = undecided.stream().collect(
                    Collectors.groupingBy(Counter::number, TreeMap::new, Collectors.counting()));
            for (var entry : counts.entrySet()) {
                acceptable = withUpTo(entry.getValue(), entry.getKey(), acceptable);
            }
            return new Total(sum, undecided, acceptable);
        }

        /** How far a value is from the nearest acceptable sum, up to the largest int. */
        int distance(long value) {
            return (int) acceptable.stream()
                    .mapToDouble(range -> Math.abs((double) value - Math.clamp(value, range.low, range.high)))
                    .min().orElseThrow();
        }

        Violation violatedBy(Op read) {
            return new Violation("wrong-total", List.of(number(read), sum), List.of(read), clients -> {
                String known = "%s read %d, but the acknowledged additions add up to %d.".formatted(
                        clients.at(read), number(read), sum);
                return undecided.isEmpty() ? List.of(known) : List.of(known,
                        "Given %s whose outcome is unknown, such as %d of %s, it can only be %s."
                                .formatted(Nouns.count(undecided.size(), "addition"), number(undecided.getFirst()),
                                        clients.at(undecided.getFirst()), acceptable.stream().map(Range::words)
                                                .collect(Collectors.joining(" or "))));
            });
        }
    }

    /**
     * Checks the final reads, each round of them with all operations before it, up to the first that is wrong. Reads
     * before the final ones may return anything.
     */
    public static Verdict check(History history) {
        List<Op> ops = history.clientOps().toList();
        int begin = 0;
        for (int end = 1; end < ops.size(); end++) {
            if (ops.get(end - 1).isFinal() && !ops.get(end).isFinal()) {
                Verdict verdict = check(ops.subList(0, end), begin);
                if (!verdict.violations().isEmpty()) {
                    return verdict;
                }
                begin = end;
            }
        }
        return check(ops, begin);
    }

    /**
     * Each final read must be the sum of all acknowledged additions, plus any of those whose outcome is unknown.
     *
     * @param begin where this round began
     */
    private static Verdict check(List<Op> ops, int begin) {
        Total total = Total.of(ops);
        List<Range> ranges = total.acceptable;
        List<Op> reads = ops.stream().skip(begin).filter(op -> op.isFinal() && op.isOk()).toList();
        List<Op> wrong = reads.stream()
                .filter(read -> ranges.stream().noneMatch(range -> range.contains(number(read)))).toList();
        return Verdict.of(Keyword.map("errors", wrong.isEmpty() ? null : wrong,
                        "final-reads", reads.stream().map(Op::value).toList(),
                        "acceptable", ranges.stream().map(range -> List.of(range.low(), range.high())).toList()),
                wrong.isEmpty() ? List.of() : List.of(total.violatedBy(wrong.getFirst())));
    }

    private static long number(Op op) {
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
