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

/** Something that a trace can show: an event of the journal, or what a replay has recorded between two of them. */
public abstract sealed class Entry
        permits MessageEntry,
                Entry.Log,
                Entry.Fault,
                Entry.NodeChange,
                Entry.PowerLoss,
                Entry.Operation,
                Entry.Replayed {

    public static final Comparator<Entry> IN_ORDER =
            Comparator.comparingLong(Entry::position)
                    .thenComparing(entry -> !(entry instanceof Replayed))
                    .thenComparingLong(Entry::nanos)
                    .thenComparingInt(entry -> entry instanceof Replayed replayed ? replayed.order : 0);

    /** The sender and the receiver of a message. For other events, both are the node, or empty for the nemesis. */
    public final String src;

    public final String dest;
    public final Moment begin;
    public final Owner owner;

    /** @param position the number of an event in the journal */
    public record Moment(long position, long nanos) {}

    Entry(String src, String dest, Moment begin, Owner owner) {
        this.src = src;
        this.dest = dest;
        this.begin = begin;
        this.owner = owner;
    }

    /** Where it took effect. */
    Moment moment() {
        return begin;
    }

    public final long position() {
        return moment().position;
    }

    public final long nanos() {
        return moment().nanos;
    }

    public final Trace.Kind kind() {
        return switch (this) {
            case MessageEntry message -> message.isSetup ? Trace.Kind.SETUP : Trace.Kind.MESSAGE;
            case Log _ -> Trace.Kind.LOG;
            case Fault _, NodeChange _, PowerLoss _ -> Trace.Kind.FAULT;
            case Operation _ -> Trace.Kind.OPERATION;
            case Replayed replayed ->
                    replayed.activity instanceof Waits(var chain) && chain.isCycle()
                            ? Trace.Kind.DEADLOCK
                            : Trace.Kind.TASK;
        };
    }

    /** Equal for an event and its repetitions. */
    public final String content() {
        return switch (this) {
            case MessageEntry message -> Message.withoutIds(message.text);
            case Log log -> String.join("\n", log.lines);
            case Fault fault -> fault.event.toString();
            case NodeChange change -> change.event.toString();
            case PowerLoss loss -> loss.events.toString();
            case Operation operation -> operation.op.toString();
            case Replayed replayed ->
                    switch (replayed.activity) {
                        case Runs(Turn turn) -> List.of(turn.cause(), turn.lines(), turn.timeout()).toString();
                        case Waits(WaitGraph.Chain chain) -> chain.first().waitsFor().toString();
                        case Stalls(Stall stall) -> stall.toString();
                    };
        };
    }

    public final Shape shape() {
        return switch (this) {
            case MessageEntry message ->
                    new Shape(
                            getClass(),
                            message.type(),
                            message.hasArrived(),
                            message.loss(),
                            message.isDelayed(),
                            message.isCopy,
                            !message.surprise.isEmpty(),
                            message.reply.map(MessageEntry::type));
            case Log _, Operation _ -> new Shape(getClass(), isError() ? "error" : "");
            case Fault fault -> new Shape(getClass(), fault.event.name());
            case NodeChange change -> new Shape(getClass(), change.event.state().name());
            case PowerLoss loss -> new Shape(getClass(), loss.events.getFirst().file());
            case Replayed replayed -> new Shape(getClass(), replayed.activity.getClass().getName());
        };
    }

    /** The message that had woken its node. */
    public Optional<MessageEntry> cause() {
        return Optional.empty();
    }

    /** The message that may share its step. */
    public Optional<MessageEntry> reply() {
        return Optional.empty();
    }

    public boolean isError() {
        return false;
    }

    /** Whether it would not happen in an undisturbed run. */
    public boolean isMishap() {
        return isFault();
    }

    public boolean isInit() {
        return false;
    }

    public boolean isClientRequest() {
        return false;
    }

    public final boolean isFault() {
        return kind() == Trace.Kind.FAULT;
    }

    /** Whether a line of a scenario can make it happen: a fault, or a message that is lost, late or duplicated. */
    public final boolean isInjected() {
        return isFault()
                || this instanceof MessageEntry message
                        && (message.isLate || message.isCopy || message.loss().equals(Optional.of(Event.Loss.LOSS)));
    }

    /** Whether it wakes the node for this turn, is the turn, or is sent in it. */
    public final boolean isOf(Violation.NodeTurn turn) {
        boolean arrives = this instanceof MessageEntry message && message.hasArrived() && dest.equals(turn.node());
        return arrives
                ? nanos() == turn.nanos()
                : !(this instanceof Log) && src.equals(turn.node()) && begin.nanos == turn.nanos();
    }

    public final boolean isSetup() {
        return kind() == Trace.Kind.SETUP;
    }

    public final boolean isOfClient() {
        return !Message.isBetweenServers(src, dest);
    }

    /** What a node has printed on stderr in one step. */
    public static final class Log extends Entry {
        private static final Pattern ERROR =
                Pattern.compile(
                        "(?i)error|exception|^\\[handler]"
                                + "|\\b(?:err\\b|fail|fatal|panic|cannot|can't|could not|couldn't|unable to)");

        /** Its most serious line. */
        public final Event.Log event;

        public final List<String> lines;
        private final Optional<MessageEntry> cause;
        private final boolean isError;

        Log(Event.Log log, Moment moment, Owner owner, Optional<MessageEntry> cause) {
            this(log, List.of(log.line()), moment, owner, cause);
        }

        private Log(Event.Log log, List<String> lines, Moment moment, Owner owner, Optional<MessageEntry> cause) {
            super(log.node(), log.node(), moment, owner);
            this.event = log;
            this.lines = lines;
            this.cause = cause;
            this.isError = soundsLikeError(log.line());
        }

        static boolean soundsLikeError(String text) {
            return ERROR.matcher(text).find();
        }

        Log withLines(List<String> all) {
            return all.equals(lines) ? this : new Log(event, all, begin, owner, cause);
        }

        @Override
        public Optional<MessageEntry> cause() {
            return cause;
        }

        @Override
        public boolean isError() {
            return isError;
        }
    }

    /** The start of a fault. */
    public static final class Fault extends Entry {
        public final Event.Fault event;

        /** Where it ends, or where the next one of its kind replaces it. */
        Optional<Moment> end = Optional.empty();

        Fault(Event.Fault event, Moment moment) {
            super("", "", moment, Owner.NONE);
            this.event = event;
        }

        public Optional<Moment> end() {
            return end;
        }
    }

    /** A node restarts, goes deaf, or crashes. */
    public static final class NodeChange extends Entry {
        public final Event.NodeChange event;

        /** What a node gets first after its start. */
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

    /** Files of a node have lost their ends in one restart. */
    public static final class PowerLoss extends Entry {
        /** One for each file. They follow each other in the journal. */
        public final List<Event.PowerLoss> events = new ArrayList<>();

        PowerLoss(Event.PowerLoss first, Moment moment) {
            super(first.node(), first.node(), moment, Owner.NONE);
            events.add(first);
        }

        /** Whether a loss at this moment belongs to the same restart. */
        boolean isContinuedBy(Event.PowerLoss loss, Moment moment) {
            return loss.node().equals(src) && moment.position == begin.position + events.size();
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

    /** What only a replay shows. It comes before the event of the journal whose position it has. */
    public static final class Replayed extends Entry {
        public final Activity activity;

        /** Decides among those at one moment. */
        private final int order;

        Replayed(String node, Moment moment, int order, Owner owner, Activity activity) {
            super(node, node, moment, owner);
            this.activity = activity;
            this.order = order;
        }

        @Override
        public boolean isMishap() {
            return !(activity instanceof Runs);
        }
    }

    public sealed interface Activity {}

    /** A timer fires, a task goes on after a wait, or a node reads a message that has lain in its inbox. */
    public record Runs(Turn turn) implements Activity {}

    /** A task waits for a lock, or blocks its node. */
    public record Waits(WaitGraph.Chain chain) implements Activity {}

    public record Stalls(Stall stall) implements Activity {}
}
