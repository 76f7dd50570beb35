package bench.check.liveness;

import module java.base;
import bench.check.Phrases;
import bench.check.Stats;
import bench.check.Violation;
import bench.check.elle.Mop;
import bench.check.linear.RegisterCall;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;

/** A request of a client to its node, from its invocation to its completion. */
record Attempt(String node, Op begin, Op end) {

    /** Timeout (which is also an abort with an unknown outcome), temporarily unavailable, abort, and conflict. */
    private static final Set<Integer> REFUSALS = Set.of(0, OpError.TEMPORARILY_UNAVAILABLE, 14, 30);

    /** A key is missing, exists already, or has another value. Nodes pass these on from a service. */
    private static final Set<Integer> KEY_ERRORS =
            Set.of(RegisterCall.NO_SUCH_KEY, 21, RegisterCall.PRECONDITION_FAILED);

    /**
     * In the order of their completions. A kind of operation that never succeeded is left to {@link Stats}, and a Kafka
     * client seeks to the beginning without a request.
     */
    static List<Attempt> in(History history, Function<Op, String> nodeOf) {
        Set<String> succeeded = history.clientOps().filter(Op::isOk).map(Op::f).collect(Collectors.toSet());
        return history.clientOps()
                .filter(op -> !op.isInvoke() && succeeded.contains(op.f()) && !op.seeksToBeginning())
                .map(end -> new Attempt(nodeOf.apply(end), history.invocationOf(end), end))
                .toList();
    }

    /** The time from the invocation of the first to the completion of the last. */
    static long spanNanos(List<Attempt> attempts) {
        return attempts.isEmpty() ? 0 : attempts.getLast().end.time() - attempts.getFirst().begin.time();
    }

    /** Those that came after the last one that was served. */
    static List<Attempt> trailingFailures(List<Attempt> attempts) {
        return attempts.reversed().stream().takeWhile(attempt -> !attempt.isServed()).toList().reversed();
    }

    /** Groups attempts, and keeps their order. */
    static Collection<List<Attempt>> grouped(Stream<Attempt> attempts, Function<Attempt, Object> key) {
        return attempts.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values();
    }

    /** Whether a correct node may cause this error during a fault, unlike that of a missing or a crashing handler. */
    static boolean isSilenceOrRefusal(OpError error) {
        return error instanceof OpError.Timeout
                || error instanceof OpError.Reply(int code, _) && REFUSALS.contains(code);
    }

    /** The kind of request, as a noun. A node that commits only read-only transactions serves only one of two kinds. */
    String kind() {
        return switch (begin.f()) {
            case "txn" ->
                    Mop.all(begin.value()).stream().allMatch(Mop::isRead)
                            ? "read-only transaction"
                            : "writing transaction";
            default -> Phrases.requestType(begin) + " request";
        };
    }

    /** Whether the client got its answer. */
    boolean isServed() {
        return end.isOk() || RegisterCall.isNegativeAnswer(end);
    }

    boolean isSilent() {
        return end.error() instanceof OpError.Timeout;
    }

    /** Whether the node said that it cannot serve now, as a follower does. */
    boolean isUnavailable() {
        return end.error() != null && end.error().isUnavailable();
    }

    /** Whether the error is one that a conflict with another request can cause. */
    boolean mayBeConflict() {
        return end.error() instanceof OpError.Reply(int code, _)
                && (REFUSALS.contains(code) || KEY_ERRORS.contains(code));
    }

    /** Whether the node sent an error that nodes do not send on purpose, such as that of a handler which throws. */
    boolean isUnintendedError() {
        return !isServed() && end.error() instanceof OpError.Reply(int code, _) && !REFUSALS.contains(code);
    }

    /** A violation of which this failed attempt is the first case. */
    Violation asFirstOf(String anomaly, String claim) {
        return new Violation(
                anomaly,
                List.of(),
                List.of(end),
                clients ->
                        List.of(claim, "The first came from %s%s.".formatted(clients.at(begin), Phrases.because(end))));
    }
}
