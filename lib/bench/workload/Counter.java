package bench.workload;

import module java.base;
import bench.base.text.Nouns;
import bench.check.DurabilityChecker;
import bench.check.KeyAccess;
import bench.check.ReadChecker;
import bench.check.SafetyChecker;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;
import bench.rules.Rule;
import bench.workload.Checkers.Expectation;
import bench.workload.OperationType.FailsOn;
import bench.workload.generator.FinalPhase;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;
import bench.workload.generator.Requests;
import bench.workload.larger.NumberOperations;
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
    public List<OperationType> operations() {
        return List.of(
                new OperationType("add", "7", KeyAccess::ofWrite, FailsOn.NO_ERROR),
                new OperationType("read", "nil", KeyAccess::ofRead, FailsOn.NO_ERROR));
    }

    @Override
    public Requests requests() {
        return Requests.of(this::generator)
                .withFinalPhase(FinalPhase.ofReads(settings, Invocation.FINAL_READ, UnaryOperator.identity()))
                .withLargerRuns(
                        Ranges.of("sum", "addition").withBacklog(),
                        (_, random) ->
                                new NumberOperations(settings, "add", () -> random.nextLong(onlyGrows ? 1 : -5, 5)));
    }

    private Generator generator(RandomGenerator random) {
        Generator all =
                Generator.mix(
                        random,
                        List.of(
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
    public Client client() {
        return Client.ofNumbers("delta", "value", ClientStep.Reply::integer);
    }

    @Override
    public Coordination coordination() {
        return Coordination.CONFLICTS;
    }

    @Override
    public Model model() {
        return new SumModel(onlyGrows);
    }

    @Override
    public Checkers checkers() {
        SafetyChecker safety =
                SafetyChecker.of(history ->
                        DurabilityChecker.leftOver(history, this::accesses)
                                .or(() -> ReadChecker.impossibleTotal(history)));
        Checkers checkers = Checkers.of(Counter::check, safety, Expectation.SURVIVES_KILLS, Expectation.ROUNDS);
        return onlyGrows ? checkers.withChecksBeyondFlyIo(Set.of("impossible-total", "left-over"), Set.of()) : checkers;
    }

    /** Maelstrom's checker looks at every node, so only a node that may be slow has a backlog. */
    @Override
    public Audits audits() {
        return !settings.rules().contains(Rule.TOLERATE_LAG)
                ? Audits.NONE
                : new Audits(history -> SumBacklog.in(history, settings), List::of, Optional.empty(), (_, _) -> {});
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
            Map<Long, Long> counts =
                    undecided.stream()
                            .collect(Collectors.groupingBy(Counter::number, TreeMap::new, Collectors.counting()));
            for (var entry : counts.entrySet()) {
                acceptable = withUpTo(entry.getValue(), entry.getKey(), acceptable);
            }
            return new Total(sum, undecided, acceptable);
        }

        /** How far a value is from the nearest acceptable sum, up to the largest int. */
        int distance(long value) {
            return (int)
                    acceptable.stream()
                            .mapToDouble(range -> Math.abs((double) value - Math.clamp(value, range.low, range.high)))
                            .min()
                            .orElseThrow();
        }

        Violation violatedBy(Op read) {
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
        List<Op> wrong =
                reads.stream()
                        .filter(read -> ranges.stream().noneMatch(range -> range.contains(number(read))))
                        .toList();
        return Verdict.of(
                Keyword.map(
                        "errors",
                        wrong.isEmpty() ? null : wrong,
                        "final-reads",
                        reads.stream().map(Op::value).toList(),
                        "acceptable",
                        ranges.stream().map(range -> List.of(range.low(), range.high())).toList()),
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
