package bench.course;

import module java.base;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.NodeError;
import bench.history.Op;
import bench.history.OpError;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Retries;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.Flow;
import bench.run.result.Judge;

/**
 * Lists the facts about a test's first error by which {@link Directions} chooses its advice. A fact is a keyword such
 * as {@code timed-out}. The header of {@code directions.txt} defines each keyword.
 */
final class FailureFacts {

    /** The error code with which a store refuses a compare-and-set. */
    private static final String PRECONDITION_FAILED = "22";

    /** The error code with which a node itself reports a timeout, as the helper does. */
    private static final int TIMEOUT = 0;

    private FailureFacts() {}

    /** Returns the facts of an error, and of the notes which say that its test ran in a weaker way. */
    static Set<String> of(Explanation error, List<Explanation> fallbacks) {
        Set<String> facts = new HashSet<>();
        switch (error.finding().detail()) {
            case ViolationDetail detail when detail.failedOp().isPresent() -> facts.addAll(ofFailedRequest(detail));
            case ViolationDetail detail -> {
                facts.addAll(mishapsIn(error));
                facts.addAll(ofWrongAnswerOrLimit(detail));
            }
            case NodeFailure failure when leavesInitUnanswered(failure.mistake()) -> facts.add("no-init");
            default -> facts.addAll(mishapsIn(error));
        }
        if (error.finding().nodes().size() == 1) {
            facts.add("one-node");
        }
        if (fallbacks.stream().anyMatch(note -> note.finding().detail() == Detail.Plain.FAILS_ONLY_AS_PROCESS)) {
            facts.add("only-as-process");
        }
        return facts;
    }

    private static boolean leavesInitUnanswered(NodeError error) {
        boolean isUnanswered =
                error.type() == NodeError.Type.NO_ANSWER || error.type() == NodeError.Type.NO_ANSWER_AFTER_REQUEST;
        return isUnanswered && error.values().getFirst().equals("init");
    }

    /** Returns the names of the {@link Flow.Mishap mishaps} in an error's trace, such as {@code dropped}. */
    private static List<String> mishapsIn(Explanation error) {
        return error.trace().steps().stream()
                .flatMap(step -> step.flow().flatMap(Flow::mishap).stream())
                .map(Finding::nameOf)
                .toList();
    }

    /**
     * Returns the facts of a request that has ended with an error. A request can fail for many reasons, so the mishaps
     * in its trace do not count. Only its own retries do.
     */
    private static Set<String> ofFailedRequest(ViolationDetail detail) {
        Set<String> facts = new HashSet<>();
        OpError error = detail.failedOp().orElseThrow().error();
        boolean hasNodeGivenUp = error instanceof OpError.Reply(int code, _) && code == TIMEOUT;
        if (hasNodeGivenUp || error instanceof OpError.Timeout) {
            facts.add("timed-out");
        }
        if (detail.retries().filter(FailureFacts::isEndlessCas).isPresent()) {
            facts.add("endless-cas");
        }
        return facts;
    }

    /** Whether a compare-and-set was refused again and again, although no other operation competed with it. */
    private static boolean isEndlessCas(Retries retries) {
        return retries.error().equals(PRECONDITION_FAILED) && retries.rivals() == 0;
    }

    private static Set<String> ofWrongAnswerOrLimit(ViolationDetail detail) {
        Set<String> facts = new HashSet<>();
        List<Op> proof = detail.violation().operations();
        // In the quiet run, the value of an operation is the whole reply.
        if (!proof.isEmpty() && proof.getLast().value() instanceof Map<?, ?> reply) {
            facts.add(String.valueOf(reply.get("type")));
        }
        detail.missedValueProgress().map(Finding::nameOf).ifPresent(facts::add); // how far a missed value got
        if (detail.isStaleRead()) {
            facts.add("stale-read");
        }
        if (detail.needsOtherNodes()) {
            facts.add("between-nodes");
        }
        if (detail.violation().anomaly().equals(Judge.LIMITS)) {
            facts.add(detail.violation().values().contains(Judge.MSGS_PER_OP) ? "msgs-per-op" : "latency");
        }
        return facts;
    }
}
