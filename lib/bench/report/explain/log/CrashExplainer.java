package bench.report.explain.log;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.finding.NodeError;
import bench.history.Thrown;
import bench.net.Exit;
import bench.net.Header;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Crash;
import bench.run.log.LogReader;
import bench.run.log.LoggedNodeErrors;
import bench.run.log.SourceLocation;

/**
 * Explains why a node has aborted a run, for example by crashing or by not answering {@code init}. The evidence is the
 * exception in the node's log, and the last message that the node received.
 *
 * <p>The bench puts a time before each line of a log, as in {@code 0.007 s  Error: boom}.
 */
public final class CrashExplainer {

    /** Matches a logged error that is no exception, such as {@code Error: boom} when Rust's main returns an error. */
    private static final Pattern ERROR_LINE = Pattern.compile("\\S+ s {2}(?<error>(?i:error|fatal): .*)");

    /** Matches the bench's time before a line, and that of Go's logger, such as {@code 2024/01/31 12:00:00}. */
    private static final Pattern TIMESTAMPS = Pattern.compile("^\\S+ s {2}(?:[\\d/]{10} [\\d:.]+ )?");

    /** The beginning of the hint that names the line at which the node failed. */
    private static final String LINE_HINT_PREFIX = "Begin with line ";

    /** The limit for the list of other nodes that have crashed, which keeps the sentence short in a large cluster. */
    private static final int MAX_NAMED_NODES = 2;

    private final NodeFailure failure;

    /** The last exception that the node has printed. */
    private final Optional<LoggedNodeErrors.Printed> lastException;

    private final LastEvents events;

    private CrashExplainer(NodeFailure failure, Run run) {
        this.failure = failure;
        this.lastException = run.log.lastException(failure.node());

        long exitNanos = failure.exit().map(Exit::nanos).orElse(Long.MAX_VALUE);
        long exceptionNanos = lastException.map(LoggedNodeErrors.Printed::nanos).orElse(Long.MAX_VALUE);
        this.events = run.replay(new LastEvents(failure.node(), Math.min(exitNanos, exceptionNanos)));
    }

    /**
     * Explains how a node has aborted a run.
     *
     * @param log the last lines of the node's log
     */
    public static Explanation explainFailure(NodeFailure failure, Run run, List<String> log) {
        if (failure.isAboutTraffic()) {
            return RunawayExplainer.explain(failure, run);
        }
        return new CrashExplainer(failure, run).explain(log);
    }

    /** Adds the code at which a node has crashed. The code replaces the hint that only names its line. */
    public static Explanation withCode(Explanation explanation, List<SourceExcerpt> code) {
        List<String> hint =
                explanation.hint().stream()
                        .filter(line -> code.isEmpty() || !line.startsWith(LINE_HINT_PREFIX))
                        .toList();
        return explanation.withSource(code).withHint(hint);
    }

    /** Whether the node has ended by itself. */
    public static boolean hasExited(NodeFailure failure) {
        return failure.kind() == NodeFailure.Kind.CRASH;
    }

    /** Returns when a node threw or exited, if that is what a finding reports. A trace shows this moment. */
    public static Optional<Crash> crashOf(Finding finding, Run run) {
        if (finding.detail() instanceof NodeFailure failure) {
            boolean mayHaveThrown = hasExited(failure) || failure.kind() == NodeFailure.Kind.PROTOCOL;
            return mayHaveThrown ? new CrashExplainer(failure, run).crash() : Optional.empty();
        }
        boolean isLogged = finding.kind() == Finding.Kind.EXCEPTION || finding.kind() == Finding.Kind.MISUSE;
        if (!isLogged || finding.nanos().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(loggedAt(finding.nodes().getFirst(), finding.nanos().getAsLong()));
    }

    /** Returns the moment of the exception if that explains the failure, and otherwise that of the exit, if any. */
    private Optional<Crash> crash() {
        Optional<Crash> logged = lastException.map(printed -> loggedAt(failure.node(), printed.nanos()));
        if (failure.exit().isEmpty()) {
            boolean hasThrown =
                    exceptionInsteadOfAnswer().isPresent() || errorType() == NodeError.Type.THREW_BEFORE_ANSWER;
            return hasThrown ? logged : Optional.empty();
        }
        boolean isExplainedByLog = logged.isPresent() && failure.exit().get().cause().isEmpty();
        return isExplainedByLog ? logged : Optional.of(exitedAt(failure.node(), exitNanos()));
    }

    private static Crash loggedAt(String node, long nanos) {
        return new Crash(node, nanos, true);
    }

    private static Crash exitedAt(String node, long nanos) {
        return new Crash(node, nanos, false);
    }

    /**
     * Returns when the node exited. The failure and the journal each have a time for that. In a real-time run, both are
     * only upper bounds, so the earlier one counts.
     */
    private long exitNanos() {
        return Math.min(failure.exit().orElseThrow().nanos(), events.crashNanos().orElse(Long.MAX_VALUE));
    }

    /** Says what has happened, which message came last, and which other nodes have crashed. */
    private Explanation explain(List<String> log) {
        boolean hasCrashed = events.crashNanos().isPresent() && hasExited(failure);
        Optional<LastEvents.Received> last = events.lastReceived();

        List<String> text = new ArrayList<>(describeFailure(log, hasCrashed));
        last.ifPresent(received -> text.add(describeLastMessage(received, hasCrashed)));
        if (hasCrashed && !events.otherCrashedNodes().isEmpty()) {
            text.add("%s crashed, too.".formatted(Nouns.list(events.otherCrashedNodes(), MAX_NAMED_NODES)));
        }

        Finding finding = failure.toFinding().withStack(stack());
        List<Long> messages = last.isPresent() ? List.of(last.get().message().id()) : List.of();
        return new Explanation(finding, text.getFirst(), text, hints(log)).withLog(log).withMessages(messages);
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
            title += lastLine(log).map(line -> " after it logged: " + line).orElse("");
        }
        return cause.isPresent() ? List.of(title, "It had logged: " + cause.get()) : List.of(title);
    }

    /** Returns what ended an in-process node, or else the last printed exception, or else the last logged error. */
    private Optional<String> findCause(List<String> log) {
        return failure.exit()
                .flatMap(Exit::cause)
                .or(() -> lastException.map(printed -> Phrases.plain(printed.text().strip())))
                .or(() -> lastError(log));
    }

    private static Optional<String> lastError(List<String> log) {
        for (String line : log.reversed()) {
            Matcher matcher = ERROR_LINE.matcher(line);
            if (matcher.matches()) {
                return Optional.of(Phrases.plain(matcher.group("error")));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the last line of the log, unless it is empty, indented, or only the copy of a message. It may be the
     * reason for an exit: what Go's {@code log.Fatal} or a shell prints before it exits looks like any other line.
     */
    private static Optional<String> lastLine(List<String> log) {
        if (log.isEmpty()) {
            return Optional.empty();
        }
        String line = TIMESTAMPS.matcher(log.getLast()).replaceFirst("");
        boolean mayBeReason = line.matches("\\S.*") && !LogReader.COPIED_MESSAGE.matcher(line).lookingAt();
        return mayBeReason ? Optional.of(Phrases.plain(line)) : Optional.empty();
    }

    /** Says how and when the node exited. Another thread can keep a process alive long after its exception. */
    private String describeExit() {
        String how = failure.exit().orElseThrow().how();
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
                        .formatted(failure.node(), unansweredType(), Phrases.plain(exception.text()));
        boolean mayHaveRecovered = exception.fate() == Thrown.Fate.PRINTED && errorType() == NodeError.Type.NO_ANSWER;
        if (mayHaveRecovered) {
            return List.of(title, "If it has recovered from that, its answer may still be in an output buffer.");
        }
        return List.of(title);
    }

    private static String describeLastMessage(LastEvents.Received last, boolean hasCrashed) {
        String subject = hasCrashed ? "The last message before the crash" : "The last message that it received";
        String sender = Message.isClient(last.message().src()) ? "a client" : last.message().src();
        String body = Phrases.plain(last.message().body());
        return "%s came from %s at %s: %s".formatted(subject, sender, Times.seconds(last.nanos()), body);
    }

    /** Returns the known cause of the logged error, and the source line at which the node failed, as far as known. */
    private List<String> hints(List<String> log) {
        String logText = String.join("\n", log);
        List<String> hints = new ArrayList<>();
        LoggedNodeErrors.cause(logText).ifPresent(hints::add);

        Optional<SourceLocation> location = SourceLocation.in(logText).or(() -> SourceLocation.in(failure.reason()));
        if (location.isPresent()) {
            String format = LINE_HINT_PREFIX + "%d of %s: that is where it failed.";
            hints.add(format.formatted(location.get().line(), location.get().file()));
        }
        return hints;
    }

    /** Returns the frames of the exception that has ended the node or kept it from answering, if there is one. */
    private List<Frame> stack() {
        List<Object> values = failure.mistake().values();
        if (!values.isEmpty() && values.getFirst() instanceof Thrown.Origin(List<Frame> stack)) {
            return stack;
        }
        Optional<Thrown> cause = hasExited(failure) ? lastThrown() : exceptionInsteadOfAnswer();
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
        Optional<LastEvents.Received> last = events.lastReceived();
        if (last.isEmpty()) {
            return lastThrown().filter(exception -> exception.fate() == Thrown.Fate.ENDED_THREAD);
        }
        boolean followsRequest = Header.of(last.get().message().body()).type().equals(unansweredType());
        return followsRequest ? lastThrown() : Optional.empty();
    }

    private Optional<Thrown> lastThrown() {
        return lastException.map(printed -> printed.exception().get());
    }

    private NodeError.Type errorType() {
        return failure.mistake().type();
    }

    /** Returns the type of the request that the node did not answer. Call this only for such a failure. */
    private Object unansweredType() {
        return failure.mistake().values().getFirst();
    }
}
