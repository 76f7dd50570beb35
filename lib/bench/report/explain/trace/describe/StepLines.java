package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Event;
import bench.net.Message;
import bench.node.stack.Stall;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.TurnEntries;
import bench.report.explain.trace.timeline.WaitGraph;

/**
 * Finds the source lines of each step of a trace: all lines that the step has executed, for the listing of the code,
 * and the one main line that is printed beside the step.
 */
record StepLines(Replay replay, TurnEntries turnEntries) {

    /** Returns all lines of a step: those that sent its message, those that handled it, and those that replied. */
    List<Frame> allLines(Fold step) {
        Entry first = step.first();
        List<Frame> lines = new ArrayList<>(stackOf(first));
        lines.addAll(step.executedLines());
        lines.addAll(turnEntries.furtherLinesOf(first));

        if (step.reply().isPresent()) {
            MessageEntry reply = step.reply().get();
            lines.addAll(turnEntries.furtherLinesOf(reply));
            lines.addAll(stackOf(reply));
        }

        boolean isRestart = first instanceof Entry.NodeChange change && change.event.state() == Event.State.STARTED;
        if (first.isInit() || isRestart) {
            lines.addAll(turnEntries.lineUse.startupLines());
        }
        return lines.stream().distinct().toList();
    }

    /**
     * Returns the line that best explains a step, with a sentence about it. Init has none.
     *
     * @param messageNumbers the step's messages, which the excerpt refers to
     */
    Optional<SourceExcerpt> mainLine(Fold step, List<Long> messageNumbers) {
        Entry first = step.first();
        if (first.isInit()) {
            return Optional.empty();
        }
        if (first instanceof MessageEntry message) {
            return mainLineOfMessage(step, message, messageNumbers);
        }
        return quote(mainLineOfOtherEvent(step), first.dest + " was", messageNumbers);
    }

    /** Prefers the line that sent a stale read or an overwrite, then a change, an ignoring branch, and any sender. */
    private Optional<SourceExcerpt> mainLineOfMessage(Fold step, MessageEntry message, List<Long> numbers) {
        String type = message.type().isEmpty() ? "the message" : "\"" + Printable.brief(message.type()) + "\"";
        String node = message.dest;
        String receiver = Message.isClient(node) ? "its client" : node;
        Optional<Frame> handlingLine = lineThatHandled(message);
        Optional<Frame> finalLine = endsInReceiver(step, message) ? handlingLine : Optional.empty();
        Optional<SourceExcerpt> sending =
                quote(lineThatSent(message), message.src + " sent " + type + " to " + receiver, numbers);

        List<Optional<SourceExcerpt>> bestFirst = new ArrayList<>();
        if (message.storeOutcome().hasRemark()) {
            bestFirst.add(sending);
        }
        bestFirst.add(quote(lineOfFirstChange(step), "This step made its first change", numbers));
        bestFirst.add(quote(lineThatIgnored(step), node + " ignored " + type, numbers));
        bestFirst.add(quote(finalLine, node + " handled " + type, numbers));
        bestFirst.add(sending);
        bestFirst.add(quote(step.reply().flatMap(this::lineThatSent), node + " answered " + type, numbers));
        bestFirst.add(quote(handlingLine, node + " handled " + type, numbers));
        bestFirst.add(quote(message.request.flatMap(this::lineThatSent), node + " asked for this", numbers));
        bestFirst.add(quote(lineThatMade(message), message.src + " made " + type, numbers));
        return bestFirst.stream().flatMap(Optional::stream).findFirst();
    }

    /**
     * Whether the receiver of a message sends nothing in response, and its fields were not recorded. The step then has
     * no change to point to, so it points to a line of the handler.
     */
    private boolean endsInReceiver(Fold step, MessageEntry message) {
        Optional<Turn> handler = turnEntries.turnAt(message);
        if (handler.isEmpty() || step.reply().isPresent()) {
            return false;
        }
        return handler.get().sent().isEmpty() && handler.get().fields().isEmpty();
    }

    private Optional<Frame> mainLineOfOtherEvent(Fold step) {
        Entry event = step.first();
        if (event instanceof Entry.Log log) {
            return turnEntries.turnThatProduced(log).map(turn -> turn.logged().get(log.event.line()));
        }

        Optional<Turn> turn = turnEntries.turnAt(event);
        Optional<Frame> timedOutCall = turn.flatMap(Turn::timeout).flatMap(Turn.Effect::line);
        return timedOutCall
                .or(() -> lineOfFirstChange(step))
                .or(() -> turn.flatMap(Turn::lastBranch))
                .or(() -> lineThatHandled(event))
                .or(() -> stackOf(event).stream().findFirst());
    }

    private Optional<SourceExcerpt> quote(Optional<Frame> line, String event, List<Long> messageNumbers) {
        return line.map(frame -> replay.quote(event, frame, messageNumbers));
    }

    private static Optional<Frame> lineOfFirstChange(Fold step) {
        return step.effects().stream().flatMap(effect -> effect.line().stream()).findFirst();
    }

    /**
     * If the receiver is known to have ignored a step's message, returns the line that decided so. A message counts as
     * ignored if its handler has changed nothing, and has sent at most a plain "ok".
     */
    Optional<Frame> lineThatIgnored(Fold step) {
        if (!(step.first() instanceof MessageEntry message) || message.isSetup || !changesNothing(step)) {
            return Optional.empty();
        }
        Turn handler = turnEntries.turnAt(message).orElseThrow();
        if (!handler.sent().isEmpty() && !onlyAcknowledges(handler, message)) {
            return Optional.empty();
        }
        if (handler.lastBranch().isPresent()) {
            return handler.lastBranch();
        }

        // Another node's message may also be ignored without a branch, for example by a merge that adds nothing.
        boolean isGossip = !message.involvesClient() && message.request.isEmpty();
        return isGossip ? handler.lines().stream().findFirst() : Optional.empty();
    }

    private boolean changesNothing(Fold step) {
        return step.effects().isEmpty() && step.entries().stream().allMatch(turnEntries::changesNothing);
    }

    private static boolean onlyAcknowledges(Turn handler, MessageEntry message) {
        if (message.reply().isEmpty()) {
            return false;
        }
        MessageEntry reply = message.reply().get();
        return handler.sent().equals(List.of(reply.id())) && reply.hasNoPayload();
    }

    private Optional<Frame> lineThatHandled(Entry entry) {
        return turnEntries.turnAt(entry).map(this::withoutClosingBraces).flatMap(turnEntries.lineUse::mostSpecificLine);
    }

    /** A method without a result returns at its closing brace, which says nothing about what the method did. */
    private Turn withoutClosingBraces(Turn turn) {
        Set<Frame> braces =
                replay.code(turn.lines()).stream()
                        .filter(code -> code.text().strip().equals("}"))
                        .map(code -> new Frame(code.file(), code.line()))
                        .collect(Collectors.toSet());
        return turn.withLines(line -> Optional.of(line).filter(Predicate.not(braces::contains)));
    }

    /**
     * Returns the most specific line of the turn that has sent a message. In a program with its own loop, a shared task
     * may print all messages, so that their stacks say nothing about where they were made.
     */
    private Optional<Frame> lineThatMade(MessageEntry message) {
        if (!replay.hasOwnLoop()) {
            return Optional.empty();
        }
        return turnEntries.turnThatProduced(message).flatMap(turnEntries.lineUse::mostSpecificLine);
    }

    private Optional<Frame> lineThatSent(MessageEntry message) {
        return stackOf(message).stream().findFirst();
    }

    /** Returns the lines at which a message was sent, a timer was set, or a task waits or is stalled. */
    private List<Frame> stackOf(Entry entry) {
        return switch (entry) {
            case MessageEntry message -> replay.sentAt(message.id());
            case Entry.Replayed replayed -> stackOf(replayed.activity);
            default -> List.of();
        };
    }

    private static List<Frame> stackOf(Entry.Activity activity) {
        return switch (activity) {
            case Entry.Runs(Turn turn) -> turn.task().setAt().stream().limit(1).toList();
            case Entry.Waits(WaitGraph.Chain chain) -> chain.lines();
            case Entry.Stalls(Stall stall) -> stall.stack();
        };
    }
}
