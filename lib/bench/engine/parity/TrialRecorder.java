package bench.engine.parity;

import module java.base;
import bench.check.Violation.Clients;
import bench.engine.parity.Problem.Type;
import bench.engine.parity.Trial.Flag;
import bench.engine.parity.Trial.Outcome;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.Journal;
import bench.history.OpError;
import bench.history.Thrown;
import bench.history.TimeoutMatcher;
import bench.node.NodeFailure;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;
import bench.run.result.RunResult;
import bench.workload.model.Exchange;

/**
 * Builds a {@link Trial}, the list of what went wrong after one start of a program's nodes. It learns of replies from
 * the {@link TrialClient}, and of crashes and logged exceptions from the run's journal.
 *
 * <p>It is thread-safe, so that one thread can read the trial so far while others record.
 */
final class TrialRecorder implements Journal {

    /** Matches what Java prints if it cannot start on this machine, or with its options. */
    private static final Pattern JVM_START_FAILURE =
            Pattern.compile("initialization of VM|insufficient memory|Could not create the Java Virtual Machine");

    /** The node errors that only say that a reply is missing. They do not count as a crash. */
    private static final Set<NodeError.Type> MISSING_REPLY_ERRORS =
            Set.of(
                    NodeError.Type.NO_ANSWER,
                    NodeError.Type.UNUSABLE_ANSWER,
                    NodeError.Type.UNFINISHED_ANSWER,
                    NodeError.Type.NO_ANSWER_AFTER_REQUEST,
                    NodeError.Type.NOT_STARTED);

    /** A real process must answer all the requests that a simulated node answers in its first half second. */
    private static final long EARLY_REPLY_NANOS = 500_000_000;

    /** A process answers in real time. So once the simulated handlers have taken this long, it need answer no more. */
    private static final long MAX_HANDLER_NANOS = 3_500_000_000L;

    private final LogReader logs = new LogReader();
    private final List<Outcome> earlierOutcomes = new ArrayList<>();
    private final Set<Flag> flags = EnumSet.noneOf(Flag.class);
    private final Set<String> answeredTypes = new HashSet<>();

    // The request in flight, and what has happened since it was sent.
    private String currentType = "init";
    private final List<Problem> currentProblems = new ArrayList<>();
    private final Set<String> currentTimeouts = new HashSet<>();

    /** The line that describes the latest exception which only the simulator has seen, or "" if there is none. */
    private String hiddenException = "";

    // Trial documents these two. A real process must at least start, which counts as a progress of 1.
    private int progress;
    private int requiredProgress = 1;

    /** The time that the nodes have taken for all their expected replies. */
    private long handlerNanos;

    /** Returns the trial as far as it has got. */
    synchronized Trial trialSoFar() {
        List<Outcome> outcomes = Stream.concat(earlierOutcomes.stream(), Stream.of(currentOutcome())).toList();
        Trial trial = new Trial(outcomes, progress, Math.min(progress, requiredProgress), Set.copyOf(flags));
        // When the simulator stops a node that hangs, the journal reports a crash, but the node has not crashed.
        return trial.has(Flag.HUNG) ? trial.without(Type.CRASH) : trial;
    }

    private Outcome currentOutcome() {
        return new Outcome(List.copyOf(currentProblems), Set.copyOf(currentTimeouts));
    }

    /**
     * Records crashes and log lines. A change of a node's state has a reason only if the node has crashed or gone
     * <em>deaf</em>: it has printed an invalid line, and the network ignores it from then on.
     */
    @Override
    public synchronized void record(long nanos, Event event) {
        if (event instanceof Event.NodeChange(_, Event.State state, String why) && why != null) {
            addProblem(Type.CRASH, "", state == Event.State.DEAF ? "goes deaf, because " + why : why);
        } else if (event instanceof Event.Log log) {
            Optional<Thrown> exception = logs.readJava(nanos, log);
            if (exception.isPresent()) {
                recordException(exception.get(), HelperLine.stripTags(log.line()));
            }
            if (JVM_START_FAILURE.matcher(log.line()).find()) {
                flags.add(Flag.JVM_DID_NOT_START);
            }
        }
    }

    /**
     * Records an exception. One that stands for an error reply from a service or a peer is ignored: such errors are
     * part of a correct run, and the node's own reply shows how it has handled them.
     */
    private void recordException(Thrown thrown, String logLine) {
        String subject = thrown.place() + thrown.type();
        if (thrown.fate().isSeenOnlyBySimulator()) {
            flags.add(Flag.HIDDEN_EXCEPTION);
            hiddenException = logLine;
        } else if (TimeoutMatcher.STRICT.matches(thrown)) {
            currentTimeouts.add(subject);
        } else if (!thrown.isRpcError()) {
            String text = thrown.fate() == Thrown.Fate.PRINTED ? thrown.text() : logLine;
            addProblem(Type.LOGGED_EXCEPTION, subject, "logs: " + text);
        }
    }

    /** Adds a problem to the current request, unless that request has it already. */
    private void addProblem(Type type, String subject, String text) {
        Problem problem = new Problem(type, subject, progress, text);
        if (currentProblems.stream().noneMatch(problem::isSameAs)) {
            currentProblems.add(problem);
        }
    }

    /** Records that all nodes have started, which is the first step of progress. */
    synchronized void nodesStarted() {
        progress++;
    }

    /** Ends the outcome of the previous request, and begins that of the next. */
    synchronized void requestSent(String type) {
        earlierOutcomes.add(currentOutcome());
        currentProblems.clear();
        currentTimeouts.clear();
        currentType = type;
    }

    /**
     * Records that the current request has got its expected reply.
     *
     * <p>This may raise the progress that is required of a real process. The process must answer the early requests and
     * the first request of each type. It must also answer the request that follows each of these, because that request
     * may read what the earlier one has written. Slow handlers would make that take minutes, so it has a budget.
     */
    synchronized void replyAccepted(Exchange exchange) {
        progress++;
        boolean isFirstOfType = answeredTypes.add(currentType);
        handlerNanos += exchange.end().time() - exchange.request().nanos();
        if (isFirstOfType && handlerNanos > MAX_HANDLER_NANOS) {
            flags.add(Flag.TOO_SLOW_TO_COMPARE);
        } else if (isFirstOfType || exchange.end().time() <= EARLY_REPLY_NANOS) {
            requiredProgress = progress + 1;
        }
    }

    /**
     * Records the end of the requests.
     *
     * @param wasAccepted true if all requests have got their expected replies, false if the last one has not
     */
    synchronized void requestsEnded(Exchange last, boolean wasAccepted) {
        if (wasAccepted) {
            flags.add(Flag.COMPLETE);
            return;
        }
        String text = "answers " + currentType + " with " + last.describeReply(Clients.BY_PROCESS);
        if (last.isAnswered()) {
            addProblem(Type.WRONG_REPLY, currentType, "wrongly " + text);
        } else if (showsBug(last.end().error())) {
            addProblem(Type.ERROR_REPLY, currentType, text);
        }
    }

    /** Whether an error is a reply that no correct node sends. One that reports a timeout may be due to chance. */
    private static boolean showsBug(OpError error) {
        return error instanceof OpError.Reply(int code, String text)
                && OpError.HANDLER_ERROR_CODES.contains(code)
                && !TimeoutMatcher.STRICT.matches(text);
    }

    /**
     * Records that the nodes' timers have had time to fire.
     *
     * @param repeated the last request, which was sent once more after that time
     */
    synchronized void waitedForTimers(Exchange repeated) {
        flags.add(Flag.WAITED_FOR_TIMERS);
        if (repeated.isAnswered()) {
            answeredTypes.add(currentType);
        }
    }

    /** Records the node failure that has ended the run, if there is one. */
    synchronized void runEnded(RunResult run) {
        if (run.wasStopped()) {
            flags.add(Flag.HUNG);
            return;
        }
        Optional<NodeFailure> failure = run.failure();
        if (failure.isPresent() && !MISSING_REPLY_ERRORS.contains(failure.get().mistake().type())) {
            addProblem(Type.CRASH, "", failure.get().reason());
        }
    }

    /**
     * Records a problem if the trial has ended with an unanswered request, and there is evidence of a bug: the nodes
     * have thrown a hidden exception, or have never answered a request of this type.
     */
    synchronized void recordUnanswered() {
        if (flags.contains(Flag.COMPLETE) || trialSoFar().hasFailed()) {
            return;
        }
        if (flags.contains(Flag.HIDDEN_EXCEPTION)) {
            addProblem(Type.UNANSWERED, currentType, "does not serve " + currentType + " after " + hiddenException);
        } else if (!answeredTypes.contains(currentType)) {
            addProblem(Type.UNANSWERED, currentType, "never succeeds with " + currentType);
        }
    }
}
