package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.engine.replay.Turn;
import bench.history.Cause;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.WaitGraph;

/**
 * Describes what a replay has recorded of the tasks inside a node, which are its handlers, timers and threads. For
 * example: {@code a timer fires}, or {@code A's thread is stalled for 0.25 ms}.
 */
record TaskText(Timeline timeline, ClientNames clients) {

    private static final double NANOS_PER_MILLI = 1e6;

    /** Describes a step, given its first event. */
    String describe(Fold step, Entry.Replayed entry) {
        return switch (entry.activity) {
            case Entry.Runs(Turn turn) when turn.followsStall() && step.entries().size() == 1 ->
                    possessiveOrArticle(entry) + " thread " + describeTurn(turn);
            case Entry.Runs(Turn turn) -> commonClientPrefix(step) + describeTurn(turn);
            case Entry.Waits(WaitGraph.Chain chain) -> clients.prefixFor(entry) + waitText(chain).asStepText();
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
        double millis = (stall.endNanos() - stall.beginNanos()) / NANOS_PER_MILLI;
        return String.format(Locale.ROOT, "%s %s is stalled for %.2f ms", possessiveOrArticle(entry), noun, millis);
    }

    WaitText waitText(WaitGraph.Chain chain) {
        return new WaitText(chain, this::nameOf);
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
}
