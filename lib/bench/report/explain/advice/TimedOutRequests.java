package bench.report.explain.advice;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.history.Op;
import bench.report.explain.Run;

/** Tells of the requests that have timed out in a valid run, so that its pass does not hide them. */
public final class TimedOutRequests {
    private TimedOutRequests() {}

    /**
     * Returns a note with the number of these requests, and with the line at which the first one was waiting.
     *
     * @param replay returns what the nodes did for the operations of a finding, or nothing if that cannot be recorded
     */
    public static Optional<Finding> noteOn(Run run, Function<Finding, List<Turn>> replay) {
        List<Op> timedOut = run.history.ops().stream().filter(Run::wasGivenUp).toList();
        for (Op failed : timedOut) {
            Optional<OverdueRequest> overdue = OverdueRequest.of(failed, run);
            if (overdue.isPresent()) {
                Finding note =
                        Finding.of(Code.REQUESTS_TIMED_OUT)
                                .at(overdue.get().request().dest(), failed.time())
                                .withEvidence(List.of(failed.index()), List.of())
                                .with("timeouts", timedOut.size())
                                .with("requests", run.history.ops().stream().filter(Op::isInvoke).count())
                                .with("type", overdue.get().request().type());
                return Optional.of(note.with("wait", describeWait(overdue.get(), replay.apply(note))));
            }
        }
        return Optional.empty();
    }

    /** Returns a phrase such as {@code waited for n1 at broadcast.java:41}, with as much as is known. */
    private static String describeWait(OverdueRequest overdue, List<Turn> turns) {
        Optional<String> peer = overdue.awaitedPeer(turns).or(overdue::unconfirmedPeer);
        Optional<Frame> line = overdue.lastLine(turns);
        if (peer.isEmpty() && line.isEmpty()) {
            return "got no reply in time";
        }
        return "waited" + peer.map(" for "::concat).orElse("") + line.map(Frame::place).map(" at "::concat).orElse("");
    }
}
