package bench.report.explain.log;

import module java.base;
import bench.finding.Frame;
import bench.finding.NodeError;
import bench.history.Thrown;
import bench.net.Exit;
import bench.net.Header;
import bench.node.NodeFailure;
import bench.report.explain.Run;
import bench.report.explain.trace.Crash;
import bench.run.log.LoggedNodeErrors;

/**
 * What a run has recorded about a node that aborted it. Tells when the node failed, and which exception is to blame.
 *
 * @param lastException the last exception that the node has printed. It need not be the cause of the failure
 * @param events        the last message that the node received before it failed, and the crashes of the run
 */
record CrashEvidence(NodeFailure failure, Optional<LoggedNodeErrors.Printed> lastException, LastEvents events) {

    /** Reads the node's log and the run's journal. */
    static CrashEvidence gather(NodeFailure failure, Run run) {
        Optional<LoggedNodeErrors.Printed> lastException = run.log.lastException(failure.node());
        long exitNanos = failure.exit().map(Exit::nanos).orElse(Long.MAX_VALUE);
        long exceptionNanos = lastException.map(LoggedNodeErrors.Printed::nanos).orElse(Long.MAX_VALUE);
        LastEvents events = run.replay(new LastEvents(failure.node(), Math.min(exitNanos, exceptionNanos)));
        return new CrashEvidence(failure, lastException, events);
    }

    /**
     * Returns when the node logged its exception, if that exception explains the failure. Otherwise returns when the
     * node exited, or empty if it has not exited.
     */
    Optional<Crash> crash() {
        Optional<Crash> logged = lastException.map(printed -> crashLoggedAt(failure.node(), printed.nanos()));
        if (failure.exit().isEmpty()) {
            boolean hasThrown =
                    exceptionInsteadOfAnswer().isPresent() || errorType() == NodeError.Type.THREW_BEFORE_ANSWER;
            return hasThrown ? logged : Optional.empty();
        }
        boolean isExplainedByLog = logged.isPresent() && failure.exit().get().cause().isEmpty();
        return isExplainedByLog ? logged : Optional.of(exitedAt(failure.node(), exitNanos()));
    }

    static Crash crashLoggedAt(String node, long nanos) {
        return new Crash(node, nanos, true);
    }

    private static Crash exitedAt(String node, long nanos) {
        return new Crash(node, nanos, false);
    }

    /**
     * Returns when the node exited. The failure and the journal each have a time for that. In a real-time run, both are
     * only upper bounds, so the earlier one counts.
     */
    long exitNanos() {
        return Math.min(failure.exit().orElseThrow().nanos(), events.crashNanos().orElse(Long.MAX_VALUE));
    }

    /** Returns the frames of the exception that has ended the node or kept it from answering, if there is one. */
    List<Frame> stack() {
        List<Object> values = failure.mistake().values();
        if (!values.isEmpty() && values.getFirst() instanceof Thrown.Origin(List<Frame> stack)) {
            return stack;
        }
        Optional<Thrown> cause = CrashExplainer.hasExited(failure) ? lastThrown() : exceptionInsteadOfAnswer();
        return cause.map(Thrown::stack).orElse(List.of());
    }

    /**
     * Returns the exception that explains why the node did not answer a request such as {@code init}. The node must
     * have printed it after that request, or it must have ended a thread before any message arrived.
     */
    Optional<Thrown> exceptionInsteadOfAnswer() {
        boolean isAnswerMissing =
                errorType() == NodeError.Type.NO_ANSWER || errorType() == NodeError.Type.NO_ANSWER_AFTER_REQUEST;
        if (!isAnswerMissing || lastException.isEmpty()) {
            return Optional.empty();
        }
        Optional<LastEvents.Received> last = events.lastReceived();
        if (last.isEmpty()) {
            return lastThrown().filter(exception -> exception.fate() == Thrown.Fate.ENDED_THREAD);
        }
        boolean followsRequest = Header.of(last.get().message().body()).type().equals(unansweredRequestType());
        return followsRequest ? lastThrown() : Optional.empty();
    }

    private Optional<Thrown> lastThrown() {
        return lastException.map(printed -> printed.exception().get());
    }

    NodeError.Type errorType() {
        return failure.mistake().type();
    }

    /** Returns the type of the request that the node did not answer. Call this only for such a failure. */
    Object unansweredRequestType() {
        return failure.mistake().values().getFirst();
    }
}
