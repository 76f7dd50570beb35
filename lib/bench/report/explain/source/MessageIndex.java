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

/** The replayed messages of a run, with their stacks. */
final class MessageIndex implements Journal {

    private static final String INIT_OK = "init_ok";

    private final MessageGraph graph;
    private final RecordedStacks stacks;
    private final SourceFiles files;
    private final SequencedMap<Long, Sent> messages = new LinkedHashMap<>();
    private final Set<Long> received = new HashSet<>();
    private final Map<Line, Set<String>> typesByLine = new HashMap<>();
    private final Map<Call, Set<String>> typesByCall = new HashMap<>();
    private final Map<String, Long> killedNanos = new HashMap<>();

    /** By deaf node, the stack of the line that made it so. */
    private final Map<String, List<Line>> refused = new LinkedHashMap<>();

    private long endNanos;

    /**
     * A message.
     *
     * @param isBare whether it has only the fields of the protocol
     * @param stack  the user's frames that sent it, innermost first
     * @param timer  if a timer has woken a process to send it: where that was set, or waited for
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

        String describeType() {
            return type.isEmpty() ? "the message" : "\"" + Printable.brief(type) + "\"";
        }

        boolean isToNode() {
            return !Message.isClient(dest) && !Service.NAMES.contains(dest);
        }

        private Stream<Call> calls() {
            return IntStream.range(0, stack.size())
                    .mapToObj(i -> new Call(stack.get(i), i == 0 ? Optional.empty() : Optional.of(stack.get(i - 1))));
        }
    }

    /** One line can hold several calls, such as a request, and the reply in its callback. */
    private record Call(Line line, Optional<Line> callee) {}

    MessageIndex(Consumer<Journal> events, MessageGraph graph, RecordedStacks stacks, SourceFiles files) {
        this.graph = graph;
        this.stacks = stacks;
        this.files = files;
        events.accept(this);
    }

    @Override
    public void record(long nanos, Event event) {
        endNanos = nanos;
        switch (event) {
            case Event.Send send -> add(nanos, send);
            case Event.Recv recv -> received.add(recv.id());
            case Event.NodeChange(String node, Event.State state, _) when state == Event.State.KILLED ->
                    killedNanos.put(node, nanos);
            case Event.NodeChange(String node, Event.State state, String why) when state == Event.State.DEAF ->
                    refused.putIfAbsent(node, files.own(stacks.ofRefusedLine(node, why)));
            default -> {}
        }
    }

    private void add(long nanos, Event.Send send) {
        LinkedMessage linked = graph.get(send.id());
        RecordedStacks.Write write = stacks.take(send);
        List<Line> timer = linked.attribution().cause() == Cause.TIMER ? files.own(write.wokeAt()) : List.of();
        Sent sent =
                new Sent(
                        send.id(),
                        nanos,
                        send.src(),
                        send.dest(),
                        linked.type(),
                        linked.header().code().equals("0"),
                        Header.NAMES.containsAll(Json.tree(send.body()).propertyNames()),
                        files.own(write.stack()),
                        timer,
                        linked.request().isPresent());
        messages.put(sent.id, sent);
        if (!sent.type.equals("error")) { // any handler may answer with one
            sent.stack.forEach(line -> typesByLine.computeIfAbsent(line, _ -> new HashSet<>()).add(sent.type));
            sent.calls().forEach(call -> typesByCall.computeIfAbsent(call, _ -> new HashSet<>()).add(sent.type));
        }
    }

    Collection<Sent> all() {
        return messages.values();
    }

    Optional<Sent> message(long id) {
        return Optional.ofNullable(messages.get(id));
    }

    Optional<Sent> replyTo(Sent request) {
        return graph.replyTo(request.id).flatMap(reply -> message(reply.id()));
    }

    boolean wasReceived(Sent message) {
        return received.contains(message.id);
    }

    /** By deaf node, the line that printed what made it so. A function that replies, too, is shared, and skipped. */
    Map<String, Line> refusedOutput() {
        Map<String, Line> lines = new LinkedHashMap<>();
        refused.forEach((node, stack) ->
                stack.stream()
                        .filter(line ->
                                typesByLine.getOrDefault(line, Set.of()).stream().noneMatch(it -> it.endsWith("_ok")))
                        .findFirst()
                        .ifPresent(line -> lines.put(node, line)));
        return lines;
    }

    long endNanos() {
        return endNanos;
    }

    /** Whether the node ran until the end of the run. */
    boolean survived(String node) {
        return killedNanos.getOrDefault(node, endNanos) == endNanos;
    }

    /**
     * The frames of a message that the fewest types of message pass, innermost first. This leaves out a shared
     * {@code send} or {@code reply} function, and the main loop. A reply has none if even that of init passes them.
     */
    List<Line> specificFrames(Sent message) {
        // A request may share its line with the reply in its callback, so there the callee counts, too.
        Function<Call, Set<String>> types =
                call ->
                        !message.isReply
                                ? typesByCall.getOrDefault(call, Set.of())
                                : typesByLine.getOrDefault(call.line, Set.of());
        Optional<Call> sender =
                message.calls()
                        .min(Comparator.comparingInt(call -> types.apply(call).size()))
                        .filter(call -> !message.isReply || !types.apply(call).contains(INIT_OK));
        return sender.isEmpty()
                ? List.of()
                : message.stack.stream()
                        .dropWhile(line -> !line.equals(sender.get().line))
                        .distinct()
                        .filter(line ->
                                line.equals(sender.get().line) || typesByLine.getOrDefault(line, Set.of()).size() <= 1)
                        .toList();
    }
}
