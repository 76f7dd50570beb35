package bench.workload;

import module java.base;
import bench.check.DurabilityChecker;
import bench.check.KeyAccess;
import bench.check.ReadChecker;
import bench.check.SafetyChecker;
import bench.check.Verdict;
import bench.check.liveness.Coordination;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;
import bench.rules.Rule;
import bench.workload.Checkers.Expectation;
import bench.workload.CounterTotal.Range;
import bench.workload.OperationType.FailsOn;
import bench.workload.backlog.SumBacklog;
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
        CounterTotal total = CounterTotal.of(ops);
        List<Range> ranges = total.acceptable();
        List<Op> reads = ops.stream().skip(begin).filter(op -> op.isFinal() && op.isOk()).toList();
        List<Op> wrong =
                reads.stream()
                        .filter(read -> ranges.stream().noneMatch(range -> range.contains(CounterTotal.number(read))))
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
}
