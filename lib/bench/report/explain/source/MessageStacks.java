package bench.report.explain.source;

import module java.base;
import bench.engine.replay.RecordedStacks;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;

/**
 * The lines of the user's program that have sent the messages which a replay has covered.
 *
 * <p>It counts which types of message pass through each line. That tells the interesting line, such as the one in the
 * handler for {@code read}, from a line in a {@code send} function that all messages share.
 */
final class MessageStacks {

    final RunIndex run;

    /** For each covered message, in the order of sending, the lines that sent it, innermost first. */
    private final SequencedMap<LinkedMessage, List<Line>> sendingStacks = new LinkedHashMap<>();

    /** If a timer has woken a process to send a message, the stack that set or awaited the timer. */
    private final Map<LinkedMessage, List<Line>> timerStacks = new HashMap<>();

    /** For each node that has printed a line which Maelstrom does not accept, the stack that printed it. */
    private final Map<String, List<Line>> refusedOutputStacks = new LinkedHashMap<>();

    /** For each line, the types of the messages whose stack contains it. */
    private final Map<Line, Set<String>> typesByLine = new HashMap<>();

    /** For each call, the types of the messages whose stack contains it. */
    private final Map<Call, Set<String>> typesByCall = new HashMap<>();

    /**
     * A line of a stack, with the line that it called. One line can hold several calls, such as an rpc and the reply in
     * its callback, and the callee tells them apart.
     *
     * @param callee empty for the innermost line
     */
    private record Call(Line line, Optional<Line> callee) {}

    /**
     * Takes the stacks of messages out of {@code stacks}, which knows each message only by its body.
     *
     * @param covered replays the part of the journal that the replay has covered
     */
    MessageStacks(Consumer<Journal> covered, RunIndex run, RecordedStacks stacks, SourceFiles files) {
        this.run = run;
        covered.accept((_, event) -> {
            if (event instanceof Event.Send send) {
                add(run.message(send.id()), stacks.takeWriteOf(send), files);
            }
        });
        for (RunIndex.Timed<Event.NodeChange> deafness : run.nodeChanges(Event.State.DEAF)) {
            Event.NodeChange change = deafness.event();
            List<Line> stack = files.userLines(stacks.stackOfRefusedLine(change.node(), change.why()));
            refusedOutputStacks.putIfAbsent(change.node(), stack);
        }
    }

    private void add(LinkedMessage message, RecordedStacks.Write write, SourceFiles files) {
        List<Line> stack = files.userLines(write.stack());
        sendingStacks.put(message, stack);
        boolean isError = message.type().equals("error"); // any handler may send one, and its lines stay its own
        if (!isError) {
            for (Call call : callsOf(stack)) {
                typesByLine.computeIfAbsent(call.line, _ -> new HashSet<>()).add(message.type());
                typesByCall.computeIfAbsent(call, _ -> new HashSet<>()).add(message.type());
            }
        }
        if (message.attribution().cause() == Cause.TIMER) {
            timerStacks.put(message, files.userLines(write.wokeAt()));
        }
    }

    /** Returns the covered messages, in the order in which they were sent. */
    Collection<LinkedMessage> all() {
        return sendingStacks.keySet();
    }

    /** Returns the message with this id, or empty if the replay has not covered it. */
    Optional<LinkedMessage> message(long id) {
        return run.findMessage(id).filter(sendingStacks::containsKey);
    }

    /** Returns the first reply to a request, if the replay has covered it. */
    Optional<LinkedMessage> replyTo(LinkedMessage request) {
        return request.reply().filter(sendingStacks::containsKey);
    }

    /** Whether any stack has a line of the user's program. */
    boolean hasUserLines() {
        return sendingStacks.values().stream().anyMatch(stack -> !stack.isEmpty());
    }

    /** Returns the stack that set or awaited the timer which caused a message. Empty if there is none. */
    List<Line> timerOf(LinkedMessage message) {
        return timerStacks.getOrDefault(message, List.of());
    }

    /**
     * Returns, by node, the line of the program that printed something which Maelstrom does not accept. Lines through
     * which replies pass are skipped, because they belong to a shared function for output.
     */
    Map<String, Line> refusedOutputLines() {
        Map<String, Line> lines = new LinkedHashMap<>();
        refusedOutputStacks.forEach((node, stack) -> {
            Optional<Line> innermost = stack.stream().filter(line -> !sendsReplies(line)).findFirst();
            innermost.ifPresent(line -> lines.put(node, line));
        });
        return lines;
    }

    /** Returns the calls in the stack of a message, innermost first. */
    private static List<Call> callsOf(List<Line> stack) {
        List<Call> calls = new ArrayList<>();
        Optional<Line> callee = Optional.empty();
        for (Line line : stack) {
            calls.add(new Call(line, callee));
            callee = Optional.of(line);
        }
        return calls;
    }

    /** Whether a reply such as {@code read_ok} has passed through this line. */
    private boolean sendsReplies(Line line) {
        return typesAt(line).stream().anyMatch(type -> type.endsWith("_ok"));
    }

    /**
     * Returns the lines of a message's stack that are specific to its type, innermost first: the line through which the
     * fewest types of message pass, and those of its callers that send no other type. This leaves out a shared {@code
     * send} or {@code reply} function, and the main loop.
     *
     * <p>The result is empty if even the most specific line also sends {@code init_ok}. That line is shared code, such
     * as an encoder, and says nothing about this message.
     */
    List<Line> specificFrames(LinkedMessage message) {
        List<Line> stack = sendingStacks.get(message);
        Optional<Call> mostSpecific =
                callsOf(stack).stream().min(Comparator.comparingInt(call -> typesSharing(call, message).size()));
        if (mostSpecific.isEmpty()) {
            return List.of();
        }
        Line sender = mostSpecific.get().line;
        if (typesSharing(mostSpecific.get(), message).contains("init_ok")) {
            return List.of();
        }

        return stack.stream()
                .dropWhile(line -> !line.equals(sender))
                .distinct()
                .filter(line -> line.equals(sender) || typesAt(line).size() <= 1)
                .toList();
    }

    /** Returns the types of message that share a call in the stack of this message. */
    private Set<String> typesSharing(Call call, LinkedMessage message) {
        if (message.request().isPresent()) {
            return typesAt(call.line);
        }
        // A request may share its line with the reply in its callback, so the callee counts, too.
        return typesByCall.getOrDefault(call, Set.of());
    }

    private Set<String> typesAt(Line line) {
        return typesByLine.getOrDefault(line, Set.of());
    }
}
