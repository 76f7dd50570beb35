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
    private final CrashEvidence evidence;
    private final String wholeLog;
    private final Optional<String> startHint;

    /**
     * @param log       the end of the node's log
     * @param startHint what is wrong with how the program was started, if that is known. It replaces any other hint
     */
    public CrashExplainer(NodeFailure failure, Run run, String log, Optional<String> startHint) {
        this.failure = failure;
        this.index = run.index;
        this.evidence = CrashEvidence.gather(failure, run);
        this.wholeLog = log;
        this.startHint = startHint;
    }

    /** Whether the node has ended by itself. */
    static boolean hasExited(NodeFailure failure) {
        return failure.kind() == NodeFailure.Kind.CRASH;
    }

    @Override
    public Finding finding() {
        List<Frame> stack = new ArrayList<>(evidence.stack());
        if (hasExited(failure)) {
            stack.addAll(LastWords.stackFrames(wholeLog)); // an exception keeps only the frames logged next to it
        }
        List<Long> lastMessage = evidence.lastReceived().map(LinkedMessage::id).stream().toList();
        return failure.toFinding().withStack(stack).withEvidence(List.of(), lastMessage);
    }

    @Override
    public Optional<Crash> crash() {
        boolean mayHaveThrown = hasExited(failure) || failure.kind() == NodeFailure.Kind.PROTOCOL;
        return mayHaveThrown ? evidence.crash() : Optional.empty();
    }

    /** Says what has happened, which message came last, and which other nodes have crashed. */
    @Override
    public Sentences explain(List<SourceExcerpt> code) {
        List<String> log = LastWords.linesToShow(wholeLog);
        boolean hasCrashed = evidence.crashNanos().isPresent() && hasExited(failure);
        List<String> otherCrashedNodes =
                index.nodeChanges(Event.State.CRASHED).stream()
                        .map(change -> change.event().node())
                        .filter(node -> !node.equals(failure.node()))
                        .toList();

        List<String> text = new ArrayList<>(describeFailure(log, hasCrashed));
        evidence.lastReceived().ifPresent(received -> text.add(describeLastMessage(received, hasCrashed)));
        if (hasCrashed && !otherCrashedNodes.isEmpty()) {
            text.add("%s crashed, too.".formatted(Nouns.list(otherCrashedNodes, MAX_NAMED_NODES)));
        }

        List<String> hints = startHint.isPresent() ? List.of(startHint.get()) : hints(log, code);
        boolean quotesFrame = hasExited(failure) && !code.isEmpty();
        List<String> shownLog = quotesFrame ? LastWords.linesToShowWithFrame(wholeLog, code.getFirst().frame()) : log;
        return new Sentences(text.getFirst(), text, hints, /* value= */ "", shownLog);
    }

    /** Returns the title, and possibly a second sentence, from the best evidence that there is. */
    private List<String> describeFailure(List<String> log, boolean hasCrashed) {
        Optional<String> cause = findCause(log);
        if (hasCrashed && cause.isPresent()) {
            return List.of("%s crashed: %s".formatted(failure.node(), cause.get()), describeExit());
        }
        Optional<Thrown> exception = evidence.exceptionInsteadOfAnswer();
        if (exception.isPresent()) {
            return describeMissingAnswer(exception.get());
        }
        String title = failure.node() + " " + failure.reason();
        if (evidence.errorType() == NodeError.Type.THREW_BEFORE_ANSWER) {
            return List.of(title); // the reason already quotes the exception
        }

        boolean isUnexplainedExit = failure.exit().isPresent() && failure.exit().get().isUnexplained();
        if (isUnexplainedExit) {
            title += LoggedReason.lastLine(log).map(line -> " after it logged: " + line).orElse("");
        }
        return cause.isPresent() ? List.of(title, "It had logged: " + cause.get()) : List.of(title);
    }

    /** Returns what ended an in-process node, or else the last printed exception, or else the last logged error. */
    private Optional<String> findCause(List<String> log) {
        return failure.exit()
                .flatMap(Exit::cause)
                .or(() -> evidence.lastException().map(printed -> Phrases.plain(printed.text().strip())))
                .or(() -> LoggedReason.lastError(log));
    }

    /** Says how and when the node exited. Another thread can keep a process alive long after its exception. */
    private String describeExit() {
        String how = failure.exit().orElseThrow().describeWithoutCause();
        String crashTime = Times.seconds(evidence.crash().orElseThrow().nanos());
        String exitTime = Times.seconds(evidence.exitNanos());
        if (crashTime.equals(exitTime)) {
            return "It %s at %s.".formatted(how, exitTime);
        }
        return "It logged that at %s, and %s at %s.".formatted(crashTime, how, exitTime);
    }

    private List<String> describeMissingAnswer(Thrown exception) {
        String title =
                "%s threw an exception, and did not answer %s: %s"
                        .formatted(failure.node(), evidence.unansweredRequestType(), Phrases.plain(exception.text()));
        boolean mayHaveRecovered =
                exception.fate() == Thrown.Fate.PRINTED && evidence.errorType() == NodeError.Type.NO_ANSWER;
        if (mayHaveRecovered) {
            return List.of(title, "If it has recovered from that, its answer may still be in an output buffer.");
        }
        return List.of(title);
    }

    private String describeLastMessage(LinkedMessage last, boolean hasCrashed) {
        String subject = hasCrashed ? "The last message before the crash" : "The last message that it received";
        String sender = Message.isClient(last.src()) ? "a client" : last.src();
        String body = Phrases.plain(index.body(last));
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
