package bench.check.liveness;

import module java.base;
import bench.check.FileOperation;
import bench.check.Phrases;
import bench.check.Stats;
import bench.check.Violation;
import bench.check.elle.Mop;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;

/**
 * One request of a client and its outcome, classified for the liveness checks. A request is <i>served</i> if the client
 * got an answer to its question. A <i>refusal</i> is an error that a correct node may send on purpose.
 *
 * @param node  the node that the request was sent to
 * @param begin the invocation in the history
 * @param end   the completion in the history
 * @param isServed whether the client got an answer. Some errors are answers, too, such as "no such key"
 */
record Attempt(String node, Op begin, Op end, boolean isServed) {

    /** Includes the code for a timeout, which nodes also send for an abort whose outcome is unknown. */
    private static final Set<Integer> REFUSALS =
            Set.of(OpError.TIMED_OUT, OpError.TEMPORARILY_UNAVAILABLE, OpError.ABORT, OpError.TXN_CONFLICT);

    /** The errors of a key-value service, which nodes pass on to their clients. */
    private static final Set<Integer> KEY_ERRORS =
            Set.of(OpError.KEY_DOES_NOT_EXIST, OpError.KEY_ALREADY_EXISTS, OpError.PRECONDITION_FAILED);

    /**
     * Returns the attempts of a history, in the order of their completions. Skips the types of operation that never
     * succeeded, because {@link Stats} reports those. Also skips a Kafka client's seek to the beginning, which sends no
     * request, and the tries of probes, which only {@link ProbeChecker} judges. The final requests of a workload
     * file are repeated, too, and that workload's checker judges them.
     *
     * @param isAnswer whether an operation has ended with an error that is an answer
     */
    static List<Attempt> allIn(History history, Function<Op, String> nodeOf, Predicate<Op> isAnswer) {
        Set<String> succeeded = history.clientOps().filter(Op::isOk).map(Op::f).collect(Collectors.toSet());
        return history.clientOps()
                .filter(op -> !op.isInvoke() && succeeded.contains(op.f()))
                .filter(op -> !op.seeksToBeginning() && !op.isProbe())
                .filter(op -> !(op.isFinal() && FileOperation.matches(op.value())))
                .map(end ->
                        new Attempt(
                                nodeOf.apply(end), history.invocationOf(end), end, end.isOk() || isAnswer.test(end)))
                .toList();
    }

    /** Returns the time from the first attempt's invocation to the last attempt's completion, or 0 if there is none. */
    static long spanNanos(List<Attempt> attempts) {
        return attempts.isEmpty() ? 0 : attempts.getLast().end.time() - attempts.getFirst().begin.time();
    }

    /** Returns the attempts after the last one that was served, or all of them if none was. */
    static List<Attempt> trailingFailures(List<Attempt> attempts) {
        int start = attempts.size();
        while (start > 0 && !attempts.get(start - 1).isServed()) {
            start--;
        }
        return List.copyOf(attempts.subList(start, attempts.size()));
    }

    /** Groups attempts by a key. The groups, and the attempts within each group, keep their order. */
    static Collection<List<Attempt>> groupBy(List<Attempt> attempts, Function<Attempt, Object> key) {
        return attempts.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values();
    }

    /** Whether a correct node may cause this error during a fault, unlike the error of a missing or crashed handler. */
    static boolean isTimeoutOrRefusal(OpError error) {
        boolean isRefusal = error instanceof OpError.Reply(int code, _) && REFUSALS.contains(code);
        return isRefusal || error instanceof OpError.Timeout;
    }

    /**
     * Returns the kind of request as a noun, such as "read request". Transactions are of two kinds, so that a node
     * which commits only read-only transactions is noticed.
     */
    String kind() {
        if (!isTransaction()) {
            return Phrases.requestType(begin) + " request";
        }
        boolean isReadOnly = Mop.all(begin.value()).stream().allMatch(Mop::isRead);
        return isReadOnly ? "read-only transaction" : "writing transaction";
    }

    boolean isTransaction() {
        return begin.f().equals("txn") && !FileOperation.matches(begin.value());
    }

    /** Whether the client gave up waiting for a reply. */
    boolean isTimedOut() {
        return end.error() instanceof OpError.Timeout;
    }

    /** Whether the node said that it cannot serve now, as a follower does. */
    boolean isUnavailable() {
        return end.error() != null && end.error().isUnavailable();
    }

    /** Whether a conflict with another request can have caused the error. */
    boolean mayBeConflict() {
        return end.error() instanceof OpError.Reply(int code, _)
                && (REFUSALS.contains(code) || KEY_ERRORS.contains(code));
    }

    /** Whether requests can conflict in a workload with this coordination, and a conflict can explain the error. */
    boolean mayBeConflictUnder(Coordination coordination) {
        return coordination != Coordination.NONE && mayBeConflict();
    }

    /** Returns the name of the anomaly that this attempt shows, given that it has failed. */
    String anomaly() {
        return isTimedOut() ? LivenessChecker.NO_ANSWERS : LivenessChecker.FAILED_REQUESTS;
    }

    /** Whether the node sent an error that nodes do not send on purpose, such as that of a handler which throws. */
    boolean isUnintendedError() {
        return !isServed() && end.error() instanceof OpError.Reply(int code, _) && !REFUSALS.contains(code);
    }

    /** Returns a violation that states the claim, and names this failed attempt as its first case. */
    Violation toViolation(String anomaly, String claim) {
        return new Violation(anomaly, List.of(), List.of(end), clients -> List.of(claim, describeAsFirst(clients)));
    }

    private String describeAsFirst(Violation.Clients clients) {
        return "The first came from %s%s.".formatted(clients.at(begin), Phrases.because(end));
    }
}
