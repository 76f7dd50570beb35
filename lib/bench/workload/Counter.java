package bench.workload;

import module java.base;
import bench.check.KeyAccess;
import bench.check.ReadChecker;
import bench.check.SafetyChecker;
import bench.check.UnwrittenValueChecker;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;
import bench.workload.Checkers.Expectation;
import bench.workload.OperationType.FailsOn;
import bench.workload.backlog.SumBacklog;
import bench.workload.generator.FinalPhase;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;
import bench.workload.generator.Requests;
import bench.workload.larger.NumberOperations;
import bench.workload.larger.Operations;
import bench.workload.larger.Ranges;
import bench.workload.model.Model;
import bench.workload.model.SumModel;

/**
 * The workloads {@code g-counter} and {@code pn-counter}: a counter that all nodes share. Clients add small numbers and
 * read the counter. After the last addition, each client makes a final read, which must return the sum.
 *
 * @param onlyGrows true for {@code g-counter}, whose clients add no negative numbers
 */
public record Counter(Settings settings, boolean onlyGrows) implements Workload {

    // Clients add numbers from this range, as in Maelstrom. Both bounds are included.
    private static final int MIN_DELTA = -5;
    private static final int MAX_DELTA = 4;

    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType("add", "7", KeyAccess::ofWrite, FailsOn.NO_ERROR),
                new OperationType("read", "nil", KeyAccess::ofRead, FailsOn.NO_ERROR));
    }

    @Override
    public Requests requests() {
        FinalPhase finalReads = FinalPhase.ofReads(settings, Invocation.FINAL_READ, UnaryOperator.identity());
        Ranges ranges = Ranges.of("sum", "addition").withBacklog();
        return Requests.of(this::generator)
                .withFinalPhase(finalReads)
                .withLargerRuns(ranges, (_, random) -> largerRunOperations(random));
    }

    /** Returns a generator of additions and reads. If the counter only grows, it skips each negative addition. */
    private Generator generator(RandomGenerator random) {
        Supplier<Invocation> add = () -> new Invocation("add", drawDelta(random));
        Supplier<Invocation> read = () -> new Invocation("read", null);
        Generator mixed = Generator.mix(random, List.of(add, read));
        return (thread, nowNanos) -> {
            Invocation invocation = mixed.next(thread, nowNanos);
            while (onlyGrows && isNegativeAddition(invocation)) {
                invocation = mixed.next(thread, nowNanos);
            }
            return invocation;
        };
    }

    private static long drawDelta(RandomGenerator random) {
        return MIN_DELTA + random.nextInt(MAX_DELTA - MIN_DELTA + 1);
    }

    private static boolean isNegativeAddition(Invocation invocation) {
        return invocation.value() instanceof Long delta && delta < 0;
    }

    private Operations largerRunOperations(RandomGenerator random) {
        long minDelta = onlyGrows ? 1 : MIN_DELTA;
        return new NumberOperations(settings, "add", () -> random.nextLong(minDelta, MAX_DELTA + 1));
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
        SafetyChecker safety = SafetyChecker.of(this::findImpossibleRead);
        Checkers checkers = Checkers.of(Counter::check, safety, Expectation.SURVIVES_KILLS, Expectation.ROUNDS);
        if (!onlyGrows) {
            return checkers; // fly.io has no challenge for pn-counter
        }
        return checkers.withChecksBeyondFlyIo(Set.of("impossible-total", "left-over"), Set.of());
    }

    /** Finds a read, final or not, that the additions of this run cannot explain. */
    private Optional<Violation> findImpossibleRead(History history) {
        return UnwrittenValueChecker.leftOver(history, this::accesses)
                .or(() -> ReadChecker.findImpossibleTotal(history));
    }

    /**
     * Returns an audit that waits for lagging nodes, if the run tolerates lag. Other runs need no audit, because
     * {@link #check} fails each node with a wrong total.
     */
    @Override
    public Audits audits() {
        if (!settings.rules().contains(WorkloadRule.TOLERATE_LAG)) {
            return Audits.NONE;
        }
        return Audits.ofBacklogs(history -> SumBacklog.findAll(history, settings), Audits.KEEP_VALUES);
    }

    /**
     * Checks that the final reads return the sum of the additions. Any other read may return anything.
     *
     * <p>A run may have several <i>rounds</i>, each of which has additions and then ends with final reads. The counter
     * is not reset in between: if the first round adds 3 and the second adds 4, their final reads must return 3 and 7.
     *
     * @return the verdict of the first round with a wrong read, or else that of the last round
     */
    public static Verdict check(History history) {
        List<Op> ops = history.clientOps().toList();
        int roundStart = 0;
        for (int i = 1; i < ops.size(); i++) {
            boolean beginsNextRound = ops.get(i - 1).isFinal() && !ops.get(i).isFinal();
            if (beginsNextRound) {
                Verdict verdict = checkRound(ops.subList(0, i), roundStart);
                if (!verdict.violations().isEmpty()) {
                    return verdict;
                }
                roundStart = i;
            }
        }
        return checkRound(ops, roundStart);
    }

    /**
     * Checks that each final read of one round is the sum of all acknowledged additions so far, plus any of those whose
     * outcome is unknown.
     *
     * @param ops        all operations from the beginning of the run to the end of this round
     * @param roundStart the index of this round's first operation
     */
    private static Verdict checkRound(List<Op> ops, int roundStart) {
        CounterTotal total = CounterTotal.of(ops);
        List<Op> finalReads = ops.stream().skip(roundStart).filter(op -> op.isFinal() && op.isOk()).toList();
        List<Op> wrongReads = finalReads.stream().filter(read -> !total.allows(read)).toList();

        Map<Keyword, Object> details = new LinkedHashMap<>();
        details.put(Keyword.of("errors"), wrongReads.isEmpty() ? null : wrongReads);
        details.put(Keyword.of("final-reads"), finalReads.stream().map(Op::value).toList());
        details.put(Keyword.of("acceptable"), total.acceptableAsPairs());
        if (wrongReads.isEmpty()) {
            return Verdict.of(details, List.of());
        }
        return Verdict.of(details, List.of(total.violationFor(wrongReads.getFirst())));
    }
}
