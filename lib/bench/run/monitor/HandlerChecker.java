package bench.run.monitor;

import module java.base;
import bench.check.Violation;
import bench.history.Attribution;
import bench.history.Body;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Thrown;
import bench.net.Message;
import bench.net.ReplyLinker;
import bench.run.TestOptions;
import bench.run.log.LogReader;
import bench.run.log.LostReplies;
import bench.run.log.Occurrence;
import bench.run.log.Occurrence.Effect;
import bench.run.result.RunResult;

/**
 * Fails a run in which a bug in a handler has made a client's request fail.
 *
 * <p>This class reads the exceptions and the ends of operations from the journal, and passes them to two independent
 * checks. The {@link ExceptionChecker} is for runs without faults, and for runs that tolerate failed requests. The
 * {@link ConcurrentModificationChecker} is for all runs.
 */
public final class HandlerChecker implements Journal {

    private final boolean checksHandlers;
    private final boolean toleratesFailedRequests;

    private final LogReader reader = new LogReader();
    private final LostReplies replies = new LostReplies();
    private final ExceptionChecker exceptions;
    private final ConcurrentModificationChecker races = new ConcurrentModificationChecker(replies);

    /** The body of each client's latest request. An operation may consist of requests of several types. */
    private final Map<String, Body> lastRequestByClient = new HashMap<>();

    public HandlerChecker(TestOptions options) {
        this.checksHandlers = options.rules().checksHandlers();
        this.toleratesFailedRequests = options.rules().toleratesFailedRequests();
        this.exceptions = new ExceptionChecker(replies, options);
    }

    /** Returns the journal that must get the events of the run. It does no more work than the run's rules need. */
    public Journal journal() {
        return checksHandlers ? new ReplyLinker(this) : this;
    }

    @Override
    public void record(long nanos, Event event) {
        replies.record(nanos, event); // first, because both checks ask it about the same event
        if (checksHandlers) {
            exceptions.noteEvent(nanos, event);
        }
        races.noteEvent(event);

        switch (event) {
            case Event.Send send when Message.isClient(send.src()) -> lastRequestByClient.put(send.src(), send.body());
            case Event.Log log -> noteLogLine(nanos, log);
            case Event.Operation operation when !operation.op().isInvoke() -> noteOperationEnd(operation);
            default -> {}
        }
    }

    private void noteLogLine(long nanos, Event.Log log) {
        // The simulator attaches a race's exception to its event, so the check for races alone parses no other line.
        if (!checksHandlers && log.thrown().isEmpty()) {
            return;
        }
        Optional<Supplier<Thrown>> reported = reader.read(nanos, log, _ -> {});
        if (reported.isEmpty()) {
            return;
        }

        NodeException exception = newException(nanos, log, reported.get());
        races.noteException(exception, log.attribution().task());
        if (checksHandlers) {
            exceptions.noteException(exception);
        }
    }

    private NodeException newException(long nanos, Event.Log log, Supplier<Thrown> withLaterFrames) {
        Thrown thrown = withLaterFrames.get();
        Attribution attribution = replies.completeAttribution(nanos, log.node(), log.attribution());
        Effect effect = thrown.fate() == Thrown.Fate.PRINTED ? Effect.PRINTED : Effect.ENDED_TASK;
        return new NodeException(new Occurrence(log.node(), nanos, attribution, effect), thrown, withLaterFrames);
    }

    private void noteOperationEnd(Event.Operation operation) {
        Op end = operation.op();
        Body lastRequest = lastRequestByClient.remove(operation.client());
        String requestType = lastRequest == null || end.isOk() ? end.f() : lastRequest.type();
        EndedOperation ended = new EndedOperation(end, operation.node(), requestType);

        if (checksHandlers) {
            exceptions.noteEnd(ended);
        }
        races.noteEnd(ended);
    }

    /**
     * Returns the result with the first violation, or else with a warning about an exception that only its text
     * excuses. A data race comes before any other violation.
     */
    public RunResult complete(RunResult run) {
        Optional<Violation> violation = races.violation().or(exceptions::violation);
        boolean isBroken = run.failure().isPresent() && !run.wasCutShort();
        if (violation.isEmpty() || isBroken) {
            return exceptions.warning().map(run::with).orElse(run);
        }

        // If other checks look at failed requests, they say more about them, such as which reply was expected.
        boolean isMainFailure = races.violation().isPresent() || toleratesFailedRequests || run.wasCutShort();
        return isMainFailure ? run.failedBy(violation.get()) : run.alsoFailedBy(violation.get());
    }
}
