package bench.report.explain.trace.timeline;

import module java.base;
import bench.check.Violation;
import bench.engine.replay.Turn;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;
import bench.net.Message;
import bench.node.stack.Stall;
import bench.report.explain.trace.Trace;
import bench.report.index.Moment;

/**
 * One thing that happened in a run, and that a trace can show: a message, a log line, a fault, and so on.
 *
 * <p>Most entries are events of the run's journal. A {@link Replayed} entry is something that only a replay has
 * recorded, such as a timer that fires. Entries are equal only to themselves.
 */
public abstract sealed class Entry
        permits MessageEntry,
                Entry.Log,
                Entry.Fault,
                Entry.NodeChange,
                Entry.PowerLoss,
                Entry.Operation,
                Entry.Replayed {

    /** Enough causes to get from a reply through a leader and its quorum back to the request. */
    private static final int MAX_CAUSES = 6;

    /** The order in which entries took effect. At the same position, replayed entries precede the journal's event. */
    public static final Comparator<Entry> IN_ORDER =
            Comparator.comparingLong(Entry::position)
                    .thenComparing(Entry::isInJournal)
                    .thenComparingLong(Entry::nanos)
                    .thenComparingInt(entry -> entry instanceof Replayed replayed ? replayed.order : 0);

    /**
     * The sender of a message, or the client of an operation. Other events have their node here, and a fault of the
     * nemesis has "".
     */
    public final String src;

    /** The receiver of a message or of an operation. Otherwise the same as {@link #src}. */
    public final String dest;

    /** When the event began. For a message, that is when it was sent. */
    public final Moment begin;

    /** The client's request that the event serves. */
    public final Owner owner;

    Entry(String src, String dest, Moment begin, Owner owner) {
        this.src = src;
        this.dest = dest;
        this.begin = begin;
        this.owner = owner;
    }

    /** Returns when the event took effect. A message takes effect when it arrives or is lost, other events at once. */
    Moment moment() {
        return begin;
    }

    /** Returns the position in the journal at which the event took effect. */
    public final long position() {
        return moment().position();
    }

    /** Returns the time at which the event took effect. */
    public final long nanos() {
        return moment().nanos();
    }

    public final Trace.Kind kind() {
        return switch (this) {
            case MessageEntry message -> message.isSetup ? Trace.Kind.SETUP : Trace.Kind.MESSAGE;
            case Log _ -> Trace.Kind.LOG;
            case Fault _, NodeChange _, PowerLoss _ -> Trace.Kind.FAULT;
            case Operation _ -> Trace.Kind.OPERATION;
            case Replayed replayed -> replayed.isDeadlock() ? Trace.Kind.DEADLOCK : Trace.Kind.TASK;
        };
    }

    /** Returns a text that is equal for an event and its exact repetitions, such as a message and its retries. */
    public final String repetitionKey() {
        return switch (this) {
            case MessageEntry message -> Message.withoutIds(message.bodyText);
            case Log log -> String.join("\n", log.lines);
            case Fault fault -> fault.event.toString();
            case NodeChange change -> change.event.toString();
            case PowerLoss loss -> loss.events.toString();
            case Operation operation -> operation.op.toString();
            case Replayed replayed -> contentOf(replayed.activity);
        };
    }

    private static String contentOf(Activity activity) {
        return switch (activity) {
            case Runs(Turn turn) -> List.of(turn.cause(), turn.lines(), turn.timeout()).toString();
            case Waits(WaitGraph.Chain chain) -> chain.first().waitsFor().toString();
            case Stalls(Stall stall) -> stall.toString();
        };
    }

    /** Returns a key that is equal for events of the same type and outcome, whatever their nodes and values are. */
    public final Shape shape() {
        return switch (this) {
            case MessageEntry message -> Shape.ofMessage(message);
            case Log _, Operation _ -> Shape.ofOtherEvent(this, isError() ? "error" : "");
            case Fault fault -> Shape.ofOtherEvent(this, fault.event.name());
            case NodeChange change -> Shape.ofOtherEvent(this, change.event.state().name());
            case PowerLoss loss -> Shape.ofOtherEvent(this, loss.events.getFirst().file());
            case Replayed replayed -> Shape.ofOtherEvent(this, replayed.activity.getClass().getName());
        };
    }

    /** Returns the message whose arrival made the node send or log this. Empty if, for example, a timer did. */
    public Optional<MessageEntry> cause() {
        return Optional.empty();
    }

    /**
     * Returns this event, the message that caused it, the cause of that message, and so on, up to a limit. The cause of
     * a reply that a timer has sent is its request.
     */
    public final List<Entry> causalChain() {
        List<Entry> chain = new ArrayList<>();
        Optional<? extends Entry> next = Optional.of(this);
        while (next.isPresent() && chain.size() < MAX_CAUSES) {
            Entry event = next.get();
            chain.add(event);
            next = event.cause().isEmpty() && event instanceof MessageEntry message ? message.request : event.cause();
        }
        return chain;
    }

    /** Returns the reply to a request, or the init that follows a restart. Either may share this event's step. */
    public Optional<MessageEntry> reply() {
        return Optional.empty();
    }

    /** Whether this is an error reply, or a log line that sounds like an error. */
    public final boolean isError() {
        return switch (this) {
            case MessageEntry message -> message.linked.header().isError();
            case Log log -> log.isError;
            default -> false;
        };
    }

    /** Whether this would not happen in an undisturbed run, such as a fault, a lost message or a stall. */
    public final boolean isDisturbance() {
        return switch (this) {
            case MessageEntry message ->
                    message.loss().isPresent() || message.isDuplicate || message.storeOutcome().hasRemark();
            case Replayed replayed -> !(replayed.activity instanceof Runs);
            default -> isFault();
        };
    }

    /** Whether this is the {@code init} request to a node. */
    public final boolean isInit() {
        return this instanceof MessageEntry message && message.isSetup && message.type().equals("init");
    }

    public final boolean isClientRequest() {
        return this instanceof MessageEntry message && message.linked.isClientRequest();
    }

    /** Whether this is a client's request for an operation other than a final read. */
    public final boolean beginsOperation() {
        return isClientRequest() && owner.operation().isPresent() && !owner.operation().get().isFinal();
    }

    /** Whether this is a fault of the nemesis, or a node that restarts, goes deaf, crashes or loses power. */
    public final boolean isFault() {
        return kind() == Trace.Kind.FAULT;
    }

    /** Whether this is init, another message that the workload sends before its first operation, or a reply to one. */
    public final boolean isSetup() {
        return kind() == Trace.Kind.SETUP;
    }

    /** Whether the sender or the receiver is a client. */
    public final boolean involvesClient() {
        return !Message.isBetweenServers(src, dest);
    }

    /** Whether a line of a scenario can make this happen: a fault, or a message that is dropped, late or duplicated. */
    public final boolean isInjected() {
        if (this instanceof MessageEntry message) {
            return message.isLate || message.isDuplicate || message.isLostTo(Event.Loss.LOSS);
        }
        return isFault();
    }

    /** Whether this is the message that woke a node for the given turn, the turn itself, or a message sent in it. */
    public final boolean isPartOf(Violation.NodeTurn turn) {
        boolean arrivesAtNode =
                this instanceof MessageEntry message && message.hasArrived() && dest.equals(turn.node());
        if (arrivesAtNode) {
            return nanos() == turn.nanos();
        }
        return !(this instanceof Log) && src.equals(turn.node()) && begin.nanos() == turn.nanos();
    }

    private boolean isInJournal() {
        return !(this instanceof Replayed);
    }

    /** The lines that a node has printed on stderr at one moment, for one request. */
    public static final class Log extends Entry {
        /** Finds words such as "error", "failed" or "unable to", and the helper's tag for a faulty handler. */
        private static final Pattern ERROR =
                Pattern.compile(
                        "(?i)error|exception|^\\[handler]"
                                + "|\\b(?:err\\b|fail|fatal|panic|cannot|can't|could not|couldn't|unable to)");

        /** The most serious line: an exception or a line of the helper, or else an error, or else the first line. */
        public final Event.Log event;

        public final List<String> lines;
        private final Optional<MessageEntry> cause;
        private final boolean isError;

        Log(Event.Log log, List<String> lines, Moment moment, Owner owner, Optional<MessageEntry> cause) {
            super(log.node(), log.node(), moment, owner);
            this.event = log;
            this.lines = lines;
            this.cause = cause;
            this.isError = soundsLikeError(log.line());
        }

        static boolean soundsLikeError(String text) {
            return ERROR.matcher(text).find();
        }

        Log withLines(List<String> newLines) {
            return newLines.equals(lines) ? this : new Log(event, newLines, begin, owner, cause);
        }

        @Override
        public Optional<MessageEntry> cause() {
            return cause;
        }
    }

    /** The nemesis begins a fault. */
    public static final class Fault extends Entry {
        public final Event.Fault event;

        private final Optional<Moment> end;

        Fault(Event.Fault event, Moment begin, Optional<Moment> end) {
            super("", "", begin, Owner.NONE);
            this.event = event;
            this.end = end;
        }

        /** Returns when the fault ended. Empty if it lasts to the end. */
        public Optional<Moment> end() {
            return end;
        }
    }

    /** A node restarts, crashes, or goes deaf, which means that the bench no longer reads its output. */
    public static final class NodeChange extends Entry {
        public final Event.NodeChange event;

        /** For a restart, the init that the node gets next. */
        Optional<MessageEntry> init = Optional.empty();

        NodeChange(Event.NodeChange event, Moment moment) {
            super(event.node(), event.node(), moment, Owner.NONE);
            this.event = event;
        }

        @Override
        public Optional<MessageEntry> reply() {
            return init;
        }
    }

    /** In one restart after a power failure, files of a node have lost the bytes that were not synced. */
    public static final class PowerLoss extends Entry {
        /** An event for each file. These follow each other directly in the journal. */
        public final List<Event.PowerLoss> events = new ArrayList<>();

        PowerLoss(Event.PowerLoss first, Moment moment) {
            super(first.node(), first.node(), moment, Owner.NONE);
            events.add(first);
        }

        /** Whether a further loss at this moment belongs to the same restart. */
        boolean isContinuedBy(Event.PowerLoss loss, Moment moment) {
            return loss.node().equals(src) && moment.position() == begin.position() + events.size();
        }
    }

    /** A client begins or ends an operation. */
    public static final class Operation extends Entry {
        public final Op op;

        Operation(Event.Operation event, Moment moment, Optional<Op> invocation) {
            super(event.client(), event.node(), moment, new Owner(OptionalLong.empty(), invocation));
            this.op = event.op();
        }

        public boolean isTimeout() {
            return op.error() instanceof OpError.Timeout;
        }
    }

    /** Something inside a node that only a replay has recorded. It has the position of the journal's next event. */
    public static final class Replayed extends Entry {
        public final Activity activity;

        /** Breaks the tie between replayed entries with the same position and time. */
        private final int order;

        Replayed(String node, Moment moment, int order, Owner owner, Activity activity) {
            super(node, node, moment, owner);
            this.activity = activity;
            this.order = order;
        }

        private boolean isDeadlock() {
            return activity instanceof Waits(WaitGraph.Chain chain) && chain.isCycle();
        }
    }

    /** What a task (a handler, a timer or a thread) does in a {@link Replayed} entry. */
    public sealed interface Activity {}

    /** A timer fires, a task continues after a wait, or a node reads a message that has waited in its inbox. */
    public record Runs(Turn turn) implements Activity {}

    /** A task waits for a lock, or blocks its whole node. */
    public record Waits(WaitGraph.Chain chain) implements Activity {}

    /** The simulator holds up a thread or a goroutine. */
    public record Stalls(Stall stall) implements Activity {}
}
