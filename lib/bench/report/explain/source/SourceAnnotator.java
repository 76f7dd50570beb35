package bench.report.explain.source;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.RecordedStacks;
import bench.finding.Frame;
import bench.history.Journal;
import bench.node.stack.ThreadState;
import bench.report.explain.Explanation;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.HandlerFinder.Block;
import bench.report.explain.source.MessageIndex.Sent;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.explain.trace.Trace;

/**
 * Adds lines of the user's program to the explanations of a run: where a node is stuck, and where the
 * messages of its trace were sent and handled.
 */
public final class SourceAnnotator {

    private static final int MAX_EXCERPTS = 2;
    private static final int MAX_HANDLER_LINES = 6;
    /** The start of a string literal that has several words, up to its first placeholder. */
    private static final Pattern WORDING = Pattern.compile("[\"'`](?=\\w+:? \\w)([\\w :,.-]{10,})");

    private final SourceFiles files;
    private final MessageIndex messages;
    private final HandlerFinder handlers;
    private final RecordedStacks stacks;
    private final StuckThreads stuck;
    /** Where nodes printed what made them deaf, and where they are stuck. That comes before all else. */
    private final List<SourceExcerpt> causes;

    /** @param events replays the journal of the run in which the stacks were recorded */
    public SourceAnnotator(Consumer<Journal> events, RecordedStacks stacks, SourceFiles files) {
        this.files = files;
        this.messages = new MessageIndex(events, stacks, files);
        this.handlers = new HandlerFinder(files);
        this.stacks = stacks;
        this.stuck = new StuckThreads(messages, files, handlers);
        this.causes = Stream.concat(refusedOutput().limit(1),
                stuck.find(stacks.threads(), _ -> true).stream().limit(MAX_EXCERPTS))
                .toList();
    }

    private Stream<SourceExcerpt> refusedOutput() {
        return messages.refusedOutput().entrySet().stream().map(each -> files.quote(
                "%s printed the line that Maelstrom does not accept at %s.".formatted(each.getKey(),
                        files.name(each.getValue())), each.getValue(), 2, 1, List.of(), List.of()));
    }

    /** The innermost line of the program in a stack trace that a node has logged. It needs no replay. */
    public static List<SourceExcerpt> ofLoggedStack(List<Frame> stack, SourceFiles files) {
        return files.own(stack).stream().limit(1).map(line -> files.quote(
                "The log points to %s.".formatted(files.name(line)), line, 2, 1, List.of(), List.of()))
                .toList();
    }

    /** Adds lines and fields to the steps of an explanation. Its own excerpts are the causes, and its main steps. */
    public Explanation annotate(Explanation explanation) {
        Trace trace = explanation.trace().annotated(step -> step.with(lineOf(step),
                step.messages().stream().flatMap(id -> stacks.takeTurns(id).stream()).toList()));
        Stream<SourceExcerpt> ofSteps = Stream.concat(
                explanation.finding().messages().stream().flatMap(id -> messages.message(id).stream())
                        .flatMap(message -> Stream.concat(sender(message).stream(), handler(message).stream())),
                trace.byRank().stream().flatMap(step -> step.source().stream()))
                .filter(line -> !line.messages().isEmpty());
        List<SourceExcerpt> excerpts = new ArrayList<>(explanation.source());
        excerpts.addAll(causes);
        ofSteps.filter(line -> excerpts.size() < MAX_EXCERPTS && excerpts.stream().noneMatch(line::showsLineOf))
                .forEach(excerpts::add);
        return explanation.with(trace).withSource(excerpts);
    }

    /** A wait for a lock that nobody can release any more. */
    public Optional<SourceExcerpt> deadlock() {
        return stuck.find(stacks.threads(), thread -> thread.holder()
                .filter(holder -> holder.status() != ThreadState.LockHolder.Status.ALIVE).isPresent())
                .stream().findFirst();
    }

    /** Where a node sent the message of a step. For that of a client, where the node handles it. */
    private Optional<SourceExcerpt> lineOf(Trace.Step step) {
        if (step.messages().isEmpty()) {
            return lineWithWording(step.text());
        }
        return messages.message(step.messages().getFirst())
                .flatMap(message -> message.isFromNode() ? sender(message)
                        : message.request().map(this::sender).orElseGet(() -> handler(message)));
    }

    /** Why no explanation got a line, as the end of a sentence. */
    public String whyNoLines() {
        return messages.all().stream().allMatch(sent -> sent.stack().isEmpty())
                ? "no recorded stack has a line in the program's own source files"
                : "no line sends only the messages in question, and their handler was not found in the source";
    }

    /** The line that sent the most messages between nodes; empty if there is none. */
    public List<SourceExcerpt> busiestSender() {
        List<Sent> all = messages.all().stream().filter(sent -> !sent.stack().isEmpty() && sent.isToNode()).toList();
        Map<Line, Long> counts = all.stream().filter(sent -> sent.request().isEmpty())
                .flatMap(sent -> messages.specificFrames(sent).stream().limit(1))
                .collect(Collectors.groupingBy(line -> line, LinkedHashMap::new, Collectors.counting()));
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(busiest -> files.quote(
                String.format(Locale.ROOT, "%,d of %,d replayed messages between nodes were sent at %s.",
                        busiest.getValue(), all.size(), files.name(busiest.getKey())),
                busiest.getKey(), 2, 1, List.of(), List.of())).stream().toList();
    }

    /** The line with the wording of a logged text, if only one line has it. */
    private Optional<SourceExcerpt> lineWithWording(String text) {
        List<Line> lines = files.lines().filter(line -> WORDING.matcher(files.text(line)).results()
                .anyMatch(literal -> text.contains(literal.group(1)))).toList();
        return lines.stream().filter(_ -> lines.size() == 1).findFirst().map(line -> files.quote(
                "The logged text is at %s.".formatted(files.name(line)), line, 2, 1, List.of(), List.of()));
    }

    /** The line that sent a message. A reply without a frame of its own was returned by the request's handler. */
    private Optional<SourceExcerpt> sender(Sent message) {
        List<Line> frames = messages.specificFrames(message);
        if (frames.isEmpty()) {
            return message.isFromNode() ? message.request().flatMap(this::handler)
                    : Optional.empty();
        }
        Line line = frames.getFirst();
        String caller = frames.stream().filter(frame -> !isNear(frame, line)).findFirst()
                .map(frame -> ", reached from " + files.name(frame)).orElse("");
        return Optional.of(files.quote("%s sent %s to %s at %s%s.".formatted(message.src(), type(message),
                message.dest(), files.name(line), caller), line, 2, 1, List.of(message.id()), List.of()));
    }

    private static boolean isNear(Line one, Line other) {
        return one.file().equals(other.file()) && Math.abs(one.number() - other.number()) <= 2;
    }

    /** Where the handler of a request begins its work. If the source does not show it, the line that sent the reply. */
    private Optional<SourceExcerpt> handler(Sent request) {
        Optional<Sent> reply = messages.replyTo(request).filter(sent -> !messages.specificFrames(sent).isEmpty());
        Optional<Block> handler = handlers.handlerOf(request.type()).filter(_ -> request.isToNode());
        if (handler.isEmpty()) {
            return reply.flatMap(this::sender);
        }
        Line start = handler.get().start();
        Line work = handlers.firstWork(handler.get());
        boolean mayBeStuck = !request.isFromNode() && messages.replyTo(request).isEmpty();
        Line shown = mayBeStuck || isNear(work, start) ? start : work;
        String answered = reply.map(sent -> messages.specificFrames(sent).getFirst())
                .filter(line -> !isNear(line, shown)).map(line -> ", and answered at " + files.name(line)).orElse("");
        String sentence = "%s %s %s at %s%s.".formatted(request.dest(),
                messages.wasReceived(request) ? "handled" : "would have handled", type(request), files.name(shown),
                answered);
        return Optional.of(files.quote(sentence, shown, 0,
                Math.min(handler.get().lastLine() - shown.number(), MAX_HANDLER_LINES - 1), List.of(request.id()),
                List.of()));
    }

    private static String type(Sent message) {
        return message.type().isEmpty() ? "the message" : "\"" + Printable.brief(message.type()) + "\"";
    }
}
