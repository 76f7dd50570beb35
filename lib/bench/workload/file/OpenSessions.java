package bench.workload.file;

import module java.base;
import bench.check.SessionStep;
import bench.history.Op;
import bench.spec.WorkloadSpec.Call;
import bench.workload.DueCall;
import bench.workload.PlannedCalls;
import bench.workload.Settings;
import bench.workload.generator.Invocation;

/** Follows the operations of one run, and so knows how far each client is in its session, and what it calls next. */
final class OpenSessions implements PlannedCalls {

    private final LoadedSpec spec;
    private final Settings settings;

    /** By thread, the client's latest session. */
    private final Map<Integer, SessionLog> logs = new HashMap<>();

    OpenSessions(LoadedSpec spec, Settings settings) {
        this.spec = spec;
        this.settings = settings;
    }

    /** Returns all sessions of a history in the order in which they began, without the final session. */
    static List<SessionLog> allIn(Calls calls, LoadedSpec spec, Settings settings) {
        OpenSessions sessions = new OpenSessions(spec, settings);
        SequencedSet<SessionLog> all = new LinkedHashSet<>();
        for (Op op : calls.history.clientOps().toList()) {
            int thread = op.process() % settings.concurrency();
            sessions.update(thread, op);
            sessions.latestOf(thread).ifPresent(all::add);
        }
        return List.copyOf(all);
    }

    Optional<SessionLog> latestOf(int thread) {
        return Optional.ofNullable(logs.get(thread));
    }

    @Override
    public void update(int thread, Op op) {
        Optional<SessionStep> step = op.isFinal() ? Optional.empty() : SessionStep.in(op.value());
        if (step.isPresent()) {
            SessionLog log = logFor(thread, step.get());
            log.add(op);
            logs.put(thread, log);
        }
    }

    /** Returns the log of the step's session, which is empty unless that is the client's latest session. */
    private SessionLog logFor(int thread, SessionStep step) {
        return latestOf(thread)
                .filter(log -> log.lastStep().session() == step.session())
                .orElseGet(() -> new SessionLog(thread));
    }

    /** The request in a line of a session only says what was sent when the line was recorded. */
    @Override
    public Optional<DueCall> resolve(int thread, Invocation planned) {
        Optional<SessionStep> step = planned.flags().isEmpty() ? SessionStep.in(planned.value()) : Optional.empty();
        return step.isPresent() ? nextCall(thread, step.get()) : Optional.of(new DueCall(planned, /* nanos= */ 0));
    }

    /** Returns the call that the step's session makes next with these draws, or empty if that session has ended. */
    Optional<DueCall> nextCall(int thread, SessionStep step) {
        SessionLog log = logFor(thread, step);
        Session.Stop stop = runCode(log, step);
        if (stop instanceof Session.Stop.AtEnd(long pauseNanos) && log.size() > 0) {
            log.sleepAtEnd(pauseNanos);
        }
        if (!(stop instanceof Session.Stop.AtCall call)) {
            return Optional.empty();
        }
        if (log.size() == 0 && !call.equals(runCode(log, step))) { // the next run of the code checks any later call
            throw spec.unrepeatableRequests();
        }
        long idleSinceNanos = latestOf(thread).map(SessionLog::idleSinceNanos).orElse(0L);
        return Optional.of(new DueCall(call.toInvocation(spec.messages, step), idleSinceNanos + call.pauseNanos()));
    }

    private Session.Stop runCode(SessionLog log, SessionStep nextStep) {
        // The code gets new records each time, because it may change a list in a reply.
        List<Call> calls = log.toCalls((begin, end) -> Calls.toCall(spec, settings, begin, end));
        Session session = log.toSession(spec, settings, calls, nextStep);
        Session.Stop ended = new Session.Stop.AtEnd(/* pauseNanos= */ 0);
        Session.Stop stop = NullReplies.tolerate(() -> calls, () -> spec.runSession(session), ended);

        if (calls.isEmpty() && stop instanceof Session.Stop.AtFailedCheck(LoadedSpec.Failure failure)) {
            throw new WorkloadException(failure.lines().getFirst(), "require has failed before the first call");
        }
        return stop;
    }
}
