package bench.report.explain.source;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.RecordedStacks;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import bench.net.Service;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.graph.LinkedMessage;
import bench.report.graph.MessageGraph;

/**
 * The messages of a replayed run, each with the lines of the user's program that sent it. It joins the journal of the
 * run with the stacks that the replay has recorded.
 */
final class MessageIndex implements Journal {

    /** Maelstrom's error code for a timeout. */
    private static final String TIMEOUT_CODE = "0";

    private final MessageGraph graph;
    private final RecordedStacks stacks;
    private final SourceFiles files;

    /** The messages by their ids, in the order in which they were sent. */
    private final SequencedMap<Long, Sent> messages = new LinkedHashMap<>();

    private final Set<Long> receivedIds = new HashSet<>();

    private final SharedLines sharedLines = new SharedLines();

    /** When each node was last killed. */
    private final Map<String, Long> killedNanos = new HashMap<>();

    /** For each node that has printed a line which Maelstrom does not accept, the stack that printed it. */
    private final Map<String, List<Line>> refusedOutputStacks = new LinkedHashMap<>();

    /** The time of the last event. */
    private long endNanos;

    /**
     * A message that was sent.
     *
     * @param isTimeout whether it is an error that reports a timeout
     * @param isBare    whether it has no other fields than {@code type}, {@code msg_id} and {@code in_reply_to}
     * @param stack     the lines of the user's program that sent it, innermost first
     * @param timer     if a timer has woken a process to send it, the stack that set or awaited the timer; else empty
     */
    record Sent(
            long id,
            long nanos,
            String src,
            String dest,
            String type,
            boolean isTimeout,
            boolean isBare,
            List<Line> stack,
            List<Line> timer,
            boolean isReply) {

        /** Returns what a sentence calls this message: its type in quotes, if it has one. */
        String describeType() {
            return type.isEmpty() ? "the message" : "\"" + Printable.brief(type) + "\"";
        }

        boolean isToNode() {
            return !Message.isClient(dest) && !Service.NAMES.contains(dest);
        }
    }

    private MessageIndex(MessageGraph graph, RecordedStacks stacks, SourceFiles files) {
        this.graph = graph;
        this.stacks = stacks;
        this.files = files;
    }

    /** Reads the journal that {@code events} replays, and takes the stacks of its messages out of {@code stacks}. */
    static MessageIndex read(Consumer<Journal> events, MessageGraph graph, RecordedStacks stacks, SourceFiles files) {
        MessageIndex index = new MessageIndex(graph, stacks, files);
        events.accept(index);
        return index;
    }

    @Override
    public void record(long nanos, Event event) {
        endNanos = nanos;
        switch (event) {
            case Event.Send send -> add(nanos, send);
            case Event.Recv recv -> receivedIds.add(recv.id());
            case Event.NodeChange(String node, Event.State state, _) when state == Event.State.KILLED ->
                    killedNanos.put(node, nanos);
            case Event.NodeChange(String node, Event.State state, String why) when state == Event.State.DEAF ->
                    refusedOutputStacks.putIfAbsent(node, files.userLines(stacks.stackOfRefusedLine(node, why)));
            default -> {}
        }
    }

    private void add(long nanos, Event.Send send) {
        LinkedMessage linked = graph.get(send.id());
        RecordedStacks.Write write = stacks.takeWriteOf(send);
        String type = linked.type();
        boolean isTimeout = linked.header().code().equals(TIMEOUT_CODE);
        boolean isBare = Header.NAMES.containsAll(Json.tree(send.body()).propertyNames());
        boolean isReply = linked.request().isPresent();
        List<Line> timer = linked.attribution().cause() == Cause.TIMER ? files.userLines(write.wokeAt()) : List.of();
        List<Line> stack = files.userLines(write.stack());

        Sent sent = new Sent(send.id(), nanos, send.src(), send.dest(), type, isTimeout, isBare, stack, timer, isReply);
        messages.put(sent.id, sent);
        sharedLines.add(sent);
    }

    /** Returns all messages, in the order in which they were sent. */
    Collection<Sent> all() {
        return messages.values();
    }

    /** Returns the message with this id, or empty if the replay has not covered it. */
    Optional<Sent> message(long id) {
        return Optional.ofNullable(messages.get(id));
    }

    Optional<Sent> replyTo(Sent request) {
        return graph.replyTo(request.id).flatMap(reply -> message(reply.id()));
    }

    boolean wasReceived(Sent message) {
        return receivedIds.contains(message.id);
    }

    long endNanos() {
        return endNanos;
    }

    /** Whether the node ran until the end of the run. A kill at the time of the last event does not count. */
    boolean ranUntilEnd(String node) {
        return killedNanos.getOrDefault(node, endNanos) == endNanos;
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
    List<Line> specificFrames(Sent message) {
        return sharedLines.specificFrames(message);
    }
}
