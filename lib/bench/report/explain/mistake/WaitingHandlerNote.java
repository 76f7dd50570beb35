package bench.report.explain.mistake;

import module java.base;
import bench.check.Phrases;
import bench.engine.replay.Turn;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Cause;
import bench.history.FaultType.Property;
import bench.history.Op;
import bench.history.OpError;
import bench.report.explain.Run;
import bench.report.explain.ViolationDetail;
import bench.report.index.LinkedMessage;
import bench.run.TestOptions;

/**
 * Advises a node to reply first, if a client's {@code broadcast} has timed out while its handler waited for a peer.
 *
 * <p>Other workloads get no such advice, because their nodes may need a majority before they reply. So may a node of
 * broadcast that can be killed: the value that it has acknowledged must survive it.
 *
 * @param test  the options of the whole test, of which the run may be a part without faults
 * @param turns what the nodes did in the run's replay
 */
public record WaitingHandlerNote(Run run, TestOptions test, boolean usesHelper, List<Turn> turns) {

    /** The error code with which a node itself reports a timeout, as the helper does. */
    private static final int TIMEOUT_CODE = 0;

    /**
     * Returns the note on a failure, or no lines if the run does not show this mistake.
     *
     * @param findings all that the run has, the most important first
     */
    public List<String> linesFor(Finding failure, List<Finding> findings) {
        Optional<Op> failed = failedOperation(failure, findings);
        if (!test.workload().equals("broadcast") || hasKills() || failed.isEmpty()) {
            return List.of();
        }
        Optional<PeerCalls> calls = PeerCalls.during(failed.get(), run);
        if (calls.isEmpty() || !isTimedOutBroadcast(failed.get(), calls.get().request())) {
            return List.of();
        }

        Optional<HandlerWaits> handler = usesHelper ? HandlerWaits.find(calls.get(), turns) : Optional.empty();
        if (handler.isPresent()) {
            return handler.get().awaitedPeer().map(this::describeWait).orElse(List.of());
        }
        return calls.get().clearlyAwaitedCall().map(this::describeCall).orElse(List.of());
    }

    private boolean hasKills() {
        if (test.hasPlan()) {
            return test.plan().faults().stream().anyMatch(change -> change.fault().has(Property.LOSES_MEMORY));
        }
        return test.killsNodes();
    }

    /** Returns the completion of the operation that has failed. For an uncaught timeout, another finding has it. */
    private static Optional<Op> failedOperation(Finding failure, List<Finding> findings) {
        List<Finding> candidates = failure.is(Code.UNCAUGHT_TIMEOUT) ? findings : List.of(failure);
        return candidates.stream()
                .flatMap(finding -> finding.detail(ViolationDetail.class).flatMap(ViolationDetail::failedOp).stream())
                .findFirst();
    }

    /** Whether the client or the node has given up waiting. A node may do that with any error, once a timer fires. */
    private boolean isTimedOutBroadcast(Op end, LinkedMessage request) {
        if (!request.type().equals("broadcast")) {
            return false;
        }
        if (end.error() instanceof OpError.Reply(int code, _)) {
            Optional<Cause> causeOfReply = request.reply().map(reply -> reply.attribution().cause());
            return code == TIMEOUT_CODE || causeOfReply.equals(Optional.of(Cause.TIMER));
        }
        return end.error() instanceof OpError.Timeout;
    }

    private List<String> describeWait(String peer) {
        return List.of("The handler was waiting for %s. %s".formatted(peer, advice()));
    }

    /** Describes only the messages, for a program whose replay does not show what a handler waits for. */
    private List<String> describeCall(LinkedMessage call) {
        String fact = "%s had passed the value on in \"%s\", and %s had not confirmed it yet.";
        return List.of(fact.formatted(call.src(), Phrases.plain(call.type()), call.dest()), advice());
    }

    private String advice() {
        String where = usesHelper ? "node.after(0, …)" : "the background";
        return "Reply first, and pass the value on in " + where + ".";
    }
}
