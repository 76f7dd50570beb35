package bench.report.explain.log;

import module java.base;
import bench.finding.Frame;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.Thrown;
import bench.net.Exit;
import bench.node.NodeFailure;
import bench.report.explain.Run;
import bench.report.explain.trace.Crash;
import bench.report.index.LinkedMessage;
import bench.report.index.Moment;
import bench.report.index.RunIndex;
import bench.run.log.LoggedNodeErrors;

/**
 * What a run has recorded about a node that aborted it. Tells when the node failed, and which exception is to blame.
 *
 * @param lastException the last exception that the node has printed. It need not be the cause of the failure
 * @param lastReceived  the last message that arrived at the node before it failed
 * @param crashNanos    when the bench noticed that the node had crashed; empty if it has not crashed
 */
record CrashEvidence(
        NodeFailure failure,
        Optional<LoggedNodeErrors.Printed> lastException,
        Optional<LinkedMessage> lastReceived,
        Optional<Long> crashNanos) {

    static CrashEvidence gather(NodeFailure failure, Run run) {
        Optional<LoggedNodeErrors.Printed> lastException = run.log.lastException(failure.node());
        Optional<Moment> crash =
                run.index.nodeChanges(Event.State.CRASHED).stream()
                        .filter(change -> change.event().node().equals(failure.node()))
                        .map(RunIndex.Timed::moment)
                        .findFirst();

        // Messages keep arriving until the bench notices the failure, but the node no longer reads them.
        long exitNanos = failure.exit().map(Exit::nanos).orElse(Long.MAX_VALUE);
        long exceptionNanos = lastException.map(LoggedNodeErrors.Printed::nanos).orElse(Long.MAX_VALUE);
        long failureNanos = Math.min(exitNanos, exceptionNanos);
        Predicate<Moment> isInTime =
                arrival -> arrival.nanos() <= failureNanos && (crash.isEmpty() || arrival.isBefore(crash.get()));
        Optional<LinkedMessage> lastReceived =
                run.index.messages().stream()
                        .filter(message -> message.dest().equals(failure.node()))
                        .filter(message -> message.arrival().filter(isInTime).isPresent())
                        .max(Comparator.comparingLong(message -> message.arrival().orElseThrow().position()));
        return new CrashEvidence(failure, lastException, lastReceived, crash.map(Moment::nanos));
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

    private static Crash crashLoggedAt(String node, long nanos) {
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
        return Math.min(failure.exit().orElseThrow().nanos(), crashNanos.orElse(Long.MAX_VALUE));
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
        if (lastReceived.isEmpty()) {
            return lastThrown().filter(exception -> exception.fate() == Thrown.Fate.ENDED_THREAD);
        }
        boolean followsRequest = lastReceived.get().type().equals(unansweredRequestType());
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
