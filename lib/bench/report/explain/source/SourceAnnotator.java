package bench.report.explain.source;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.RecordedStacks;
import bench.finding.Frame;
import bench.history.Journal;
import bench.net.Service;
import bench.report.explain.Explanation;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.HandlerFinder.Block;
import bench.report.explain.source.MessageIndex.Sent;
import bench.report.explain.source.SourceFiles.Line;

/**
 * Adds lines of the user's program to the explanations of a run: where a node is stuck, and where the decisive
 * messages were sent and handled. If that gives fewer than two lines, the handlers of its operations follow.
 */
public final class SourceAnnotator {

    /** An explanation with its advice and excerpts should fit on a small screen. */
    private static final int MAX_LINES = 20;
    /** The sender and the receiver of a message are shown even if they do not fit. */
    private static final int MIN_EXCERPTS = 2;
    private static final int MAX_STUCK_EXCERPTS = 2;
    private static final int MAX_HANDLER_LINES = 6;
    /** The start of a string literal that has several words, up to its first placeholder. */
    private static final Pattern WORDING = Pattern.compile("[\"'`](?=\\w+:? \\w)([\\w :,.-]{10,})");

    private final SourceFiles files;
    private final MessageIndex messages;
    private final HandlerFinder handlers;
    /** Where nodes printed what made them deaf, and where they are stuck. That comes before all else. */
    private final List<SourceExcerpt> causes;

    /** What an excerpt belongs to in the report. */
    private record Subject(List<Long> messages, List<Integer> operations) {
    }

    /** @param events replays the journal of the run in which the stacks were recorded */
    public SourceAnnotator(Consumer<Journal> events, RecordedStacks stacks, SourceFiles files) {
        this.files = files;
        this.messages = new MessageIndex(events, stacks, files);
        this.handlers = new HandlerFinder(files);
        this.causes = Stream.concat(refusedOutput().limit(1),
                new StuckThreads(messages, files, handlers).find(stacks.threads()).stream().limit(MAX_STUCK_EXCERPTS))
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

    /** Returns the explanations with their excerpts. None points to a line that is already shown. */
    public List<Explanation> annotate(List<Explanation> stories) {
        List<SourceExcerpt> quoted = new ArrayList<>();
        List<Explanation> annotated = new ArrayList<>();
        for (Explanation story : stories) {
            List<SourceExcerpt> excerpts = new ArrayList<>();
            for (SourceExcerpt excerpt : Stream.of(causes, loggedErrors(story), candidates(story))
                    .flatMap(List::stream).toList()) {
                if (fits(story, excerpts, excerpt) && quoted.stream().noneMatch(other -> other.showsLineOf(excerpt))) {
                    quoted.add(excerpt);
                    excerpts.add(excerpt);
                }
            }
            annotated.add(story.withSource(excerpts));
        }
        return annotated;
    }

    /** Each excerpt takes an empty line and its sentence besides its code. */
    private static boolean fits(Explanation story, List<SourceExcerpt> shown, SourceExcerpt next) {
        int lines = Stream.concat(shown.stream(), Stream.of(next)).mapToInt(each -> 2 + each.code().size()).sum();
        return shown.size() < MIN_EXCERPTS || story.text().size() + story.hint().size() + lines <= MAX_LINES;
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

    private List<SourceExcerpt> candidates(Explanation story) {
        List<SourceExcerpt> ofMessages = story.finding().messages().stream()
                .flatMap(id -> messages.message(id).stream())
                .flatMap(this::senderAndReceiver).toList();
        // A message to or from a service has a line on one side only, which may be in a general client function.
        return ofMessages.stream().map(SourceExcerpt::text).distinct().count() > 1 ? ofMessages
                : Stream.concat(ofMessages.stream(), story.finding().operations().stream().flatMap(this::ofOperation))
                        .toList();
    }

    /** The line with the wording of each error that the explanation quotes from a log, if only one line has it. */
    private List<SourceExcerpt> loggedErrors(Explanation story) {
        return story.finding().fact("logged-errors", String.class).orElse("").lines()
                .map(error -> files.lines().filter(line -> WORDING.matcher(files.text(line)).results()
                        .anyMatch(literal -> error.contains(literal.group(1)))).toList())
                .filter(lines -> lines.size() == 1).map(List::getFirst)
                .map(line -> files.quote("The text of the logged error is at %s.".formatted(files.name(line)), line,
                        2, 1, List.of(), List.of())).toList();
    }

    private Stream<SourceExcerpt> senderAndReceiver(Sent message) {
        Subject subject = new Subject(List.of(message.id()), List.of());
        Optional<SourceExcerpt> receiver = !message.isToNode() ? Optional.empty()
                : message.request().map(request -> sender(request, subject)).orElseGet(() -> handler(message, subject));
        return Stream.concat(sender(message, subject).stream(), receiver.stream());
    }

    /** The line that did the operation's work at a service, if there is one, and the operation's handler. */
    private Stream<SourceExcerpt> ofOperation(int index) {
        return messages.requestOf(index).stream().flatMap(request -> {
            Subject subject = new Subject(List.of(request.id()), List.of(index));
            return Stream.concat(lastServiceCall(request).flatMap(call -> sender(call, subject)).stream(),
                    handler(request, subject).stream());
        });
    }

    /** The last message that the handler of a request sent to a service before its reply. */
    private Optional<Sent> lastServiceCall(Sent request) {
        long replyId = messages.replyTo(request).map(Sent::id).orElse(Long.MAX_VALUE);
        return handlers.handlerOf(request.type()).flatMap(handler -> messages.all().stream()
                .filter(sent -> sent.id() > request.id() && sent.id() < replyId)
                .filter(sent -> sent.src().equals(request.dest()) && Service.NAMES.contains(sent.dest()))
                .filter(sent -> sent.stack().stream().anyMatch(handler::contains)).reduce((_, last) -> last));
    }

    /** The line that sent a message. A reply without a frame of its own was returned by the request's handler. */
    private Optional<SourceExcerpt> sender(Sent message, Subject subject) {
        List<Line> frames = messages.specificFrames(message);
        if (frames.isEmpty()) {
            return message.isFromNode() ? message.request().flatMap(request -> handler(request, subject))
                    : Optional.empty();
        }
        Line line = frames.getFirst();
        String caller = frames.stream().filter(frame -> !isNear(frame, line)).findFirst()
                .map(frame -> ", reached from " + files.name(frame)).orElse("");
        return Optional.of(files.quote("%s sent %s to %s at %s%s.".formatted(message.src(), type(message),
                message.dest(), files.name(line), caller), line, 2, 1, subject.messages, subject.operations));
    }

    private static boolean isNear(Line one, Line other) {
        return one.file().equals(other.file()) && Math.abs(one.number() - other.number()) <= 2;
    }

    /** Where the handler of a request begins its work. If the source does not show it, the line that sent the reply. */
    private Optional<SourceExcerpt> handler(Sent request, Subject subject) {
        Optional<Sent> reply = messages.replyTo(request).filter(sent -> !messages.specificFrames(sent).isEmpty());
        Optional<Block> handler = handlers.handlerOf(request.type());
        if (handler.isEmpty()) {
            return reply.flatMap(sent -> sender(sent, subject));
        }
        Line start = handler.get().start();
        Line work = handlers.firstWork(handler.get());
        Line shown = isNear(work, start) ? start : work;
        String answered = reply.map(sent -> messages.specificFrames(sent).getFirst())
                .filter(line -> !isNear(line, shown)).map(line -> ", and answered at " + files.name(line)).orElse("");
        String sentence = "%s %s %s at %s%s.".formatted(request.dest(),
                messages.wasReceived(request) ? "handled" : "would have handled", type(request), files.name(shown),
                answered);
        return Optional.of(files.quote(sentence, shown, 0,
                Math.min(handler.get().lastLine() - shown.number(), MAX_HANDLER_LINES - 1), subject.messages,
                subject.operations));
    }

    private static String type(Sent message) {
        return message.type().isEmpty() ? "the message" : "\"" + Printable.brief(message.type()) + "\"";
    }
}
