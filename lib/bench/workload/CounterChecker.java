package bench.workload;

import module java.base;
import bench.check.Verdict;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;

/**
 * Checks the final reads of a counter. Any other read may return anything.
 *
 * <p>A run may have several <i>rounds</i>, each of which has additions and then ends with final reads. The counter is
 * not reset in between: if the first round adds 3 and the second adds 4, their final reads must return 3 and 7.
 */
final class CounterChecker {

    private CounterChecker() {}

    /** Returns the verdict of the first round with a wrong read, or else that of the last round. */
    static Verdict check(History history) {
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
