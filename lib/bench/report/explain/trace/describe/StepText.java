package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.check.FileOperation;
import bench.check.Phrases;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Op;
import bench.history.Thrown;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.FaultSummary;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.WaitGraph;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;

/**
 * Describes what happens in each step of a trace, such as {@code A: cas key=1 from=2 to=3} or {@code a timer fires}.
 * The prefix {@code A:} names the client for which a server acts.
 *
 * <p>The text may quote what a node has sent or logged, so control characters are escaped in every result.
 */
final class StepText {

    /** Enough for a log, a state file and a snapshot. If more files lose bytes in one restart, they are summed up. */
    private static final int MAX_DESCRIBED_FILES = 3;

    /** Further lines that a node logs in one step are only counted. */
    private static final int MAX_QUOTED_LINES = 5;

    private static final int NANOS_PER_MILLI = 1_000_000;

    private final List<String> nodes;
    private final Timeline timeline;
    private final ClientNames clients;
    private final MessageText messages;

    StepText(List<String> nodes, Timeline timeline, ClientNames clients, MessageText messages) {
        this.nodes = nodes;
        this.timeline = timeline;
        this.clients = clients;
        this.messages = messages;
    }

    /** Returns what happens in a step, without the reply. */
    String describe(Fold step) {
        return Printable.text(step.isSummary() ? describeSummary(step) : describeFirstEvent(step));
    }

    /** Returns the reply that shares the step of its request, or an empty string. */
    String describeReply(Fold step) {
        if (!(step.first() instanceof MessageEntry request) || step.reply().isEmpty()) {
            return "";
        }
        return Printable.text(messages.describeReply(request, step.reply().get()));
    }

    /** Returns a whole sentence that says where a task waits, for what, and what that waits for in turn. */
    String describeWaitAsSentence(WaitGraph.Chain chain) {
        Wait wait = chain.first().waitsFor();
        String firstWait = chain.first().node() + " waits " + describeTarget(wait) + atLine(wait.stack(), List.of());
        String ending = chain.isCycle() ? ", which closes the cycle." : ".";
        return Printable.text(firstWait + describeLaterLinks(chain) + ending);
    }

    private String describeFirstEvent(Fold step) {
        return switch (step.first()) {
            case MessageEntry init when init.isInit() -> init.type();
            case MessageEntry message -> clients.prefixFor(message) + messages.describe(message);
            case Entry.Replayed replayed -> describeTask(step, replayed);
            case Entry.Log log -> describeLog(log);
            case Entry.Fault fault -> describeFault(fault);
            case Entry.NodeChange change -> describeChange(change);
            case Entry.PowerLoss loss -> describePowerLoss(loss);
            case Entry.Operation operation -> describeOperation(operation);
        };
    }

    private static String describeOperation(Entry.Operation entry) {
        if (entry.isTimeout()) {
            return "gives up: no reply from " + entry.dest;
        }
        Op op = entry.op;
        if (op.error() != null && op.error().isStillOpen()) {
            return "still waits for the reply of " + entry.dest + " to " + op.f();
        }
        Object value = FileOperation.matches(op.value()) ? FileOperation.of(op.value()).request() : op.value();
        return "%s on %s: %s %s%s"
                .formatted(op.type().label(), entry.dest, op.f(), Phrases.brief(value), Phrases.because(op));
    }

    // ---- summaries ----

    /** Returns a text such as {@code 12× send and 3× ping seq=2…4, like those above}. */
    private static String describeSummary(Fold step) {
        Map<String, List<Entry>> byType =
                step.entries().stream()
                        .collect(Collectors.groupingBy(StepText::typeOf, LinkedHashMap::new, Collectors.toList()));

        List<String> counts = new ArrayList<>();
        byType.forEach((type, events) -> {
            String ranges = step.form == Fold.Form.PERIODIC ? describeRanges(events) : "";
            counts.add(events.size() + "× " + type + ranges);
        });
        return Nouns.list(counts) + ", like those above";
    }

    private static String typeOf(Entry entry) {
        return switch (entry) {
            case MessageEntry message -> message.type();
            case Entry.Log _ -> "a log line";
            case Entry.Replayed replayed -> typeOf(replayed.activity);
            case Entry.Operation _ -> "a client's timeout";
            case Entry.Fault _, Entry.NodeChange _, Entry.PowerLoss _ -> "a fault";
        };
    }

    private static String typeOf(Entry.Activity activity) {
        return switch (activity) {
            case Entry.Runs(Turn turn) when turn.timeout().isPresent() -> "a timeout";
            case Entry.Runs(Turn turn) -> turn.cause() == Cause.TIMER ? "a timer" : "a task that goes on";
            case Entry.Waits _ -> "a wait";
            case Entry.Stalls _ -> "a stall";
        };
    }

    private static String describeRanges(List<Entry> events) {
        if (events.getFirst() instanceof MessageEntry first && events.getLast() instanceof MessageEntry last) {
            return MessageText.describeRanges(first, last);
        }
        return "";
    }

    // ---- faults ----

    /** Returns a text such as {@code partition: n0 | n1, until 1.500}. */
    private String describeFault(Entry.Fault fault) {
        String text = FaultSummary.describe(fault.event, nodes);
        return fault.end().isEmpty() ? text : text + ", until " + Times.exact(fault.end().get().nanos());
    }

    private static String describeChange(Entry.NodeChange change) {
        return switch (change.event.state()) {
            case STARTED -> "restarts";
            case DEAF -> "goes deaf";
            default -> "aborts the test"; // a crash; the other changes have no entries
        };
    }

    private static String describePowerLoss(Entry.PowerLoss restart) {
        List<Event.PowerLoss> losses = restart.events;
        if (losses.size() <= MAX_DESCRIBED_FILES) {
            return "power loss: " + losses.stream().map(StepText::describeFile).collect(Collectors.joining("; "));
        }

        List<String> files = losses.stream().map(loss -> Printable.brief(loss.file())).toList();
        long lostBytes = losses.stream().mapToLong(Event.PowerLoss::lostBytes).sum();
        return "power loss: %s have lost %s in all (%s)"
                .formatted(Nouns.count(files.size(), "file"), Nouns.count(lostBytes, "byte"), Nouns.list(files));
    }

    private static String describeFile(Event.PowerLoss loss) {
        String file = Printable.brief(loss.file());
        String sizeBefore = Nouns.count(loss.lostBytes() + loss.keptBytes(), "byte");
        String lastSync =
                loss.syncedNanos().isEmpty()
                        ? "no sync since the start"
                        : "last synced at " + Times.exact(loss.syncedNanos().getAsLong());
        return "the file %s has lost %,d of %s (%s)".formatted(file, loss.lostBytes(), sizeBefore, lastSync);
    }

    // ---- logs ----

    /**
     * Returns a text such as {@code logs: retrying ¶ giving up; then throws IllegalStateException}. An exception or a
     * warning of the helper is only named, and not quoted. It is a finding of its own, whose sentence is printed above
     * or below the trace.
     */
    private static String describeLog(Entry.Log log) {
        Optional<String> nodeError = describeNodeError(log.event);
        if (nodeError.isEmpty()) {
            return quote(log.lines, log.event.line());
        }

        // An error is always the last line of its entry.
        List<String> linesBeforeError = log.lines.subList(0, log.lines.size() - 1);
        if (linesBeforeError.isEmpty()) {
            return nodeError.get();
        }
        return quote(linesBeforeError, log.event.line()) + "; then " + nodeError.get();
    }

    /** Quotes some lines. If there are too many, skips the first ones as far as needed to get to the most serious. */
    private static String quote(List<String> lines, String mostSeriousLine) {
        int hiddenCount = Math.max(0, lines.size() - MAX_QUOTED_LINES);
        int firstQuoted = Math.clamp(lines.indexOf(mostSeriousLine), 0, hiddenCount);
        String quoted =
                lines.stream()
                        .skip(firstQuoted)
                        .limit(MAX_QUOTED_LINES)
                        .map(line -> Printable.brief(HelperLine.stripTags(line)))
                        .collect(Collectors.joining(" ¶ "));

        String rest = hiddenCount > 0 ? " ¶ and " + Nouns.count(hiddenCount, "other line") : "";
        return "logs: " + quoted + rest;
    }

    /** Returns a phrase for a line that reports an exception or a misuse of the helper. Empty for any other line. */
    private static Optional<String> describeNodeError(Event.Log log) {
        Optional<Thrown> exception = LogReader.exceptionIn(log);
        if (exception.isPresent()) {
            return Optional.of(describeException(exception.get()));
        }

        Optional<HelperLine> helperLine = HelperLine.parse(log.line());
        boolean warnsOfMisuse = helperLine.isPresent() && helperLine.get().code().matches("handler|misuse");
        return warnsOfMisuse ? Optional.of("the helper warns of misuse") : Optional.empty();
    }

    private static String describeException(Thrown thrown) {
        if (thrown.rpcError().isPresent()) {
            return "does not catch the error of a call";
        }
        String consequence = thrown.fate() == Thrown.Fate.PERIODIC ? ", which ends a periodic task" : "";
        return "throws " + thrown.type() + consequence;
    }

    // ---- tasks ----

    /** Returns a text such as {@code a timer fires}, or {@code A's thread is stalled for 0.25 ms}. */
    private String describeTask(Fold step, Entry.Replayed entry) {
        return switch (entry.activity) {
            case Entry.Runs(Turn turn) when turn.followsStall() && step.entries().size() == 1 ->
                    possessiveOrArticle(entry) + " thread " + describeTurn(turn);
            case Entry.Runs(Turn turn) -> commonClientPrefix(step) + describeTurn(turn);
            case Entry.Waits(WaitGraph.Chain chain) -> clients.prefixFor(entry) + describeWait(chain);
            case Entry.Stalls(Stall stall) -> describeStall(entry, stall);
        };
    }

    /** Describes a turn by what has woken the task. */
    private String describeTurn(Turn turn) {
        if (turn.timeout().isPresent()) {
            return "timeout: " + turn.timeout().get().text();
        }
        // A turn without effects only has a step if it is an idle timer.
        return describeTrigger(turn.trigger()) + (turn.effects().isEmpty() ? ", and sends nothing" : "");
    }

    private String describeTrigger(Turn.Trigger trigger) {
        if (trigger.endedWait().isPresent()) {
            Wait wait = trigger.endedWait().get();
            return wait.isStall() ? "goes on" : "goes on after waiting in " + wait.call();
        }

        Optional<MessageEntry> cause = timeline.message(trigger.cause());
        boolean hasWaitedInInbox = cause.isPresent() && !trigger.isDelivery();
        if (hasWaitedInInbox) {
            MessageEntry message = cause.get();
            return "handles the %s that came at %s"
                    .formatted(Printable.brief(message.type()), Times.exact(message.nanos()));
        }
        return trigger.cause() == Cause.TIMER ? "a timer fires" : "goes on";
    }

    private String describeStall(Entry entry, Stall stall) {
        String noun = stall.stack().getFirst().file().endsWith(".go") ? "goroutine" : "thread";
        double millis = (double) (stall.endNanos() - stall.beginNanos()) / NANOS_PER_MILLI;
        return String.format(Locale.ROOT, "%s %s is stalled for %.2f ms", possessiveOrArticle(entry), noun, millis);
    }

    /** Names a task after what started it, as in {@code A's handler} or {@code the handler of gossip}. */
    private String nameOf(Task task) {
        Optional<MessageEntry> origin = timeline.message(task.origin());
        if (origin.isEmpty()) {
            return task.origin() == Cause.TIMER ? "a timer" : "another handler";
        }

        MessageEntry message = origin.get();
        Optional<String> client = clients.clientServedBy(message);
        if (message.isClientRequest() && client.isPresent()) {
            return client.get() + "'s handler";
        }
        return "the handler of " + Printable.brief(message.type());
    }

    /** Returns {@code A's} for an event that serves the client A, and otherwise the article {@code a}. */
    private String possessiveOrArticle(Entry entry) {
        return clients.clientServedBy(entry).map(name -> name + "'s").orElse("a");
    }

    /** Returns the prefix that names the client if all events of a step serve the same request. */
    private String commonClientPrefix(Fold step) {
        boolean haveOneOwner = step.entries().stream().allMatch(entry -> entry.owner.equals(step.first().owner));
        return haveOneOwner ? clients.prefixFor(step.first()) : "";
    }

    // ---- waits ----

    /**
     * Returns a text such as {@code waits for the lock mu; its holder, A's handler, took it at line 12 and waits in
     * node.rpc for n1 at line 14}. The step names the node and the first line in other columns.
     */
    private String describeWait(WaitGraph.Chain chain) {
        Wait wait = chain.first().waitsFor();
        if (wait.target() instanceof Wait.BlockingSleep(long nanos)) {
            return "%s blocks the whole node for %d ms".formatted(wait.call(), Math.ceilDiv(nanos, NANOS_PER_MILLI));
        }
        return "waits " + describeTarget(wait) + describeLaterLinks(chain);
    }

    /** Returns a clause for each task after the first. Each clause begins with a semicolon. */
    private String describeLaterLinks(WaitGraph.Chain chain) {
        List<WaitGraph.Link> links = chain.links();
        List<Frame> firstStack = chain.first().waitsFor().stack();
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < links.size(); i++) {
            Wait wait = links.get(i).waitsFor();
            String subject = describeSubject(links.get(i), links.get(i - 1).waitsFor(), firstStack);
            text.append("; %s waits %s%s".formatted(subject, describeTarget(wait), atLine(wait.stack(), firstStack)));
        }
        return text.toString();
    }

    /** Names a task by its relation to the wait of the task before it. */
    private String describeSubject(WaitGraph.Link link, Wait previousWait, List<Frame> firstStack) {
        return switch (previousWait.target()) {
            case Wait.Lock lock -> {
                String place = atLine(lock.lockedAt(), firstStack);
                String whereTaken = place.isEmpty() ? "" : " took it" + place + " and";
                yield "its holder, " + nameOf(link.task()) + "," + whereTaken;
            }
            case Wait.Children _ -> "one of those tasks";
            default -> link.node();
        };
    }

    private static String describeTarget(Wait wait) {
        return switch (wait.target()) {
            case Wait.Lock lock -> "for the lock " + Printable.brief(lock.name());
            case Wait.Reply reply -> "in " + wait.call() + " for " + reply.from();
            default -> "in " + wait.call();
        };
    }

    /**
     * Names the top of a stack, as in {@code at Main.java:12}, with a leading blank. Returns "" for an empty stack.
     *
     * @param namedStack a stack whose top has been named already. Other places in its file read {@code at line 14}
     */
    private static String atLine(List<Frame> stack, List<Frame> namedStack) {
        if (stack.isEmpty()) {
            return "";
        }
        Frame top = stack.getFirst();
        boolean isFileNamed = !namedStack.isEmpty() && namedStack.getFirst().file().equals(top.file());
        return isFileNamed ? " at line " + top.line() : " at " + new File(top.file()).getName() + ":" + top.line();
    }
}
