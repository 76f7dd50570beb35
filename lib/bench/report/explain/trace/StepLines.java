package bench.report.explain.trace;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Event;
import bench.report.explain.SourceExcerpt;

/** Chooses among the recorded lines of a step. */
record StepLines(Replay replay, TurnEntries turns) {

    /** All lines of a step: those that sent its message, those that it executed, and those that sent its reply. */
    List<Frame> all(Fold fold) {
        Entry first = fold.first();
        Stream<Frame> ofTimer = first.sentIn == null || first.sentIn.message().isPresent() ? Stream.empty()
                : first.sentIn.lines().stream();
        Stream<Frame> executed = Stream.concat(ofTimer, fold.turns().stream().flatMap(turn -> turn.lines().stream()))
                .filter(line -> first.isInit() || !turns.plumbing.contains(line));
        Set<Frame> ofStart = first.isInit() || first.event instanceof Event.NodeChange ? turns.startLines : Set.of();
        return Stream.of(sentAt(first).stream(), executed, sentAt(fold.hasReply ? first.reply : null).stream(),
                        ofStart.stream(),
                        Stream.ofNullable(first.stall).flatMap(stall -> stall.stack().stream()))
                .flatMap(lines -> lines).distinct().toList();
    }

    /**
     * The line that tells most: the one that made a change, or the branch that ignored the message, or else the one
     * that sent the message or its reply. Without fields, a message that ends in its receiver gets a line there.
     */
    Optional<SourceExcerpt> main(Fold fold, List<Long> messages) {
        Entry entry = fold.first();
        if (entry.isInit()) {
            return Optional.empty();
        } else if (!entry.isMessage()) {
            return ofOtherEvent(fold).map(line -> replay.quote(entry.dest + " was", line, messages));
        }
        String type = entry.type.isEmpty() ? "the message" : "\"" + Printable.brief(entry.type) + "\"";
        Entry reply = fold.hasReply ? entry.reply : null;
        return changedAt(fold).map(line -> replay.quote("This step made its first change", line, messages))
                .or(() -> ignoredAt(fold).map(line -> replay.quote(entry.dest + " ignored " + type, line, messages)))
                .or(() -> handledAt(entry).filter(_ -> entry.turn.sent().isEmpty() && entry.turn.fields().isEmpty())
                        .map(line -> replay.quote(entry.dest + " handled " + type, line, messages)))
                .or(() -> sentAt(entry).stream().findFirst()
                        .map(line -> replay.quote(entry.src + " sent " + type + " to " + entry.dest, line, messages)))
                .or(() -> sentAt(reply).stream().findFirst()
                        .map(line -> replay.quote(entry.dest + " answered " + type, line, messages)))
                .or(() -> handledAt(entry).map(line -> replay.quote(entry.dest + " handled " + type, line, messages)))
                .or(() -> sentAt(entry.isOfClient() ? null : entry.request).stream().findFirst()
                        .map(line -> replay.quote(entry.dest + " asked for this", line, messages)));
    }

    private Optional<Frame> ofOtherEvent(Fold fold) {
        Entry entry = fold.first();
        if (entry.stall != null) {
            return Optional.of(entry.stall.stack().getFirst());
        } else if (entry.event instanceof Event.Log log) {
            return Optional.ofNullable(entry.sentIn).map(turn -> turn.logged().get(log.line()));
        }
        return Optional.ofNullable(entry.turn).flatMap(Turn::timeout).flatMap(Turn.Effect::line)
                .or(() -> changedAt(fold)).or(() -> Optional.ofNullable(entry.turn).flatMap(Turn::lastBranch))
                .or(() -> handledAt(entry));
    }

    private static Optional<Frame> changedAt(Fold fold) {
        return fold.effects().stream().flatMap(effect -> effect.line().stream()).findFirst();
    }

    /**
     * The last branch of a script that has neither changed anything for a message, nor sent more than "ok". Another
     * node's message may also be ignored without a branch, as by a merge.
     */
    static Optional<Frame> ignoredAt(Fold fold) {
        Entry message = fold.first();
        Turn turn = message.turn;
        if (turn == null || !message.isMessage() || message.isSetup || turn.change() != Turn.Change.NONE
                || !turn.effects().isEmpty()) {
            return Optional.empty();
        }
        boolean onlyAcknowledges = message.reply != null && turn.sent().equals(List.of(message.reply.id()))
                && StepText.isBare(message.reply);
        boolean isGossip = !message.isOfClient() && message.request == null;
        return !turn.sent().isEmpty() && !onlyAcknowledges ? Optional.empty()
                : turn.lastBranch().or(() -> isGossip ? turn.lines().stream().findFirst() : Optional.empty());
    }

    /** Of the lines that the fewest types of message share, and then the fewest turns, the last. */
    private Optional<Frame> handledAt(Entry entry) {
        return Stream.ofNullable(entry.turn).flatMap(turn -> turn.lines().reversed().stream())
                .filter(line -> !turns.plumbing.contains(line))
                .min(Comparator.<Frame>comparingInt(line -> turns.typesByLine.getOrDefault(line, Set.of()).size())
                        .thenComparing(turns.turnsByLine::get));
    }

    private List<Frame> sentAt(Entry message) {
        return message == null || !message.isMessage() ? List.of() : replay.sentAt(message.id());
    }
}
