package bench.report.explain.source;

import module java.base;
import bench.engine.replay.RecordedStacks;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;

/** The lines of the user's program that have sent the messages which a replay has covered. */
final class MessageStacks {

    final RunIndex run;

    /** For each covered message, in the order of sending, the lines that sent it, innermost first. */
    private final SequencedMap<LinkedMessage, List<Line>> sendingStacks = new LinkedHashMap<>();

    /** If a timer has woken a process to send a message, the stack that set or awaited the timer. */
    private final Map<LinkedMessage, List<Line>> timerStacks = new HashMap<>();

    /** For each node that has printed a line which Maelstrom does not accept, the stack that printed it. */
    private final Map<String, List<Line>> refusedOutputStacks = new LinkedHashMap<>();

    private final SharedLines sharedLines = new SharedLines();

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
        sharedLines.add(message, stack);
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
            Optional<Line> innermost = stack.stream().filter(line -> !sharedLines.sendsReplies(line)).findFirst();
            innermost.ifPresent(line -> lines.put(node, line));
        });
        return lines;
    }

    /** Returns the lines of a message's stack that are specific to its type: see {@link SharedLines}. */
    List<Line> specificFrames(LinkedMessage message) {
        return sharedLines.specificFrames(message, sendingStacks.get(message));
    }
}
