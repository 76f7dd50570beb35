package bench.report.explain.source;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.RecordedStacks;
import bench.finding.Finding;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.node.stack.ThreadState;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;

/**
 * Chooses the lines of the user's program that an explanation shows, from the stacks that a replay has recorded. The
 * steps of the trace get the lines that they executed, and the explanation itself gets a few quoted excerpts.
 */
public final class SourceAnnotator {

    /**
     * Keeps an explanation short. It shows at most this many places of stuck threads, and gets excerpts for messages
     * only while it has fewer excerpts than this in all.
     */
    private static final int MAX_EXCERPTS = 2;

    /** A caller within this many lines of the sending line is not named, because it adds little to the excerpt. */
    private static final int NEARBY_LINES = 2;

    private final SourceFiles files;
    private final MessageStacks messages;
    private final RecordedStacks stacks;
    private final Replay replay;
    private final StuckThreads stuckThreads;

    /**
     * Creates an annotator for one replay.
     *
     * @param events replays the journal of the run in which the stacks were recorded
     */
    public SourceAnnotator(Consumer<Journal> events, RunIndex index, RecordedStacks stacks, SourceFiles files) {
        this.files = files;
        this.messages = new MessageStacks(events, index, stacks, files);
        this.stacks = stacks;
        this.replay = new OwnLines(stacks, messages, files);
        this.stuckThreads = new StuckThreads(messages, files, replay.turns());
    }

    /** Returns what the replay has recorded in the user's own files, for a trace. */
    Replay replay() {
        return replay;
    }

    /**
     * Returns excerpts for these places, in this order:
     *
     * <ol>
     *   <li>where a node printed something that Maelstrom does not accept,
     *   <li>where a request was first sent, if it was retried until a client timed out,
     *   <li>where threads are stuck, if that can be the cause of the failure,
     *   <li>where the most important messages were sent or handled, as far as there is room.
     * </ol>
     *
     * <p>A flood gets only the line that sent its typical message.
     *
     * @param quoted the excerpts that the finding has already
     */
    public List<SourceExcerpt> chooseExcerpts(Finding finding, List<SourceExcerpt> quoted, Trace trace) {
        List<SourceExcerpt> aboutMessages =
                quoteMainSteps(finding, trace).stream().filter(excerpt -> !excerpt.messages().isEmpty()).toList();
        if (finding.detail() instanceof NodeFailure failure && isFlood(failure)) {
            return aboutMessages.stream().limit(1).toList();
        }

        List<SourceExcerpt> excerpts = new ArrayList<>(quoted);
        quoteRefusedOutput().ifPresent(excerpts::add);
        quoteFirstTry(finding).ifPresent(excerpts::add);
        if (mayFollowFromStuckNode(finding)) {
            List<SourceExcerpt> stuck = stuckThreads.find(stacks.threads(), _ -> true);
            stuck.stream().limit(MAX_EXCERPTS).forEach(excerpts::add);
        }
        for (SourceExcerpt candidate : aboutMessages) {
            boolean isNew = excerpts.stream().noneMatch(candidate::showsLineOf);
            if (isNew && excerpts.size() < MAX_EXCERPTS) {
                excerpts.add(candidate);
            }
        }
        return excerpts.subList(quoted.size(), excerpts.size());
    }

    /** Whether a node was stopped because it caused more work than the simulator can do. */
    static boolean isFlood(NodeFailure failure) {
        return failure.kind().isRunaway() || failure.kind() == NodeFailure.Kind.OVERLOAD;
    }

    /** Quotes the line that printed something which Maelstrom does not accept, for the first node that did so. */
    private Optional<SourceExcerpt> quoteRefusedOutput() {
        Map<String, Line> linesByNode = messages.refusedOutputLines();
        if (linesByNode.isEmpty()) {
            return Optional.empty();
        }
        String node = linesByNode.keySet().iterator().next();
        Line line = linesByNode.get(node);
        String sentence =
                "%s printed the line that Maelstrom does not accept at %s."
                        .formatted(node, files.describeLocation(line));
        return Optional.of(files.quote(sentence, line, List.of()));
    }

    private Optional<SourceExcerpt> quoteFirstTry(Finding finding) {
        Optional<LinkedMessage> firstTry = firstTryId(finding).flatMap(messages::message);
        return firstTry.flatMap(message -> quoteSender(message, List.of()));
    }

    /** If the finding is about a request that was retried until a client timed out, returns its first try's id. */
    static Optional<Long> firstTryId(Finding finding) {
        Optional<ViolationDetail> violation = finding.detail(ViolationDetail.class);
        return violation.flatMap(ViolationDetail::retries).map(retries -> retries.first().id());
    }

    private static boolean mayFollowFromStuckNode(Finding finding) {
        Optional<ViolationDetail> violation = finding.detail(ViolationDetail.class);
        return violation.isEmpty() || violation.get().mayBeCausedByStuckNode();
    }

    /** Returns excerpts for the messages that prove the finding, and then for the trace's steps by importance. */
    private List<SourceExcerpt> quoteMainSteps(Finding finding, Trace trace) {
        List<SourceExcerpt> excerpts = new ArrayList<>();
        for (long id : finding.messages()) {
            messages.message(id).flatMap(message -> quoteSender(message, List.of(id))).ifPresent(excerpts::add);
        }
        for (Trace.Step step : trace.stepsByRank()) {
            step.execution().source().ifPresent(excerpts::add);
        }
        return excerpts;
    }

    /**
     * Quotes the line that sent a message, and names a caller of that line. For a timer, the caller is often the place
     * where it was started. Returns empty if no line is specific to the message.
     *
     * @param shownAt the ids of the messages at whose steps the trace shows the excerpt. Without any, the excerpt
     *                stands above the trace
     */
    private Optional<SourceExcerpt> quoteSender(LinkedMessage message, List<Long> shownAt) {
        List<Line> frames = messages.specificFrames(message);
        if (frames.isEmpty()) {
            return Optional.empty();
        }
        Line sender = frames.getFirst();
        Optional<Line> caller = frames.stream().filter(frame -> !areNear(frame, sender)).findFirst();

        String reachedFrom = caller.isPresent() ? ", reached from " + files.describeLocation(caller.get()) : "";
        String type = message.type().isEmpty() ? "the message" : "\"" + Printable.brief(message.type()) + "\"";
        String event = "%s sent %s to %s".formatted(message.src(), type, message.dest());
        String sentence = "%s at %s%s.".formatted(event, files.describeLocation(sender), reachedFrom);
        return Optional.of(files.quote(sentence, sender, shownAt));
    }

    private static boolean areNear(Line first, Line second) {
        return first.file().equals(second.file()) && Math.abs(first.number() - second.number()) <= NEARBY_LINES;
    }

    /** Returns an excerpt for a thread that waits for a lock which nobody can release any more, if there is one. */
    Optional<SourceExcerpt> findEndlessLockWait() {
        return stuckThreads.find(stacks.threads(), SourceAnnotator::waitsForLockForever).stream().findFirst();
    }

    /** Whether a thread waits for a lock that it holds itself, or whose holder has ended. */
    private static boolean waitsForLockForever(ThreadState thread) {
        return thread.holder().isPresent() && thread.holder().get().status() != ThreadState.LockHolder.Status.ALIVE;
    }

    /** Returns why no explanation got a line, as the end of a sentence. */
    String whyNoLines() {
        return !messages.hasUserLines()
                ? "no recorded stack has a line in the program's own source files"
                : "the same lines send all types of message";
    }
}
