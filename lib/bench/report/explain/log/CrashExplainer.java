package bench.report.explain.log;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.Thrown;
import bench.net.Exit;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.Explanation.Sentences;
import bench.report.explain.Run;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Crash;
import bench.report.index.LinkedMessage;
import bench.report.index.Moment;
import bench.report.index.RunIndex;
import bench.run.log.LoggedNodeErrors;
import bench.run.log.SourceLocation;

/**
 * Explains why a node has aborted a run, for example by crashing or by not answering {@code init}. The evidence is the
 * exception in the node's log, and the last message that the node received.
 */
public final class CrashExplainer implements Abort {

    /** The limit for the list of other nodes that have crashed, which keeps the sentence short in a large cluster. */
    private static final int MAX_NAMED_NODES = 2;

    private final NodeFailure failure;
    private final RunIndex index;
    private final String wholeLog;
    private final Optional<String> startHint;

    /** The last exception that the node has printed. It need not be the cause of the failure. */
    private final Optional<LoggedNodeErrors.Printed> lastException;

    /** When the bench noticed that the node had crashed; empty if it has not crashed. */
    private final Optional<Moment> noticedCrash;

    /** The last message that arrived at the node before it failed. */
    private final Optional<LinkedMessage> lastReceived;

    /**
     * @param log       the end of the node's log
     * @param startHint what is wrong with how the program was started, if that is known. It replaces any other hint
     */
    public CrashExplainer(NodeFailure failure, Run run, String log, Optional<String> startHint) {
        this.failure = failure;
        this.index = run.index;
        this.wholeLog = log;
        this.startHint = startHint;
        this.lastException = run.log.lastException(failure.node());
        this.noticedCrash =
                index.nodeChanges(Event.State.CRASHED).stream()
                        .filter(change -> change.event().node().equals(failure.node()))
                        .map(RunIndex.Timed::moment)
                        .findFirst();
        this.lastReceived =
                index.messages().stream()
                        .filter(message -> message.dest().equals(failure.node()))
                        .filter(message -> message.arrival().filter(this::isBeforeFailure).isPresent())
                        .max(Comparator.comparingLong(message -> message.arrival().orElseThrow().position()));
    }

    // ---- when the node failed, and which exception is to blame ----

    /** Messages keep arriving until the bench notices the failure, but the node no longer reads them. */
    private boolean isBeforeFailure(Moment arrival) {
        long exitNanos = failure.exit().map(Exit::nanos).orElse(Long.MAX_VALUE);
        long exceptionNanos = lastException.map(LoggedNodeErrors.Printed::nanos).orElse(Long.MAX_VALUE);
        boolean isUnnoticed = noticedCrash.isEmpty() || arrival.isBefore(noticedCrash.get());
        return isUnnoticed && arrival.nanos() <= Math.min(exitNanos, exceptionNanos);
    }

    /** Whether the node has ended by itself. */
    private boolean hasExited() {
        return failure.kind() == NodeFailure.Kind.CRASH;
    }

    @Override
    public Finding finding() {
        List<Frame> stack = new ArrayList<>(stack());
        if (hasExited()) {
            stack.addAll(LastWords.stackFrames(wholeLog)); // an exception keeps only the frames logged next to it
        }
        List<Long> lastMessage = lastReceived.map(LinkedMessage::id).stream().toList();
        return failure.toFinding().withStack(stack).withEvidence(List.of(), lastMessage);
    }

    /**
     * Returns when the node logged its exception, if that exception explains the failure. Otherwise returns when the
     * node exited, or empty if it has not exited.
     */
    @Override
    public Optional<Crash> crash() {
        Optional<Crash> logged =
                lastException.map(printed -> new Crash(failure.node(), printed.nanos(), Crash.Sign.LOGGED_EXCEPTION));
        if (!hasExited()) {
            boolean hasThrown =
                    exceptionInsteadOfAnswer().isPresent() || errorType() == NodeError.Type.THREW_BEFORE_ANSWER;
            return hasThrown ? logged : Optional.empty();
        }
        boolean isExplainedByLog = logged.isPresent() && failure.exit().orElseThrow().cause().isEmpty();
        return isExplainedByLog ? logged : Optional.of(new Crash(failure.node(), exitNanos(), Crash.Sign.EXIT));
    }

    /**
     * Returns when the node exited. The failure and the journal each have a time for that. In a real-time run, both are
     * only upper bounds, so the earlier one counts.
     */
    private long exitNanos() {
        return Math.min(failure.exit().orElseThrow().nanos(), noticedCrash.map(Moment::nanos).orElse(Long.MAX_VALUE));
    }

    /** Returns the frames of the exception that has ended the node or kept it from answering, if there is one. */
    private List<Frame> stack() {
        List<Object> values = failure.mistake().values();
        if (!values.isEmpty() && values.getFirst() instanceof Thrown.Origin(List<Frame> stack)) {
            return stack;
        }
        Optional<Thrown> cause = hasExited() ? lastThrown() : exceptionInsteadOfAnswer();
        return cause.map(Thrown::stack).orElse(List.of());
    }

    /**
     * Returns the exception that explains why the node did not answer a request such as {@code init}. The node must
     * have printed it after that request, or it must have ended a thread before any message arrived.
     */
    private Optional<Thrown> exceptionInsteadOfAnswer() {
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

    private NodeError.Type errorType() {
        return failure.mistake().type();
    }

    /** Returns the type of the request that the node did not answer. Call this only for such a failure. */
    private Object unansweredRequestType() {
        return failure.mistake().values().getFirst();
    }

    // ---- the sentences ----

    /** Says what has happened, which message came last, and which other nodes have crashed. */
    @Override
    public Sentences explain(List<SourceExcerpt> code) {
        List<String> log = LastWords.linesToShow(wholeLog);
        boolean hasCrashed = noticedCrash.isPresent() && hasExited();
        List<String> otherCrashedNodes =
                index.nodeChanges(Event.State.CRASHED).stream()
                        .map(change -> change.event().node())
                        .filter(node -> !node.equals(failure.node()))
                        .toList();

        List<String> text = new ArrayList<>(describeFailure(log, hasCrashed));
        lastReceived.ifPresent(received -> text.add(describeLastMessage(received, hasCrashed)));
        if (hasCrashed && !otherCrashedNodes.isEmpty()) {
            text.add("%s crashed, too.".formatted(Nouns.list(otherCrashedNodes, MAX_NAMED_NODES)));
        }

        List<String> hints = startHint.isPresent() ? List.of(startHint.get()) : hints(log, code);
        boolean quotesFrame = hasExited() && !code.isEmpty();
        List<String> shownLog = quotesFrame ? LastWords.linesToShowWithFrame(wholeLog, code.getFirst().frame()) : log;
        return new Sentences(text.getFirst(), text, hints, /* value= */ "", shownLog);
    }

    /** Returns the title, and possibly a second sentence, from the best evidence that there is. */
    private List<String> describeFailure(List<String> log, boolean hasCrashed) {
        Optional<String> cause = findCause(log);
        if (hasCrashed && cause.isPresent()) {
            return List.of("%s crashed: %s".formatted(failure.node(), cause.get()), describeExit());
        }
        Optional<Thrown> exception = exceptionInsteadOfAnswer();
        if (exception.isPresent()) {
            return describeMissingAnswer(exception.get());
        }
        String title = failure.node() + " " + failure.reason();
        if (errorType() == NodeError.Type.THREW_BEFORE_ANSWER) {
            return List.of(title); // the reason already quotes the exception
        }

        boolean isUnexplainedExit = failure.exit().isPresent() && failure.exit().get().isUnexplained();
        if (isUnexplainedExit) {
            title += LastWords.lastLine(log).map(line -> " after it logged: " + line).orElse("");
        }
        return cause.isPresent() ? List.of(title, "It had logged: " + cause.get()) : List.of(title);
    }

    /** Returns what ended an in-process node, or else the last printed exception, or else the last logged error. */
    private Optional<String> findCause(List<String> log) {
        return failure.exit()
                .flatMap(Exit::cause)
                .or(() -> lastException.map(printed -> Phrases.plain(printed.text().strip())))
                .or(() -> LastWords.lastError(log));
    }

    /** Says how and when the node exited. Another thread can keep a process alive long after its exception. */
    private String describeExit() {
        String how = failure.exit().orElseThrow().describeWithoutCause();
        String crashTime = Times.seconds(crash().orElseThrow().nanos());
        String exitTime = Times.seconds(exitNanos());
        if (crashTime.equals(exitTime)) {
            return "It %s at %s.".formatted(how, exitTime);
        }
        return "It logged that at %s, and %s at %s.".formatted(crashTime, how, exitTime);
    }

    private List<String> describeMissingAnswer(Thrown exception) {
        String title =
                "%s threw an exception, and did not answer %s: %s"
                        .formatted(failure.node(), unansweredRequestType(), Phrases.plain(exception.text()));
        boolean mayHaveRecovered = exception.fate() == Thrown.Fate.PRINTED && errorType() == NodeError.Type.NO_ANSWER;
        if (mayHaveRecovered) {
            return List.of(title, "If it has recovered from that, its answer may still be in an output buffer.");
        }
        return List.of(title);
    }

    private String describeLastMessage(LinkedMessage last, boolean hasCrashed) {
        String subject = hasCrashed ? "The last message before the crash" : "The last message that it received";
        String sender = Message.isClient(last.src()) ? "a client" : last.src();
        String body = Phrases.plain(index.body(last).text());
        long nanos = last.arrival().orElseThrow().nanos();
        return "%s came from %s at %s: %s".formatted(subject, sender, Times.seconds(nanos), body);
    }

    /** Returns the known cause of the logged error, and the line at which the node failed unless its code is shown. */
    private List<String> hints(List<String> log, List<SourceExcerpt> code) {
        String logText = String.join("\n", log);
        List<String> hints = new ArrayList<>();
        LoggedNodeErrors.cause(logText).ifPresent(hints::add);

        Optional<SourceLocation> location = SourceLocation.innermostIn(logText);
        if (location.isPresent() && code.isEmpty()) {
            String format = "Begin with line %d of %s: that is where it failed.";
            hints.add(format.formatted(location.get().line(), location.get().file()));
        }
        return hints;
    }
}
