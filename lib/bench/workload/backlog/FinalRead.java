package bench.workload.backlog;

import module java.base;
import bench.check.liveness.LivenessChecker;
import bench.history.History;
import bench.history.Op;

/**
 * A read of a set at the end of a run, with the elements that it must return.
 *
 * <p>A read must have each element that was <em>known</em> before it began. As in Maelstrom, an element is known once
 * its addition has been acknowledged, or some read has returned it.
 *
 * @param known all elements that became known during the run, each with the operation that made it known
 */
record FinalRead(Op invocation, Op completion, Map<Object, Op> known) {

    /** Returns the final reads of a history, whether they succeeded or not, in the order of their completions. */
    static List<FinalRead> allIn(History history) {
        Map<Object, Op> known = knownElements(history);
        return finalReadCompletions(history).stream()
                .map(completion -> new FinalRead(history.invocationOf(completion), completion, known))
                .toList();
    }

    /** Returns the elements that were known before this read began, each with the operation that made it known. */
    Map<Object, Op> findExpected() {
        Map<Object, Op> expected = new LinkedHashMap<>();
        known.forEach((element, madeKnownBy) -> {
            if (madeKnownBy.index() < invocation.index()) {
                expected.put(element, madeKnownBy);
            }
        });
        return expected;
    }

    /**
     * Returns the completions of the final reads, which follow the last addition or fault. In {@code g-set} they have
     * no flag, and are recognized by the pause for recovery before them.
     */
    private static List<Op> finalReadCompletions(History history) {
        List<Op> ops = history.ops();
        int firstTrailingRead = ops.size();
        while (firstTrailingRead > 0 && isRead(ops.get(firstTrailingRead - 1))) {
            firstTrailingRead--;
        }
        boolean hasOnlyReads = firstTrailingRead == 0;
        long recoveredNanos = hasOnlyReads ? 0 : ops.get(firstTrailingRead - 1).time() + LivenessChecker.RECOVERY_NANOS;
        return ops.stream()
                .skip(firstTrailingRead)
                .filter(op -> !op.isInvoke())
                .filter(completion -> completion.isFinal() || history.invocationOf(completion).time() >= recoveredNanos)
                .toList();
    }

    /**
     * Returns each known element with the operation that made it known. That is its acknowledgement, or, if it never
     * got one, the first read that returned it.
     */
    private static Map<Object, Op> knownElements(History history) {
        Map<Object, Op> known = new LinkedHashMap<>();
        Set<Object> unacknowledged = new HashSet<>(); // and not read so far
        for (Op op : history.ops()) {
            boolean isAddition = op.isClient() && !isRead(op);
            if (isAddition && op.isOk()) {
                known.put(op.value(), op);
            } else if (isAddition && op.isInvoke() && !history.completionOf(op).isOk()) {
                unacknowledged.add(op.value());
            } else if (isRead(op) && op.isOk() && !unacknowledged.isEmpty()) {
                for (Object element : op.elements()) {
                    boolean isFirstSighting = unacknowledged.remove(element);
                    if (isFirstSighting) {
                        known.put(element, op);
                    }
                }
            }
        }
        return known;
    }

    private static boolean isRead(Op op) {
        return op.f().equals("read");
    }
}
