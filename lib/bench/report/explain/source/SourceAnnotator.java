package bench.report.explain.source;

import module java.base;
import bench.engine.replay.RecordedStacks;
import bench.finding.Frame;
import bench.history.Journal;
import bench.node.stack.ThreadState;
import bench.report.explain.Explanation;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.source.MessageIndex.Sent;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;
import bench.report.graph.MessageGraph;

/** Adds the recorded lines of the user's program to the explanations of a run. */
public final class SourceAnnotator {
    private static final int MAX_EXCERPTS = 2;

    private final SourceFiles files;
    private final MessageIndex messages;
    private final RecordedStacks stacks;
    private final Replay replay;
    private final StuckThreads stuck;
    private final Function<Replay, Trace> tracer;

    /**
     * @param events replays the journal of the run in which the stacks were recorded
     * @param tracer makes the trace of the explanation again, with what the replay has recorded
     */
    public SourceAnnotator(
            Consumer<Journal> events,
            MessageGraph graph,
            RecordedStacks stacks,
            SourceFiles files,
            Function<Replay, Trace> tracer) {
        this.files = files;
        this.messages = new MessageIndex(events, graph, stacks, files);
        this.stacks = stacks;
        this.replay = new OwnLines(stacks, messages, files);
        this.stuck = new StuckThreads(messages, files, replay.turns());
        this.tracer = tracer;
    }

    /** The innermost line of the program in a stack trace that a node has logged. It needs no replay. */
    public static List<SourceExcerpt> ofLoggedStack(List<Frame> stack, SourceFiles files) {
        return files.own(stack).stream()
                .limit(1)
                .map(line -> files.quote("The log points to %s.".formatted(files.name(line)), line, List.of()))
                .toList();
    }

    /**
     * Adds lines and fields to the steps of an explanation. Its own excerpts are where nodes printed what made them
     * deaf, where they are stuck if that can be the cause, and its main steps.
     */
    public Explanation annotate(Explanation explanation) {
        Trace trace = explanation.trace().steps().isEmpty() ? explanation.trace() : tracer.apply(replay);
        List<SourceExcerpt> excerpts = new ArrayList<>(explanation.source());
        refusedOutput().limit(1).forEach(excerpts::add);
        firstTry(explanation)
                .flatMap(messages::message)
                .flatMap(message -> sender(message, List.of()))
                .ifPresent(excerpts::add);
        if (explanation.finding().detail(ViolationDetail.class).map(ViolationDetail::mayFollowFromStop).orElse(true)) {
            stuck.find(stacks.threads(), _ -> true).stream().limit(MAX_EXCERPTS).forEach(excerpts::add);
        }
        Stream.concat(
                        explanation.finding().messages().stream()
                                .flatMap(id -> messages.message(id).stream())
                                .flatMap(message -> sender(message, List.of(message.id())).stream()),
                        trace.byRank().stream().flatMap(step -> step.execution().source().stream()))
                .filter(line ->
                        !line.messages().isEmpty()
                                && excerpts.size() < MAX_EXCERPTS
                                && excerpts.stream().noneMatch(line::showsLineOf))
                .forEach(excerpts::add);
        return explanation
                .with(trace)
                .withSource(excerpts)
                .and(trace.trail().map(Trace.Trail::sentences).orElse(List.of()));
    }

    private Stream<SourceExcerpt> refusedOutput() {
        return messages.refusedOutput().entrySet().stream()
                .map(each ->
                        files.quote(
                                "%s printed the line that Maelstrom does not accept at %s."
                                        .formatted(each.getKey(), files.name(each.getValue())),
                                each.getValue(),
                                List.of()));
    }

    /** A wait for a lock that nobody can release any more. */
    public Optional<SourceExcerpt> deadlock() {
        return stuck
                .find(
                        stacks.threads(),
                        thread ->
                                thread.holder()
                                        .filter(holder -> holder.status() != ThreadState.LockHolder.Status.ALIVE)
                                        .isPresent())
                .stream()
                .findFirst();
    }

    /** Why no explanation got a line, as the end of a sentence. */
    public String whyNoLines() {
        return messages.all().stream().allMatch(sent -> sent.stack().isEmpty())
                ? "no recorded stack has a line in the program's own source files"
                : "the same lines send all types of message";
    }

    /** The first message of the retries behind a timeout. */
    static Optional<Long> firstTry(Explanation explanation) {
        return explanation
                .finding()
                .detail(ViolationDetail.class)
                .flatMap(ViolationDetail::retries)
                .map(retries -> retries.first().id());
    }

    /**
     * The line that sent a message, and a caller, which for a timer is often where it was started.
     *
     * @param shownAt the messages at whose steps the trace shows the line; without any, it stands above the trace
     */
    private Optional<SourceExcerpt> sender(Sent message, List<Long> shownAt) {
        List<Line> frames = messages.specificFrames(message);
        return frames.stream()
                .findFirst()
                .map(line -> {
                    String caller =
                            frames.stream()
                                    .filter(frame -> !isNear(frame, line))
                                    .findFirst()
                                    .map(frame -> ", reached from " + files.name(frame))
                                    .orElse("");
                    return files.quote(
                            "%s sent %s to %s at %s%s."
                                    .formatted(
                                            message.src(),
                                            message.describeType(),
                                            message.dest(),
                                            files.name(line),
                                            caller),
                            line,
                            shownAt);
                });
    }

    private static boolean isNear(Line one, Line other) {
        return one.file().equals(other.file()) && Math.abs(one.number() - other.number()) <= 2;
    }
}
