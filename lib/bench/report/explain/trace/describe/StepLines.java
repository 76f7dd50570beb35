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

/** Chooses among the recorded lines of a step. */
record StepLines(Replay replay, TurnEntries turns) {

    /** All lines of a step: those that sent its message, those that it executed, and those that sent its reply. */
    List<Frame> all(Fold fold) {
        Entry first = fold.first();
        Stream<Frame> further =
                Stream.concat(Stream.of(first), fold.reply().stream())
                        .flatMap(entry -> turns.furtherLinesOf(entry).stream());
        Stream<Frame> executed = Stream.concat(fold.turns().stream().flatMap(turn -> turn.lines().stream()), further);
        boolean isRestart = first instanceof Entry.NodeChange change && change.event.state() == Event.State.STARTED;
        Set<Frame> ofStart = first.isInit() || isRestart ? turns.lines.ofStart() : Set.of();
        return Stream.of(
                        stackOf(first).stream(),
                        executed,
                        fold.reply().stream().flatMap(it -> stackOf(it).stream()),
                        ofStart.stream())
                .flatMap(lines -> lines)
                .distinct()
                .toList();
    }

    /**
     * The line that tells most: the one that made a change, or the branch that ignored the message, or else the one
     * that sent the message or its reply. Without fields, a message that ends in its receiver gets a line there.
     */
    Optional<SourceExcerpt> main(Fold fold, List<Long> messages) {
        if (fold.first().isInit()) {
            return Optional.empty();
        }
        if (!(fold.first() instanceof MessageEntry entry)) {
            return quote(ofOtherEvent(fold), fold.first().dest + " was", messages);
        }
        String type = entry.type().isEmpty() ? "the message" : "\"" + Printable.brief(entry.type()) + "\"";
        String receiver = Message.isClient(entry.dest) ? "its client" : entry.dest;
        boolean endsThere =
                turns.turnAt(entry).filter(turn -> turn.sent().isEmpty() && turn.fields().isEmpty()).isPresent()
                        && fold.reply().isEmpty();
        return Stream.of(
                        quote(changedAt(fold), "This step made its first change", messages),
                        quote(ignoredAt(fold), entry.dest + " ignored " + type, messages),
                        quote(handledAt(entry).filter(_ -> endsThere), entry.dest + " handled " + type, messages),
                        quote(sentAt(entry), entry.src + " sent " + type + " to " + receiver, messages),
                        quote(fold.reply().flatMap(this::sentAt), entry.dest + " answered " + type, messages),
                        quote(handledAt(entry), entry.dest + " handled " + type, messages),
                        quote(entry.request.flatMap(this::sentAt), entry.dest + " asked for this", messages))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<SourceExcerpt> quote(Optional<Frame> line, String event, List<Long> messages) {
        return line.map(known -> replay.quote(event, known, messages));
    }

    private Optional<Frame> ofOtherEvent(Fold fold) {
        Entry entry = fold.first();
        if (entry instanceof Entry.Log log) {
            return turns.senderOf(log).map(turn -> turn.logged().get(log.event.line()));
        }
        Optional<Turn> turn = turns.turnAt(entry);
        return Stream.of(
                        turn.flatMap(Turn::timeout).flatMap(Turn.Effect::line),
                        changedAt(fold),
                        turn.flatMap(Turn::lastBranch),
                        handledAt(entry),
                        stackOf(entry).stream().findFirst())
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Frame> changedAt(Fold fold) {
        return fold.effects().stream().flatMap(effect -> effect.line().stream()).findFirst();
    }

    /**
     * The last branch of a script that has neither changed anything for a message, nor sent more than "ok". Another
     * node's message may also be ignored without a branch, as by a merge.
     */
    Optional<Frame> ignoredAt(Fold fold) {
        if (!(fold.first() instanceof MessageEntry message)
                || message.isSetup
                || !fold.effects().isEmpty()
                || !fold.entries().stream().allMatch(turns::isInert)) {
            return Optional.empty();
        }
        Turn turn = turns.turnAt(message).orElseThrow();
        boolean onlyAcknowledges =
                message.reply().filter(reply -> turn.sent().equals(List.of(reply.id())) && reply.isBare()).isPresent();
        boolean isGossip = !message.isOfClient() && message.request.isEmpty();
        return !turn.sent().isEmpty() && !onlyAcknowledges
                ? Optional.empty()
                : turn.lastBranch().or(() -> isGossip ? turn.lines().stream().findFirst() : Optional.empty());
    }

    private Optional<Frame> handledAt(Entry entry) {
        return turns.turnAt(entry).flatMap(turns.lines::mostSpecific);
    }

    private Optional<Frame> sentAt(MessageEntry message) {
        return stackOf(message).stream().findFirst();
    }

    /** Where a message was sent, a timer was set, or a task waits. */
    private List<Frame> stackOf(Entry entry) {
        return switch (entry) {
            case MessageEntry message -> replay.sentAt(message.id());
            case Entry.Replayed replayed ->
                    switch (replayed.activity) {
                        case Entry.Runs(Turn turn) -> turn.task().setAt().stream().limit(1).toList();
                        case Entry.Waits(WaitGraph.Chain chain) -> chain.lines();
                        case Entry.Stalls(Stall stall) -> stall.stack();
                    };
            default -> List.of();
        };
    }
}
