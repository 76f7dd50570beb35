package bench.workload.file;

import module java.base;
import bench.check.SessionStep;
import bench.history.Op;
import bench.spec.WorkloadSpec.Call;
import bench.workload.Settings;

/** The operations of one session so far. They are all that is needed to run its code again. */
final class SessionLog {

    private final int thread;
    private final List<Op> invocations = new ArrayList<>();

    /** The completion of each invocation, or that invocation itself while it is in flight. */
    private final List<Op> ends = new ArrayList<>();

    /** For how long the session has slept after its last call. */
    private long finalSleepNanos;

    SessionLog(int thread) {
        this.thread = thread;
    }

    void add(Op op) {
        if (op.isInvoke()) {
            invocations.add(op);
        } else {
            ends.removeLast();
        }
        ends.add(op);
    }

    /** Returns the number of calls. */
    int size() {
        return invocations.size();
    }

    SessionStep lastStep() {
        return stepAt(size() - 1);
    }

    private SessionStep stepAt(int position) {
        return SessionStep.in(invocations.get(position).value()).orElseThrow();
    }

    void sleepAtEnd(long nanos) {
        finalSleepNanos = nanos;
    }

    /** Returns the time from which the client's next sleep counts. */
    long idleSinceNanos() {
        return ends.getLast().time() + finalSleepNanos;
    }

    /** @param toCall gets an invocation and its completion */
    List<Call> toCalls(BiFunction<Op, Op, Call> toCall) {
        return IntStream.range(0, size()).mapToObj(i -> toCall.apply(invocations.get(i), ends.get(i))).toList();
    }

    /** Returns a client that repeats these calls of the log, and then has the draws of a further step. */
    Session toSession(LoadedSpec spec, Settings settings, List<Call> calls, SessionStep nextStep) {
        IntFunction<SessionStep> steps = position -> position < size() ? stepAt(position) : nextStep;
        return new Session(spec, Session.Identity.of(settings, thread), steps, Session.Outcomes.recorded(calls));
    }
}
